// Charges the card of each queued order.
const { Worker } = require('bullmq');
const { connection, gatewayUrl, queueName } = require('./config');
const { request } = require('./http');

async function charge(job) {
  const { orderId, card, amount } = job.data;
  const { status, body } = await request('POST', `${gatewayUrl}/charges`, {
    body: { reference: orderId, card, amount },
  });
  if (status !== 200) throw new Error(`the gateway responded with status ${status}`);
  return body.id;
}

const worker = new Worker(queueName, charge, {
  connection,
  concurrency: 4,
  // Run the jobs of a dead worker again within seconds, even if that happens repeatedly.
  lockDuration: 5000,
  stalledInterval: 2000,
  maxStalledCount: 1000,
  runRetryDelay: 1000,
});
worker.on('completed', (job, chargeId) => console.log(`${job.id}: paid by ${chargeId}`));
worker.on('failed', (job, error) => console.error(`${job?.id}: ${error.message}`));
worker.on('stalled', (jobId) => console.error(`${jobId}: stalled, and will run again`));
worker.on('error', (error) => console.error(`worker: ${error.message}`));

process.once('SIGTERM', () => worker.close());
