// Provides the drawing primitives: the canvas context, the page's colors, text, lines and
// arrowheads.

let pen = canvas.getContext("2d");
const kFont = "11px ui-monospace, SFMono-Regular, \"DejaVu Sans Mono\", Menlo, Consolas, monospace";
const kColumn = 6.7;  // Approximate character width in pixels.

const ink = {};
let hatching = null;
function readInk() {
  const style = getComputedStyle(document.documentElement);
  ["card", "ink", "soft", "rule", "look", "look-edge", "look-ink", "bad", "bad-edge", "bad-ink",
    "bad-solid", "pale", "pale-edge", "doubt", "doubt-edge", "doubt-ink", "good", "place", "ww",
    "rw"].forEach((name) => { ink[name] = style.getPropertyValue("--" + name).trim(); });
  hatching = makeHatching(ink["doubt-edge"]);
}
function makeHatching(colour) {
  const tile = document.createElement("canvas");
  tile.width = tile.height = 8;
  const sketch = tile.getContext("2d");
  sketch.strokeStyle = colour;
  sketch.lineWidth = 1.6;
  sketch.beginPath();
  for (const x of [-8, 0, 8]) { sketch.moveTo(x, 8); sketch.lineTo(x + 8, 0); }
  sketch.stroke();
  return pen.createPattern(tile, "repeat");
}

function prepare(target, width, tall) {
  const dots = window.devicePixelRatio || 1;
  const wide = Math.round(width * dots), high = Math.round(tall * dots);
  if (target.width !== wide || target.height !== high) {
    target.width = wide;
    target.height = high;
    target.style.width = width + "px";
  }
  const context = target.getContext("2d");
  context.setTransform(dots, 0, 0, dots, 0, 0);
  context.clearRect(0, 0, width, tall);
  context.font = kFont;
  context.textBaseline = "middle";
  return context;
}

function words(text, x, y, colour, room) {
  const most = Math.floor(room / kColumn);
  if (most < 2) return;
  pen.fillStyle = colour;
  pen.fillText(text.length > most ? text.slice(0, most - 1) + "\u2026" : text, x, y);
}
// Draws text with an outline in the background color, so that it stays legible over lines.
function wordsOnCard(text, x, y, colour) {
  pen.strokeStyle = ink.card;
  pen.lineWidth = 4;
  pen.lineJoin = "round";
  pen.setLineDash([]);
  pen.strokeText(text, x, y);
  pen.fillStyle = colour;
  pen.fillText(text, x, y);
}
function path(points, colour, width, dash) {
  pen.strokeStyle = colour;
  pen.lineWidth = width;
  pen.setLineDash(dash || []);
  pen.beginPath();
  points.forEach(([x, y], i) => (i ? pen.lineTo(x, y) : pen.moveTo(x, y)));
  pen.stroke();
}
function line(x1, y1, x2, y2, colour, width, dash) {
  path([[x1, y1], [x2, y2]], colour, width, dash);
}
function arrowhead(x, y, angle, colour) {
  pen.beginPath();
  pen.moveTo(x, y);
  pen.lineTo(x - 7 * Math.cos(angle - 0.4), y - 7 * Math.sin(angle - 0.4));
  pen.lineTo(x - 7 * Math.cos(angle + 0.4), y - 7 * Math.sin(angle + 0.4));
  pen.fillStyle = colour;
  pen.fill();
}

