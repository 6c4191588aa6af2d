import asyncio, os
from temporalio.client import Client, WithStartWorkflowOperation, WorkflowFailureError
from temporalio.common import WorkflowIDConflictPolicy

async def refund(key, payment_id, amount_minor):
    temporal = await Client.connect(os.environ["TEMPORAL_ADDRESS"])
    options = dict(id=f"refund/shop/{key}", task_queue="refunds", id_conflict_policy=WorkflowIDConflictPolicy.USE_EXISTING)
    key_only = {"caller": "shop", "operationKey": key}
    request = key_only | {"paymentId": payment_id, "amountMinor": amount_minor, "currency": "EUR"}

    while True:
        start = WithStartWorkflowOperation("RefundWorkflow", request, **options)
        answer = await temporal.execute_update_with_start_workflow("accept", request, start_workflow_operation=start)
        if answer["status"] in ("accepted", "already_accepted"):
            break
        if answer["code"] != "provider_unavailable":
            raise RuntimeError(f"{answer['code']}: {answer['message']}")
        await asyncio.sleep(30)

    while True:
        try:
            result = await temporal.execute_workflow("RefundWorkflow", key_only, **options)
            if result["operationKey"] == key:
                return result
        except WorkflowFailureError as error:
            if getattr(error.cause, "type", None) == "not_found":
                raise  # A database restore has lost the refund. Ask an operator.
        await asyncio.sleep(1)

result = asyncio.run(refund("RMA-105", "order-4711", 1000))
print(f"{result['state']}: {result['message']}")
