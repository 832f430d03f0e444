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
// `direction` (1 or -1), or Infinity if there is none.
function gapFrom(i, direction) {
  let other = i;
  while (at[other] === at[i]) other += direction;
  return other < 0 || other >= count ? Infinity : Math.abs(at[other] - at[i]);
}
function lineOf(i) {
  const node = laneOf(i) >= 0 ? run.lanes[laneOf(i)].name : "";
  const peer = run.peer[i] >= 0 ? (kindOf(i) === "send" ? " \u2192 " : " \u2190 ") +
    run.lanes[run.peer[i]].name : "";
  const text = textOf(i) || (isEnd[kindOf(i)] && causeOf(i) !== kNone ? textOf(causeOf(i)) : "");
  const time = seconds(at[i], Math.min(1e6, gapFrom(i, -1), gapFrom(i, 1)));
  return time + "  " + node + peer + "  " + kindOf(i) + " " + text;
}
function addEventList(title, events) {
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
// Returns the latest `emit` event of up to three types since the node's last crash, newest first.
function loggedEventsAt(lane, event) {
  const latest = new Map();
  for (let k = lowerBound(loggedEvents[lane], event + 1) - 1; k >= 0 && latest.size < 3; --k) {
    const i = loggedEvents[lane][k];
    if (kindOf(i) === "crash") break;
    const type = typeOf(textOf(i));
    if (!latest.has(type) && !isLog(i)) latest.set(type, i);
  }
  return Array.from(latest.values());
}
function addStatesAt(event) {
  add(panel, "h3", "Node states");
  const table = add(panel, "table", "", logEvents.some((events) => events.length) ? "logs" : "");
  run.lanes.forEach((lane, index) => {
    if (lane.client) return;
    const { role, up } = roleSpans[index].filter((one) => one.event <= event).pop();
    const row = table.insertRow();
    row.insertCell().textContent = lane.name;
    row.insertCell().textContent = up || role;
    const cell = row.insertCell();
    const state = stateHistory[index].filter(({ since }) => since <= number[event]).pop();
    if (state && state.textId && up !== "down") {
      run.texts[state.textId - 1].split("\n").forEach((each) => stateRow(cell, each));
    }
    loggedEventsAt(index, event).forEach((i) => add(cell, "span", textOf(i), i === event ? "new" : ""));
    const logged = lowerBound(logEvents[index], event + 1);
    logEvents[index].slice(Math.max(0, logged - 4), logged).forEach((i) => {
      add(cell, "a", seconds(at[i]) + "  " + logLineOf(i), i === event ? "new" : "").href =
        "#e=" + number[i];
    });
  });
}

function showDetails() {
  panel.textContent = "";
  if (selected === kNone) return;
  add(panel, "p", lineOf(selected), "event");
  addStatesAt(selected);
  cuts.forEach(({ name, parts }) => {
    const events = parts.map(({ event }) => event);
    if (!events.includes(selected)) return;
    addEventList(name + " elsewhere", events.filter((event) => event !== selected));
  });
  const causes = [];
  for (let i = causeOf(selected); i !== kNone && causes.length < 6; i = causeOf(i)) causes.push(i);
  addEventList("What led to it", causes);
  const effects = [];
  for (let i = selected + 1; i < count && effects.length < 8; ++i) {
    if (causeOf(i) === selected) effects.push(i);
  }
  addEventList("What it led to", effects);
}

