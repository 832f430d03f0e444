"""An HTTP client for the tests that retries while the service is unavailable."""

import http.client
import json
import os
import time
import uuid
from contextlib import closing

ADDRESS = os.environ.get("SETTINGS_ADDRESS", "localhost:8080")
DEADLINE = time.monotonic() + 300  # for the whole test run


def request(method, path, body=None):
    """Returns the status and the JSON body of the response.

    All attempts carry the same idempotency key. Raises TimeoutError after the deadline.
    """
    content = None if body is None else json.dumps(body)
    headers = {"Content-Type": "application/json", "Idempotency-Key": uuid.uuid4().hex}
    while True:
        try:
            with closing(http.client.HTTPConnection(ADDRESS, timeout=3)) as connection:
                connection.request(method, path, content, headers)
                response = connection.getresponse()
                if response.status != 503:
                    return response.status, json.load(response)
                failure = "status 503"
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            failure = repr(error)
        if time.monotonic() > DEADLINE:
            raise TimeoutError(f"{method} {path} still fails at the deadline: {failure}")
        time.sleep(0.5)
