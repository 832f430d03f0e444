// Fills the detail panel for the selected event: its description, the state of every node at that
// point, its causes and its effects.

const panel = figure.querySelector(".panel");

function add(parent, tag, text, type) {
  const element = parent.appendChild(document.createElement(tag));
  if (text) element.textContent = text;
  if (type) element.className = type;
  return element;
}
// Returns the time from event `i` to the nearest event with a different timestamp in direction
// `way` (1 or -1), or Infinity if there is none.
function farFrom(i, way) {
  let other = i;
  while (at[other] === at[i]) other += way;
  return other < 0 || other >= count ? Infinity : Math.abs(at[other] - at[i]);
}
function lineOf(i) {
  const node = laneOf(i) >= 0 ? run.lanes[laneOf(i)].name : "";
  const peer = run.peer[i] >= 0 ? (kindOf(i) === "send" ? " \u2192 " : " \u2190 ") +
    run.lanes[run.peer[i]].name : "";
  const text = textOf(i) || (isEnd[kindOf(i)] && causeOf(i) !== kNone ? textOf(causeOf(i)) : "");
  const time = seconds(at[i], Math.min(1e6, farFrom(i, -1), farFrom(i, 1)));
  return time + "  " + node + peer + "  " + kindOf(i) + " " + text;
}
function listed(title, events) {
  if (events.length) add(panel, "h3", title);
  events.forEach((event) => { add(panel, "a", lineOf(event)).href = "#e=" + number[event]; });
}

// Renders one row of node state: its name, such as "log", and a box per cell. Settled cells are
// filled.
function stateRow(parent, row) {
  const [name, settled, open] = row.split("\t");
  if (!settled && !open) return;
  const shown = add(parent, "div", "", "state");
  add(shown, "b", name);
  [settled, open || ""].forEach((cells, isOpen) => cells.split(" ").filter(Boolean)
    .forEach((text) => {
      let hue = 0;  // Hash the text to a hue, in steps of the golden angle.
      for (const letter of text) hue = (hue * 31 + letter.charCodeAt(0) * 137.5) % 360;
      add(shown, "i", text, isOpen ? "open" : "").style.setProperty("--hue", Math.round(hue));
    }));
}
// Returns the latest `note` event of up to three types since the node's last crash, newest first.
function notesAt(lane, event) {
  const notes = new Map();
  for (let k = placeIn(told[lane], event + 1) - 1; k >= 0 && notes.size < 3; --k) {
    const i = told[lane][k];
    if (kindOf(i) === "crash") break;
    const type = typeOf(textOf(i));
    if (!notes.has(type)) notes.set(type, i);
  }
  return Array.from(notes.values());
}
function statesAt(event) {
  add(panel, "h3", "Node states");
  const table = add(panel, "table");
  run.lanes.forEach((lane, index) => {
    if (lane.client) return;
    const { role, up } = stretches[index].filter((one) => one.event <= event).pop();
    const row = table.insertRow();
    row.insertCell().textContent = lane.name;
    row.insertCell().textContent = up || role;
    const cell = row.insertCell();
    const state = held[index].filter(({ since }) => since <= number[event]).pop();
    if (state && state.words && up !== "down") {
      run.texts[state.words - 1].split("\n").forEach((each) => stateRow(cell, each));
    }
    notesAt(index, event).forEach((i) => add(cell, "span", textOf(i), i === event ? "new" : ""));
  });
}

function tell() {
  panel.textContent = "";
  if (selected === kNone) return;
  add(panel, "p", lineOf(selected), "event");
  statesAt(selected);
  cuts.forEach(({ name, parts }) => {
    const events = parts.map(({ event }) => event);
    if (!events.includes(selected)) return;
    listed(name + " elsewhere", events.filter((event) => event !== selected));
  });
  const causes = [];
  for (let i = causeOf(selected); i !== kNone && causes.length < 6; i = causeOf(i)) causes.push(i);
  listed("What led to it", causes);
  const effects = [];
  for (let i = selected + 1; i < count && effects.length < 8; ++i) {
    if (causeOf(i) === selected) effects.push(i);
  }
  listed("What it led to", effects);
}

