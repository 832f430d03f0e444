// A grow-only set that uses the thread pool, timers, both clocks and unseeded random numbers.
'use strict';

const crypto = require('node:crypto');
const readline = require('node:readline');

const elements = new Set();

// With a callback, randomBytes() runs on the thread pool.
function send(src, dest, body) {
  crypto.randomBytes(4, (_, bytes) => {
    const extras = { wall: Date.now(), uptime: performance.now(), nonce: bytes.toString('hex') };
    console.log(JSON.stringify({ src, dest, body: { ...body, ...extras } }));
  });
}

function gossip(me, nodes) {
  const peer = nodes[Math.floor(Math.random() * nodes.length)];
  send(me, peer, { type: 'gossip', elements: [...elements] });
  setTimeout(gossip, 50 + 100 * Math.random(), me, nodes);
}

readline.createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === 'gossip') return body.elements.forEach((element) => elements.add(element));
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id };
  if (body.type === 'init') gossip(body.node_id, body.node_ids);
  if (body.type === 'add') elements.add(body.element);
  if (body.type === 'read') reply.value = [...elements];
  send(dest, src, reply);
});
