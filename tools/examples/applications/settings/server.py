"""The HTTP interface of the settings store."""

import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from store import CorruptFile, Store, VersionConflict

store = Store(Path(os.environ.get("SETTINGS_FILE", "settings.json")))


class Handler(BaseHTTPRequestHandler):
    timeout = 10  # seconds; frees the thread of a client that has vanished

    def route(self):
        """Executes the request and returns the status and the body of the response."""
        match self.command, self.path.strip("/").split("/"):
            case "GET", ["settings", name]:
                entry = store.get(name)
            case "PUT", ["settings", name]:
                body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                key = self.headers["Idempotency-Key"]
                entry = store.put(name, body["value"], int(body["version"]), key)
            case _:
                return 404, {"error": "unknown path"}
        if entry is None:
            return 404, {"error": "unknown setting"}
        return 200, {"value": entry["value"], "version": entry["version"]}

    def respond(self):
        try:
            status, body = self.route()
        except VersionConflict as error:
            status, body = 409, {"error": str(error)}
        except CorruptFile as error:
            status, body = 500, {"error": str(error)}
        except (KeyError, TypeError, ValueError) as error:
            status, body = 400, {"error": f"invalid request: {error}"}
        content = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = respond


if __name__ == "__main__":
    address = os.environ.get("HOST", "127.0.0.1"), int(os.environ.get("PORT", "8080"))
    ThreadingHTTPServer(address, Handler).serve_forever()
