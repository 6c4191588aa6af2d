"""Requests a refund and waits for its outcome. Running it again with the same key does not refund twice.

usage: python refund.py KEY PAYMENT_ID CENTS      after: pip install -r requirements.txt
It needs Python 3.15, and reads REFUND_FENCE_URL, REFUND_FENCE_CALLER and REFUND_FENCE_SECRET.
"""
import json
import os
import secrets
import sys
import time
import urllib.error
import urllib.request
from types import SimpleNamespace

from http_message_signatures import HTTPMessageSigner, HTTPSignatureKeyResolver, algorithms


class Secret(HTTPSignatureKeyResolver):
    def resolve_private_key(self, key_id):
        return os.environ["REFUND_FENCE_SECRET"].encode()


def call(method, path, key=None, body=None):
    """Retries the request, with the same key and a new signature, until Refund Fence responds."""
    data = json.dumps(body).encode() if body else None
    while True:
        headers = {"Content-Type": "application/json", "Idempotency-Key": key, "Prefer": "wait=5"} if body else {}
        request = SimpleNamespace(method=method, url=os.environ["REFUND_FENCE_URL"] + path, headers=headers)
        HTTPMessageSigner(signature_algorithm=algorithms.HMAC_SHA256, key_resolver=Secret()).sign(
            request,
            key_id=os.environ["REFUND_FENCE_CALLER"],
            label="sig1",
            nonce=secrets.token_hex(16),
            covered_component_ids=["@method", "@path", "@query"] + (["content-digest", "idempotency-key"] if body else []),
            body=data,
        )
        try:
            with urllib.request.urlopen(urllib.request.Request(request.url, data, headers, method=method), timeout=10) as response:
                return json.load(response)
        except OSError as error:
            if isinstance(error, urllib.error.HTTPError) and error.code < 500 and error.code != 429:
                sys.exit(error.read().decode())  # docs/how-to/http-api.md says what to do for each code
            print("no response, retrying:", error, file=sys.stderr)
            time.sleep(1)


key, payment_id, cents = sys.argv[1:]
refund = call("POST", "/v1/refunds", key, {"payment_id": payment_id, "amount_minor": int(cents), "currency": "EUR"})
while "closed_at" not in refund:
    time.sleep(1)
    refund = call("GET", "/v1/refunds/" + key)
print(key, refund["state"], refund.get("failure_code") or refund.get("moved_minor", ""))
