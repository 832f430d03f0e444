// ui.mjs FOLDER: starts `sim ui` with its runs in FOLDER, and operates it by clicks alone. Prints what
// failed, and leaves screenshots in FOLDER. All times that it depends on are simulated.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { resolve } from "node:path";

const { chromium } = createRequire(`${resolve("build/browser")}/`)("playwright-core");
const folder = process.argv[2];
const env = { ...process.env, SIM_RUNS_DIR: `${folder}/runs` };
const sim = (...args) => spawnSync("sim", args, { env, encoding: "utf8" });

async function screenshots(page, name) {
  for (const [width, colorScheme] of [[400, "dark"], [400, "light"], [1280, "dark"], [1280, "light"]]) {
    await page.setViewportSize({ width, height: 860 });
    await page.emulateMedia({ colorScheme });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} fits ${width} px`);
    await page.screenshot({ path: `${folder}/${name}_${width}_${colorScheme}.png`, fullPage: width < 500 });
  }
}

// Returns the playground's controls. Each waits until the page has shown the result.
function controls(page) {
  const settled = async () => {
    await page.waitForSelector("#playground[aria-busy=false]");
    assert.equal(await page.textContent("#problem"), "");
    assert.ok(await page.isHidden("#diverged"), "the past is unchanged");
  };
  return {
    text: (selector) => page.locator(selector).first().textContent(),
    click: (selector) => page.click(selector).then(settled),
    press: (name) => page.getByRole("button", { name, exact: true }).first().click().then(settled),
    choose: (selector, value) => page.selectOption(selector, value).then(settled),
  };
}

async function driveToStaleRead(page) {
  const { text, click, press, choose } = controls(page);
  await click("nav a[href='#playground']");
  await choose("[name=variant]", "read_without_heartbeat");
  await press("+1 s");
  const leader = await text(".machine.leads text");
  const operate = async (client, server, operation) => {
    await click(`#node-${client}`);
    await choose("#through", server);
    await press(operation);
    await press("+100 ms");
  };
  await operate("c1", leader, "write x = 1");
  await click(`#node-${leader}`);
  await press("Isolate");
  await press("+1 s");
  const successor = (await page.locator(".machine.leads > text:not(.caption)").allTextContents()).find((name) => name !== leader);
  await operate("c1", successor, "write x = 2");
  assert.ok(await page.isHidden("#verdict"));
  await operate("c2", leader, "read x");
  assert.match(await text("#verdict"), /^linearizable is violated/);
  assert.match(await text("#operations"), /c2: read x.*ok -> 1/);
  assert.ok(await page.isHidden("#server-choice"));
  await screenshots(page, "playground");

  await press("Save as a scenario");
  const replay = sim(...(await text("#saved")).split(" ").slice(1));
  assert.equal(replay.status, 0, replay.stdout + replay.stderr);
  assert.match(replay.stdout, /VIOLATION, as expected/);

  await page.locator("#scrubber").fill("1050000");
  await page.waitForSelector("#verdict", { state: "hidden" });
  await press("+1 s");
  await press("+1 s");
  assert.ok(await page.isVisible("#verdict"), "rewinding keeps the later actions");
}

async function injectFaults(page) {
  const { text, click, press } = controls(page);
  await press("Start over");
  await press("+1 s");
  while (await page.locator(".message").count() === 0) await press("Step ▸");
  await click(".message:last-child circle");
  await press("Drop");
  assert.match(await text("#selection"), /dropped \(lost\)/);
  await click("#node-n2");
  await press("Crash");
  await press("+100 ms");
  assert.equal(await text("#node-n2 .caption"), "down");
  await press("Restart");
  await press("+100 ms");
  assert.match(await text("#node-n2 .caption"), /^follower/);
  for (const name of ["Pause", "Resume", "Slow its clock", "Clock -1 s"]) await press(name);
  await page.dispatchEvent("#link-n1-n3", "pointerdown");
  await press("Cut");
  assert.equal(await page.locator(".link.cut").count(), 1);
  const before = parseFloat(await text("#clock"));
  await press("+100 ms");
  await press("◂ Back");
  assert.ok(parseFloat(await text("#clock")) < before + 0.1);
}

// Another seed stands in for a program that has changed.
async function reportChangedPast(page) {
  const { click, press } = controls(page);
  await click("#node-n3");
  await page.route("**/frame", (route) => route.continue({ postData: { ...route.request().postDataJSON(), seed: "2" } }), { times: 1 });
  await page.getByRole("button", { name: "Crash" }).click();
  await page.waitForSelector("#diverged");
  await press("Start over");
}

async function reportIgnoredServer(page) {
  const { text, choose, click, press } = controls(page);
  await choose("[name=protocol]", "atomic_commit");
  await click("#node-c1");
  await choose("#through", "n3");
  await click("#through + button");
  await press("+1 s");
  assert.match(await text("#server-choice"), /only n3 .* contacted n1/);
  await screenshots(page, "server_choice");
}

async function arrangeGroups(page) {
  const { choose, click, press } = controls(page);
  for (const protocol of ["hbase", "kubernetes", "spanner", "flink"]) {
    await choose("[name=protocol]", protocol);
    for (const width of [400, 1280]) {
      await page.setViewportSize({ width, height: 860 });
      await press("+1 s");
      const [stage, ...boxes] = await page.$$eval("#stage, .machine rect", (all) => all.map((each) => each.getBoundingClientRect().toJSON()));
      for (const a of boxes) {
        assert.ok(stage.left <= a.left && a.right <= stage.right && a.bottom <= stage.bottom, `${protocol} fits ${width} px`);
        assert.ok(!boxes.some((b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
          `the nodes of ${protocol} are apart at ${width} px`);
      }
    }
  }
  assert.deepEqual(await page.locator("#checks summary b").allTextContents(), ["ha", "kafka", "kraft"]);
  await click("#node-n1 rect");
  await page.dispatchEvent("#link-n1-broker1", "pointerdown");
  await press("Cut");
  assert.equal(await page.locator(".link.cut").count(), 1);
  await screenshots(page, "groups");
}

async function loseUpdateInRealProgram(page) {
  const { text, click, press } = controls(page);
  await press("+1 s");
  for (const [client, operation] of [["c1", "[add a1 -1, add a2 1]"], ["c2", "[add a1 -2, add a3 2]"]]) {
    await click(`#node-${client}`);
    await press(operation);
  }
  assert.equal(await page.locator("#through").count(), 0);
  assert.doesNotMatch(await text("#logs"), /moved/);
  await press("+1 s");
  assert.match(await text("#logs"), /app moved 2 from a1/);
  await press("[read a1, read a2, read a3]");
  await press("+100 ms");
  assert.match(await text("#verdict"), /^bank is violated/);
  await screenshots(page, "program");
  await click("#node-app");
  for (const name of ["Pause", "Kill"]) await press(name);
  assert.equal(await text("#node-app .caption"), "down");
  for (const name of ["Restart", "+100 ms"]) await press(name);
  assert.equal(await page.getByRole("button", { name: "Resume" }).count(), 0, "a kill ends a pause");
  for (const name of ["Pause", "Resume"]) await press(name);
  assert.match(await text("#selection"), /^app is up/);
  assert.match(await text("#checks .final"), /only at the end.*servers-ready/);
}

async function browseCampaign(page) {
  await page.click("nav a[href='#campaign']");
  const failure = page.locator("#failures .item", { hasText: "vote_without_log_check" });
  assert.match(await failure.first().textContent(), /PRP001.*3 runs in 1 sweep.*leader-completeness/);
  await page.click("#sweeps summary:has-text('vote_without_log_check')");
  await screenshots(page, "campaign");
  const [report] = await Promise.all([page.waitForEvent("popup"), failure.locator("a").first().click()]);
  await report.waitForSelector("#space-time[data-ready=yes]");
}

async function withServer(args, tests) {
  const server = spawn("sim", ["ui", ...args], { env, stdio: ["ignore", "pipe", "ignore"] });
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
  try {
    const url = String((await once(server.stdout, "data"))[0]).trim();
    const page = await browser.newPage();
    page.setDefaultTimeout(180000);
    const problems = [];
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("request", (request) => request.url().startsWith(url) || problems.push(`requests ${request.url()}`));
    await page.goto(url);
    for (const test of tests) await test(page);
    assert.deepEqual(problems, []);
  } finally {
    await browser.close();
    server.kill();
  }
}

sim("run", "scenarios/raft/vote_without_log_check.yaml", "--set", "expect=pass", "--seeds", "3");
await withServer([], [driveToStaleRead, injectFaults, reportChangedPast, reportIgnoredServer, arrangeGroups, browseCampaign]);
// This comes last, because its "SKIPPED: " would make CTest ignore a later failure.
const probe = spawnSync("tests/can_trace", { stdio: "inherit" });
assert.ifError(probe.error);
if (probe.status === 0) await withServer(["tests/tools/ui/fixtures/bank.yaml"], [loseUpdateInRealProgram]);
