// Draws one frame of the diagram, and holds the selection, search and filter state.

const only = figure.querySelector(".only");
let selected = kNone;
let related = null;  // Events causally related to the selected event.
let chain = new Set();  // The selected event and its chain of causes.
let wanted = "";  // The search text.

const matches = (i) => wanted !== "" &&
  (run.lanes[laneOf(i)] ? run.lanes[laneOf(i)].name + " " : "").concat(kindOf(i), " ", textOf(i))
    .toLowerCase().includes(wanted);

const types = new Map();
messages.forEach((one) => {
  if (!types.has(one.type)) types.set(one.type, { isHidden: false, count: 0 });
  one.kin = types.get(one.type);
  ++one.kin.count;
});
const isHidden = (one) => one.kin.isHidden || isOff(one.send) || lanes[run.peer[one.send]].isHidden;

let frame = 0;
function draw() {
  if (!frame) frame = requestAnimationFrame(drawNow);
}
function drawNow() {
  frame = 0;
  const width = view.clientWidth, left = view.scrollLeft;
  pen = prepare(canvas, width, height);
  pen.translate(-left, 0);
  const seen = { left, right: left + width, from: timeOf(left), to: timeOf(left + width) };
  drawAxis(seen);
  drawFaults(seen);
  lanes.forEach((lane, i) => drawLane(seen, lane, i));
  drawMessages(seen);
  drawClocks(seen);
  drawCuts(seen);
  drawEvents(seen);
  if (selected !== kNone) {
    const x = xOf(at[selected]);
    line(x, kAxis, x, height, ink.ink, 1, [3, 3]);
  }
}

// Returns the visible ticks of the time axis. `digits` is the resolution, in nanoseconds, that a
// tick's label needs.
function gridlines(seen) {
  const step = 110, end = Math.min(seen.right, xOf(run.to));
  const digits = Math.max(1, timeOf(seen.left + step) - seen.from) / 20;
  const all = [];
  const first = Math.max(knots.x[0], Math.ceil(seen.left / step) * step);
  for (let x = first; x < end; x += step) all.push({ x, time: timeOf(x), digits });
  return all;
}
function drawAxis(seen) {
  pen.textAlign = "left";
  gridlines(seen).forEach(({ x, time, digits }) => {
    line(x, kAxis - 6, x, height, ink.rule, 1, [1, 4]);
    words(seconds(time, digits), x + 3, 10, ink.soft, 104);
  });
  pen.textAlign = "center";
  for (let i = knotAt(knots.x, seen.left); i < knots.x.length && knots.x[i] <= seen.right; ++i) {
    if (!knots.folds[i]) continue;
    const middle = knots.x[i] + kFolded / 2, time = knots.time[i + 1] - knots.time[i];
    line(middle - 3, kAxis, middle - 3, height - 14, ink.soft, 1, [5, 4]);
    line(middle + 3, kAxis, middle + 3, height - 14, ink.soft, 1, [5, 4]);
    words(time < 1e9 ? Math.round(time / 1e6) + " ms" : (time / 1e9).toFixed(1) + " s", middle,
      height - 7, ink.soft, 80);
  }
  pen.textAlign = "left";
}

// Draws `note` events, crashes and search matches as dots. Dots that would cover an earlier one are
// skipped, and all dots of one color are filled in a single call.
function drawEvents(seen) {
  const last = new Float64Array(lanes.length).fill(-1e9);
  const dots = new Map();
  const isNote = run.kinds.map((kind) => kind === "note" || kind === "crash");
  for (let i = eventAt(seen.from); i < count && at[i] <= seen.to; ++i) {
    const isFound = wanted !== "" && matches(i), lane = laneOf(i);
    if ((!isNote[run.kind[i]] && !isFound) || lane < 0 || lanes[lane].isHidden) continue;
    const x = xOf(at[i]), y = lanes[lane].middle;
    if (x - last[lane] < 2) continue;
    last[lane] = x;
    const colour = isFound ? "rw" : kindOf(i) === "crash" ? "bad-edge" : "place";
    const look = (!related || related[i] ? "near " : "far ") + colour;
    if (!dots.has(look)) dots.set(look, new Path2D());
    dots.get(look).moveTo(x + 3, y);
    dots.get(look).arc(x, y, 3, 0, 7);
  }
  dots.forEach((path, look) => {
    const [distance, colour] = look.split(" ");
    pen.globalAlpha = distance === "near" ? 1 : 0.2;
    pen.fillStyle = ink[colour];
    pen.fill(path);
  });
  pen.globalAlpha = 1;
  if (run.tells) drawDot(run.moment, 7, ink["bad-solid"]);
  const isTold = run.tells && selected === run.moment;
  if (selected !== kNone) drawDot(selected, 6, ink[isTold ? "bad-solid" : "rw"]);
}
function drawDot(event, size, colour) {
  if (laneOf(event) < 0 || isOff(event)) return;
  pen.beginPath();
  pen.arc(xOf(at[event]), lanes[laneOf(event)].middle, size, 0, 7);
  pen.fillStyle = colour;
  pen.fill();
  pen.strokeStyle = ink.ink;
  pen.lineWidth = 2;
  pen.setLineDash([]);
  if (event === selected) pen.stroke();
}

