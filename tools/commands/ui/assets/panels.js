// Draws the playground's panels: the selection with its actions, node state, properties and logs.
const kLogLinesShown = 200;
const button = (label, onclick, isEnabled = true) => html("button", { onclick, disabled: !isEnabled }, label);
const line = (when, what, ...more) =>
  html("div", { class: "line" }, html("span", { class: "when" }, when), html("span", { class: "what" }, what), more);

// Returns a button that injects `fault`, or heals it if it is active.
function faultButton(label, fault, isEnabled = true) {
  const active = recording.active(fault.text, player.now);
  return active ? button(active.endLabel, () => heal(active)) : button(label, () => act(fault), isEnabled);
}

function faultButtons(machine) {
  const { name, status } = machine;
  const { traced, untraced } = player.frame.features;
  return html("div", { class: "bar" }, faultButton("Crash", faults.crash(name), status !== "down"),
    traced && faultButton("Kill", faults.kill(name), status !== "down"),
    faultButton("Pause", faults.pause(name), status === "up"), faultButton("Isolate", faults.isolate(name)),
    !untraced && [faultButton("Slow its clock", faults.drift(name)),
      faultButton("Clock +1 s", faults.jump(name, "1s")), faultButton("Clock -1 s", faults.jump(name, "-1s"))]);
}

// Returns the controls with which `client` issues an operation: one button per kind, and a text field.
function operationControls(client, isFree) {
  const servers = player.frame.nodes.filter((node) => !node.is_client);
  const through = html("select", { id: "through", "aria-label": "server" }, html("option", { value: "" }, "any server"),
    servers.map(({ name }) => html("option", { value: name }, `only ${name}`)));
  const value = 1 + recording.actions.filter((action) => action.step && action.at <= player.now).length;
  const issue = (text) => act({
    text: `${client}: ${text}${through.value && ` through ${through.value}`}`,
    step: { begin: text.startsWith("[") ? text.slice(1, -1).split(/, */) : text, client,
      ...(through.value && { through: through.value }) },
  });
  const examples = player.frame.examples.map((example) => example.replaceAll("$", value));
  const [placeholder, prefix] = player.frame.features.commands ? ["type a command", "command "] : ["or type one", ""];
  const typed = html("input", { placeholder, size: 14, disabled: !isFree, "aria-label": "operation",
    onkeydown: (event) => event.key === "Enter" && issue(prefix + typed.value.trim()) });
  return html("div", { class: "bar" }, player.frame.features.through && servers.length > 1 && through,
    examples.map((text) => button(text, () => issue(text), isFree)), typed);
}

function machineSelection(machine) {
  const isPending = (operation) =>
    operation.client === machine.name && operation.invoked <= player.now && !(operation.completed !== null && operation.completed <= player.now);
  const isFree = machine.status === "up" && !player.frame.operations.some(isPending);
  const active = recording.actions.map((action) => [action.at <= player.now, recording.isActive(action, player.now)]);
  update(byId("selection"), [machine.name, machine.status, isFree, active, player.frame.examples], () => [
    html("b", {}, machine.name), soft(` is ${machine.is_client && machine.status === "up" && !isFree ? "waiting for a reply" : machine.status}`),
    machine.is_client && operationControls(machine.name, isFree), faultButtons(machine)]);
}

function messageSelection(message) {
  const { decision, type, from, to } = message;
  const canChange = !isLost(message) && !(message.ended !== null && message.ended <= player.now + 1);
  const delay = () => `${(message.ended ?? player.now) - message.sent + 100000}us`;
  const change = (verb, override) => act({ text: `${verb} ${type} from ${from} to ${to}`, override });
  update(byId("selection"), [message, canChange], () => [
    html("b", {}, `${from} to ${to}`), isLost(message) && soft(` dropped (${message.fate})`),
    html("div", { class: "mono" }, message.text),
    html("div", { class: "bar" }, button("Drop", () => change("drop", { [`${decision}/lost`]: true }), canChange),
      button("Delay by 100 ms", () => change("delay", { [`${decision}/delay`]: delay() }), canChange))]);
}

function drawSelection(machines) {
  const { node, link, message } = player.selection ?? {};
  const selected = player.frame.messages.find(({ decision }) => decision === message);
  if (machines.has(node)) return machineSelection(machines.get(node));
  if (selected) return messageSelection(selected);
  const cut = link && faults.cut(...link);
  update(byId("selection"), [link, link && recording.active(cut.text, player.now)], () => (link
    ? [html("b", {}, `link ${link.join(" - ")}`), html("div", { class: "bar" }, faultButton("Cut", cut))]
    : soft("Click a node to crash, pause or isolate it, a link to cut it, a message to drop or delay it, " +
      "or a client to issue an operation.")));
}

function stateLines(machine) {
  const components = [...new Set([...Object.keys(machine.roles), ...Object.keys(machine.rows)])].sort();
  const cells = (row) => [soft(` ${row.name} `),
    row.cells.map((cell, i) => html("span", { class: i < row.settled ? "cell settled" : "cell" }, cell))];
  const parts = components.map((component) => html("div", {},
    html("span", { class: "role" }, component && `${component}: `, machine.roles[component]), (machine.rows[component] ?? []).map(cells)));
  if (machine.state) parts.push(html("div", { class: "mono" }, machine.state));
  if (machine.status !== "up") parts.unshift(html("div", {}, machine.status));
  return parts.length > 0 && line(machine.name, parts);
}

function drawChecks({ checks, ended }) {
  const violation = checks.find((check) => check.violation);
  byId("verdict").hidden = !violation && !ended;
  byId("verdict").textContent = violation ? `${violation.name} is violated${violation.group && ` in ${violation.group}`}: ${violation.violation}` : ended;
  const tag = ({ name, kind, is_checked: isChecked, violation: text }) => {
    if (text) return html("span", { class: "tag broken", title: text }, `\u2717 ${name}`);
    if (!isChecked) return html("span", { class: "tag off", title: kind === "sometimes" ? "has not happened" : "not checked yet" }, name);
    return html("span", { class: "tag", title: kind === "sometimes" ? "has happened" : "holds" }, `\u2713 ${name}`);
  };
  const tags = (members) => {
    const { live = [], final } = Object.groupBy(members, ({ kind }) => (kind === "final" ? "final" : "live"));
    return [live.map(tag), final && html("div", { class: "final" }, soft("Checked only at the end of a saved run: "), final.map(tag))];
  };
  // The properties of a group are folded until the user opens them or one is violated.
  const section = ([group, members]) => {
    if (!group) return html("div", {}, tags(members));
    const violated = members.filter((check) => check.violation).length;
    const wasOpen = byId(`checks-${group}`)?.open ?? false;
    return html("details", { id: `checks-${group}`, open: wasOpen || violated > 0 },
      html("summary", {}, html("b", {}, group), " ", violated > 0 ? `${violated} violated`
        : `${members.filter((check) => check.is_checked).length} of ${members.length} checked, none violated`), tags(members));
  };
  update(byId("checks"), checks, () => [...Map.groupBy(checks, ({ group }) => group)].map(section));
}

// Shows the log of the selected node if it has one, or else of all nodes.
function drawLogs({ logs, features }, now) {
  const panel = byId("logs");
  const chosen = logs.find(({ node }) => node === player.selection?.node)?.node;
  panel.parentElement.hidden = !features.traced;
  update(byId("logs-title"), [chosen], () => (chosen ? [`Log of ${chosen} `, button("All nodes", () => select({}))] : "Logs of all nodes"));
  const lines = logs.filter(({ at, node }) => at <= now && node === (chosen ?? node)).slice(-kLogLinesShown).reverse();
  update(panel, lines, () => (lines.length === 0 ? soft("Nothing yet.")
    : lines.map(({ at, node, text }) => line(seconds(at), [html("b", {}, node), ` ${text}`]))));
}

// Protocols do not declare whether their clients obey `through`, so this goes by the messages that they send.
function serverChoiceNotice({ client, operation, through, contacted, completed }, now) {
  const nodes = contacted.filter(({ at }) => at <= now).map(({ node }) => node);
  const isUnsent = nodes.length === 0 && completed !== null && completed <= now;
  if (!isUnsent && nodes.every((node) => node === through)) return "";
  return `You chose only ${through} for "${operation}", but ${client} contacted ${nodes.join(", ") || "no server"}.`;
}

function drawServerChoice({ operations }, now) {
  const latest = operations.findLast(({ through, invoked }) => through && invoked <= now);
  const textContent = latest ? serverChoiceNotice(latest, now) : "";
  Object.assign(byId("server-choice"), { textContent, hidden: !textContent });
}

function drawPanels(machines) {
  const { frame, now } = player;
  drawSelection(machines);
  drawChecks(frame);
  drawLogs(frame, now);
  drawServerChoice(frame, now);
  byId("untraced").hidden = !frame.features.untraced;
  byId("setup").elements.workload.parentElement.hidden = !frame.features.workload;
  update(byId("states"), [...machines.values()], () => [...machines.values()].map(stateLines));
  const actions = recording.actions.map((action) => [action, action.at > now, recording.isActive(action, now)]);
  update(byId("actions"), actions, () => (actions.length === 0 ? soft("None yet.") : actions.map(([action, isFuture, isActive]) =>
    fill(line(seconds(action.at), [action.text, action.endedAt && soft(` until ${seconds(action.endedAt)}`)],
      isActive && button(action.endLabel, () => heal(action))), { class: isFuture ? "line future" : "line" }, []))));
  const operations = frame.operations.filter(({ invoked }) => invoked <= now).slice(-8).map((operation) =>
    [seconds(operation.invoked), `${operation.process}: ${operation.operation}`,
      operation.completed !== null && operation.completed <= now ? operation.ending : "pending"]);
  update(byId("operations"), operations, () => (operations.length === 0 ? soft("None yet.")
    : operations.map(([when, what, ending]) => line(when, what, html("span", { class: "mono", title: ending }, ending)))));
  const events = frame.events.filter(({ at }) => at <= now).slice(-10).reverse();
  update(byId("events"), events, () => events.map(({ at, node, text }) => line(seconds(at), `${node} ${text}`)));
}
