// Starts a refund's workflow, and prints its outcome (docs/how-to/start-a-workflow.md). It connects to TEMPORAL_ADDRESS.
// usage: node start-workflow.ts      after: npm ci
import { setTimeout } from 'node:timers/promises';
import { ApplicationFailure, Client, Connection, WithStartWorkflowOperation, WorkflowFailedError } from '@temporalio/client';

// docs/reference/workflow.md lists all fields.
type Answer = { status: string; code?: string; message?: string };
type Result = { operationKey: string; state: string; message: string };

const connection = await Connection.connect({ address: process.env.TEMPORAL_ADDRESS });
const temporal = new Client({ connection }).workflow;

async function refund(operationKey: string, paymentId: string, amountMinor: number): Promise<Result> {
  const options = { workflowId: `refund/shop/${operationKey}`, taskQueue: 'refunds', workflowIdConflictPolicy: 'USE_EXISTING' } as const;
  const keyOnly = { caller: 'shop', operationKey };
  const request = { ...keyOnly, paymentId, amountMinor, currency: 'EUR' };

  while (true) {
    const startWorkflowOperation = new WithStartWorkflowOperation('RefundWorkflow', { ...options, args: [request] });
    const answer: Answer = await temporal.executeUpdateWithStart('accept', { args: [request], startWorkflowOperation });
    if (answer.status === 'accepted' || answer.status === 'already_accepted') break;
    if (answer.code !== 'provider_unavailable') throw new Error(`${answer.code}: ${answer.message}`);
    await setTimeout(30_000);
  }

  while (true) {
    try {
      const result: Result = await temporal.execute('RefundWorkflow', { ...options, args: [keyOnly] });
      if (result.operationKey === operationKey) return result;
    } catch (error) {
      if (!(error instanceof WorkflowFailedError)) throw error;
      // A database restore has lost the refund. Ask an operator.
      if (error.cause instanceof ApplicationFailure && error.cause.type === 'not_found') throw error;
    }
    await setTimeout(1000);
  }
}

const result = await refund('RMA-106', 'order-4711', 1000);
console.log(`${result.state}: ${result.message}`);
await connection.close();
