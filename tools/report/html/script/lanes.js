// Draws the contents of the lanes: roles, client operations, skewed clocks, and cuts across lanes.

const kRoleInk = ["look-edge", "doubt-edge", "good", "ww", "rw"];
const kReading = 17;  // Offset of the clock ruler below the lane's center, in pixels.

function drawStretch(seen, { middle }, stretch) {
  const from = Math.max(seen.left, xOf(stretch.from)), to = Math.min(seen.right, xOf(stretch.to));
  if (stretch.up === "down") {
    line(from, middle, to, middle, ink["bad-edge"], 1.5, [2, 6]);
    return words("down", from + 8, middle - 9, ink["bad-ink"], to - from - 10);
  }
  if (stretch.up === "paused") {
    pen.fillStyle = ink["pale-edge"];
    pen.fillRect(from, middle - 7, to - from, 14);
    return words("paused", from + 5, middle, ink.ink, to - from - 8);
  }
  const rank = run.roles.indexOf(stretch.role.split(" ")[0]);
  if (rank > 0) {
    pen.fillStyle = ink[kRoleInk[(run.roles.length - 1 - rank) % kRoleInk.length]];
    pen.fillRect(from, middle - 4, to - from, 8);
  } else {
    line(from, middle, to, middle, ink["pale-edge"], rank === 0 ? 3 : 1.5);
  }
  if (stretch.role && rank !== 0) {
    words(stretch.role, from + 3, middle - 12, ink.ink, to - from - 4);
  }
}
function drawOperation(seen, { middle }, one) {
  const isOpen = one.to === null;
  const from = xOf(one.from), to = Math.max(from + 3, xOf(isOpen ? run.to : one.to));
  pen.fillStyle = ink[one.culprit ? "bad" : isOpen ? "pale" : "look"];
  pen.strokeStyle = ink[one.culprit ? "bad-edge" : isOpen ? "pale-edge" : "look-edge"];
  pen.lineWidth = one.culprit ? 2.4 : 1.2;
  pen.setLineDash(isOpen ? [5, 3] : []);
  pen.fillRect(from, middle - 9, to - from, 18);
  pen.strokeRect(from, middle - 9, to - from, 18);
  const start = Math.max(from, seen.left);
  words(one.text, start + 5, middle, ink[one.culprit ? "bad-ink" : "look-ink"],
    Math.min(to, seen.right) - start - 8);
}

// Draws a ruler that shows the node's local clock at each tick of the time axis.
function drawReading(seen, { middle }, reading) {
  const y = middle + kReading;
  const from = Math.max(seen.left, xOf(reading.from)), to = Math.min(seen.right, xOf(reading.to));
  line(from, y - 6, to, y - 6, ink.ww, 1.4, reading.rate === 0 ? [1, 4] : []);
  gridlines(seen).forEach(({ x, time, digits }) => {
    if (x < from || x + 30 > to) return;
    const shown = shownBy(reading, time);
    line(x, y - 9, x, y - 3, ink.ww, 1.4);
    wordsOnCard(seconds(shown, Math.min(digits, Math.abs(shown - time) || digits)), x + 3, y + 1,
      ink.ww);
  });
}

function drawLane(seen, lane, index) {
  if (lane.isHidden) return;
  const isSeen = ({ from, to }) => from <= seen.to && (to === null || to >= seen.from);
  stretches[index].forEach((stretch) => {
    if (isSeen(stretch) && stretch.to > stretch.from) drawStretch(seen, lane, stretch);
  });
  run.operations.forEach((one) => {
    if (one.lane === index && isSeen(one)) drawOperation(seen, lane, one);
  });
}
function drawClocks(seen) {
  clocks.forEach((readings, index) => readings.forEach((reading) => {
    const isSeen = reading.from <= seen.to && reading.to >= seen.from;
    if (isSeen && !lanes[index].isHidden) drawReading(seen, lanes[index], reading);
  }));
}

// Draws a cut as a line through its events from top to bottom. If their labels disagree, the cut is
// drawn as an error.
function drawCut(seen, cut) {
  const points = cut.parts.filter(({ event }) => !isOff(event))
    .map(({ event, words: said }) => ({ x: xOf(at[event]), lane: lanes[laneOf(event)], said }))
    .sort((a, b) => a.lane.top - b.lane.top || a.x - b.x);
  const isTorn = points.some(({ said }) => said !== points[0].said);
  const colour = ink[isTorn ? "bad-edge" : "ww"];
  const ends = [points[0], points[points.length - 1]];
  path([[ends[0].x, ends[0].lane.top + 8], ...points.map(({ x, lane }) => [x, lane.middle]),
    [ends[1].x, ends[1].lane.bottom - 8]], colour, 2, [10, 3, 2, 3]);
  const first = points.find(({ x }) => x >= seen.left) || points[0];  // The first visible point.
  points.forEach((point, i) => {
    const { x, lane, said } = point, before = points[i - 1];
    const isSaid = before && before.lane === lane && before.said === said;
    const text = point === first ? (cut.name + " " + said).trim() : isSaid ? "" : said;
    if (text) wordsOnCard(text, x + 9, lane.middle + 13, colour);
  });
}
function drawCuts(seen) {
  const kTold = 6;
  const isSeen = ({ event }) => at[event] >= seen.from && at[event] <= seen.to;
  const shown = Array.from(cuts.values())
    .filter(({ parts }) => parts.length > 1 && parts.some(isSeen));
  const isChosen = ({ parts }) => parts.some(({ event }) => event === selected);
  const chosen = shown.filter(isChosen);
  if (shown.length <= kTold) {
    pen.globalAlpha = chosen.length ? 0.35 : 1;
    shown.forEach((cut) => isChosen(cut) || drawCut(seen, cut));
    pen.globalAlpha = 1;
  }
  chosen.forEach((cut) => drawCut(seen, cut));
}

