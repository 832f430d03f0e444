"""The HTTP interface of the ledger."""

import json
import os
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

import ledger


class Handler(BaseHTTPRequestHandler):
    timeout = 10  # seconds; frees the thread of a client that has vanished

    def route(self):
        """Executes the request and returns the status and the body of the response."""
        match self.command, self.path.strip("/").split("/"):
            case "GET", ["accounts", account]:
                return 200, {"balance": ledger.get_balance(account)}
            case "PUT", ["accounts", account]:
                ledger.open_account(account, int(self.read_json()["balance"]))
                return 200, {}
            case "POST", ["payments"]:
                body = self.read_json()
                key = self.headers["Idempotency-Key"]
                ledger.pay(key, body["payer"], body["payee"], int(body["amount"]))
                return 200, {}
        return 404, {"error": "unknown path"}

    def read_json(self):
        return json.loads(self.rfile.read(int(self.headers["Content-Length"])))

    def respond(self):
        try:
            status, body = self.route()
        except ledger.UnknownAccount:
            status, body = 404, {"error": "unknown account"}
        except ledger.InsufficientFunds:
            status, body = 402, {"error": "insufficient funds"}
        except (KeyError, TypeError, ValueError, psycopg2.IntegrityError) as error:
            status, body = 400, {"error": f"invalid request: {error}"}
        except psycopg2.Error as error:
            self.log_error("database error: %s", str(error).strip())
            status, body = 503, {"error": "the database is unavailable; retry the request"}
        content = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = do_POST = respond


class Server(ThreadingHTTPServer):
    request_queue_size = 128


if __name__ == "__main__":
    address = os.environ.get("HOST", "127.0.0.1"), int(os.environ.get("PORT", "8000"))
    Server(address, Handler).serve_forever()
