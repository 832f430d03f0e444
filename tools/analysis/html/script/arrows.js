// Draws messages as arrows. The fate of a message is shown by shape as well as color: a dropped
// message ends in a cross, a delayed one is dashed, a duplicated one has two lines, and a corrupted
// one has a kink. A held message waits beside the receiver's lane until it is released.

const kDenseThreshold = 800;  // Above this many visible messages, draw plain lines only.
const kHeldApart = 11;

function drawCross(x, y, colour) {
  path([[x - 4, y - 4], [x + 4, y + 4]], colour, 2);
  path([[x + 4, y - 4], [x - 4, y + 4]], colour, 2);
}
// Draws one arrow. `appearance` has the same flags as a message. For a held message, `look.wait` is the x
// coordinate at which the hold ends.
function drawArrow(from, to, appearance, colour, width) {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const aside = (part, by) => [from.x + (to.x - from.x) * part - by * Math.sin(angle),
    from.y + (to.y - from.y) * part + by * Math.cos(angle)];
  const points = appearance.isDamaged ? [aside(0, 0), aside(0.4, 0), aside(0.52, 7), aside(0.48, -7),
    aside(0.6, 0), aside(1, 0)] : [aside(0, 0), aside(1, 0)];
  const dash = appearance.isLate ? [9, 5] : appearance.isInFlight ? [2, 4] : [];
  if (appearance.isDuplicated) {
    for (const by of [-2, 2]) path(points.map(([x, y]) => [x - by * Math.sin(angle),
      y + by * Math.cos(angle)]), colour, width, dash);
  } else {
    path(points, colour, width, dash);
  }
  if (appearance.wait !== undefined) {
    line(to.x - 5, to.y, to.x + 5, to.y, colour, 3);
    line(to.x, to.y, appearance.wait, to.y, colour, width + 0.4, [2, 3]);
    if (appearance.end === kNone) return;
    const lane = to.y + Math.sign(to.y - from.y) * kHeldApart;
    line(appearance.wait, to.y, appearance.wait, lane, colour, width);
    arrowhead(appearance.wait, lane, Math.sign(to.y - from.y) * Math.PI / 2, colour);
  } else if (appearance.isLost) {
    drawCross(to.x, to.y, colour);
  } else if (!appearance.isInFlight) {
    arrowhead(to.x, to.y, angle, colour);
  }
}

// Returns the endpoints and the style of a message's arrow.
function placeArrow(one) {
  const from = { x: xOf(at[one.send]), y: lanes[laneOf(one.send)].middle };
  const lane = lanes[run.peer[one.send]].middle;
  const part = (share, x) =>
    ({ x: from.x + (x - from.x) * share, y: from.y + (lane - from.y) * share });
  if (one.hold !== kNone) {
    const y = lane - Math.sign(lane - from.y) * kHeldApart;
    const wait = xOf(one.end === kNone ? run.to : at[one.end]);
    return { from, to: { x: xOf(at[one.hold]), y }, appearance: { ...one, wait } };
  }
  if (one.end === kNone) return { from, to: part(0.3, from.x + 30), appearance: { isInFlight: true } };
  const x = xOf(at[one.end]);
  return { from, to: one.isLost ? part(0.75, x) : { x, y: lane }, appearance: one };
}

// Returns the arrows that drawTypes() should label.
function drawMessages(viewport) {
  const shown = [];
  for (let i = lowerBound(latestEnd, viewport.from); i < messages.length && sentAt[i] <= viewport.to; ++i) {
    if (!isHidden(messages[i])) shown.push(messages[i]);
  }
  if (shown.length > kDenseThreshold) {
    drawDense(shown);
    return [];
  }
  const hasLabels = shown.length < 100;
  const labels = [];
  shown.forEach((one) => {
    const isNear = !related || related[one.send];
    if (!isNear && onlyPastCheckbox.checked) return;
    const { from, to, appearance } = placeArrow(one);
    const isCause = chain.has(one.end === kNone ? one.send : one.end);
    const isFound = matches(one.send);
    const colour = colors[isFound ? "rw" : one.isLost || one.isDamaged ? "bad-edge"
      : one.hold !== kNone || one.isLate ? "doubt-edge" : isCause ? "look-edge" : "soft"];
    ctx.globalAlpha = isNear ? 1 : 0.16;
    drawArrow(from, to, appearance, colour, isFound || isCause ? 2.6 : 1.1);
    ctx.globalAlpha = 1;
    if (hasLabels && isNear) labels.push({ one, from, to, isCause });
  });
  return labels;
}

// Draws many messages as plain lines, skipping lines that would cover an earlier one.
function drawDense(shown) {
  // Minimum gap in pixels, and lines per path (long paths are slow to draw).
  const kApart = 3, kBatch = 400;
  for (const isLost of [false, true]) {
    ctx.strokeStyle = isLost ? colors["bad-edge"] : colors.soft;
    ctx.lineWidth = 0.7;
    ctx.setLineDash([]);
    ctx.beginPath();
    const last = new Int32Array(lanes.length * lanes.length).fill(-kApart);
    let drawn = 0;
    shown.forEach((one) => {
      if (one.isLost !== isLost || one.end === kNone) return;
      const from = laneOf(one.send), to = run.peer[one.send], pair = from * lanes.length + to;
      const x = xOf(at[one.send]);
      if (x - last[pair] < kApart) return;
      last[pair] = x;
      ctx.moveTo(x, lanes[from].middle);
      ctx.lineTo(xOf(at[one.end]), lanes[to].middle);
      if (++drawn % kBatch) return;
      ctx.stroke();
      ctx.beginPath();
    });
    ctx.stroke();
  }
}

// Labels the arrows with their message types where there is free space. Causes of the selected
// event have priority.
function drawTypes(labels) {
  labels.sort((a, b) => b.isCause - a.isCause || b.one.isLost - a.one.isLost);
  labels.forEach(({ one, from, to, isCause }) => {
    const colour = colors[one.isLost ? "bad-ink" : isCause ? "look-ink" : "soft"];
    [0.3, 0.5, 0.7, 0.4, 0.6].some((part) => drawOutlinedText(one.type,
      from.x + (to.x - from.x) * part + 5, from.y + (to.y - from.y) * part, colour));
  });
}

