// A node library for Maelstrom's protocol. It reads messages from standard input and writes
// messages to standard output, one JSON object per line.
//
//   const { Node } = require('./node.js');
//   const node = new Node();
//   node.on('echo', (message) =>
//     node.reply(message, { type: 'echo_ok', echo: message.body.echo }));
//   node.run();
//
// Logs go to standard error: node.log('...').
'use strict';

const fs = require('node:fs');
const readline = require('node:readline');

class Node {
  id = null; // e.g. "n1"; set when the node is initialised
  ids = []; // all node ids, including this node's
  #handlers = new Map([['init', (message) => this.#init(message)]]);
  #callbacks = new Map(); // reply callbacks, by request msg_id
  #lastNumber = 0;

  // Registers the handler for messages of type `type`. The handler receives the whole message.
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  // Sends a message without waiting for a reply. It may be lost, delayed or reordered.
  send(dest, body) {
    fs.writeSync(1, JSON.stringify({ src: this.id, dest, body }) + '\n');
  }

  // Sends `body` as the reply to `request`.
  reply(request, body) {
    this.send(request.src, { ...body, in_reply_to: request.body.msg_id });
  }

  // Sends an error reply. Codes: 11 unavailable, 20 no such key, 22 value mismatch, 30 conflict.
  error(request, code, text) {
    this.reply(request, { type: 'error', code, text });
  }

  // Sends a request. Returns a promise of the reply, which may never arrive.
  call(dest, body) {
    return new Promise((resolve) => {
      this.#callbacks.set(++this.#lastNumber, resolve);
      this.send(dest, { ...body, msg_id: this.#lastNumber });
    });
  }

  // Returns a promise that resolves after `ms` milliseconds. In a simulation this is simulated
  // time: the simulator wakes the node with a message.
  sleep(ms) {
    if (process.env.SIM_SEED) return this.call('clock', { type: 'sleep', ms });
    return new Promise((resolve) => setTimeout(resolve, ms));
  }

  log(...words) {
    console.error(...words);
  }

  // Handles messages until standard input ends.
  run() {
    readline
      .createInterface({ input: process.stdin })
      .on('line', (line) => this.#handle(JSON.parse(line)));
  }

  #handle(message) {
    const { body } = message;
    if (body.in_reply_to !== undefined) {
      const then = this.#callbacks.get(body.in_reply_to);
      this.#callbacks.delete(body.in_reply_to);
      if (then) then(message);
    } else if (this.#handlers.has(body.type)) {
      this.#handlers.get(body.type)(message);
    } else {
      this.error(message, 10, `no handler for ${body.type}`);
    }
  }

  #init(message) {
    this.id = message.body.node_id;
    this.ids = message.body.node_ids;
    this.reply(message, { type: 'init_ok' });
  }
}

module.exports = { Node };
