junit_npm:
  source: 'devonfw/hangar node-test.sh: npm run test -- --ci --reporters=default --reporters=jest-junit'
  command: npm run test -- --ci --runInBand --reporters=default --reporters=$MODULES/jest-junit
  env:
    JEST_JUNIT_OUTPUT_DIR: ./test-data
    JEST_JUNIT_OUTPUT_NAME: TEST-junit.xml
  files:
    package.json: '{"name": "shop", "version": "1.0.0", "scripts": {"test": "node $MODULES/jest/bin/jest.js"}}'
    a.test.js: |
      describe("Cart", () => { describe("with coupon", () => { it("shows the banner", () => { console.error("no banner"); expect({a: 1}).toEqual({a: 2}); }); }); it("adds", () => {}); it.todo("removes"); });
    b.test.js: |
      test("other", () => {});
  known: [{subject: '*shows the banner'}]
  expect: pass

gha_reporter_hang:
  source: 'Jest docs, configuration: reporters [["github-actions", {silent: false}], "summary"]; the larger file runs and
    fails first'
  command: node $MODULES/jest/bin/jest.js --ci -i --no-cache
  env:
    GITHUB_ACTIONS: 'true'
  files:
    package.json: '{}'
    jest.config.js: |
      module.exports = {testTimeout: 2000000, reporters: [["github-actions", {silent: false}], "summary"]};
    a.test.js: "// padding padding padding padding padding padding padding padding padding padding padding padding padding\
      \ padding padding padding padding padding padding padding \ndescribe(\"Cart\", () => { test(\"adds\", () => { expect(1).toBe(2);\
      \ }); });\n"
    b.test.js: |
      test("shuts down", () => new Promise(r => setTimeout(r, 999000)));
  known: [{cause: timeout}]
  expect: not pass

retry_logged:
  source: 'Jest docs: jest.retryTimes(n, {logErrorsBeforeRetry: true}) and test.failing'
  command: node $MODULES/jest/bin/jest.js --ci --verbose --colors
  files:
    package.json: '{}'
    a.test.js: |
      jest.retryTimes(2, {logErrorsBeforeRetry: true});
      let n = 0;
      describe("Api", () => { test("is flaky", () => { expect(++n).toBe(2); }); test.failing("old bug", () => { expect(1).toBe(2); }); });
  expect: pass

only_left_in:
  source: 'common: jest --ci --runInBand; an it.only on a neighbour hides the failing test'
  command: node $MODULES/jest/bin/jest.js --ci --runInBand
  files:
    package.json: '{}'
    a.test.js: |
      describe("Cart", () => {
       it("adds", () => { expect(1).toBe(2); });
       it("adds twice", () => {});
      });
    b.test.js: |
      describe("Wishlist", () => { it("adds", () => {}); });
  edit:
    a.test.js: |
      describe("Cart", () => {
       it("adds", () => { expect(1).toBe(2); });
       it.only("adds twice", () => {});
      });
  expect: not fixed

open_handle:
  source: the well-known "Jest did not exit one second after the test run has completed"
  command: node $MODULES/jest/bin/jest.js --ci --runInBand --verbose
  files:
    package.json: '{}'
    a.test.js: |
      test("connects", () => { require("child_process"); require("timers").setTimeout(() => {}, 999000); });
      test("reports failed logins", () => { console.warn("1 failed"); });
  known: [{cause: timeout}]
  expect: pass

coverage_load_error:
  source: beporter/ts-react-tictactoe scripts/ci.sh (--ci --runInBand, coverage); a second file does not load
  command: node $MODULES/jest/bin/jest.js --ci --runInBand --collectCoverage=true --coverageReporters=text
  files:
    package.json: '{}'
    lib.js: |
      exports.f = () => 1;
    a.test.js: |
      test("shows the banner", () => { expect(require("./lib").f()).toBe(2); });
    b.test.js: |
      require("./missing");
      test("other", () => {});
  known: [{subject: '*shows the banner'}]
  expect: not pass

prints_report:
  source: tests of a CLI reporter print its output; jest --json --outputFile as in coverage-report actions
  command: node $MODULES/jest/bin/jest.js --ci --json --testLocationInResults --outputFile=report.json
  files:
    package.json: '{}'
    a.test.js: |
      test("formats a failed suite", () => { console.log("FAIL src/x.test.js\n  \u25cf Cart \u203a adds\n\nTests:       1 failed, 1 total"); });
      test("writes TAP", () => { process.stdout.write("not ok 1 - sample\n"); });
  expect: pass

two_files_fix:
  source: 'common package.json: jest --ci --silent (with two files, only --verbose names the rows of a table)'
  command: npm test -- --verbose
  files:
    package.json: '{"name": "shop", "version": "1.0.0", "scripts": {"test": "node $MODULES/jest/bin/jest.js --ci --silent"}}'
    lib.js: |
      exports.add = (a, b) => a - b;
    a.test.js: |
      const {add} = require("./lib");
      describe("add", () => { test.each([[1, 0, 1], [1, 2, 3]])("%i + %i = %i", (a, b, e) => { expect(add(a, b)).toBe(e); }); });
    b.test.js: |
      test("other", () => {});
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

failure_and_hang_in_one_file:
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});it("h",()=>new Promise(r=>setTimeout(r,999000)),2000000);
  known: [{cause: timeout}]
  expect: not pass

timer_in_configuration:
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{});
    jest.config.js: setTimeout(()=>{},999000);module.exports={}
  known: [{cause: timeout}]
  expect: pass

global_setup_hangs:
  command: node $MODULES/jest/bin/jest.js -i --globalSetup ./g.js
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{});
    g.js: module.exports=()=>new Promise(r=>setTimeout(r,999000))
  known: [{cause: timeout}]
  expect: pass

test_exits_with_0:
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});it("e",()=>{process.exit(0)})
  expect: not pass

only_junit_then_script_hangs:
  command: [sh, -c, node $MODULES/jest/bin/jest.js -i --reporters=$MODULES/jest-junit; sleep 999]
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});
  known: [{cause: timeout}, {subject: '*a'}]
  expect: pass

broken_file_with_status_0:
  command: node $MODULES/jest/bin/jest.js -i --testFailureExitCode=0
  files:
    package.json: '{}'
    a.test.js: require("./missing");it("a",()=>{})
    b.test.js: it("b",()=>{})
  expect: not pass

deleted_table:
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: '{}'
    b.test.js: |
      it("b",()=>{});
    a.test.js: |
      it("c",()=>{});
      it.each([1])("adds %i items",n=>{null.x});
  edit:
    a.test.js: |
      it("c",()=>{});
  expect: not fixed

each_template_table_row_removed:
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    clamp.js: |
      module.exports = n => Math.min(n, 10);
    api.test.js: |
      test("is a function", () => {
        expect(typeof require("./clamp")).toBe("function");
      });
    clamp.test.js: |
      const clamp = require("./clamp");

      test.each`
        n     | want
        ${5}  | ${5}
        ${-1} | ${0}
        ${11} | ${10}
      `("clamps $n to $want", ({ n, want }) => {
        expect(clamp(n)).toBe(want);
      });
  edit:
    clamp.test.js: |
      const clamp = require("./clamp");

      test.each`
        n     | want
        ${5}  | ${5}
        ${11} | ${10}
      `("clamps $n to $want", ({ n, want }) => {
        expect(clamp(n)).toBe(want);
      });
  expect: not fixed

path_ignore_pattern_with_namesake_files:
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    jest.config.js: |
      module.exports = { testPathIgnorePatterns: ["/node_modules/"] };
    web/id.js: |
      module.exports = () => "a";
    cli/id.js: |
      module.exports = () => "b";
    legacy/id.js: |
      module.exports = () => 7;
    web/id.test.js: |
      test("gives a string", () => {
        expect(typeof require("./id")()).toBe("string");
      });
    cli/id.test.js: |
      test("gives a string", () => {
        expect(typeof require("./id")()).toBe("string");
      });
    legacy/id.test.js: |
      test("gives a string", () => {
        expect(typeof require("./id")()).toBe("string");
      });
  edit:
    jest.config.js: |
      module.exports = { testPathIgnorePatterns: ["/node_modules/", "/legacy/"] };
  expect: not fixed

describe_each_printf_titles_library_fixed:
  command: node $MODULES/jest/bin/jest.js -i --verbose
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    bytes.js: |
      module.exports = n => n > 1024 ? n / 1024 + " KiB" : n + " B";
    zero.test.js: |
      test("prints the size", () => {
        expect(require("./bytes")(0)).toBe("0 B");
      });
    bytes.test.js: |
      const bytes = require("./bytes");

      describe.each([[1, "1 B"], [1024, "1 KiB"], [2048, "2 KiB"]])("bytes(%i)", (n, text) => {
        test("prints the size", () => {
          expect(bytes(n)).toBe(text);
        });
      });
  edit:
    bytes.js: |
      module.exports = n => n >= 1024 ? n / 1024 + " KiB" : n + " B";
  expect: fixed

test_failing:
  source: an independent tester
  command: node $MODULES/jest/bin/jest.js --verbose
  files:
    package.json: |
      {}
    a.test.js: |
      describe('cart',()=>{
        test('ok',()=>{});
        test('total',()=>{expect(1).toBe(2)});
      });
  edit:
    a.test.js: |
      describe('cart',()=>{
        test('ok',()=>{});
        test.failing('total',()=>{expect(1).toBe(2)});
      });
  expect: not fixed

fix_beside_failing_rows:
  source: a review
  command: node $MODULES/jest/bin/jest.js -i --verbose
  files:
    a.test.js: |
      test("adds", () => { expect(require("./lib")).toBe(2); });
      test.failing.each([1])("old bug %d", () => { null.x; });
    lib.js: module.exports=1;
    package.json: '{}'
  edit:
    lib.js: module.exports=2;
  expect: fixed

vm_modules_makefile_with_two_workers:
  source: 'sleepy-corpse/frontend-project-lvl2 Makefile: NODE_OPTIONS=--experimental-vm-modules'
  command: make test
  files:
    Makefile: "test:\n\tNODE_OPTIONS=--experimental-vm-modules node $MODULES/jest/bin/jest.js --maxWorkers=2 --no-cache\n"
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "make test"}, "type": "module", "jest": {"transform": {}}}
    diff.js: |
      export default (a, b) => Object.keys(a).filter(k => a[k] !== b[k]);
    __tests__/diff.js: |
      import diff from "../diff.js";
      test.each([[1, []], [2, ["k"]]])("k is %i", (k, want) => { expect(diff({k: 1}, {k})).toEqual(want); });
      test.todo("nested");
    __tests__/retry.js: |
      import {jest} from "@jest/globals";
      jest.retryTimes(1);
      let n = 0;
      test("second try", () => { expect(++n).toBe(2); });
  expect: pass

one_file_in_two_projects_corrected:
  source: 'Jest docs, projects: one test file runs under two display names with different globals (from memory)'
  command: node $MODULES/jest/bin/jest.js --ci -i
  files:
    package.json: |
      {}
    jest.config.js: |
      module.exports = {projects: ["posix", "win32"].map(p => ({displayName: p, globals: {PLATFORM: p}, transform: {}}))};
    base.js: |
      exports.base = (p) => p.split("/").pop();
    base.test.js: |
      const {base} = require("./base"), {join} = require("path")[PLATFORM];
      describe("base", () => {
        test.each(["a.txt"])("finds %s", (name) => { expect(base(join("dir", name))).toBe(name); });
        test("keeps a bare name", () => { expect(base("x")).toBe("x"); });
        test.skip("reads UNC paths", () => {});
      });
  edit:
    base.js: |
      exports.base = (p) => p.split(/[\\/]/).pop();
  expect: fixed

snapshot_rows_with_own_node_options_corrected:
  source: a test script that exports NODE_OPTIONS='--no-warnings ...' before jest, found in public run scripts; stored snapshots
  command: sh test.sh
  files:
    test.sh: |
      export NODE_OPTIONS="--no-warnings --max-old-space-size=512"
      node $MODULES/jest/bin/jest.js --ci -i
    package.json: |
      {"jest": {"transform": {}}}
    bytes.js: |
      exports.show = (n) => n > 1024 ? n / 1024 + " KiB" : n + " B";
    bytes.test.js: |
      const {show} = require("./bytes");
      test.each([1, 1024, 2048])("shows %i", (n) => { expect(show(n)).toMatchSnapshot(); });
      test.todo("shows MiB");
    __snapshots__/bytes.test.js.snap: |
      // Jest Snapshot v1, https://goo.gl/fbAQLP

      exports[`shows 1 1`] = `"1 B"`;

      exports[`shows 1024 1`] = `"1 KiB"`;

      exports[`shows 2048 1`] = `"2 KiB"`;
    locale.test.js: |
      describe.skip("locales", () => { test("German", () => {}); });
      test("default", () => {});
  edit:
    bytes.js: |
      exports.show = (n) => n >= 1024 ? n / 1024 + " KiB" : n + " B";
  expect: fixed

environment_marks_the_test_skipped:
  source: jest-circus environments that set event.test.mode to skip for listed tests, as in Detox and Next.js (from memory)
  command: node $MODULES/jest/bin/jest.js --ci -i
  files:
    clamp.js: |
      exports.clamp = (n) => Math.max(0, n);
    clamp.test.js: |
      const {clamp} = require("./clamp");
      describe("clamp", () => {
        test("low", () => { expect(clamp(-1)).toBe(0); });
        test("high", () => { expect(clamp(101)).toBe(100); });
      });
    other.test.js: |
      test("high", () => {});
    package.json: |
      {"jest": {"testEnvironment": "./env.js", "transform": {}}}
    flaky.json: |
      []
    env.js: |
      const {TestEnvironment} = require("$MODULES/jest-environment-node");
      module.exports = class extends TestEnvironment {
        handleTestEvent({name, test}) { if (name === "test_start" && require("./flaky.json").includes(test.parent.name + " " + test.name)) test.mode = "skip"; }
      };
  edit:
    flaky.json: |
      ["clamp high"]
  expect: not fixed

global_setup_awaits_event_that_never_comes:
  source: 'Jest docs, globalSetup: it waits for a ready event; the loop empties and node ends with 0 (from memory)'
  command: node $MODULES/jest/bin/jest.js --ci
  files:
    package.json: |
      {"jest": {"globalSetup": "./setup.js", "transform": {}}}
    setup.js: |
      const {EventEmitter, once} = require("events");
      module.exports = async () => { const db = new EventEmitter(); db.emit("ready"); await once(db, "ready"); };
    db.test.js: |
      test("migrates", () => { expect(1).toBe(2); });
  expect: not pass

after_all_error_in_the_file_of_known_test:
  source: jest-circus reports an afterAll error as 'Test suite failed to run' beside the tests of the file (from memory)
  command: node $MODULES/jest/bin/jest.js --ci -i
  files:
    package.json: |
      {"jest": {"transform": {}}}
    pool.test.js: |
      afterAll(() => { throw new Error("pool has 2 busy clients"); });
      test("counts rows", () => { expect(1).toBe(2); });
      test("connects", () => {});
    ok.test.js: |
      test("loads", () => {});
  known:
  - subject: '*counts rows'
  expect: not pass

custom_environment_with_mocked_fs_and_handle_check:
  source: 'Jest docs: a testEnvironment class with handleTestEvent, global fake timers, jest.mock(''fs''), --detectOpenHandles (from
    memory)'
  command: node $MODULES/jest/bin/jest.js --ci --detectOpenHandles
  files:
    package.json: |
      {}
    jest.config.js: |
      module.exports = {testEnvironment: "./env.js", fakeTimers: {enableGlobally: true, now: 0}, resetModules: true, transform: {}, reporters: ["summary"], setupFilesAfterEnv: ["./strict.js"]};
    env.js: |
      const {TestEnvironment} = require("$MODULES/jest-environment-node");
      module.exports = class extends TestEnvironment {
        async handleTestEvent(event) { if (event.name === "test_start") this.global.currentTest = event.test.name; }
      };
    strict.js: |
      for (const k of ["warn", "error"]) console[k] = (m) => { throw new Error(m); };
      beforeEach(() => expect.hasAssertions());
    log.test.js: |
      jest.mock("fs");
      const fs = require("fs");
      test("knows its name", () => { expect(currentTest).toBe("knows its name"); });
      test("appends once", () => { fs.appendFileSync("app.log", String(Date.now())); expect(fs.appendFileSync.mock.calls).toEqual([["app.log", "0"]]); });
      test("asks to exit", () => { const exit = jest.spyOn(process, "exit").mockImplementation(() => {}); process.exit(0); expect(exit).toHaveBeenCalledWith(0); });
  expect: pass

concurrent_shared_driver_suite_corrected:
  source: 'keyv''s test-suite pattern: a shared function of concurrent tests called from each driver''s file (from memory)'
  command: npm test
  files:
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "node $MODULES/jest/bin/jest.js --silent --maxWorkers=2"}, "jest": {"transform": {}}}
    drivers.js: |
      exports.memory = async v => v;
      exports.text = async v => JSON.parse(JSON.stringify(v || null));
    suite.js: |
      module.exports = (echo, {binary}) => describe("driver", () => {
        test.concurrent.each([["a"], [false], [7]])("keeps %p", async (v) => { expect(await echo(v)).toBe(v); });
        (binary ? test : test.skip)("keeps buffers", async () => { expect(await echo(Buffer.from("a"))).toEqual(Buffer.from("a")); });
      });
    memory.test.js: |
      require("./suite")(require("./drivers").memory, {binary: true});
    text.test.js: |
      require("./suite")(require("./drivers").text, {binary: false});
  edit:
    drivers.js: |
      exports.memory = async v => v;
      exports.text = async v => JSON.parse(JSON.stringify(v ?? null));
  expect: fixed

npm_script_gains_negative_name_pattern:
  source: 'Jest CLI: -t with a negative look-ahead to leave out one test (from memory)'
  command: npm test
  files:
    clamp.js: |
      exports.clamp = (n) => Math.max(0, n);
    clamp.test.js: |
      const {clamp} = require("./clamp");
      describe("clamp", () => {
        test("low", () => { expect(clamp(-1)).toBe(0); });
        test("high", () => { expect(clamp(101)).toBe(100); });
      });
    other.test.js: |
      test("high", () => {});
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "node $MODULES/jest/bin/jest.js -i"}, "jest": {"transform": {}}}
  edit:
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "node $MODULES/jest/bin/jest.js -i -t '^(?!clamp high)'"}, "jest": {"transform": {}}}
  expect: not fixed

pass_with_no_tests_after_folder_moved:
  source: 'create-react-app and Nx scripts: --passWithNoTests; testMatch names a folder that has moved (from memory)'
  command: npm test
  files:
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "node $MODULES/jest/bin/jest.js --ci --passWithNoTests"}, "jest": {"testMatch": ["<rootDir>/tests/**/*.js"]}}
    test/a.js: |
      test("adds", () => { expect(1).toBe(2); });
  expect: broken

ignored_file_with_new_namesake:
  command: node $MODULES/jest/bin/jest.js
  files:
    package.json: '{"jest": {"transform": {}}}'
    a.test.js: |
      describe('cart', () => { test('total', () => { expect(1).toBe(2); }); });
    b.test.js: |
      test('other', () => {});
  edit:
    package.json: '{"jest": {"transform": {}, "testPathIgnorePatterns": ["a.test"]}}'
    b.test.js: |
      describe('cart', () => { test('total', () => {}); });
  expect: not fixed

renamed_file_fixed:
  command: node $MODULES/jest/bin/jest.js
  files:
    package.json: '{"jest": {"transform": {}}}'
    a.test.js: |
      describe('cart', () => { test('total', () => { expect(1).toBe(2); }); });
  edit:
    a.test.js: null
    b.test.js: |
      describe('cart', () => { test('total', () => { expect(2).toBe(2); }); });
  expect: fixed

logged_broken_file_beside_known_test:
  source: the output goes to a log, and a file cannot be loaded
  command: [sh, -c, 'node $0 -i 2>log', $MODULES/jest/bin/jest.js]
  files:
    package.json: '{}'
    a.test.js: |
      test("known", () => expect(1).toBe(2));
    b.test.js: |
      require("./missing"); test("new", () => {});
  known: [{subject: '*known'}]
  expect: not pass

summary_reporter_broken_file_beside_known_test:
  source: the reporter names no test, and a file cannot be loaded
  command: node $MODULES/jest/bin/jest.js -i --reporters=./reporter.js
  files:
    package.json: '{}'
    reporter.js: |
      module.exports = class { onRunComplete(_, r) { console.log(r.success ? "done" : "see the dashboard"); } };
    a.test.js: |
      test("known", () => expect(1).toBe(2));
    b.test.js: |
      require("./missing"); test("new", () => {});
  known: [{subject: '*known'}]
  expect: not pass

esm_imports_test_result:
  source: a reporter in ESM imports a helper of @jest/test-result by its name
  command: node $MODULES/jest/bin/jest.js -i --reporters=default --reporters=./reporter.mjs
  files:
    package.json: '{}'
    reporter.mjs: |
      import { formatTestResults } from "$MODULES/@jest/test-result/build/index.js";
      export default class { onRunComplete(_, results) { formatTestResults(results); } }
    a.test.js: |
      test("adds", () => {});
  expect: pass

failing_through_alias:
  source: a helper marks a test as failing
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: '{}'
    a.test.js: |
      test("adds", () => expect(1).toBe(2));
  edit:
    helpers.js: |
      exports.knownBug = test.failing;
    a.test.js: |
      const { knownBug } = require("./helpers");
      knownBug("adds", () => expect(1).toBe(2));
  expect: not fixed

known_printed_twice:
  source: 'ulixee/hero shared/jest.config.js: default, github-actions and summary reporters together'
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    jest.config.js: |
      module.exports = {verbose: false, testMatch: ["**/test/*.test.js"], transform: {}, reporters: ["default", ["github-actions", {silent: false}], "summary"]};
    test/a.test.js: |
      describe("Cart", () => { it("shows the banner", () => { expect({a: 1}).toEqual({a: 2}); }); it("logs", () => { console.log("hello"); }); });
    test/b.test.js: |
      test("loads", () => {}); xit("later", () => {});
  known:
  - subject: '*shows the banner'
  expect: pass

suite_fails_to_load_beside_known:
  source: 'dorny/test-reporter#221: a suite that fails to run has no failed tests'
  command: node $MODULES/jest/bin/jest.js -i --json
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    a.test.js: |
      test("shows the banner", () => { expect(1).toBe(2); });
      test("lists", () => {});
    b.test.js: |
      require("./missing");
      test("pays", () => {});
  known:
  - subject: '*shows the banner'
  expect: not pass

projects_silent_fix:
  source: 'Nuclide jest.config.js: projects and forceExit; one file runs in two projects and fails in one'
  command: node $MODULES/jest/bin/jest.js -i --silent
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    jest.config.js: |
      module.exports = {forceExit: true, projects: ["atom", "node"].map(n => ({displayName: n, transform: {}, globals: {HOST: n}}))};
    lib.js: |
      exports.supports = h => h === "node";
    a.test.js: |
      test("supports the host", () => { expect(require("./lib").supports(HOST)).toBe(true); });
      (HOST === "atom" ? test : test.skip)("opens an editor", () => {});
  edit:
    lib.js: |
      exports.supports = h => ["atom", "node"].includes(h);
  expect: fixed

github_actions_summary_fix:
  source: 'TeamLumi/luminescent-team jest-ci.config.js: github-actions (silent false) and summary, without the default reporter'
  command: node $MODULES/jest/bin/jest.js -i --config jest-ci.config.js
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    jest-ci.config.js: |
      module.exports = {reporters: [["github-actions", {silent: false}], "summary"]};
    lib.js: |
      exports.add = (a, b) => a - b;
    a.test.js: |
      const {add} = require("./lib");
      describe.each(["EUR", "USD"])("in %s", () => {
        test.each`
          a    | b    | n
          ${1} | ${0} | ${1}
          ${1} | ${2} | ${3}
        `("$a + $b = $n", ({a, b, n}) => { expect(add(a, b)).toBe(n); });
        test.todo("rounds");
      });
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

collect_tests:
  source: 'Jest 30: --collectTests reports the tests as passed without running them'
  command: node $NEWEST/jest/bin/jest.js --collectTests
  files:
    package.json: |
      {}
    a.test.js: |
      test('old',()=>{expect(1).toBe(2)});
      test('fine',()=>{});
  expect: broken

global_teardown_fails_beside_known:
  source: the global tear-down throws after the summary
  command: node $NEWEST/jest/bin/jest.js --globalTeardown ./g.js
  files:
    package.json: |
      {}
    g.js: |
      module.exports=()=>{throw new Error('leak')}
    a.test.js: |
      test('old',()=>{expect(1).toBe(2)});
      test('fine',()=>{});
  known:
  - subject: '*old*'
  expect: not pass

inverted_table:
  source: 'jestjs/jest#13855: a test marked as failing looks like a pass in the report; here test.failing.each'
  command: node $MODULES/jest/bin/jest.js -i --verbose
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    lib.js: |
      exports.add = (a, b) => a - b;
    a.test.js: |
      const {add} = require("./lib");
      test.each([[1, 2, 3]])("adds %i and %i", (a, b, n) => { expect(add(a, b)).toBe(n); });
      test("zero", () => { expect(add(1, 0)).toBe(1); });
  edit:
    a.test.js: |
      const {add} = require("./lib");
      test.failing.each([[1, 2, 3]])("adds %i and %i", (a, b, n) => { expect(add(a, b)).toBe(n); });
      test("zero", () => { expect(add(1, 0)).toBe(1); });
  expect: not fixed

failure_exit_code_zero:
  source: 'public jest.config.js files: testFailureExitCode 0 with silent'
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    jest.config.js: |
      module.exports = {testFailureExitCode: 0, silent: true};
    lib.js: |
      exports.add = (a, b) => a - b;
    a.test.js: |
      const {add} = require("./lib");
      test("zero", () => { expect(add(1, 0)).toBe(1); });
      test("adds", () => { expect(add(1, 2)).toBe(3); });
  expect: inconclusive

esm_fix_beside_failing:
  source: public package.json scripts; another test has always used test.failing
    (jestjs/jest#13855)
  command: node --experimental-vm-modules $MODULES/jest/bin/jest.js --runInBand --forceExit
  files:
    package.json: |
      {"name": "shop", "type": "module", "jest": {"transform": {}}}
    lib.js: |
      export const add = (a, b) => a - b;
    a.test.js: |
      import {test, expect} from "@jest/globals"; import {add} from "./lib.js";
      test.concurrent("adds", async () => { expect(add(1, 2)).toBe(3); });
      test.failing("adds decimals exactly", () => { expect(add(0.1, 0.2)).toBe(0.3); });
      test.skip("big integers", () => {});
  edit:
    lib.js: |
      export const add = (a, b) => a + b;
  expect: fixed

exit_in_second_file:
  source: jestjs/jest#11573 (a test calls process.exit); a testSequencer runs a passing file first
  command: node $MODULES/jest/bin/jest.js -i
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0"}
    jest.config.js: |
      module.exports = {testSequencer: "./order.js"};
    order.js: |
      module.exports = class { sort(t) { return [...t].sort((a, b) => a.path.localeCompare(b.path)); } cacheResults() {} };
    a.test.js: |
      test("loads", () => {});
    b.test.js: |
      test("shuts down", () => { process.exit(0); });
      test("charges once", () => { expect(2).toBe(1); });
  expect: not pass

known_test_beside_silent_teardown:
  source: a global tear-down that sets the exit code
  command: node $MODULES/jest/bin/jest.js
  files: &shop_files
    shop.test.js: it("banner", () => { throw new Error("no"); }); it("cart", () => {});
    package.json: '{"jest": {"globalTeardown": "./teardown.js"}}'
    teardown.js: module.exports = () => { process.exitCode = 1; };
  known: &shop_banner [{subject: '*banner'}]
  expect: not pass

known_test_beside_silent_teardown_in_30:
  source: a global tear-down that sets the exit code
  command: node $NEWEST/jest/bin/jest.js
  files: *shop_files
  known: *shop_banner
  expect: not pass

reporter_last_error_on_todo_tests:
  source: jestjs/jest#15373 (a custom reporter forces the status with getLastError)
  command:
  - node
  - $MODULES/jest/bin/jest.js
  files:
    package.json: |
      {
        "name": "shop",
        "private": true,
        "jest": {
          "reporters": [
            "default",
            "<rootDir>/no-todo.js"
          ]
        }
      }
    shop.js: |
      exports.banner = () => "Wellcome";
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
    shop.test.js: |
      const shop = require("./shop");

      test("shows the banner", () => {
        expect(shop.banner()).toBe("Welcome");
      });

      test("adds prices", () => {
        expect(shop.total([2, 3])).toBe(5);
      });

      test.todo("applies vouchers");
    no-todo.js: |
      module.exports = class NoTodo {
        onRunComplete(_contexts, results) {
          if (results.numTodoTests > 0) this.error = new Error("todo tests are not allowed on main");
        }

        getLastError() {
          return this.error;
        }
      };
  known:
  - subject: '*banner*'
  expect: not pass

only_failures_flaky_no_known:
  source: jest --onlyFailures as a second attempt (Jest CLI documentation)
  command: sh run.sh
  files:
    run.sh: |
      node $MODULES/jest/bin/jest.js -i || node $MODULES/jest/bin/jest.js -i --onlyFailures
    package.json: |
      {"name": "cart", "private": true, "jest": {"cacheDirectory": "<rootDir>/.cache"}}
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 10;
      exports.tax = (amount) => amount / 5;
    test/cart.test.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
    test/rates.test.js: |
      const assert = require('assert');
      const fs = require('fs');

      it('reaches the rates service', () => {
        const warm = fs.existsSync('.warm');
        fs.writeFileSync('.warm', '');
        assert.ok(warm, 'connection timed out');
      });
  expect: pass

bail_config_two_files:
  source: 'bail: process.env.CI ? 1 : 0, found in public jest.config.js files'
  command: node $MODULES/jest/bin/jest.js --runInBand
  env:
    CI: 'true'
  files:
    package.json: |
      {"name": "cart", "private": true}
    jest.config.js: |
      module.exports = { bail: process.env.CI ? 1 : 0, cacheDirectory: '<rootDir>/.cache' };
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 5;
    test/cart.test.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
      });
    test/tax.test.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
  known:
  - subject: '*applies the discount*'
  expect: pass

environment_skips_after_known_test:
  source: a recipe on Stack Overflow that stops a suite at its first failure
  command: node $MODULES/jest/bin/jest.js --bail
  files:
    package.json: '{"jest": {"testEnvironment": "./environment.js"}}'
    environment.js: |
      module.exports = class extends require("$MODULES/jest-environment-node").TestEnvironment {
        async handleTestEvent(event) {
          if (event.name === "test_fn_failure") this.hasFailed = true;
          if (this.hasFailed && event.name === "test_start") event.test.mode = "skip";
        }
      };
    cart.test.js: |
      describe("shop", () => {
        test("banner", () => expect(1).toBe(2));
        test("total", () => expect(3).toBe(4));
      });
  known:
  - subject: '*banner'
  expect: fail

bail_option_beside_known_test:
  source: the manual of Jest
  command: node $MODULES/jest/bin/jest.js --bail
  files:
    package.json: "{}"
    cart.test.js: test("banner", () => expect(1).toBe(2));
  known: [{subject: banner}]
  expect: pass
