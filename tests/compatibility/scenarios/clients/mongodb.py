"""mongodb.py HOST: documents as registers, with journaled writes."""
import sys

import pymongo

import line_protocol

CLIENT = pymongo.MongoClient(sys.argv[1], journal=True, retryWrites=False, serverSelectionTimeoutMS=1000)


def connect():
    CLIENT.admin.command("ping")
    registers = CLIENT.test.registers

    def read(key):
        return (registers.find_one({"_id": key}) or {}).get("value")

    return read, lambda key, value: registers.replace_one({"_id": key}, {"value": value}, upsert=True)


line_protocol.serve(connect)
