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
