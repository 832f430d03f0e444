// Controls the playground's time. A frame from the server covers a stretch of the run, within which
// the browser plays and steps by itself. All times are integers, in microseconds.
const kFrameSpan = 400000;
const player = { now: 0, horizon: 0, frame: null, selection: null, isPlaying: false, queue: Promise.resolve() };
const knownDigests = new Map();  // by time

function scenarioRequest(now) {
  const { protocol, variant, count, seed, workload } = byId("setup").elements;
  return { protocol: protocol.value, variant: variant.value, count: Number(count.value), seed: seed.value,
    workload: workload.checked, now, ...recording.scenarioAt(now) };
}

// Returns true if the frame's checks may differ at `now`: they were computed at its beginning.
function areChecksStale(frame, now) {
  const isBetween = (at) => at !== null && frame.begin < at && at <= now;
  return frame.operations.some(({ completed }) => isBetween(completed)) || frame.events.some(({ at }) => isBetween(at));
}

// Shows a notice if the server has repeated the run with a different result.
function compareDigests({ digests }) {
  if (digests.some(([at, digest]) => (knownDigests.get(at) ?? digest) !== digest)) byId("diverged").hidden = false;
  for (const [at, digest] of digests) knownDigests.set(at, digest);
}

// Shows the instant `now`, fetching a new frame if necessary.
async function seek(now, isFrameValid = true) {
  const old = player.frame;
  if (!isFrameValid || !old || now < old.begin || now > old.until || areChecksStale(old, now)) {
    const until = Math.max(now, Math.min(now + kFrameSpan, recording.nextChange(now) - 1));
    const frame = await request("frame", { ...scenarioRequest(now), until });
    for (const list of [frame.changes, frame.logs]) list.sort((a, b) => a.at - b.at);
    compareDigests(frame);
    player.frame = { ...frame, begin: now, until };
  }
  player.now = now;
  player.horizon = Math.max(player.horizon, now);
  draw();
}

function draw() {
  byId("clock").value = `${(player.now / 1e6).toFixed(4)} s`;
  byId("scrubber").max = player.horizon;
  if (!player.isScrubbing) byId("scrubber").value = player.now;
  byId("play").textContent = player.isPlaying ? "Pause" : "Play";
  if (!player.frame) return;
  const machines = machinesAt(player.frame, player.now);
  drawStage(player.frame, machines, player.now, player.selection);
  drawPanels(machines);
}

// Runs `task` after all earlier tasks, so that responses cannot overtake each other.
function enqueue(task) {
  const result = player.queue.then(async () => {
    byId("playground").ariaBusy = "true";
    try {
      await task();
      showProblem("");
    } catch (error) {
      player.isPlaying = false;
      showProblem(error.message);
      draw();
    }
    if (player.queue === result) byId("playground").ariaBusy = "false";
  });
  byId("playground").ariaBusy = "true";
  return player.queue = result;
}

// Applies edit(at) to the recording one microsecond from now, which leaves the past unchanged. Restores
// the recording if the server rejects the result.
function record(edit) {
  return enqueue(async () => {
    const before = structuredClone(recording.actions);
    const at = player.now + 1;
    recording.truncate(player.now);
    for (const time of knownDigests.keys()) if (time > player.now) knownDigests.delete(time);
    edit(at);
    try {
      await seek(at, false);
    } catch (error) {
      recording.actions = before;
      throw error;
    }
    player.horizon = at;
    draw();
  });
}
const act = (action) => record((at) => recording.actions.push({ ...action, at }));
const heal = ({ text }) => record((at) => Object.assign(recording.active(text, at) ?? {}, { endedAt: at }));

function select(selection) {
  player.selection = selection;
  if (selection.message) player.isPlaying = false;
  draw();
}

const eventTimes = (frame) => [...frame.messages.flatMap(({ sent, ended }) => [sent, ended]),
  ...[...frame.events, ...frame.logs].map(({ at }) => at), ...frame.operations.map(({ completed }) => completed)].filter((at) => at !== null);

async function stepForward() {
  const later = (frame) => eventTimes(frame).filter((at) => at > player.now && at <= frame.until);
  if (!player.frame) await seek(player.now);
  if (later(player.frame).length === 0) await seek(Math.max(player.frame.until, player.now + 1), false);
  await seek(Math.min(...later(player.frame), player.frame.until));
}

async function stepBack() {
  const now = player.now;
  const begin = Math.max(0, now - kFrameSpan);
  const frame = await request("frame", { ...scenarioRequest(now), begin, until: now });
  await seek(Math.max(begin, ...eventTimes(frame).filter((at) => at < now)));
}

async function play() {
  player.isPlaying = !player.isPlaying;
  draw();
  const turn = player.turn = {};
  for (let last = performance.now(); player.isPlaying && player.turn === turn;) {
    const time = await new Promise(requestAnimationFrame);
    const elapsed = Math.round(Math.min(Math.max(time - last, 0), 250) * 1000 * byId("speed").value);
    last = time;
    await enqueue(() => player.isPlaying && seek(player.now + elapsed));
  }
}

function startOver(prepare) {
  return enqueue(async () => {
    await prepare?.();
    recording.actions = [];
    Object.assign(player, { horizon: 0, frame: null, selection: null });
    knownDigests.clear();
    byId("saved").hidden = byId("diverged").hidden = true;
    return seek(0, false);
  });
}

// Rewinds to the scrubber's latest position, skipping those that it passed while a frame was loading.
function scrub() {
  if (player.isScrubbing) return;
  player.isScrubbing = true;
  player.isPlaying = false;
  enqueue(async () => {
    try {
      while (Number(byId("scrubber").value) !== player.now) await seek(Number(byId("scrubber").value));
    } finally {
      player.isScrubbing = false;
    }
  });
}

async function save() {
  const { command } = await request("save", scenarioRequest(player.now));
  byId("saved").hidden = false;
  byId("saved").textContent = command;
}

function setUpPlayground(catalog) {
  const { protocol, variant, count } = byId("setup").elements;
  let chosen = null;
  // In a checkout, the server may have to build a protocol before it can describe it.
  const describe = async (isNewProtocol) => {
    if (isNewProtocol) {
      chosen = await request(`protocol/${protocol.value}`);
      variant.replaceChildren(html("option", { value: "none" }, "correct"),
        ...chosen.variants.map(({ name }) => html("option", {}, name)));
      count.value = chosen.count;
    }
    byId("about").textContent = (chosen.variants.find(({ name }) => name === variant.value) ?? chosen).about;
  };
  const onChange = (event) => {
    startOver(() => catalog.protocols && describe(event.target === protocol));
  };
  if (catalog.protocols) {
    protocol.append(...catalog.protocols.map((name) => html("option", {}, name)));
  } else {
    for (const field of [protocol, variant, count]) field.parentElement.hidden = true;
    Object.assign(byId("base-name"), { hidden: false, textContent: catalog.scenario });
  }
  Object.assign(byId("setup"), { onchange: onChange, onsubmit: (event) => event.preventDefault() });
  const paused = (task) => () => {
    player.isPlaying = false;
    enqueue(task);
  };
  const clicks = { play, reset: () => startOver(), save: paused(save), step: paused(stepForward), back: paused(stepBack),
    "skip-short": () => enqueue(() => seek(player.now + 1e5)), "skip-long": () => enqueue(() => seek(player.now + 1e6)) };
  for (const [id, onclick] of Object.entries(clicks)) byId(id).onclick = onclick;
  byId("scrubber").oninput = scrub;
  window.onresize = draw;
  onChange({ target: protocol });
}
