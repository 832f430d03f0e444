// Draws the machines, links and messages of one instant. See tools/commands/ui/frame_recorder.hpp.
const kDropShown = 8000;  // how long a dropped message stays visible, in microseconds
const kLeadingRoles = /^(leader|primary|master|coordinator|head)\b/;

// Returns each machine's status, roles, rows and state at `now`, by name.
function machinesAt(frame, now) {
  const machines = new Map(frame.nodes.map((node) =>
    [node.name, { ...node, status: "down", roles: {}, rows: {}, state: "" }]));
  for (const { at, node, key, value } of frame.changes) {
    const machine = machines.get(node);
    if (at > now || !machine) continue;
    const [kind, component] = key.split(":");
    if (kind === "role") machine.roles[component] = value;
    else if (kind === "rows") machine.rows[component] = value;
    else machine[kind] = value;
    if (kind === "status" && value === "down") machine.roles = {};
  }
  return machines;
}

const isLost = (message) => message.fate !== "" && message.fate !== "delivered";
const lastShown = (message) => (isLost(message) ? message.ended + kDropShown : message.ended ?? Infinity);
const messagesAt = (frame, now) =>
  frame.messages.filter((message) => message.from !== message.to && message.sent <= now && now < lastShown(message));

// A link between groups is drawn only if it is cut, or if it or one of its nodes is selected.
function drawLink(a, b, places, now, selection) {
  const [from, to] = [places.get(a), places.get(b)];
  const isCut = [faults.cut(a, b), faults.isolate(a), faults.isolate(b)].some(({ text }) => recording.active(text, now));
  const isOnRing = from.ring && from.ring === to.ring;
  const isSelected = [a, b].includes(selection?.node) || String(selection?.link) === String([a, b]);
  if (!isOnRing && !isSelected && !isCut) return null;
  const bend = isOnRing ? 0 : 0.15;  // Straight links to the nodes of one row would coincide.
  const control = [(from.x + to.x) / 2 + bend * Math.abs(to.y - from.y), (from.y + to.y) / 2 + bend * Math.abs(to.x - from.x)];
  const d = `M ${from.x} ${from.y} Q ${control} ${to.x} ${to.y}`;
  return svg("g", { class: isCut ? "link cut" : "link", id: `link-${a}-${b}`, onpointerdown: () => select({ link: [a, b] }) },
    svg("path", { d }), svg("path", { d, class: "hit" }));
}

function drawMachine(machine, { x, y, width, isTop }, selection) {
  const led = Object.keys(machine.roles).filter((component) => kLeadingRoles.test(machine.roles[component]));
  const role = machine.roles[""] ?? (led.length ? `leads ${led.length > 1 ? counted(led.length, "part") : led[0]}` : "");
  const classes = ["machine", machine.status, led.length ? "leads" : "", selection?.node === machine.name ? "selected" : ""];
  const choose = () => select({ node: machine.name });
  return svg("g", { class: classes.join(" "), id: `node-${machine.name}`, transform: `translate(${x} ${y})`,
    role: "button", tabindex: 0, onpointerdown: choose, onkeydown: (event) => event.key === "Enter" && choose() },
    svg("rect", { x: -width / 2, y: -kNodeHeight / 2, width, height: kNodeHeight, rx: machine.is_client ? 5 : kNodeHeight / 2 }),
    svg("text", { y: 5 }, machine.name),
    svg("text", { y: isTop ? -21 : 29, class: "caption" }, machine.status === "up" ? role : machine.status));
}

// A message keeps to the right of its link, and a line points to its receiver. One that is lost stops halfway.
function drawMessage(message, places, now, selection, isLabelled) {
  const [from, to] = [places.get(message.from), places.get(message.to)];
  if (!from || !to) return null;
  const flight = Math.max((message.ended ?? message.sent + 5e6) - message.sent, isLost(message) ? kDropShown / 2 : 1);
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const margin = ({ width }) => 4 + Math.min(width / 2 / Math.abs(dx), kNodeHeight / 2 / Math.abs(dy));
  const distance = margin(from) + (length - margin(from) - margin(to)) * Math.min((now - message.sent) / flight, 1) * (isLost(message) ? 0.5 : 1);
  const rest = length - margin(to) - distance;
  const isBelowNode = (distance < rest ? dy : -dy) > 0;
  const isSelected = selection?.message === message.decision;
  return svg("g", { class: `message ${isLost(message) ? "lost" : ""} ${isSelected ? "selected" : ""}`,
    transform: `translate(${from.x + dx * distance - dy * 8} ${from.y + dy * distance + dx * 8})`,
    onpointerdown: () => select({ message: message.decision }) },
    svg("title", {}, message.text), svg("line", { x2: dx * rest, y2: dy * rest }), svg("circle", { r: 7 }),
    (isLabelled || isSelected) && svg("text", { y: isBelowNode ? 19 : -11, class: "caption" }, message.type));
}

const drawGroup = ({ name, x, y, width, height }) => svg("g", { class: "group" },
  svg("rect", { x, y, width, height, rx: 8 }), svg("text", { x: x + 8, y: y + 16 }, name));

function drawStage(frame, machines, now, selection) {
  const width = Math.max(byId("stage").clientWidth, 320);
  const { places, boxes, height } = layOut(frame.nodes, width);
  byId("stage").setAttribute("viewBox", `0 0 ${width} ${height}`);
  const servers = frame.nodes.filter((node) => !node.is_client).map((node) => node.name);
  const messages = messagesAt(frame, now);
  // One message of each type is labelled, and only while there are few types.
  const labelled = new Map(messages.map((message) => [message.type, message]));
  byId("stage").replaceChildren(
    ...boxes.map(drawGroup),
    ...servers.flatMap((a, i) => servers.slice(i + 1).map((b) => drawLink(a, b, places, now, selection))).filter(Boolean),
    ...[...machines.values()].map((machine) => drawMachine(machine, places.get(machine.name), selection)),
    ...messages.map((message) => drawMessage(message, places, now, selection,
      labelled.size <= 3 && labelled.get(message.type) === message)).filter(Boolean));
}
