// Computes the layout. Time runs from left to right and is to scale, except that long idle periods
// are collapsed ("folded"). Lanes run from top to bottom, with clients above the servers.

const figure = document.getElementById("space-time");
figure.dataset.live = "yes";  // Hides the static fallback diagram.
const view = figure.querySelector(".view");
const canvas = figure.querySelector("canvas");

// Time to pixels

const kFold = 170;  // Idle periods wider than this many pixels are folded.
const kFolded = 56;
let scale = 1;  // Pixels per nanosecond.
// Breakpoints of the time-to-pixel mapping. If folds[i] is true, the segment after knot i is
// folded.
let knots = { time: [], x: [], folds: [] };
const spans = run.operations.concat(run.faults);
const instants = Float64Array.from(new Set([run.from, run.to].concat(Array.from(at),
  spans.flatMap(({ from, to }) => [from, to === null ? run.to : to]))))
  .filter((time) => time >= run.from && time <= run.to).sort();

function placeTime() {
  knots = { time: [], x: [], folds: [] };
  let x = 12, isFolded = true;
  for (let i = 0; i < instants.length; ++i) {
    const next = i + 1 < instants.length ? (instants[i + 1] - instants[i]) * scale : 0;
    const folds = next > kFold;
    if (folds || isFolded || i + 1 === instants.length) {
      knots.time.push(instants[i]);
      knots.x.push(x);
      knots.folds.push(folds);
    }
    isFolded = folds;
    x += folds ? kFolded : next;
  }
  canvas.parentNode.style.width = Math.ceil(x + 24) + "px";
}
function knotAt(sorted, value) {
  const place = lowerBound(sorted, value);
  return sorted[place] === value ? place : Math.max(0, place - 1);
}
function xOf(time) {
  const i = knotAt(knots.time, time), past = time - knots.time[i];
  if (!knots.folds[i]) return knots.x[i] + past * scale;
  return knots.x[i] + kFolded * past / (knots.time[i + 1] - knots.time[i]);
}
function timeOf(x) {
  const i = knotAt(knots.x, x), past = x - knots.x[i];
  if (!knots.folds[i]) return knots.time[i] + past / scale;
  return knots.time[i] + (knots.time[i + 1] - knots.time[i]) * Math.min(1, past / kFolded);
}
// Formats `time` in seconds, with enough digits to distinguish times `step` nanoseconds apart.
function seconds(time, step) {
  const digits = step ? Math.min(9, Math.max(3, Math.ceil(9 - Math.log10(step)))) : 3;
  return (time / 1e9).toFixed(digits) + " s";
}

// Lanes

const kAxis = 22;
// A lane is left out if its machine only starts: it has no other event, and no message or fault.
const usedLanes = new Set([...run.node.filter((node, i) => kindOf(i) !== "start"), ...run.peer,
  ...run.operations.map(({ lane }) => lane), ...run.faults.flatMap(({ nodes }) => nodes)]);
const isIdleRun = run.lanes.every((lane, i) => !usedLanes.has(i));
const order = run.lanes.map((lane, i) => i).filter((i) => isIdleRun || usedLanes.has(i))
  .sort((a, b) => run.lanes[b].client - run.lanes[a].client || a - b);
const lanes = [];
let height = 0;

function nameButton(i, middle) {
  const button = document.createElement("button");
  button.textContent = run.lanes[i].name;
  button.title = "hide or show " + run.lanes[i].name;
  button.style.top = middle - 11 + "px";
  button.addEventListener("click", () => {
    lanes[i].isHidden = !lanes[i].isHidden;
    button.classList.toggle("off", lanes[i].isHidden);
    draw();
  });
  return button;
}
function placeLanes(top) {
  const names = figure.querySelector(".lane-names");
  const longest = Math.max(...run.lanes.map(({ name }) => name.length));
  names.style.width = Math.min(140, Math.max(62, 7.3 * longest + 18)) + "px";
  height = top;
  run.lanes.forEach((lane, i) => { lanes[i] = { top, middle: top, bottom: top, isHidden: true }; });
  order.forEach((i) => {
    const tall = run.lanes[i].client ? 36 : 56;
    const middle = height + tall / 2;
    lanes[i] = { top: height, middle, bottom: height + tall, isHidden: false };
    names.appendChild(nameButton(i, middle));
    height += tall;
  });
  height += 8;
  names.style.height = view.style.height = canvas.style.height = height + "px";
}
const isInHiddenLane = (i) => laneOf(i) >= 0 && lanes[laneOf(i)].isHidden;

