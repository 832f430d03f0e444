// Accepts orders and queues a charge for each.
const { json } = require('node:stream/consumers');
const { Queue } = require('bullmq');
const { connection, queueName } = require('./config');
const { serve } = require('./http');

const queue = new Queue(queueName, {
  connection,
  defaultJobOptions: {
    attempts: 1000,
    backoff: { type: 'fixed', delay: 1000 },
  },
});
queue.on('error', (error) => console.error(`queue: ${error.message}`));

async function placeOrder(orderId, { card, amount }) {
  if (typeof card !== 'string' || !Number.isInteger(amount) || amount <= 0) {
    return [400, { error: 'an order needs a card and a positive amount in cents' }];
  }
  // BullMQ ignores a job whose id exists, so clients can safely repeat this request.
  await queue.add('charge', { orderId, card, amount }, { jobId: `order-${orderId}` });
  return [202, { status: 'pending' }];
}

async function getOrder(orderId) {
  const state = await queue.getJobState(`order-${orderId}`);
  if (state === 'unknown') return [404, { error: 'unknown order' }];
  return [200, { status: { completed: 'paid', failed: 'failed' }[state] ?? 'pending' }];
}

serve(3000, async (request) => {
  const orderId = request.url.match(/^\/orders\/([\w-]+)$/)?.[1];
  if (orderId && request.method === 'PUT') return placeOrder(orderId, await json(request));
  if (orderId && request.method === 'GET') return getOrder(orderId);
  return [404, { error: 'unknown path' }];
});
