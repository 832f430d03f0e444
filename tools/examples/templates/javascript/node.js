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
  #timeNs = process.env.SIM_TIME_NS; // the simulated time, if messages carry it
  #callbacks = new Map(); // reply callbacks, by request msg_id
  #lastNumber = 0;
  #watched = null;
  #reported = new Map(); // the JSON text of each watched value

  // Registers the handler for messages of type `type`. The handler receives the whole message.
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  // Sends a message without waiting for a reply. It may be lost, delayed or reordered.
  send(dest, body) {
    this.#report();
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

  // Returns the milliseconds on this node's monotonic clock. Only differences are meaningful.
  now() {
    return this.#timeNs === undefined ? performance.now() : this.#timeNs / 1e6;
  }

  // Shows the object that `state()` returns in the simulator's diagrams. It is evaluated before each
  // send and after each handler. Raft's properties are checked on these keys: role, term, vote,
  // log (a list of [term, command]), commit, and snapshot_index (the index before the log).
  watch(state) {
    this.#watched = state;
  }

  log(...words) {
    console.error(...words);
  }

  // Handles messages until standard input ends.
  run() {
    readline
      .createInterface({ input: process.stdin })
      .on('line', (line) => {
        this.#handle(JSON.parse(line));
        this.#report();
      });
  }

  #report() {
    if (!this.#watched || !process.env.SIM_SEED) return;
    const state = this.#watched();
    const changes = {};
    for (const [key, value] of Object.entries(state)) {
      const text = JSON.stringify(value ?? null);
      if (this.#reported.get(key) !== text) changes[key] = value ?? null;
      this.#reported.set(key, text);
    }
    if ('snapshot_index' in changes && 'log' in state) changes.log = state.log;
    if (Object.keys(changes).length === 0) return;
    const message = { dest: 'observer', body: { ...changes, type: 'state' } };
    fs.writeSync(1, JSON.stringify(message) + '\n');
  }

  #handle(message) {
    this.#timeNs = message.time_ns;
    const { body } = message;
    if (body.in_reply_to !== undefined) {
      const then = this.#callbacks.get(body.in_reply_to);
      this.#callbacks.delete(body.in_reply_to);
      if (then) then(message);
    } else if (this.#handlers.has(body.type)) {
      this.#handlers.get(body.type)(message);
    } else if (body.msg_id !== undefined) {
      this.error(message, 10, `no handler for ${body.type}`);
    } else if (process.env.SIM_SEED) {
      this.send('observer', { type: 'error', code: 10, text: `no handler for ${body.type}` });
    }
  }

  #init(message) {
    this.id = message.body.node_id;
    this.ids = message.body.node_ids;
    this.#lastNumber += message.body.msg_id - 1; // higher after each restart
    this.reply(message, { type: 'init_ok' });
  }
}

module.exports = { Node };
