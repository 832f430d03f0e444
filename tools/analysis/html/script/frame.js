// Draws one frame of the diagram, and holds the selection, search and filter state.

const onlyPastCheckbox = figure.querySelector(".only");
let selected = kNone;
let related = null;  // Events causally related to the selected event.
let chain = new Set();  // The selected event and its chain of causes.
let query = "";  // The search text.

const matches = (i) => query !== "" &&
  (run.lanes[laneOf(i)] ? run.lanes[laneOf(i)].name + " " : "").concat(kindOf(i), " ", textOf(i))
    .toLowerCase().includes(query);

const types = new Map();
messages.forEach((one) => {
  if (!types.has(one.type)) types.set(one.type, { isHidden: run.handshakes.includes(one.type), count: 0 });
  one.typeEntry = types.get(one.type);
  ++one.typeEntry.count;
});
// A handshake is drawn only if it is lost, or on request.
const isHidden = (one) => (one.typeEntry.isHidden && !(one.isLost && run.handshakes.includes(one.type))) ||
  isInHiddenLane(one.send) || lanes[run.peer[one.send]].isHidden;

let frame = 0;
function draw() {
  if (!frame) frame = requestAnimationFrame(drawNow);
}
function drawNow() {
  frame = 0;
  const width = view.clientWidth, left = view.scrollLeft;
  ctx = prepare(canvas, width, height);
  ctx.translate(-left, 0);
  const viewport = { left, right: left + width, from: timeOf(left), to: timeOf(left + width) };
  drawAxis(viewport);
  drawFaults(viewport);
  lanes.forEach((lane, i) => drawLane(viewport, lane, i));
  const arrows = drawMessages(viewport);
  drawLogs(viewport);
  drawClocks(viewport);
  drawCuts(viewport);
  drawTypes(arrows);
  drawEvents(viewport);
  if (selected !== kNone) {
    const x = xOf(at[selected]);
    line(x, kAxis, x, height, colors.ink, 1, [3, 3]);
  }
}

// Returns the visible ticks of the time axis. `digits` is the resolution, in nanoseconds, that a
// tick's label needs.
function gridlines(viewport) {
  const step = 110, end = Math.min(viewport.right, xOf(run.to));
  const digits = Math.max(1, timeOf(viewport.left + step) - viewport.from) / 20;
  const all = [];
  const first = Math.max(knots.x[0], Math.ceil(viewport.left / step) * step);
  for (let x = first; x < end; x += step) all.push({ x, time: timeOf(x), digits });
  return all;
}
function drawAxis(viewport) {
  ctx.textAlign = "left";
  gridlines(viewport).forEach(({ x, time, digits }) => {
    line(x, kAxis - 6, x, height, colors.rule, 1, [1, 4]);
    drawText(seconds(time, digits), x + 3, 10, colors.soft, 104);
  });
  ctx.textAlign = "center";
  for (let i = knotAt(knots.x, viewport.left); i < knots.x.length && knots.x[i] <= viewport.right; ++i) {
    if (!knots.folds[i]) continue;
    const middle = knots.x[i] + kFolded / 2, time = knots.time[i + 1] - knots.time[i];
    line(middle - 3, kAxis, middle - 3, height - 14, colors.soft, 1, [5, 4]);
    line(middle + 3, kAxis, middle + 3, height - 14, colors.soft, 1, [5, 4]);
    drawText(time < 1e9 ? Math.round(time / 1e6) + " ms" : (time / 1e9).toFixed(1) + " s", middle,
      height - 7, colors.soft, 80);
  }
  ctx.textAlign = "left";
}

// Draws `emit` events, crashes and search matches as dots. Dots that would cover an earlier one are
// skipped, and all dots of one color are filled in a single call.
function drawEvents(viewport) {
  const last = new Float64Array(lanes.length).fill(-1e9);
  const dots = new Map();
  const isNote = run.kinds.map((kind) => kind === "emit" || kind === "crash");
  for (let i = eventAt(viewport.from); i < count && at[i] <= viewport.to; ++i) {
    const isFound = query !== "" && matches(i), lane = laneOf(i);
    if ((!isNote[run.kind[i]] && !isFound) || lane < 0 || lanes[lane].isHidden) continue;
    const x = xOf(at[i]), y = lanes[lane].middle;
    if (x - last[lane] < 2) continue;
    last[lane] = x;
    const colour = isFound ? "rw" : kindOf(i) === "crash" ? "bad-edge" : "place";
    const appearance = (!related || related[i] ? "near " : "far ") + colour;
    if (!dots.has(appearance)) dots.set(appearance, new Path2D());
    dots.get(appearance).moveTo(x + 3, y);
    dots.get(appearance).arc(x, y, 3, 0, 7);
  }
  dots.forEach((path, appearance) => {
    const [distance, colour] = appearance.split(" ");
    ctx.globalAlpha = distance === "near" ? 1 : 0.2;
    ctx.fillStyle = colors[colour];
    ctx.fill(path);
  });
  ctx.globalAlpha = 1;
  if (run.hasFocus) drawDot(run.focus, 7, colors["bad-solid"]);
  const isFocus = run.hasFocus && selected === run.focus;
  if (selected !== kNone) drawDot(selected, 6, colors[isFocus ? "bad-solid" : "rw"]);
}
function drawDot(event, size, colour) {
  if (laneOf(event) < 0 || isInHiddenLane(event)) return;
  ctx.beginPath();
  ctx.arc(xOf(at[event]), lanes[laneOf(event)].middle, size, 0, 7);
  ctx.fillStyle = colour;
  ctx.fill();
  ctx.strokeStyle = colors.ink;
  ctx.lineWidth = 2;
  ctx.setLineDash([]);
  if (event === selected) ctx.stroke();
}

