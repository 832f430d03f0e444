#!/usr/bin/env node
// A replicated counter. Each node sums the additions from its own clients and sends that count to
// the other nodes. The counter's value is the sum of the counts of all nodes.
'use strict';

const { Node } = require('./node.js');

const node = new Node();
const counts = {}; // by node

node.on('add', (message) => {
  counts[node.id] = (counts[node.id] ?? 0) + message.body.delta;
  node.reply(message, { type: 'add_ok' });
  for (const other of node.ids) {
    if (other !== node.id) sendCount(other, counts[node.id]);
  }
});

node.on('count', (message) => {
  counts[message.src] = Math.max(counts[message.src] ?? 0, message.body.count);
  node.reply(message, { type: 'count_ok' });
});

node.on('read', (message) => {
  const value = Object.values(counts).reduce((sum, count) => sum + count, 0);
  node.reply(message, { type: 'read_ok', value });
});

// Resends `count` until it is acknowledged or out of date.
async function sendCount(other, count) {
  let isAcked = false;
  while (!isAcked && count === counts[node.id]) {
    node.call(other, { type: 'count', count }).then(() => {
      isAcked = true;
    });
    await node.sleep(1000);
  }
}

node.run();
