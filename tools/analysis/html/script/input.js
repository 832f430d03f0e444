// Handles user input: clicking, scrolling, stepping through events, searching, and following links
// to an event or a time.

const search = figure.querySelector("input");

function show(time, share) {
  view.scrollLeft = xOf(time) - view.clientWidth * (share || 0.5);
}
function select(event, moves, keepsUrl) {
  selected = event;
  related = null;
  chain = new Set();
  if (event !== kNone) {
    related = relatedTo(event, onlyPastCheckbox.checked);
    for (let i = event; i !== kNone; i = causeOf(i)) chain.add(i);
    const x = xOf(at[event]) - view.scrollLeft;
    if (moves && (x < 40 || x > view.clientWidth - 40)) show(at[event]);
    if (!keepsUrl) history.replaceState(null, "", "#e=" + number[event]);
  }
  showDetails();
  draw();
}
function zoom(factor, x) {
  const share = x === undefined ? 0.5 : x / view.clientWidth;
  const time = timeOf(view.scrollLeft + view.clientWidth * share);
  const least = view.clientWidth / Math.max(1, run.to - run.from) / 2;
  scale = Math.min(0.05, Math.max(least, scale * factor));
  placeTime();
  show(time, share);
  draw();
}

// Returns the event drawn near (x, y), or the end event of the message drawn there, or `kNone`.
function nearest(x, y) {
  let best = kNone, least = 14;
  const time = timeOf(x);
  for (let i = eventAt(timeOf(x - 14)); i < count && at[i] <= timeOf(x + 14); ++i) {
    if (laneOf(i) < 0 || isInHiddenLane(i)) continue;
    const apart = Math.hypot(xOf(at[i]) - x, lanes[laneOf(i)].middle - y);
    if (apart < least) { least = apart; best = i; }
  }
  for (let i = lowerBound(latestEnd, time); best === kNone && i < messages.length; ++i) {
    const one = messages[i];
    if (sentAt[i] > time) break;
    if (one.end === kNone || isHidden(one)) continue;
    const part = (x - xOf(at[one.send])) / Math.max(1, xOf(at[one.end]) - xOf(at[one.send]));
    const from = lanes[laneOf(one.send)].middle, to = lanes[run.peer[one.send]].middle;
    if (part <= 1 && Math.abs(from + (to - from) * part - y) < 6) best = one.end;
  }
  return best;
}
function eventUnder(pointer) {
  const box = canvas.getBoundingClientRect();
  return nearest(pointer.clientX - box.left + view.scrollLeft, pointer.clientY - box.top);
}

// Selects the next visible event in direction `by` that satisfies `fits`, wrapping around at either
// end.
function step(by, fits) {
  const start = selected === kNone ? run.focus - by : selected;
  for (let past = 1; past <= count; ++past) {
    const i = (start + by * past + 2 * count) % count;
    if (laneOf(i) >= 0 && !isInHiddenLane(i) && fits(i)) return select(i, true);
  }
}
const keys = {
  n: () => step(1, () => true),
  p: () => step(-1, () => true),
  m: () => { select(run.focus, true); show(at[run.focus], 0.7); },
  "+": () => zoom(1.5),
  "-": () => zoom(1 / 1.5),
  "/": () => search.focus(),
  Escape: () => select(kNone),
};
function onKey(event) {
  if (event.target === search) {
    if (event.key === "Enter") step(event.shiftKey ? -1 : 1, matches);
    if (event.key === "Escape") view.focus();
    return;
  }
  const act = event.ctrlKey || event.metaKey || event.altKey ? null : keys[event.key];
  if (!act) return;
  event.preventDefault();
  act();
}

// Navigates to the URL fragment: "#e=17" for an event or "#t=15.102s" for a time. Returns true if
// the fragment has one of these forms.
function follow() {
  const event = /^#e=(\d+)$/.exec(location.hash), time = /^#t=([\d.]+)s?$/.exec(location.hash);
  if (event) {
    const found = lowerBound(number, Number(event[1]));
    if (found < count) select(found, true);
  } else if (time) {
    show(Number(time[1]) * 1e9);
  }
  return Boolean(event || time);
}

function listen() {
  canvas.addEventListener("click", (event) => {
    select(eventUnder(event));
    view.focus({ preventScroll: true });
  });
  canvas.addEventListener("mousemove", (event) => {
    const i = eventUnder(event);
    canvas.title = i === kNone ? "" : lineOf(i);
    canvas.style.cursor = i === kNone ? "" : "pointer";
  });
  view.addEventListener("wheel", (event) => {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    zoom(Math.exp(-event.deltaY / 300), event.clientX - canvas.getBoundingClientRect().left);
  }, { passive: false });
  view.addEventListener("scroll", draw);
  new ResizeObserver(draw).observe(view);
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
    readColors();
    drawSymbols();
    draw();
  });
  figure.addEventListener("keydown", onKey);
  figure.querySelectorAll("[data-key]").forEach((button) => {
    button.addEventListener("click", () => keys[button.dataset.key]());
  });
  search.addEventListener("input", () => { query = search.value.trim().toLowerCase(); draw(); });
  onlyPastCheckbox.addEventListener("change", () => select(selected));
  window.addEventListener("hashchange", follow);
}

