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

// Sets `fault.parted` to the lanes that the fault separates from the lane below. If there are none,
// sets `fault.ties` to the affected links.
function findLinks(fault) {
  const is = (from, to) => fault.links.some(({ side, hit }) =>
    hit.some(([a, b]) => a === (side[from] || 0) && b === (side[to] || 0)));
  const concerned = order.filter((lane) => fault.links.some(({ side }) => side[lane]));
  const isNext = (upper, lower) => order.slice(order.indexOf(upper) + 1, order.indexOf(lower))
    .every((between) => run.lanes[between].client);
  fault.parted = concerned.filter((upper, i) => {
    const lower = concerned[i + 1];
    return lower !== undefined && isNext(upper, lower) && is(upper, lower) && is(lower, upper);
  });
  fault.ties = [];
  if (fault.parted.length) return;
  concerned.forEach((from) => concerned.forEach((to) => {
    if (from === to || !is(from, to)) return;
    const back = fault.ties.find((tie) => tie.from === to && tie.to === from);
    if (back) back.isMutual = true; else fault.ties.push({ from, to, isMutual: false });
  }));
}

function shade(from, top, to, bottom, strength) {
  pen.globalAlpha = strength;
  pen.fillStyle = ink["doubt-edge"];
  pen.fillRect(from, top, to - from, bottom - top);
  pen.globalAlpha = 1;
}
function drawTie({ from, to, isMutual }, x) {
  const begin = lanes[from].middle, end = lanes[to].middle, way = Math.sign(end - begin);
  line(x, begin, x, end, ink["doubt-edge"], 2.4, [3, 3]);
  arrowhead(x, end, Math.PI / 2 * way, ink["doubt-edge"]);
  if (isMutual) arrowhead(x, begin, -Math.PI / 2 * way, ink["doubt-edge"]);
}
function drawFault(seen, fault) {
  const from = Math.max(seen.left - 8, xOf(fault.from));
  const to = Math.min(seen.right + 8, Math.max(xOf(fault.from) + 3, xOf(fault.end)));
  if (!fault.nodes.length && !fault.links.length) shade(from, kAxis, to, height, 0.1);
  fault.nodes.forEach((node) => shade(from, lanes[node].top, to, lanes[node].bottom, 0.2));
  fault.parted.forEach((upper) => {
    const top = lanes[upper].bottom - kBand / 2;
    shade(from, top, to, top + kBand, 0.12);
    pen.fillStyle = hatching;
    pen.fillRect(from, top, to - from, kBand);
  });
  const aside = Math.max(from, seen.left) + 10 + 18 * fault.row;
  fault.ties.forEach((tie, i) => drawTie(tie, aside + 9 * i));

  const top = kAxis + fault.row * kFaultRow;
  pen.fillStyle = ink.doubt;
  pen.fillRect(from, top, to - from, kFaultRow - 3);
  line(from, top, from, top + kFaultRow - 3, ink["doubt-edge"], 2);
  const start = Math.max(from, seen.left);
  words(fault.text, start + 5, top + 7.5, ink["doubt-ink"], Math.min(to, seen.right) - start - 6);
}
function drawFaults(seen) {
  run.faults.forEach((fault) => {
    if (fault.from <= seen.to && fault.end >= seen.from) drawFault(seen, fault);
  });
}

placeLanes(kAxis + placeFaults(run.faults) * kFaultRow + 10);
run.faults.forEach(findLinks);

