"""Signs every caller's request that schemathesis makes, after it was made: so also the broken ones are authentic, and meet what is behind the door."""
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


@schemathesis.serializer("text/csv", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")
def as_file(context, value):
    return value.data if hasattr(value, "data") else str(value).encode(errors="replace")


@schemathesis.hook
def before_call(context, case, kwargs):
    # The operator API asks for this header even where there is no body.
    if case.media_type is None and case.path.startswith("/operator/"):
        case.headers["Content-Type"] = "application/json"


if "REFUNDS_OPERATOR" not in os.environ:
    schemathesis.auth.set_from_requests(Signed())
