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

// Places the servers on an ellipse, and the clients in a column at its left.
function layOut(nodes) {
  const servers = nodes.filter((node) => !node.is_client);
  const clients = nodes.filter((node) => node.is_client);
  const places = new Map();
  const angles = servers.map((_, i) => 2 * Math.PI * i / servers.length);
  const height = Math.max(1, ...angles.map((angle) => 1 - Math.cos(angle)));
  servers.forEach((node, i) => {
    places.set(node.name, { x: 330 + 175 * Math.sin(angles[i]), y: 50 + 300 * (1 - Math.cos(angles[i])) / height });
  });
  clients.forEach((node, i) => places.set(node.name, { x: 40, y: 400 * (i + 1) / (clients.length + 1) }));
  return places;
}

const isLost = (message) => message.fate !== "" && message.fate !== "delivered";
const lastShown = (message) => (isLost(message) ? message.ended + kDropShown : message.ended ?? Infinity);
const messagesAt = (frame, now) =>
  frame.messages.filter((message) => message.from !== message.to && message.sent <= now && now < lastShown(message));

function drawLink(a, b, places, now) {
  const ends = { x1: places.get(a).x, y1: places.get(a).y, x2: places.get(b).x, y2: places.get(b).y };
  const isCut = [faults.cut(a, b), faults.isolate(a), faults.isolate(b)].some(({ text }) => recording.active(text, now));
  return svg("g", { class: isCut ? "link cut" : "link", id: `link-${a}-${b}`, onpointerdown: () => select({ link: [a, b] }) },
    svg("line", ends), svg("line", { ...ends, class: "hit" }));
}

function drawMachine(machine, { x, y }, selection) {
  const led = Object.keys(machine.roles).filter((component) => kLeadingRoles.test(machine.roles[component]));
  const role = machine.roles[""] ?? (led.length ? `leads ${led.join(", ")}` : "");
  const classes = ["machine", machine.status, led.length ? "leads" : "", selection?.node === machine.name ? "selected" : ""];
  const width = Math.max(50, 18 + 9 * machine.name.length);
  const choose = () => select({ node: machine.name });
  return svg("g", { class: classes.join(" "), id: `node-${machine.name}`, transform: `translate(${x} ${y})`,
    role: "button", tabindex: 0, onpointerdown: choose, onkeydown: (event) => event.key === "Enter" && choose() },
    svg("rect", { x: -width / 2, y: -22, width, height: 44, rx: machine.is_client ? 5 : 22 }),
    svg("text", { y: 5 }, machine.name),
    svg("text", { y: y < 120 && !machine.is_client ? -29 : 38, class: "caption" }, machine.status === "up" ? role : machine.status));
}

// A message keeps to the right of its link. One that is lost stops halfway.
function drawMessage(message, places, now, selection, isLabelled) {
  const [from, to] = [places.get(message.from), places.get(message.to)];
  if (!from || !to) return null;
  const flight = Math.max((message.ended ?? message.sent + 5e6) - message.sent, isLost(message) ? kDropShown / 2 : 1);
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const distance = 34 + (length - 68) * Math.min((now - message.sent) / flight, 1) * (isLost(message) ? 0.5 : 1);
  const isSelected = selection?.message === message.decision;
  return svg("g", { class: `message ${isLost(message) ? "lost" : ""} ${isSelected ? "selected" : ""}`,
    transform: `translate(${from.x + dx * distance - dy * 8} ${from.y + dy * distance + dx * 8})`,
    onpointerdown: () => select({ message: message.decision }) },
    svg("title", {}, message.text), svg("circle", { r: 7 }),
    (isLabelled || isSelected) && svg("text", { y: -11, class: "caption" }, message.type));
}

function drawStage(frame, machines, now, selection) {
  const places = layOut(frame.nodes);
  const servers = frame.nodes.filter((node) => !node.is_client).map((node) => node.name);
  const messages = messagesAt(frame, now);
  // One message of each type is labelled, and only while there are few types.
  const labelled = new Map(messages.map((message) => [message.type, message]));
  byId("stage").replaceChildren(
    ...servers.flatMap((a, i) => servers.slice(i + 1).map((b) => drawLink(a, b, places, now))),
    ...[...machines.values()].map((machine) => drawMachine(machine, places.get(machine.name), selection)),
    ...messages.map((message) => drawMessage(message, places, now, selection,
      labelled.size <= 3 && labelled.get(message.type) === message)).filter(Boolean));
}
