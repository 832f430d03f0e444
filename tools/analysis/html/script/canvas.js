// Provides the drawing primitives: the canvas context, the page's colors, text, lines and
// arrowheads.

let ctx = canvas.getContext("2d");
const kFont = "11px ui-monospace, SFMono-Regular, \"DejaVu Sans Mono\", Menlo, Consolas, monospace";
const kColumn = 6.7;  // Approximate character width in pixels.

const colors = {};
let hatching = null;
function readColors() {
  const style = getComputedStyle(document.documentElement);
  ["card", "ink", "soft", "rule", "look", "look-edge", "look-ink", "bad", "bad-edge", "bad-ink",
    "bad-solid", "pale", "pale-edge", "doubt", "doubt-edge", "doubt-ink", "good", "place", "ww",
    "rw"].forEach((name) => { colors[name] = style.getPropertyValue("--" + name).trim(); });
  hatching = makeHatching(colors["doubt-edge"]);
}
function makeHatching(colour) {
  const tile = document.createElement("canvas");
  tile.width = tile.height = 8;
  const tileContext = tile.getContext("2d");
  tileContext.strokeStyle = colour;
  tileContext.lineWidth = 1.6;
  tileContext.beginPath();
  for (const x of [-8, 0, 8]) { tileContext.moveTo(x, 8); tileContext.lineTo(x + 8, 0); }
  tileContext.stroke();
  return ctx.createPattern(tile, "repeat");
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
  occupied = [];
  context.font = kFont;
  context.textBaseline = "middle";
  return context;
}

// The areas of this frame that labels and role strips occupy. A label that would overlap one is
// not drawn.
let occupied = [];
function occupy(left, top, right, bottom) {
  occupied.push({ left, top, right, bottom });
}
// Returns true, and reserves the area, if `text` fits at (x, y).
function reserveLabel(text, x, y) {
  const width = text.length * kColumn, left = ctx.textAlign === "center" ? x - width / 2 : x;
  const isTaken = occupied.some((area) => area.left < left + width && left < area.right &&
    area.top < y + 5.5 && y - 5.5 < area.bottom);
  if (!isTaken) occupy(left, y - 5.5, left + width + 3, y + 5.5);
  return !isTaken;
}

function drawText(text, x, y, colour, maxWidth) {
  const most = Math.floor(maxWidth / kColumn);
  if (most < 2) return;
  const shown = text.length > most ? text.slice(0, most - 1) + "\u2026" : text;
  ctx.fillStyle = colour;
  if (reserveLabel(shown, x, y)) ctx.fillText(shown, x, y);
}
// Draws text with an outline in the background color, so that it stays legible over lines. Returns
// false if it does not fit.
function drawOutlinedText(text, x, y, colour) {
  if (!reserveLabel(text, x, y)) return false;
  ctx.strokeStyle = colors.card;
  ctx.lineWidth = 4;
  ctx.lineJoin = "round";
  ctx.setLineDash([]);
  ctx.strokeText(text, x, y);
  ctx.fillStyle = colour;
  ctx.fillText(text, x, y);
  return true;
}
function path(points, colour, width, dash) {
  ctx.strokeStyle = colour;
  ctx.lineWidth = width;
  ctx.setLineDash(dash || []);
  ctx.beginPath();
  points.forEach(([x, y], i) => (i ? ctx.lineTo(x, y) : ctx.moveTo(x, y)));
  ctx.stroke();
}
function line(x1, y1, x2, y2, colour, width, dash) {
  path([[x1, y1], [x2, y2]], colour, width, dash);
}
function arrowhead(x, y, angle, colour) {
  ctx.beginPath();
  ctx.moveTo(x, y);
  ctx.lineTo(x - 7 * Math.cos(angle - 0.4), y - 7 * Math.sin(angle - 0.4));
  ctx.lineTo(x - 7 * Math.cos(angle + 0.4), y - 7 * Math.sin(angle + 0.4));
  ctx.fillStyle = colour;
  ctx.fill();
}

