"""Signs every request that schemathesis makes, after it was made: so also the broken ones are authentic, and meet what is behind the door."""
import os
import secrets

import schemathesis
from http_message_signatures import HTTPMessageSigner, HTTPSignatureKeyResolver, algorithms
from requests.auth import AuthBase


class Keys(HTTPSignatureKeyResolver):
    def resolve_private_key(self, key_id):
        return os.environ["REFUNDS_SECRET"].encode()


class Signed(AuthBase):
    def __call__(self, request):
        for header in ("Signature", "Signature-Input", "Content-Digest"):
            request.headers.pop(header, None)
        body = request.body.encode() if isinstance(request.body, str) else request.body
        covered = ["@method", "@path", "@query"]
        if body:
            covered.append("content-digest")
        if "Idempotency-Key" in request.headers:
            covered.append("idempotency-key")
        HTTPMessageSigner(signature_algorithm=algorithms.HMAC_SHA256, key_resolver=Keys()).sign(
            request,
            key_id=os.environ["REFUNDS_CALLER"],
            label="sig1",
            nonce=secrets.token_hex(16),
            covered_component_ids=covered,
            body=body or None,
        )
        return request


schemathesis.auth.set_from_requests(Signed())
