"""s3.py HOST:PORT: objects as registers, with MinIO's default account and signatures of version 2."""
import base64
import email.utils
import hmac
import http.client
import sys

import line_protocol

ACCOUNT = SECRET = "minioadmin"


def connect():
    connection = http.client.HTTPConnection(sys.argv[1])

    def call(method, path, body=None):
        date = email.utils.formatdate(usegmt=True)
        digest = hmac.digest(SECRET.encode(), f"{method}\n\n\n{date}\n{path}".encode(), "sha1")
        authorization = f"AWS {ACCOUNT}:{base64.b64encode(digest).decode()}"
        connection.request(method, path, body, {"Date": date, "Authorization": authorization})
        response = connection.getresponse()
        text = response.read().decode()
        if "NoSuchKey" in text or "AlreadyOwned" in text:
            return None
        if response.status != 200:
            raise OSError(response.status, text.partition("<Error>")[2])
        return text

    call("PUT", "/bucket")
    return lambda key: call("GET", "/bucket/" + key), lambda key, value: call("PUT", "/bucket/" + key, value)


line_protocol.serve(connect)
