"""influx.py HOST:PORT: a set of points in InfluxDB 1. An element is its own timestamp."""
import http.client
import json
import sys
import urllib.parse

import line_protocol


def connect():
    connection = http.client.HTTPConnection(sys.argv[1])

    def post(path, body=None):
        connection.request("POST", path, body)
        response = connection.getresponse()
        text = response.read().decode()
        if response.status >= 300 or '"error"' in text:
            raise OSError(response.status, text)
        return text

    def query(text):
        return json.loads(post("/query?db=test&q=" + urllib.parse.quote(text)))["results"][0]

    def read(key):
        series = query(f'SELECT element FROM "{key}"').get("series", [])
        return "[" + " ".join(str(element) for found in series for _, element in found["values"]) + "]"

    query("CREATE DATABASE test")
    return read, lambda key, value: post("/write?db=test", f"{key} element={value}i {value}")


line_protocol.serve(connect)
