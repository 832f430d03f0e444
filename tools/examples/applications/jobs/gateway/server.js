// A fake payment gateway for development. Like a real gateway, it is slow, never forgets a charge,
// and makes one charge for all requests that have the same Idempotency-Key header.
const fs = require('node:fs');
const path = require('node:path');
const { json } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { serve } = require('../src/http');

const CHARGES_FILE = process.env.CHARGES_FILE ?? 'charges.json';
const LATENCY_MS = 400;

function sync(fileOrFolder) {
  const descriptor = fs.openSync(fileOrFolder);
  try {
    fs.fsyncSync(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

function load() {
  // The previous process may have been killed between its rename and its sync.
  sync(path.dirname(CHARGES_FILE));
  return fs.existsSync(CHARGES_FILE) ? JSON.parse(fs.readFileSync(CHARGES_FILE, 'utf8')) : [];
}

function save(charges) {
  const temporary = `${CHARGES_FILE}.tmp`;
  fs.writeFileSync(temporary, JSON.stringify(charges));
  sync(temporary);
  fs.renameSync(temporary, CHARGES_FILE);
  sync(path.dirname(CHARGES_FILE));
}

const charges = load();

/** Returns the charge once it is durable. It is synchronous, so two requests cannot interleave. */
function createCharge(idempotencyKey, { reference, card, amount }) {
  const earlier = charges.find((charge) => charge.idempotencyKey === idempotencyKey);
  if (idempotencyKey && earlier) return earlier;
  const charge = { id: `charge-${charges.length + 1}`, reference, card, amount, idempotencyKey };
  save([...charges, charge]);
  charges.push(charge);
  return charge;
}

serve(4000, async (request) => {
  const { pathname, searchParams } = new URL(request.url, 'http://gateway');
  if (pathname !== '/charges') return [404, { error: 'unknown path' }];
  if (request.method !== 'POST') {
    return [200, charges.filter((charge) => charge.reference === searchParams.get('reference'))];
  }
  const charge = createCharge(request.headers['idempotency-key'], await json(request));
  await sleep(LATENCY_MS);
  return [200, charge];
});
