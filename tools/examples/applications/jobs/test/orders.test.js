const assert = require('node:assert/strict');
const { randomUUID } = require('node:crypto');
const { test } = require('node:test');
const { setTimeout: sleep } = require('node:timers/promises');
const { request } = require('../src/http');

const API_URL = process.env.API_URL ?? 'http://localhost:3000';
const GATEWAY_URL = process.env.GATEWAY_URL ?? 'http://localhost:4000';
const DEADLINE = performance.now() + 300_000; // for the whole test run

/** Resolves to the response. Retries while the service is unavailable, until the deadline. */
async function call(method, url, body) {
  for (;;) {
    const response = await request(method, url, { body }).catch((error) => ({ error }));
    if (!response.error && response.status !== 503) return response;
    const failure = response.error?.message ?? response.body.error;
    assert.ok(performance.now() < DEADLINE, `${method} ${url} still fails: ${failure}`);
    await sleep(500);
  }
}

/** Resolves to the order's status as soon as it is no longer pending, or at the deadline. */
async function finalStatus(orderId) {
  for (;;) {
    const { status, body } = await call('GET', `${API_URL}/orders/${orderId}`);
    assert.equal(status, 200, body.error);
    if (body.status !== 'pending' || performance.now() > DEADLINE) return body.status;
    await sleep(500);
  }
}

test('each order is charged exactly once', async () => {
  const orders = [1200, 450, 9900, 75].map((amount) => ({ id: randomUUID(), amount }));
  for (const { id, amount } of orders) {
    const { status } = await call('PUT', `${API_URL}/orders/${id}`, { card: 'test-card', amount });
    assert.equal(status, 202);
    await sleep(400);
  }

  for (const { id, amount } of orders) {
    assert.equal(await finalStatus(id), 'paid');
    const { body: charges } = await call('GET', `${GATEWAY_URL}/charges?reference=${id}`);
    assert.equal(charges.length, 1, `order ${id} was charged ${charges.length} times`);
    assert.equal(charges[0].amount, amount);
  }
});

test('an order without a card is refused', async () => {
  const { status } = await call('PUT', `${API_URL}/orders/${randomUUID()}`, { amount: 100 });
  assert.equal(status, 400);
});
