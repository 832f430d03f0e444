// The campaign page: sweeps over time, and failures grouped by cause. See tools/analysis/campaign/campaign.hpp.
const kVerdicts = ["broken", "violation", "inconclusive", "pass"];
const openSweeps = new Set();
const dateText = (unixMs) => new Date(unixMs).toLocaleString([], { dateStyle: "medium", timeStyle: "short" });
const runsOf = (sweep) => kVerdicts.reduce((sum, verdict) => sum + sweep[verdict], 0);

function sweepBar(sweep, mostRuns) {
  const parts = kVerdicts.filter((verdict) => sweep[verdict] > 0).map((verdict) => {
    const part = html("span", { class: `is-${verdict}` });
    part.style.flexGrow = sweep[verdict];
    return part;
  });
  const show = () => {
    byId(`sweep-${sweep.id}`).open = true;
    byId(`sweep-${sweep.id}`).scrollIntoView({ block: "center" });
  };
  const bar = html("div", { title: `${sweep.scenario}: ${counted(runsOf(sweep), "run")}`, onclick: show }, parts);
  bar.style.height = `${100 * Math.log(2 + runsOf(sweep)) / Math.log(2 + mostRuns)}%`;
  return bar;
}

function failureItem(failure) {
  const report = (seed) => html("a", { href: `report/${failure.sweep}/${seed}`, target: "_blank" }, seed);
  return html("div", { class: `item ${failure.is_expected ? "" : "unexpected"}` },
    html("div", { class: "head" }, html("b", {}, failure.scenario),
      html("span", { class: "mono" }, failure.code || failure.verdict),
      soft(`${counted(failure.runs, "run")} in ${counted(failure.sweeps, "sweep")}`,
        failure.is_expected ? ", as expected" : "")),
    html("div", {}, failure.title),
    html("div", { class: "soft" },
      `First seen ${dateText(failure.first_seen_ms)}, last seen ${dateText(failure.last_seen_ms)}. Reports by seed: `,
      failure.seeds.map((seed) => [report(seed), " "])));
}

function coverageLines(coverage) {
  return Object.entries(coverage ?? {}).map(([category, items]) => html("div", {}, soft(`${category}: `),
    Object.keys(items).length > 100 && Object.values(items).every(Boolean) ? `${Object.keys(items).length} reached` :
    Object.entries(items).map(([name, isReached]) =>
      html("span", { class: isReached ? "tag" : "tag off" }, isReached ? name : `${name} (never)`))));
}

function reportForm(sweep) {
  const seed = html("input", { size: 8, required: "", pattern: "[0-9]+", "aria-label": "seed" });
  const submit = (event) => {
    event.preventDefault();
    window.open(`report/${sweep.id}/${seed.value}`);
  };
  return html("form", { class: "bar", onsubmit: submit }, soft("seed"), seed, html("button", {}, "Open its report"));
}

function sweepItem(sweep) {
  const elapsed = (sweep.updated_ms - sweep.started_ms) / 1000;
  const rate = elapsed >= 1 ? `, ${grouped(Math.round(runsOf(sweep) / elapsed))} runs/s` : "";
  const remember = (event) => (event.target.open ? openSweeps.add(sweep.id) : openSweeps.delete(sweep.id));
  return html("details", { class: "item", id: `sweep-${sweep.id}`, open: openSweeps.has(sweep.id), ontoggle: remember },
    html("summary", {}, html("b", {}, sweep.scenario), " ",
      kVerdicts.filter((verdict) => sweep[verdict] > 0).map((verdict) => [html("span", {},
        html("span", { class: `dot is-${verdict}` }), `${grouped(sweep[verdict])}\u00a0${verdict}`), " "]),
      sweep.status !== "finished" && html("span", { class: "tag" }, sweep.status),
      soft(dateText(sweep.started_ms), rate)),
    html("div", { class: "mono" }, sweep.command), coverageLines(sweep.coverage),
    sweep.has_all_reports === 1 && reportForm(sweep));
}

async function refreshCampaign() {
  const campaign = await request("campaign");
  const filter = byId("scenario-filter");
  const chosen = filter.value;
  const names = [...new Set(campaign.sweeps.map((sweep) => sweep.scenario))].sort();
  update(filter, names, () => ["", ...names].map((name) =>
    html("option", { value: name, selected: name === chosen }, name || "all scenarios")));
  const isShown = (entry) => !filter.value || entry.scenario === filter.value;
  const sweeps = campaign.sweeps.filter(isShown);
  const failures = campaign.failures.filter(isShown);
  byId("campaign-total").textContent =
    `${counted(campaign.total.runs, "run")} in ${counted(campaign.total.sweeps, "sweep")}`;
  byId("sweep-chart").hidden = byId("sweep-chart").nextElementSibling.hidden = sweeps.length === 0;
  const mostRuns = Math.max(...sweeps.map(runsOf));
  update(byId("sweep-chart"), sweeps, () => sweeps.slice(0, 120).reverse().map((sweep) => sweepBar(sweep, mostRuns)));
  update(byId("failures"), failures, () => (failures.length ? failures.map(failureItem) : soft("None.")));
  update(byId("sweeps"), sweeps, () => (sweeps.length ? sweeps.map(sweepItem)
    : soft("Nothing has been recorded yet. Sweeps of `sim run` and `sim fuzz` appear here while they run.")));
}
