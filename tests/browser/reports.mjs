// reports.mjs FOLDER: opens each HTML report below FOLDER in a browser and operates it as a user would.
// Prints any errors and the time taken.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";

const { chromium } = createRequire(`${resolve("build/browser")}/`)("playwright-core");
const folder = process.argv[2];
const kBytesMax = 2 << 20;
const kDrawnMax = 8000;  // a long run has a hundred thousand events
const kEverySymbol = ["lost", "late", "held back", "doubled", "links cut", "skewed clock reading"];
let failed = 0;

function check(report, expectation, holds) {
  if (holds) return;
  ++failed;
  console.log(`${report}: failed: ${expectation}`);
}

async function read(browser, name, width, scheme) {
  const height = 800;
  const context = await browser.newContext({ viewport: { width, height }, colorScheme: scheme });
  await context.setOffline(true);
  await context.addInitScript(countDrawing);
  const page = await context.newPage();
  const problems = [];
  page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
  page.on("pageerror", (error) => problems.push(error.message));
  page.on("request", (request) => {
    if (!request.url().startsWith("file:")) problems.push(`requests ${request.url()}`);
  });
  await page.goto(`file://${folder}/${name}`);
  await page.waitForSelector("#space-time[data-ready=yes]");
  const paint = await page.evaluate(() => new Promise((done) => {
    new PerformanceObserver((list) => done(list.getEntries()[0].startTime))
      .observe({ type: "paint", buffered: true });
  }));
  await page.screenshot({ path: `${folder}/${name.replace(".html", "")}_${width}_${scheme}.png` });

  if (await page.locator("#explanation").count()) await readExplanation(page, name, width, height);
  const box = await page.locator("#space-time .view").boundingBox();
  const selectedText = () => page.locator("#space-time .event").allTextContents();
  const first = (await selectedText())[0];
  check(name, "the diagram of the whole run is on the screen", box.y < height * 0.75);
  check(name, "the event at the focus point is described", Boolean(first));
  check(name, "no line is wider than the screen",
    await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));

  const signs = await page.locator("#space-time .signs button").allTextContents();
  for (const sign of name === "every_symbol.html" ? kEverySymbol : []) {
    check(name, `the legend explains "${sign}"`, signs.some((text) => text.startsWith(sign)));
  }

  await page.locator("#space-time .view").focus();
  await page.keyboard.press("n");
  const next = (await selectedText())[0];
  check(name, "n goes to the next event", next && next !== first);
  check(name, "the URL identifies the event", /#e=\d+$/.test(page.url()));
  await page.keyboard.press("p");
  check(name, "p goes back", (await selectedText())[0] === first);
  await page.keyboard.press("/");
  await page.keyboard.type("deliver");
  await page.keyboard.press("Enter");
  check(name, "a search finds the next match", (await selectedText())[0].includes("deliver"));
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  check(name, "Escape clears the selection", (await selectedText()).length === 0);
  await page.keyboard.press("m");
  check(name, "m returns to the focus point", (await selectedText())[0] === first);

  // Distinct times must have distinct labels.
  const alike = await page.evaluate(() => {
    const { from, at, number } = JSON.parse(document.querySelector("#run").textContent);
    const times = new Map();  // keyed by URL fragment
    for (let i = 0, time = from, last = 0; i < at.length; ++i) {
      times.set(`#e=${last += number[i]}`, time += at[i]);
    }
    const view = document.querySelector("#space-time .view");
    const printed = new Map();
    for (let i = 0; i < 60; ++i) {
      view.dispatchEvent(new KeyboardEvent("keydown", { key: "n", bubbles: true }));
      const text = document.querySelector("#space-time .event").textContent.split("  ")[0];
      const time = times.get(location.hash);
      if (printed.has(text) && printed.get(text) !== time) return `${text}: ${printed.get(text)} ns, ${time} ns`;
      printed.set(text, time);
    }
    return "";
  });
  check(name, `distinct times have distinct labels: ${alike}`, alike === "");

  // Zoom through all levels, from the whole run down to a few messages.
  const devtools = await context.newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const frame = await page.evaluate(async () => {
    const view = document.querySelector("#space-time .view");
    const turn = () => new Promise((done) => requestAnimationFrame(done));
    let longest = 0;
    for (const keys of ["+++", "------", "------", "------"]) {
      for (const key of keys) view.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
      for (let i = 0; i < 5; ++i) {
        view.scrollLeft = view.scrollWidth * i / 5;
        await turn();
        const begin = performance.now();
        await turn();
        longest = Math.max(longest, performance.now() - begin);
      }
    }
    return longest;
  });
  const { work, drawn } = await longestWork(devtools, page);
  check(name, `a frame draws at most ${kDrawnMax} lines, dots and labels, but ${drawn}`, drawn <= kDrawnMax);
  for (const problem of problems) check(name, `no browser error, but got "${problem}"`, false);
  await context.close();
  return { paint, frame, work, drawn };
}

// Checks the first screen of a failed run, then follows the link to the original run.
async function readExplanation(page, name, width, height) {
  const diagram = page.locator("#explanation figure svg:visible");
  const box = await diagram.boundingBox();
  if (width > 1000) check(name, "the counterexample fits on the first screen", box.y + box.height <= height);
  const steps = page.locator("#explanation .why a:visible");
  const count = await steps.count();
  check(name, `there are three to six steps, but ${count}`, count >= 3 && count <= 6);
  check(name, "the steps start on the first screen", (await steps.first().boundingBox()).y < height * 0.6);
  const misplaced = await diagram.evaluate((svg) => {
    const labels = [...svg.querySelectorAll("text")].map((text) => [text.textContent, text.getBBox()]);
    const overlap = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
    return labels.find(([, a], i) => a.x < 0 || a.x + a.width > svg.viewBox.baseVal.width ||
      labels.slice(0, i).some(([, b]) => overlap(a, b)))?.[0];
  });
  check(name, `no label overlaps another or the edge, but "${misplaced}"`, misplaced === undefined);
  await steps.last().click();
  check(name, "a step links to its row", await diagram.locator(":target .step-number").textContent() === `${count}`);
  if (width > 1000) {
    const [download] = await Promise.all([page.waitForEvent("download"), page.click("a[download]")]);
    check(name, "the diagram can be saved", readFileSync(await download.path(), "utf8").startsWith("<svg xmlns"));
  }
  await page.click("a[href='#original']");
}

// The most elements drawn in one step, and the longest time that a step keeps the page's thread busy, in
// task time. The element count is the same on every machine.
async function longestWork(devtools, page) {
  const busy = async () => (await devtools.send("Performance.getMetrics")).metrics
    .find(({ name }) => name === "TaskDuration").value * 1000;
  let work = 0, drawn = 0;
  for (const key of "+n++n----n---n---n---n---n---n") {
    const begin = await busy();
    const inFrame = await page.evaluate(async (pressed) => {
      drawCalls = 0;
      const view = document.querySelector("#space-time .view");
      view.dispatchEvent(new KeyboardEvent("keydown", { key: pressed, bubbles: true }));
      await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
      return drawCalls;
    }, key);
    work = Math.max(work, await busy() - begin);
    drawn = Math.max(drawn, inFrame);
  }
  return { work, drawn };
}

function countDrawing() {
  window.drawCalls = 0;
  const count = (prototype, name) => {
    const draw = prototype[name];
    prototype[name] = function (...where) {
      ++drawCalls;
      return draw.apply(this, where);
    };
  };
  for (const name of ["lineTo", "arc", "fillText"]) count(CanvasRenderingContext2D.prototype, name);
  for (const name of ["lineTo", "arc"]) count(Path2D.prototype, name);
}

// Render the report as an email preview would.
async function readWithoutScripts(browser, name) {
  const context = await browser.newContext({ viewport: { width: 700, height: 700 }, javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`file://${folder}/${name}`);
  await page.screenshot({ path: `${folder}/${name.replace(".html", "")}_still.png` });
  const still = page.locator("#space-time .still svg");
  check(name, "without scripts the last messages are drawn", await still.isVisible());
  check(name, "elements that need scripts are hidden", !await page.locator("#space-time canvas").first().isVisible());
  check(name, "the replay command is on the first screen",
    (await page.locator(".command").first().boundingBox()).y < 500);
  await context.close();
}

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM || "/usr/bin/chromium" });
for (const name of readdirSync(folder).filter((each) => each.endsWith(".html")).sort()) {
  const { size } = statSync(`${folder}/${name}`);
  check(name, "the report is at most 2 MB", size <= kBytesMax);
  const wide = await read(browser, name, 1280, "light");
  await read(browser, name, 400, "dark");
  await readWithoutScripts(browser, name);
  console.log(`${name}: ${(size / 1e6).toFixed(2)} MB, first paint after ${Math.round(wide.paint)} ms, ` +
    `longest frame ${Math.round(wide.frame)} ms, of which ${Math.round(wide.work)} ms are the page's; ` +
    `it draws ${wide.drawn} lines, dots and labels`);
}
await browser.close();
process.exit(failed ? 1 : 0);
