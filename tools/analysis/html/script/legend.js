// Builds the legend: a button per message type that hides or shows it, and a key to the symbols
// that occur in this diagram. The key uses the diagram's own drawing code. Clicking a symbol
// selects the next event that has it.

function typeButton(type) {
  const shown = types.get(type);
  const button = document.createElement("button");
  button.textContent = type + " " + shown.count;
  button.title = "hide or show " + type;
  button.classList.toggle("off", shown.isHidden);
  button.addEventListener("click", () => {
    shown.isHidden = !shown.isHidden;
    button.classList.toggle("off", shown.isHidden);
    draw();
  });
  return button;
}

const kSymbolWidth = 44, kSymbolHeight = 20;
const arrowSymbol = (appearance, colour) => () =>
  drawArrow({ x: 3, y: 4 }, appearance.wait ? { x: 16, y: 8 } : { x: 40, y: 16 }, appearance, colors[colour], 1.2);
const usualLatencyText = () => (run.usual >= 1e6 ? run.usual / 1e6 + " ms" : run.usual / 1e3 + " \u00b5s");

const symbols = [
  { text: "lost", has: (one) => one.isLost, draw: arrowSymbol({ isLost: true }, "bad-edge") },
  { text: "late: over " + usualLatencyText(), has: (one) => one.isLate,
    draw: arrowSymbol({ isLate: true }, "doubt-edge") },
  { text: "held back", has: (one) => one.hold !== kNone,
    draw: arrowSymbol({ wait: 34, end: 0 }, "doubt-edge") },
  { text: "doubled", has: (one) => one.isDuplicated, draw: arrowSymbol({ isDuplicated: true }, "soft") },
  { text: "damaged", has: (one) => one.isDamaged,
    draw: arrowSymbol({ isDamaged: true }, "bad-edge") },
].map((symbol) => {
  const events = messages.filter(symbol.has).map(({ send, end }) => (end === kNone ? send : end));
  return { ...symbol, events: new Set(events) };
}).concat([
  { text: "links cut", events: new Set(run.faults.filter((fault) => fault.cutBelow.length)
    .map((fault) => eventAt(fault.from))), draw: () => {
    ctx.fillStyle = hatching;
    ctx.fillRect(2, 4, 40, 12);
  } },
  { text: "skewed clock reading", events: new Set(clocks.flat()
    .map(({ from }) => Math.min(count - 1, eventAt(from)))), draw: () => {
    line(2, 7, 42, 7, colors.ww, 1.4);
    for (const x of [8, 22, 36]) line(x, 4, x, 10, colors.ww, 1.4);
  } },
  { text: "cut across nodes", events: new Set(Array.from(cuts.values())
    .filter(({ parts }) => parts.length > 1).map(({ parts }) => parts[0].event)), draw: () => {
    path([[2, 16], [16, 12], [28, 7], [42, 4]], colors.ww, 2, [10, 3, 2, 3]);
  } },
]).filter(({ events }) => events.size);

function drawSymbols() {
  const mainContext = ctx;
  symbols.forEach((symbol) => {
    ctx = prepare(symbol.canvas, kSymbolWidth, kSymbolHeight);
    symbol.draw();
  });
  ctx = mainContext;
}
function makeLegend() {
  const legend = figure.querySelector(".types"), meanings = figure.querySelector(".signs");
  Array.from(types.keys()).sort().forEach((type) => legend.appendChild(typeButton(type)));
  symbols.forEach((symbol) => {
    const button = meanings.appendChild(document.createElement("button"));
    symbol.canvas = button.appendChild(document.createElement("canvas"));
    symbol.canvas.style.height = kSymbolHeight + "px";
    button.appendChild(document.createTextNode(symbol.text + " \u00b7 " + symbol.events.size));
    button.title = "go to the next occurrence";
    button.addEventListener("click", () => step(1, (i) => symbol.events.has(i)));
  });
}

