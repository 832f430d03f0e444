"""mysql.py HOST: registers in a table of MariaDB or MySQL."""
import sys

import pymysql

import line_protocol


def connect():
    cursor = pymysql.connect(host=sys.argv[1], user="root", autocommit=True).cursor()
    if not cursor.execute("select 1 from information_schema.tables where table_schema = 'ordeal'"):
        cursor.execute("create database if not exists ordeal")
        cursor.execute("create table if not exists ordeal.registers (k varchar(20) primary key, v bigint)")

    def read(key):
        cursor.execute("select max(v) from ordeal.registers where k = %s", [key])
        return cursor.fetchone()[0]

    def write(key, value):
        cursor.execute("replace into ordeal.registers values (%s, %s)", [key, value])

    return read, write


line_protocol.serve(connect)
