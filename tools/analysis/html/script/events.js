// Decodes the run data written by space_time.cpp into tables of events, messages, roles and node
// states. The other scripts query these tables; this file does no layout. If `run.hasFocus` is true,
// `run.focus` is the event at which the run failed. Otherwise it is the start of the run.

const run = JSON.parse(document.getElementById("run").textContent);
const kNone = -1;

const count = run.at.length;
const at = new Float64Array(count);
const number = new Float64Array(count);  // Trace indices, as in all other `sim` output.
for (let i = 0, time = run.from, last = 0; i < count; ++i) {
  at[i] = time += run.at[i];
  number[i] = last += run.number[i];
}
const kindOf = (i) => run.kinds[run.kind[i]];
const causeOf = (i) => (run.cause[i] ? i - run.cause[i] : kNone);
const textOf = (i) => (run.text[i] ? run.texts[run.text[i] - 1] : "");
const laneOf = (i) => run.node[i];
const isEnd = { deliver: true, drop: true, hold: true };
const typeOf = (text) => text.split("{")[0];

// Returns the index of the first element of `sorted` that is not less than `value`.
function lowerBound(sorted, value) {
  let low = 0, high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < value) low = middle + 1; else high = middle;
  }
  return low;
}
const eventAt = (time) => lowerBound(at, time);

// One entry per copy of a sent message. `hold` is the event at which the copy was held, and `end`
// is the event at which it was delivered or dropped.
const messages = [];
const damaged = new Set(run.damaged);
const copies = new Map();  // Keyed by send event.
for (let i = 0; i < count; ++i) {
  const send = causeOf(i), kind = kindOf(i);
  if (!isEnd[kind] || send === kNone || kindOf(send) !== "send") continue;
  const known = copies.get(send) || [];
  copies.set(send, known);
  let message = known.find((one) => one.end === kNone);
  if (!message) known.push(message = { send, end: kNone, hold: kNone, isLost: false });
  if (kind === "hold") message.hold = i; else message.end = i;
  message.isLost = kind === "drop";
  message.isDamaged = damaged.has(i);
}
for (let i = 0; i < count; ++i) {
  if (kindOf(i) !== "send") continue;
  const known = copies.get(i) || [{ send: i, end: kNone, hold: kNone, isLost: false }];
  known.forEach((message) => {
    message.type = typeOf(textOf(i));
    message.isDuplicated = known.length > 1;
    message.isLate = message.end !== kNone && !message.isLost && message.hold === kNone &&
      laneOf(i) !== run.peer[i] && at[message.end] - at[i] > run.usual;
    if (run.peer[i] >= 0 && laneOf(i) >= 0) messages.push(message);
  });
}
const sentAt = Float64Array.from(messages, (message) => at[message.send]);
const latestEnd = new Float64Array(messages.length);  // Latest end time among messages 0..i.
messages.forEach(({ send, end, hold }, i) => {
  const last = end !== kNone ? at[end] : hold !== kNone ? run.to : at[send];
  latestEnd[i] = Math.max(last, i ? latestEnd[i - 1] : 0);
});

// For each lane, the intervals of constant role and status (up, down or paused).
const roleSpans = run.lanes.map(() => []);
// Per lane, `emit` events and the crashes that invalidate them.
const loggedEvents = run.lanes.map(() => []);
const states = run.lanes.map(({ role, up }) => ({ role, up, since: run.from, event: kNone }));
// A node has one role for each component, as in "shard1.leader of term 2, shard2.follower of term 1".
const splitRoles = (roles) => roles ? roles.split(", ") : [];
const roleNameOf = (role) => role.split(" ")[0].split(".").pop();
const componentOf = (role) => role.split(" ")[0].split(".").slice(0, -1).join(".");
function withRole(roles, role) {
  const others = splitRoles(roles).filter((other) => componentOf(other) !== componentOf(role));
  return [...others, role].sort((a, b) => componentOf(a) < componentOf(b) ? -1 : 1).join(", ");
}
function changeState(lane, event, time, change) {
  const { since, ...state } = states[lane];
  roleSpans[lane].push({ from: since, to: time, ...state });
  Object.assign(states[lane], change, { since: time, event });
}
for (let i = 0; i < count; ++i) {
  const lane = laneOf(i);
  if (lane < 0) continue;
  const kind = kindOf(i);
  if (kind === "role") changeState(lane, i, at[i], { role: withRole(states[lane].role, textOf(i)) });
  if (kind === "crash") changeState(lane, i, at[i], { role: "", up: "down" });
  if (kind === "pause") changeState(lane, i, at[i], { up: "paused" });
  if (kind === "start" || kind === "resume") changeState(lane, i, at[i], { up: "" });
  if (kind === "emit" || kind === "crash") loggedEvents[lane].push(i);
}
run.lanes.forEach((lane, i) => changeState(i, count, run.to, {}));

// Per lane, the events at which an unmodified program wrote a line to its log.
const logTexts = new Map(run.logs);
const isLog = (i) => logTexts.has(i);
const logLineOf = (i) => run.texts[logTexts.get(i) - 1] ?? "";
const logEvents = loggedEvents.map((events) => events.filter(isLog));

// Per lane, state snapshots and the event from which each applies.
const stateHistory = run.lanes.map(() => []);
run.states.forEach(([lane, since, textId]) => stateHistory[lane].push({ since, textId }));

// For each node, the intervals in which its clock differed from virtual time.
const clocks = run.lanes.map(() => []);
run.clocks.forEach(([lane, from, shown, ppm]) => {
  const last = clocks[lane][clocks[lane].length - 1];
  if (last) last.to = from;
  clocks[lane].push({ from, to: run.to, shown, rate: 1 + ppm / 1e6 });
});
clocks.forEach((readings, lane) => {
  clocks[lane] = readings.filter(({ from, to, shown, rate }) =>
    to > from && (rate !== 1 || Math.abs(shown - from) > 1000));
});
const clockReadingAt = ({ from, shown, rate }, time) => shown + (time - from) * rate;

// Cuts: groups of related events on several nodes, such as a global snapshot. The protocol defines
// them.
const cuts = new Map();
run.cuts.forEach(([index, name, textId]) => {
  const event = lowerBound(number, index);
  if (!cuts.has(name)) cuts.set(name, { name: run.texts[name - 1], parts: [] });
  cuts.get(name).parts.push({ event, label: textId ? run.texts[textId - 1] : "" });
});

// Returns an array indexed by event. It holds 1 for `event` and for all events that happened before
// it (Lamport 1978), by lane order or by cause. Unless `onlyPast` is set, it holds 2 for the events
// that `event` could have influenced.
function relatedTo(event, onlyPast) {
  const related = new Uint8Array(count);
  const before = new Uint8Array(run.lanes.length), caused = new Uint8Array(count);
  caused[event] = 1;
  for (let i = event; i >= 0; --i) {
    const lane = laneOf(i);
    if (!caused[i] && !(lane >= 0 && before[lane])) continue;
    related[i] = 1;
    if (lane >= 0) before[lane] = 1;
    if (run.cause[i]) caused[i - run.cause[i]] = 1;
  }
  if (onlyPast) return related;
  const after = new Uint8Array(run.lanes.length);
  if (laneOf(event) >= 0) after[laneOf(event)] = 1;
  for (let i = event + 1; i < count; ++i) {
    const cause = causeOf(i), lane = laneOf(i);
    const follows = (lane >= 0 && after[lane]) || cause === event ||
      (cause > event && related[cause] === 2);
    if (!follows) continue;
    related[i] = 2;
    if (lane >= 0) after[lane] = 1;
  }
  return related;
}

