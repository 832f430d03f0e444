// Builds the legend: a button per message type that hides or shows it, and a key to the symbols
// that occur in this diagram. The key uses the diagram's own drawing code. Clicking a symbol
// selects the next event that has it.

function typeButton(type) {
  const shown = types.get(type);
  const button = document.createElement("button");
  button.textContent = type + " " + shown.count;
  button.title = "hide or show " + type;
  button.addEventListener("click", () => {
    shown.isHidden = !shown.isHidden;
    button.classList.toggle("off", shown.isHidden);
    draw();
  });
  return button;
}

const kSignWide = 44, kSignTall = 20;
const arrowSign = (look, colour) => () =>
  drawArrow({ x: 3, y: 4 }, look.wait ? { x: 16, y: 8 } : { x: 40, y: 16 }, look, ink[colour], 1.2);
const usualText = () => (run.usual >= 1e6 ? run.usual / 1e6 + " ms" : run.usual / 1e3 + " \u00b5s");

const signs = [
  { text: "lost", has: (one) => one.isLost, draw: arrowSign({ isLost: true }, "bad-edge") },
  { text: "late: over " + usualText(), has: (one) => one.isLate,
    draw: arrowSign({ isLate: true }, "doubt-edge") },
  { text: "held back", has: (one) => one.hold !== kNone,
    draw: arrowSign({ wait: 34, end: 0 }, "doubt-edge") },
  { text: "doubled", has: (one) => one.isDoubled, draw: arrowSign({ isDoubled: true }, "soft") },
  { text: "damaged", has: (one) => one.isDamaged,
    draw: arrowSign({ isDamaged: true }, "bad-edge") },
].map((sign) => {
  const events = messages.filter(sign.has).map(({ send, end }) => (end === kNone ? send : end));
  return { ...sign, events: new Set(events) };
}).concat([
  { text: "links cut", events: new Set(run.faults.filter((fault) => fault.parted.length)
    .map((fault) => eventAt(fault.from))), draw: () => {
    pen.fillStyle = hatching;
    pen.fillRect(2, 4, 40, 12);
  } },
  { text: "skewed clock reading", events: new Set(clocks.flat()
    .map(({ from }) => Math.min(count - 1, eventAt(from)))), draw: () => {
    line(2, 7, 42, 7, ink.ww, 1.4);
    for (const x of [8, 22, 36]) line(x, 4, x, 10, ink.ww, 1.4);
  } },
  { text: "cut across nodes", events: new Set(Array.from(cuts.values())
    .filter(({ parts }) => parts.length > 1).map(({ parts }) => parts[0].event)), draw: () => {
    path([[2, 16], [16, 12], [28, 7], [42, 4]], ink.ww, 2, [10, 3, 2, 3]);
  } },
]).filter(({ events }) => events.size);

function drawSigns() {
  const picture = pen;
  signs.forEach((sign) => {
    pen = prepare(sign.canvas, kSignWide, kSignTall);
    sign.draw();
  });
  pen = picture;
}
function makeLegend() {
  const legend = figure.querySelector(".types"), meanings = figure.querySelector(".signs");
  Array.from(types.keys()).sort().forEach((type) => legend.appendChild(typeButton(type)));
  signs.forEach((sign) => {
    const button = meanings.appendChild(document.createElement("button"));
    sign.canvas = button.appendChild(document.createElement("canvas"));
    sign.canvas.style.height = kSignTall + "px";
    button.appendChild(document.createTextNode(sign.text + " \u00b7 " + sign.events.size));
    button.title = "go to the next occurrence";
    button.addEventListener("click", () => step(1, (i) => sign.events.has(i)));
  });
}

