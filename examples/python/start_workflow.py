import asyncio, os
from temporalio.client import Client
from temporalio.common import WorkflowIDConflictPolicy

async def refund(key):
    temporal = await Client.connect(os.environ["TEMPORAL_ADDRESS"])
    request = {"caller": "shop", "operationKey": key, "paymentId": "order-4711", "amountMinor": 1000, "currency": "EUR"}
    result = await temporal.execute_workflow(
        "RefundWorkflow", request, id=f"refund/shop/{key}", task_queue="refunds",
        id_conflict_policy=WorkflowIDConflictPolicy.USE_EXISTING)
    if result["operationKey"] != key:
        raise RuntimeError("This result belongs to another key. Start the workflow again.")
    print(f"{result['state']}: {result['message']}")

asyncio.run(refund("RMA-105"))
