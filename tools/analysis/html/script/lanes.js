// Draws the contents of the lanes: roles, client operations, skewed clocks, and cuts across lanes.

const kRoleColors = ["look-edge", "doubt-edge", "good", "ww", "rw"];
const kReading = 17;  // Offset of the clock ruler below the lane's center, in pixels.

function drawRoleSpan(viewport, { middle }, roleSpan) {
  const from = Math.max(viewport.left, xOf(roleSpan.from)), to = Math.min(viewport.right, xOf(roleSpan.to));
  if (roleSpan.up === "down") {
    line(from, middle, to, middle, colors["bad-edge"], 1.5, [2, 6]);
    return drawText("down", from + 8, middle - 9, colors["bad-ink"], to - from - 10);
  }
  if (roleSpan.up === "paused") {
    ctx.fillStyle = colors["pale-edge"];
    ctx.fillRect(from, middle - 7, to - from, 14);
    return drawText("paused", from + 5, middle, colors.ink, to - from - 8);
  }
  // The roles of a node's components share the strip, from top to bottom.
  const roles = roleSpan.role ? splitRoles(roleSpan.role) : [""];
  const rankOf = (role) => run.roles.indexOf(roleNameOf(role));
  const height = roles.length === 1 ? 8 : 12 / roles.length;
  roles.forEach((role, i) => {
    const rank = rankOf(role), y = middle + (i - (roles.length - 1) / 2) * height;
    if (rank > 0) {
      ctx.fillStyle = colors[kRoleColors[(run.roles.length - 1 - rank) % kRoleColors.length]];
      ctx.fillRect(from, y - height / 2, to - from, height);
      occupy(from, y - height / 2, to, y + height / 2);
    } else {
      line(from, y, to, y, colors["pale-edge"], Math.min(height, rank === 0 ? 3 : 1.5));
    }
  });
  const label = roles.filter((role) => role && rankOf(role) !== 0).join(", ");
  if (label) drawText(label, from + 3, middle - 12, colors.ink, to - from - 4);
}
function drawOperation(viewport, { middle }, one) {
  const isOpen = one.to === null;
  const from = xOf(one.from), to = Math.max(from + 3, xOf(isOpen ? run.to : one.to));
  ctx.fillStyle = colors[one.culprit ? "bad" : isOpen ? "pale" : "look"];
  ctx.strokeStyle = colors[one.culprit ? "bad-edge" : isOpen ? "pale-edge" : "look-edge"];
  ctx.lineWidth = one.culprit ? 2.4 : 1.2;
  ctx.setLineDash(isOpen ? [5, 3] : []);
  ctx.fillRect(from, middle - 9, to - from, 18);
  ctx.strokeRect(from, middle - 9, to - from, 18);
  const start = Math.max(from, viewport.left);
  drawText(one.text, start + 5, middle, colors[one.culprit ? "bad-ink" : "look-ink"],
    Math.min(to, viewport.right) - start - 8);
}

// Draws a ruler that shows the node's local clock at each tick of the time axis.
function drawReading(viewport, { middle }, reading) {
  const y = middle + kReading;
  const from = Math.max(viewport.left, xOf(reading.from)), to = Math.min(viewport.right, xOf(reading.to));
  line(from, y - 6, to, y - 6, colors.ww, 1.4, reading.rate === 0 ? [1, 4] : []);
  gridlines(viewport).forEach(({ x, time, digits }) => {
    if (x < from || x + 30 > to) return;
    const shown = clockReadingAt(reading, time);
    line(x, y - 9, x, y - 3, colors.ww, 1.4);
    drawOutlinedText(seconds(shown, Math.min(digits, Math.abs(shown - time) || digits)), x + 3, y + 1,
      colors.ww);
  });
}

function drawLane(viewport, lane, index) {
  if (lane.isHidden) return;
  const isVisible = ({ from, to }) => from <= viewport.to && (to === null || to >= viewport.from);
  roleSpans[index].forEach((roleSpan) => {
    if (isVisible(roleSpan) && roleSpan.to > roleSpan.from) drawRoleSpan(viewport, lane, roleSpan);
  });
  run.operations.forEach((one) => {
    if (one.lane === index && isVisible(one)) drawOperation(viewport, lane, one);
  });
}
// Writes log lines below their lanes. Each line is cut off where the next one begins, and a line
// without room is skipped.
function drawLogs(viewport) {
  const kColumnsMin = 24;
  logEvents.forEach((events, index) => {
    if (lanes[index].isHidden || run.lanes[index].client) return;
    const shown = [];
    for (let k = lowerBound(events, eventAt(viewport.from)); at[events[k]] <= viewport.to; ++k) {
      const x = xOf(at[events[k]]), last = shown[shown.length - 1];
      if (!last || x - last.x >= kColumnsMin * kColumn) shown.push({ x, text: logLineOf(events[k]) });
    }
    shown.forEach(({ x, text }, k) => {
      const most = k + 1 < shown.length ? Math.floor((shown[k + 1].x - x) / kColumn) - 1 : Infinity;
      drawOutlinedText(text.length > most ? text.slice(0, most - 1) + "\u2026" : text, x,
        lanes[index].middle + 14, colors.ink);
    });
  });
}
function drawClocks(viewport) {
  clocks.forEach((readings, index) => readings.forEach((reading) => {
    const isVisible = reading.from <= viewport.to && reading.to >= viewport.from;
    if (isVisible && !lanes[index].isHidden) drawReading(viewport, lanes[index], reading);
  }));
}

// Draws a cut as a line through its events from top to bottom. If their labels disagree, the cut is
// drawn as an error.
function drawCut(viewport, cut) {
  const points = cut.parts.filter(({ event }) => !isInHiddenLane(event))
    .map(({ event, label }) => ({ x: xOf(at[event]), lane: lanes[laneOf(event)], label }))
    .sort((a, b) => a.lane.top - b.lane.top || a.x - b.x);
  const isInconsistent = points.some(({ label }) => label !== points[0].label);
  const colour = colors[isInconsistent ? "bad-edge" : "ww"];
  const ends = [points[0], points[points.length - 1]];
  path([[ends[0].x, ends[0].lane.top + 8], ...points.map(({ x, lane }) => [x, lane.middle]),
    [ends[1].x, ends[1].lane.bottom - 8]], colour, 2, [10, 3, 2, 3]);
  const first = points.find(({ x }) => x >= viewport.left) || points[0];  // The first visible point.
  points.forEach((point, i) => {
    const { x, lane, label } = point, before = points[i - 1];
    const isRepeated = before && before.lane === lane && before.label === label;
    const text = point === first ? (cut.name + " " + label).trim() : isRepeated ? "" : label;
    if (text) drawOutlinedText(text, x + 9, lane.middle + 13, colour);
  });
}
function drawCuts(viewport) {
  const kCutsShownMax = 6;
  const isVisible = ({ event }) => at[event] >= viewport.from && at[event] <= viewport.to;
  const shown = Array.from(cuts.values())
    .filter(({ parts }) => parts.length > 1 && parts.some(isVisible));
  const isChosen = ({ parts }) => parts.some(({ event }) => event === selected);
  const chosen = shown.filter(isChosen);
  if (shown.length <= kCutsShownMax) {
    ctx.globalAlpha = chosen.length ? 0.35 : 1;
    shown.forEach((cut) => isChosen(cut) || drawCut(viewport, cut));
    ctx.globalAlpha = 1;
  }
  chosen.forEach((cut) => drawCut(viewport, cut));
}

