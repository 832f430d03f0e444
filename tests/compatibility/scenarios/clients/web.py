"""web.py URL: registers that are read by GET and written by PUT of URL/KEY."""
import http.client
import ssl
import sys
import urllib.parse

import line_protocol

URL = urllib.parse.urlsplit(sys.argv[1])


def connect():
    if URL.scheme == "https":  # The certificate is self-signed.
        connection = http.client.HTTPSConnection(URL.netloc, context=ssl._create_unverified_context())
    else:
        connection = http.client.HTTPConnection(URL.netloc)
    connection.connect()

    # dqlite's demo reports a missing key and errors in the body, with the status 200.
    def call(method, key, body=None):
        connection.request(method, f"{URL.path}/{key}", body)
        response = connection.getresponse()
        text = response.read().decode().strip()
        if method == "GET" and (response.status == 404 or "no rows" in text):
            return None
        if response.status >= 300 or text.startswith("Error"):
            raise OSError(response.status, text)
        return text

    return lambda key: call("GET", key), lambda key, value: call("PUT", key, value)


line_protocol.serve(connect)
