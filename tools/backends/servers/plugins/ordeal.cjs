// Reports the tests of Mocha and Jest to Ordeal; see runner_events.hpp for the events.
"use strict";

const Module = require("module");
const { closeSync, constants, openSync, writeSync } = require("fs"); // Tests replace these.

const ownOptions = (process.env.NODE_OPTIONS || "").replace(`--require ${__filename}`, "").trim();
if (ownOptions) process.env.NODE_OPTIONS = ownOptions;
else delete process.env.NODE_OPTIONS;

// The events that could not be written yet, because a test has replaced the file system.
const unsent = [];

function send(...fields) {
  unsent.push(fields.map((field) => `${field}`.replace(/\0/g, "")).join("\0"));
  try {
    const channel = openSync("/dev/.channel", constants.O_WRONLY);
    for (; unsent.length > 0; unsent.shift()) writeSync(channel, unsent[0]);
    closeSync(channel);
  } catch (error) {
    // A run without the event `end` is incomplete.
  }
}

function patchMocha(Runner) {
  const emit = Runner.prototype.emit;
  const counted = new WeakSet();
  let current = null; // The runs that tests make themselves are not reported.
  let isDry = false;

  function sendTest(kind, test) {
    const titles = typeof test.titlePath === "function" ? test.titlePath() : [test.title];
    const isFurther = kind === "failed" && (test.type === "hook" || counted.has(test));
    counted.add(test);
    const suites = titles.slice(0, -1).map((_, i) => titles.slice(0, i + 1).join(" "));
    const suite = suites.pop() || "the root suite";
    send(isFurther ? "error" : kind, test.title, suite, test.file || "", test.body || "", ...suites);
  }

  function sendUnrun(runner) {
    runner.suite.eachTest((test) => {
      const isSelected = runner._grep.test(test.fullTitle()) !== Boolean(runner._invert);
      if (isSelected && !counted.has(test) && !test.isPending()) sendTest("unrun", test);
    });
  }

  function report(runner, event, test) {
    if (event === "start") {
      send("begin");
      const options = runner._opts || {};
      isDry = Boolean(options.dryRun);
      if (isDry) send("dry");
      if (runner.isParallelMode && runner.isParallelMode()) send("buffer");
    } else if (event === "end") {
      if (runner._abort) send("abort");
      if (runner.failures > 0 && runner.suite.bail()) sendUnrun(runner);
    } else if (event === "fail") {
      sendTest("failed", test);
    } else if (!isDry && (event === "pass" || event === "pending")) {
      sendTest(event === "pass" ? "passed" : "skipped", test);
    }
  }

  Runner.prototype.emit = function (event, test) {
    if (event === "start" && current === null) current = this;
    if (current === this) report(this, event, test);
    const result = emit.apply(this, arguments);
    if (event === "end" && current === this) {
      send("end");
      current = null;
    }
    return result;
  };
}

// Jest adds the results of a file to its totals in its first process. Returns the new exports.
function patchJest(exported) {
  function addResult(totals, file) {
    for (const test of file.testResults || []) {
      const kind = test.status === "passed" || test.status === "failed" ? test.status : "skipped";
      send(kind, [...test.ancestorTitles, test.title].join(" › "), "", file.testFilePath);
    }
    return exported.addResult(totals, file);
  }
  return Object.create(exported, { addResult: { value: addResult, enumerable: true } });
}

const compile = Module.prototype._compile;
Module.prototype._compile = function (source, file) {
  const result = compile.apply(this, arguments);
  if (/\/mocha\/lib\/runner\.c?js$/.test(file) && typeof this.exports === "function") {
    patchMocha(this.exports);
  } else if (/\/@jest\/test-result\/build\/index\.js$/.test(file)) {
    this.exports = patchJest(this.exports);
  }
  return result;
};
