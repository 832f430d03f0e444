// Helpers shared by both pages. Text from the server is only ever inserted as text nodes.
const byId = (id) => document.getElementById(id);
const grouped = (number) => number.toLocaleString("en-US");
const counted = (count, noun) => `${grouped(count)} ${noun}${count === 1 ? "" : "s"}`;
const seconds = (microseconds) => `${(microseconds / 1e6).toFixed(3)} s`;

// Sets attributes and event handlers ("onclick"), appends the children that are not empty, and
// returns the element.
function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) element[name] = value;
    else if (value !== false) element.setAttribute(name, value);
  }
  element.append(...children.flat(Infinity).filter(Boolean));
  return element;
}
const html = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);
const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
const soft = (...children) => html("span", { class: "soft" }, children);

// Replaces the children of `parent` with build(), unless `key` is the same as last time. This keeps
// the focus, and the target of a click that is in progress.
function update(parent, key, build) {
  const text = JSON.stringify(key);
  if (parent.shownKey === text) return;
  parent.shownKey = text;
  parent.replaceChildren(...[build()].flat(Infinity).filter(Boolean));
}

function showProblem(message) {
  byId("problem").hidden = !message;
  byId("problem").textContent = message;
}

// Returns the server's JSON response, or throws an Error with its message.
async function request(path, body) {
  const options = body && { method: "POST", body: JSON.stringify(body) };
  const response = await fetch(path, options).catch(() => {
    throw new Error("The server does not respond. Is `sim ui` still running?");
  });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}
