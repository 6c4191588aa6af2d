"""A small shop around the code of docs/how-to/replace-your-call-to-stripe.md, for ReplaceStripeCallIT.

usage: python3 shop.py SCHEMA.sql CODE.py      It reads STRIPE_URL, and prints its port.
POST /NAME calls that function with the JSON list in the body. An error of the network, of an API or of a type gets status 502.
"""
import json
import os
import sqlite3
import sys
import threading
import urllib.error
import urllib.parse
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace


class Database:
    """One connection for all threads."""

    def __init__(self):
        self.connection = sqlite3.connect(":memory:", isolation_level=None, check_same_thread=False)
        self.lock = threading.Lock()

    def execute(self, statement, values=()):
        with self.lock:
            return self.connection.execute(statement, values).fetchall()


class StripeRefund:
    """The two calls of Stripe's library that the page makes, without that library's retries."""

    @staticmethod
    def call(query, form, headers):
        headers["Authorization"] = "Bearer sk_test_shop"
        request = urllib.request.Request(os.environ["STRIPE_URL"] + "/v1/refunds" + query, form, headers)
        with urllib.request.urlopen(request, timeout=60) as response:
            return json.load(response)

    @staticmethod
    def create(idempotency_key=None, **fields):
        headers = {"Idempotency-Key": idempotency_key} if idempotency_key else {}
        return StripeRefund.call("", urllib.parse.urlencode(fields).encode(), headers)

    @staticmethod
    def list(stripe_account=None, **fields):
        headers = {"Stripe-Account": stripe_account} if stripe_account else {}
        page = StripeRefund.call("?limit=100&" + urllib.parse.urlencode(fields), None, headers)
        return SimpleNamespace(auto_paging_iter=lambda: page["data"])


def booked(payment_intent):
    return [cents for cents, in db.execute("SELECT cents FROM refunds WHERE payment_intent = ? AND cents > 0", (payment_intent,))]


def states(payment_intent):
    return [state for state, in db.execute("SELECT state FROM refunds WHERE payment_intent = ?", (payment_intent,))]


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        arguments = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            status, result = 200, functions[self.path[1:]](*arguments)
        except urllib.error.HTTPError as error:
            status, result = 502, json.load(error)
        except TypeError:
            status, result = 502, {"code": "type_error"}
        except OSError:
            status, result = 502, {"code": "no_response"}
        body = json.dumps(result).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        # This server closes each connection. Unless it says so, Java's client sends the next request into the closed one.
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(body)

    def log_request(self, *ignored):
        pass


db = Database()
db.execute(Path(sys.argv[1]).read_text())
functions = {"db": db, "stripe": SimpleNamespace(Refund=StripeRefund), "booked": booked, "states": states}
exec(Path(sys.argv[2]).read_text(), functions)
server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
