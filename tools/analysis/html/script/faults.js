// Draws each fault at its target: a partition as hatching between lanes, a node fault as shading
// over the node's lane, and a link fault as an arrow between lanes.

const kFaultRow = 17, kFaultRowsMax = 5;  // Rows of fault labels above the lanes.
const kBand = 14;

// Assigns each fault a label row so that labels do not overlap while free rows remain. Returns the
// number of rows used.
function placeFaults(faults) {
  const free = [];  // Time at which each row becomes free.
  faults.forEach((fault) => {
    fault.end = fault.to === null ? run.to : fault.to;
    let row = free.findIndex((since) => since <= fault.from);
    if (row < 0) row = free.length < kFaultRowsMax ? free.length : kFaultRowsMax - 1;
    free[row] = fault.end;
    fault.row = row;
  });
  return free.length;
}

// Sets `fault.cutBelow` to the lanes that the fault separates from the lane below. If there are none,
// sets `fault.linkArrows` to the affected links.
function findLinks(fault) {
  const is = (from, to) => fault.links.some(({ side, hit }) =>
    hit.some(([a, b]) => a === (side[from] || 0) && b === (side[to] || 0)));
  const affected = order.filter((lane) => fault.links.some(({ side }) => side[lane]));
  const isNext = (upper, lower) => order.slice(order.indexOf(upper) + 1, order.indexOf(lower))
    .every((between) => run.lanes[between].client);
  fault.cutBelow = affected.filter((upper, i) => {
    const lower = affected[i + 1];
    return lower !== undefined && isNext(upper, lower) && is(upper, lower) && is(lower, upper);
  });
  fault.linkArrows = [];
  if (fault.cutBelow.length) return;
  affected.forEach((from) => affected.forEach((to) => {
    if (from === to || !is(from, to)) return;
    const back = fault.linkArrows.find((linkArrow) => linkArrow.from === to && linkArrow.to === from);
    if (back) back.isMutual = true; else fault.linkArrows.push({ from, to, isMutual: false });
  }));
}

function shade(from, top, to, bottom, strength) {
  ctx.globalAlpha = strength;
  ctx.fillStyle = colors["doubt-edge"];
  ctx.fillRect(from, top, to - from, bottom - top);
  ctx.globalAlpha = 1;
}
function drawLinkArrow({ from, to, isMutual }, x) {
  const begin = lanes[from].middle, end = lanes[to].middle, direction = Math.sign(end - begin);
  line(x, begin, x, end, colors["doubt-edge"], 2.4, [3, 3]);
  arrowhead(x, end, Math.PI / 2 * direction, colors["doubt-edge"]);
  if (isMutual) arrowhead(x, begin, -Math.PI / 2 * direction, colors["doubt-edge"]);
}
function drawFault(viewport, fault) {
  const from = Math.max(viewport.left - 8, xOf(fault.from));
  const to = Math.min(viewport.right + 8, Math.max(xOf(fault.from) + 3, xOf(fault.end)));
  if (!fault.nodes.length && !fault.links.length) shade(from, kAxis, to, height, 0.1);
  fault.nodes.forEach((node) => shade(from, lanes[node].top, to, lanes[node].bottom, 0.2));
  fault.cutBelow.forEach((upper) => {
    const top = lanes[upper].bottom - kBand / 2;
    shade(from, top, to, top + kBand, 0.12);
    ctx.fillStyle = hatching;
    ctx.fillRect(from, top, to - from, kBand);
  });
  const aside = Math.max(from, viewport.left) + 10 + 18 * fault.row;
  fault.linkArrows.forEach((linkArrow, i) => drawLinkArrow(linkArrow, aside + 9 * i));

  const top = kAxis + fault.row * kFaultRow;
  ctx.fillStyle = colors.doubt;
  ctx.fillRect(from, top, to - from, kFaultRow - 3);
  line(from, top, from, top + kFaultRow - 3, colors["doubt-edge"], 2);
  const start = Math.max(from, viewport.left);
  drawText(fault.text, start + 5, top + 7.5, colors["doubt-ink"], Math.min(to, viewport.right) - start - 6);
}
function drawFaults(viewport) {
  run.faults.forEach((fault) => {
    if (fault.from <= viewport.to && fault.end >= viewport.from) drawFault(viewport, fault);
  });
}

placeLanes(kAxis + placeFaults(run.faults) * kFaultRow + 10);
run.faults.forEach(findLinks);

