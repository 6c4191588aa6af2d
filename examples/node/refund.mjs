// Requests a refund and waits for its outcome. Running it again with the same key does not refund twice.
// usage: node refund.mjs KEY PAYMENT_ID CENTS      after: npm ci
// It needs Node.js 26, and reads REFUND_FENCE_URL, REFUND_FENCE_CALLER and REFUND_FENCE_SECRET.
import { createHash, randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { createSigner, httpbis } from 'http-message-signatures';

const { REFUND_FENCE_URL, REFUND_FENCE_CALLER, REFUND_FENCE_SECRET } = process.env;
const signer = createSigner(Buffer.from(REFUND_FENCE_SECRET), 'hmac-sha256', REFUND_FENCE_CALLER);

// Retries the request, with the same key and a new signature, until Refund Fence responds.
async function call(method, path, key, json) {
  const body = json && JSON.stringify(json);
  const digest = body && `sha-256=:${createHash('sha256').update(body).digest('base64')}:`;
  const headers = body ? { 'content-type': 'application/json', 'content-digest': digest, 'idempotency-key': key } : {};
  while (true) {
    const request = await httpbis.signMessage({
      key: signer,
      name: 'sig1',
      fields: ['@method', '@path', '@query', ...(body ? ['content-digest', 'idempotency-key'] : [])],
      params: ['created', 'nonce', 'keyid', 'alg'],
      paramValues: { nonce: randomUUID() },
    }, { method, url: REFUND_FENCE_URL + path, headers });
    const response = await fetch(request.url, { ...request, body, signal: AbortSignal.timeout(10_000) })
      .catch((error) => ({ status: 503, statusText: error.message }));
    if (response.ok) return response.json();
    if (response.status < 500 && response.status !== 429) throw new Error(await response.text()); // docs/how-to/http-api.md says what to do
    console.error('no response, retrying:', response.status, response.statusText);
    await setTimeout(1000);
  }
}

const [key, paymentId, cents] = process.argv.slice(2);
let refund = await call('POST', '/v1/refunds', key, { payment_id: paymentId, amount_minor: Number(cents), currency: 'EUR' });
while (!refund.closed_at) {
  await setTimeout(1000);
  refund = await call('GET', `/v1/refunds/${key}`);
}
console.log(key, refund.state, refund.failure_code ?? refund.moved_minor ?? '');
