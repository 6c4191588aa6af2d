"""Starts a refund's workflow, and prints its outcome. It may be run again with the same key, and pays once.

usage: python start_workflow.py KEY PAYMENT_ID CENTS      after: pip install -r requirements.txt
It reads TEMPORAL_ADDRESS, REFUND_FENCE_CALLER and REFUND_FENCE_SECRET.
"""
import asyncio
import hmac
import json
import os
import sys

from temporalio.client import Client, RPCTimeoutOrCancelledError, WithStartWorkflowOperation, WorkflowFailureError, WorkflowUpdateFailedError
from temporalio.common import WorkflowIDConflictPolicy
from temporalio.service import RPCError


def signed(request):
    request = {name: value for name, value in request.items() if value is not None}
    text = json.dumps(request, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    message = "refund-fence request v1\nrefund\n" + text
    mac = hmac.new(os.environ["REFUND_FENCE_SECRET"].encode(), message.encode(), "sha256")
    return request | {"signature": mac.hexdigest()}


async def refund(key, payment_id, cents):
    temporal = await Client.connect(os.environ["TEMPORAL_ADDRESS"])
    caller = os.environ["REFUND_FENCE_CALLER"]
    request = signed({
        "caller": caller, "operationKey": key, "paymentId": payment_id,
        "amountMinor": cents, "currency": "EUR", "bulk": False,
    })
    workflow = {"id": f"refund/{caller}/{key}", "task_queue": "refunds", "id_conflict_policy": WorkflowIDConflictPolicy.USE_EXISTING}
    stored = False
    while True:
        try:
            async with asyncio.timeout(60):
                if not stored:
                    start = WithStartWorkflowOperation("RefundWorkflow", request, **workflow)
                    answer = await temporal.execute_update_with_start_workflow("accept", request, start_workflow_operation=start)
                    if answer["code"]:
                        sys.exit(f"{answer['code']}: {answer['message']}")
                    stored = True
                # The refund goes on whether or not you wait for it. A start with only its key waits, and asks for no money.
                result = await temporal.execute_workflow("RefundWorkflow", {"caller": caller, "operationKey": key}, **workflow)
            if result["operationKey"] == key:
                return result
        except (TimeoutError, RPCTimeoutOrCancelledError):
            if asyncio.current_task().cancelling():
                raise  # Ctrl-C, which the SDK reports like a time-out
            print("no outcome yet" if stored else "no answer yet, so the refund may not be stored", file=sys.stderr)
        except (RPCError, WorkflowFailureError, WorkflowUpdateFailedError) as error:
            # These need a person. After not_found, the database has lost the refund, and perhaps its cancellation too.
            if getattr(error.cause, "type", None) in ("not_found", "workflow_id_invalid", "workflow_timeout_invalid", "body_invalid"):
                sys.exit(str(error.cause))
            print("no outcome yet, so asking again:", error.cause or error, file=sys.stderr)
            await asyncio.sleep(1)


if len(sys.argv) != 4 or not sys.argv[3].isdigit():
    sys.exit(__doc__)
outcome = asyncio.run(refund(sys.argv[1], sys.argv[2], int(sys.argv[3])))
print(outcome["operationKey"], outcome["state"], outcome.get("movedMinor") or outcome.get("code", ""))
