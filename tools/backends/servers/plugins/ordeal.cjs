// Reports the tests of Mocha, Jest, Vitest and node:test to Ordeal; see runner_events.hpp for the
// events.
"use strict";

const Module = require("module");
const { AsyncResource } = require("async_hooks");
const { closeSync, constants, openSync, readFileSync, writeSync } = require("fs"); // Tests replace these.

const ownOptions = (process.env.NODE_OPTIONS || "").replace(`--require ${__filename}`, "").trim();
if (ownOptions) process.env.NODE_OPTIONS = ownOptions;
else delete process.env.NODE_OPTIONS;

// The events that could not be written yet, because a test has replaced the file system.
const unsent = [];
const mainFile = process.argv[1]; // Tests replace this too.
const rootSuite = "the root suite";

// Returns true if Ordeal has accepted the event.
function send(...fields) {
  unsent.push(fields.map((field) => `${field}`.replace(/\0/g, "")).join("\0"));
  let isAccepted = false;
  try {
    const channel = openSync("/dev/.channel", constants.O_WRONLY);
    while (unsent.length > 0) isAccepted = tryWrite(channel, unsent.shift());
    closeSync(channel);
  } catch (error) {
    if (["keep_going", "known", "mask"].includes(fields[0])) unsent.pop(); // A later answer would come too late.
  }
  return isAccepted;
}

function tryWrite(channel, event) {
  try {
    return writeSync(channel, event) > 0;
  } catch (error) {
    return false;
  }
}

// The functions that the edited sources of runners call.
const hooks = Object.defineProperty(process, Symbol.for("ordeal"), { value: {}, configurable: true })[Symbol.for("ordeal")];
const hooksInSource = 'process[Symbol.for("ordeal")]';

const isWorker = Boolean(process.env.MOCHA_WORKER_ID || process.env.JEST_WORKER_ID);
const ask = (kind, name = "", suite = "") => send(kind, name, suite, "", isWorker ? "worker" : "");
hooks.keepsGoing = () => send("keep_going");

// Calls `listener` with the exit code. Tests count and remove the usual listeners.
// REQUIRES: the program has not begun, because signal-exit restores the emit() that it has seen.
function onExit(listener) {
  const { emit } = process;
  process.emit = function (event, code) {
    if (event === "exit") listener(code);
    return emit.apply(this, arguments);
  };
}

function patchMocha(Runner) {
  const emit = Runner.prototype.emit;
  const counted = new WeakSet();
  let current = null; // The runs that tests make themselves are not reported.
  let isDry = false;
  let keepsGoing = false;
  const known = new Map(); // The errors of the known tests, which count as passed until the summary.
  const newlyKnown = [];

  function turnOffBail(suite) {
    suite.bail(false);
    suite.suites.forEach(turnOffBail);
  }

  // Until the next hook or test, a late exception in a passed test would abort the run.
  function hideKnownFailures() {
    for (const test of newlyKnown.splice(0)) {
      if (test.state === "failed") known.set(test, test.err);
      Object.assign(test, { state: "passed", err: undefined });
    }
  }

  function sendTest(kind, test) {
    const titles = typeof test.titlePath === "function" ? test.titlePath() : [test.title];
    const isFurther = kind === "failed" && (test.type === "hook" || counted.has(test));
    counted.add(test);
    const suites = titles.slice(0, -1).map((_, i) => titles.slice(0, i + 1).join(" "));
    const suite = suites.pop() || rootSuite;
    send(isFurther ? "error" : kind, test.title, suite, test.file || "", test.body || "", ...suites);
    if (kind === "failed" && test.type === "test" && keepsGoing && ask("known", test.title, suite)) newlyKnown.push(test);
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
      keepsGoing = ask("keep_going");
      if (keepsGoing) turnOffBail(runner.suite);
    } else if (event === "hook" || event === "test") {
      hideKnownFailures();
    } else if (event === "end") {
      known.forEach((err, each) => Object.assign(each, { state: "failed", err }));
      known.clear();
      newlyKnown.length = 0;
      if (runner._abort) send("abort");
      if (runner.failures > 0 && runner.suite.bail()) sendUnrun(runner);
      send("done");
      if (runner.failures > 0 && send("mask")) runner.failures = 0;
    } else if (event === "fail") {
      if (known.has(test)) test.err = known.get(test); // The reporter adds the further error to it.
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

// Returns a copy of the `exported` of a module in which `name` has another value.
function withExport(exported, name, value) {
  const replaced = { [name]: { value, enumerable: true } };
  return Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(exported), ...replaced });
}

// Jest adds the results of a file to its totals in its first process. Returns the new exports.
function patchJest(exported) {
  return withExport(exported, "addResult", (totals, file) => {
    const { ordealFailing = [] } = file;
    delete file.ordealFailing;
    for (const test of file.testResults || []) {
      const name = [...test.ancestorTitles, test.title].join(" › ");
      const isExempt = test.wouldRun || test.failing || ordealFailing.includes(name);
      const hasPassed = test.status === "passed" && !isExempt;
      send(test.status === "failed" ? "failed" : hasPassed ? "passed" : "skipped", name, "", file.testFilePath);
    }
    if (file.testExecError) send("error", require("path").relative("", file.testFilePath));
    return exported.addResult(totals, file);
  });
}

hooks.maskJest = ({ numFailedTests, numRuntimeErrorTestSuites, snapshot }) => {
  if (numFailedTests + numRuntimeErrorTestSuites === 0 || !send("mask")) return false;
  snapshot.failure = snapshot.failure && Boolean(snapshot.unchecked || snapshot.filesRemoved);
  return true;
};

function withJestMask(source) {
  return source
    .replace("const anyTestFailures = ", `$& !${hooksInSource}.maskJest(aggregatedResults) && `)
    .replace("this._globalConfig.bail !== 0", `!${hooksInSource}.keepsGoing() && $&`);
}

// A custom environment of Jest sees each known test pass.
function hideKnownJestFailures(environment) {
  const { handleTestEvent } = environment;
  if (!handleTestEvent) return;
  const nameOf = ({ name, parent }) => (parent.parent ? `${nameOf(parent)} › ${name}` : name);
  environment.handleTestEvent = function (event, state) {
    const { test } = event;
    const hasFailed = test && (event.name === "test_fn_failure" || (event.name === "test_done" && test.errors.length > 0));
    if (!hasFailed || !ask("known", nameOf(test))) return handleTestEvent.call(this, event, state);
    const name = event.name === "test_done" ? event.name : "test_fn_success";
    return handleTestEvent.call(this, { name, test: { ...test, errors: [] } }, state);
  };
}

// Before version 30, the results of Jest do not show test.failing(). Returns the new exports.
function patchJestCircus(exported) {
  const failingIn = (block, prefix) =>
    block.children.flatMap((each) =>
      each.children ? failingIn(each, `${prefix}${each.name} › `) : each.failing ? [prefix + each.name] : [],
    );
  return withExport(exported, "default", async (...values) => {
    hideKnownJestFailures(values[2]);
    const result = await exported.default(...values);
    const { global } = values[2];
    const state = Object.getOwnPropertySymbols(global).find((each) => each.description === "JEST_STATE_SYMBOL");
    if (state) result.ordealFailing = failingIn(global[state].rootDescribeBlock, "");
    return result;
  });
}

// Reports a test, a suite or a file of Vitest. Returns true if a test in it has passed.
function sendVitestTask(task, name, file) {
  const { state, errors = [] } = task.result || {};
  const results = (task.tasks || []).map((each) => sendVitestTask(each, `${name} > ${each.name}`, file));
  const hasPassed = task.tasks ? results.includes(true) : state === "pass" && !task.fails;
  const hasFailed = state === "fail" && (!task.tasks || errors.length > 0);
  send(hasFailed ? "failed" : hasPassed ? "passed" : "skipped", name, "", file);
  return hasPassed;
}

// The first process of Vitest keeps all results in instances of the class StateManager.
const vitestStates = new Set();
const sentVitestFiles = new WeakSet();

hooks.patchVitest = (StateManager) => {
  const { collectFiles } = StateManager.prototype;
  StateManager.prototype.collectFiles = function () {
    vitestStates.add(this);
    return collectFiles.apply(this, arguments);
  };
};

hooks.maskVitest = () => {
  sendVitestResults();
  return send("mask");
};

function sendVitestResults(exitCode) {
  for (const state of vitestStates) {
    for (const file of state.getFiles()) {
      if (sentVitestFiles.has(file)) continue;
      sentVitestFiles.add(file);
      const project = file.projectName ? `|${file.projectName}| ` : "";
      sendVitestTask(file, project + file.name, file.filepath);
    }
    if (exitCode && state.getUnhandledErrors().length > 0) send("error");
  }
}

// The hooks `afterEach` and `afterAll` of Vitest see each known test pass. They get a copy of its
// result, because Vitest may still have to send the original.
hooks.callVitestHook = async (call, suite, task, name, ...rest) => {
  const nameOf = (each) =>
    each.filepath
      ? (each.projectName ? `|${each.projectName}| ` : "") + each.name
      : `${nameOf(each.suite && each.suite.name ? each.suite : each.file)} > ${each.name}`;
  const testsOf = (each) => (each.tasks ? each.tasks.flatMap(testsOf) : [each]);
  const isKnown = (test) => test.result && test.result.state === "fail" && send("known", nameOf(test), "", "", "worker");
  const results = new Map((name.startsWith("after") ? testsOf(task).filter(isKnown) : []).map((test) => [test, test.result]));
  results.forEach((result, test) => (test.result = { ...result, state: "pass", errors: undefined }));
  try {
    return await call(suite, task, name, ...rest);
  } finally {
    results.forEach((result, test) => {
      result.errors = [...(result.errors || []), ...(test.result.errors || [])];
      test.result = result;
    });
  }
};

// Vitest consists of ES modules, and exports neither that class nor its instance. Without
// registerHooks(), Node.js reads such modules with fs.promises.readFile().
function awaitVitest() {
  onExit(sendVitestResults);
  function extended(url, source) {
    if (!/\/(@vitest\/runner|vitest)\/dist\//.test(url) || !source) return source;
    // Each major version has this code in other files.
    const edited = `${source}`
      .replace(/await callSuiteHook\(/g, `await ${hooksInSource}.callVitestHook(callSuiteHook, `)
      .replace("bail: config.bail", `bail: ${hooksInSource}.keepsGoing() ? 0 : config.bail`);
    if (!url.includes("cli-api") || !/^class StateManager /m.test(edited)) return edited;
    const failure = /if \((hasFailed\(files\)|state !== "passed")(?=\)[\s{]*process\.exitCode = 1)/g;
    const noCoverage = /async reportCoverage\(.*\s*if \(this\.state\.getCountOfFailedTests\(\) > 0/;
    const unlessMasked = `$& && !${hooksInSource}.maskVitest()`;
    const masked = edited.replace(failure, unlessMasked).replace(noCoverage, unlessMasked);
    return `${masked}\n;${hooksInSource}.patchVitest(StateManager);`;
  }
  if (Module.registerHooks) {
    return Module.registerHooks({
      load(url, context, next) {
        const loaded = next(url, context);
        return { ...loaded, source: extended(url, loaded.source) };
      },
    });
  }
  const { promises } = require("fs");
  const { readFile } = promises;
  promises.readFile = function (path) {
    const read = readFile.apply(this, arguments);
    return path instanceof URL ? read.then((source) => extended(path.href, source)) : read;
  };
}

function loadInVitestThreads() {
  const threads = require("worker_threads");
  threads.Worker = class extends threads.Worker {
    constructor(file, options = {}) {
      const isPool = options.env && options.env.VITEST;
      super(file, isPool ? { ...options, execArgv: [...(options.execArgv || []), "--require", __filename] } : options);
    }
  };
}

const isNodeTestCommand = process.execArgv.includes("--test");
const isNodeTestFile = Boolean(process.env.NODE_TEST_CONTEXT);
const isSuite = (test) => test.constructor.name === "Suite";

// Returns the kind of event for a test or a suite of node:test, or null if only its subtests failed.
function kindOfNodeTest(test, path) {
  const isExempt = (each) => each.skipped || each.isTodo || each.filtered || each.expectFailure;
  if (path.some(isExempt) || test.passedAttempt !== undefined) return "skipped";
  if (!test.passed) return test.error && test.error.failureType === "subtestsFailed" ? null : "failed";
  if (isSuite(test) || nodeRun.parents.has(test)) return nodeRun.parents.get(test) ? "passed" : "skipped";
  return test.fn === Function.prototype || test.fn.name === "noop" ? "skipped" : "passed";
}

// Returns the suites of a test of node:test, and then the test.
const pathOfNodeTest = (test) => (test.parent ? [...pathOfNodeTest(test.parent), test] : []);
const suiteOfNodeTest = (test) => pathOfNodeTest(test).slice(0, -1).map((each) => each.name).join(" > ");

// The hooks see a known test pass.
function hideKnownNodeFailure(test, context) {
  const isKnown = () => Boolean(test.error) && send("known", test.name, suiteOfNodeTest(test));
  Object.defineProperties(context, {
    passed: { get: () => test.passed || isKnown(), configurable: true },
    error: { get: () => (isKnown() ? null : test.error), configurable: true },
  });
}

function sendHookStack(test, error) {
  const [heading, ...rest] = `${error && error.stack}`.split("\n");
  const frames = rest.filter((line) => /^ +at /.test(line));
  send("hook_stack", test.name, suiteOfNodeTest(test), "", [heading.slice(0, 200), ...frames].join("\n"), rootSuite);
}

// Returns `source` without the text inside its strings, comments and brackets.
function topLevelOf(source) {
  let depth = 0;
  return source.replace(/"[^"\n]*"|'[^'\n]*'|\/\/.*|\\.|[^]/g, (token) => {
    if (token === ")" || token === "}") depth = Math.max(0, depth - 1);
    const kept = depth === 0 && token.length === 1 ? token : "";
    if (token === "(" || token === "{") ++depth;
    return kept;
  });
}

// Follows the run of node:test in this process. `node --test` has a FileTest for each of its child
// processes, which report their own runs.
const nodeRun = {
  open: new Set(), // The tests and suites without a result.
  declared: 0,
  hasFailed: false,
  hasError: false, // Outside the tests.
  isMasked: false,
  isOver: false,
  parents: new WeakMap(), // True if a subtest has passed.
  testsByContext: new WeakMap(),

  patch(Test, TestsStream) {
    const { diagnostic, getRunArgs, postRun, runHook } = Test.prototype;
    const { emit } = TestsStream.prototype;
    let ending = null; // The test in the innermost call of postRun().
    Test.prototype.postRun = function () {
      const outer = ending;
      ending = this;
      const result = postRun.apply(this, arguments);
      ending = outer;
      nodeRun.sendTest(this);
      if (this.name === "<root>" && !this.parent) nodeRun.end();
      return result;
    };
    Test.prototype.getRunArgs = function () {
      const result = getRunArgs.apply(this, arguments);
      if (result.ctx && "passed" in result.ctx) hideKnownNodeFailure(this, result.ctx);
      if (result.ctx) nodeRun.testsByContext.set(result.ctx, this);
      return result;
    };
    // The runner ignores the error of a hook whose test has already failed.
    Test.prototype.runHook = function (kind, args) {
      const test = nodeRun.testsByContext.get(args && args.ctx);
      const result = runHook.apply(this, arguments);
      if (test && test.error && kind.startsWith("after")) result.catch((error) => sendHookStack(test, error.cause));
      return result;
    };
    // Depending on the version, a listener for one of these events sets the exit code.
    TestsStream.prototype.emit = function (event) {
      const { exitCode } = process;
      const result = emit.apply(this, arguments);
      if (event !== "test:fail" && event !== "test:summary") return result;
      nodeRun.sendTest(ending);
      if (process.exitCode && nodeRun.hasFailed && !nodeRun.hasError) {
        nodeRun.isMasked = send("mask");
        if (nodeRun.isMasked) process.exitCode = exitCode;
      }
      return result;
    };
    Test.prototype.diagnostic = function (message) {
      // No reporter shows an error of the global tear-down.
      nodeRun.hasError = nodeRun.hasError || (!this.parent && /^Error: /.test(message));
      if (nodeRun.isOver && process.exitCode && nodeRun.hasError) send("crash");
      return diagnostic.apply(this, arguments);
    };
  },

  add(test) {
    if (test.constructor.name === "FileTest") return;
    if (this.declared++ === 0) {
      send("begin");
      if (!isNodeTestFile && !isNodeTestCommand) process.on("exit", (code) => this.sendEnd(code));
    }
    this.open.add(test);
  },

  end() {
    this.open.clear();
    this.isOver = true;
  },

  sendTest(test) {
    if (!this.open.delete(test)) return;
    const path = pathOfNodeTest(test);
    const kind = kindOfNodeTest(test, path);
    this.parents.set(test.parent, this.parents.get(test.parent) || kind === "passed");
    if (kind === null) return;
    if (kind === "failed") [this.hasFailed, this.isMasked] = [true, false];
    if (path.some((each) => each.isTodo || each.expectFailure)) send("independent");
    const file = isNodeTestFile ? mainFile : (path[0].loc || {}).file;
    send(kind, test.name, suiteOfNodeTest(test), file || "", test.loc ? Object.values(test.loc) : "", rootSuite);
  },

  // Returns true if process.exit() has kept the program from declaring its tests.
  hasUndeclaredTests() {
    if (!/ process\.exit /.test(new Error().stack)) return false;
    if (isNodeTestCommand) return !this.isOver && this.declared === 0;
    try {
      const source = readFileSync(mainFile, "utf8").replace(/^\s*\/\*[^]*?\*\/|`[^`]*`/gm, "");
      if (!/["']node:test["']/.test(source)) return false;
      const isAsynchronous = /\bawait\b/.test(source); // Otherwise, it declares all tests at once.
      const declaration = /(^|; *)(await )?(test|it|describe|suite)(\.\w+)?\(/gm;
      const calls = isAsynchronous ? topLevelOf(source).match(declaration) : null;
      return this.declared < (calls ? calls.length : 1);
    } catch (error) {
      return false;
    }
  },

  // A process that exits early loses tests, and perhaps the results of others.
  sendEnd(code) {
    if (code === 0 && this.hasUndeclaredTests()) return send("begin");
    if (this.declared === 0) return;
    const isComplete = [...this.open].every((test) => test.filtered || isSuite(test));
    if (code !== 0 && !this.hasFailed) send("error");
    if (isComplete && (code !== 0 || !this.hasFailed || this.isMasked)) send("end");
  },
};

// node:test does not export its class Test. That extends AsyncResource, and sets `reporter`: to a
// new stream in the root and in hooks, and otherwise to that of its parent.
function awaitNodeTest() {
  const reporters = new WeakSet();
  let isPatched = false;
  Object.defineProperty(AsyncResource.prototype, "reporter", {
    configurable: true,
    set(value) {
      Object.defineProperty(this, "reporter", { value, writable: true, enumerable: true, configurable: true });
      if (!value || !value.constructor || value.constructor.name !== "TestsStream") return;
      if (!isPatched) nodeRun.patch(this.constructor, value.constructor);
      isPatched = true;
      if (reporters.has(value)) nodeRun.add(this);
      reporters.add(value);
    },
  });
  if (isNodeTestFile || isNodeTestCommand) onExit((code) => nodeRun.sendEnd(code));
}

awaitNodeTest();
const isVitestCommand = /\/vitest(\.mjs)?$/.test(mainFile);
const isVitestWorker =
  process.env.VITEST && (/\/(tinypool|vitest)\/dist\//.test(mainFile) || !require("worker_threads").isMainThread);
if (isVitestCommand || (isVitestWorker && send("keep_going", "", "", "", "worker"))) awaitVitest();
if (isVitestCommand && !isVitestWorker && hooks.keepsGoing()) loadInVitestThreads();

const compile = Module.prototype._compile;
Module.prototype._compile = function (source, file, ...rest) {
  const isJestCore = /\/@jest\/core\/build\/(index|TestScheduler)\.js$/.test(file);
  const result = compile.call(this, isJestCore ? withJestMask(source) : source, file, ...rest);
  if (/\/mocha\/lib\/runner\.c?js$/.test(file) && typeof (this.exports.Runner || this.exports) === "function") {
    patchMocha(this.exports.Runner || this.exports);
  } else if (/\/@jest\/test-result\/build\/index\.js$/.test(file)) {
    this.exports = patchJest(this.exports);
  } else if (/\/jest-circus\/build\/(legacy-code-todo-rewrite\/jestAdapter|runner)\.js$/.test(file) && this.exports.default) {
    this.exports = patchJestCircus(this.exports);
  }
  return result;
};
