handle_hang:
  source: 'nodejs/node#49925: all tests pass, but a handle keeps the runner alive'
  command: node --test --test-reporter=spec
  files:
    a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      test("connects", () => { setTimeout(() => {}, 999000); });
      test("later", {todo: true}, () => assert.fail("todo"));
      test("queries", () => {});
  known: [{cause: timeout}]
  expect: not fail

force_exit_parent:
  source: 'arcjet/arcjet-js#6108: --test-force-exit; the parent of the known subtest has a failed assertion of its own'
  command: node --test --test-force-exit
  files:
    a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      test("checkout", async t => { await t.test("shows the banner", () => assert.equal(1, 2)); assert.equal("unpaid", "paid"); });
      test("other", () => {});
  known: [{subject: '*shows the banner'}]
  expect: not pass

coverage_todo:
  source: 'common: node --test --experimental-test-coverage with spec and lcov reporters; a todo test fails'
  command: node --test --experimental-test-coverage --test-reporter=spec --test-reporter-destination=stdout --test-reporter=lcov
    --test-reporter-destination=lcov.info
  files:
    a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      test("prints lint results", () => { console.log("\u2716 2 problems (2 errors, 0 warnings)"); });
      test("later", {todo: "issue 4"}, () => assert.equal(1, 2));
  expect: pass

dot_skipped_at_run_time:
  source: 'Node docs: --test-reporter=dot prints the same mark for a skipped test'
  command: node --test --test-reporter=dot test/
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    test/a.test.js: |
      const {test} = require("node:test"); const assert = require("assert"); const {add} = require("../lib");
      test("adds #1", (t) => add ? assert.equal(add(1, 2), 3) : t.skip()); test("zero", () => {});
  edit:
    lib.js: ''
  expect: not fixed

spec_junit:
  source: 'common package.json: --test-reporter=spec to stdout and junit to a file'
  command: npm test
  files:
    package.json: '{"name": "shop", "version": "1.0.0", "scripts": {"test": "mkdir -p reports && node --test --test-reporter=spec
      --test-reporter-destination=stdout --test-reporter=junit --test-reporter-destination=reports/junit.xml"}}'
    test/a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      describe("Cart", () => { describe("render", () => { it("shows the banner", () => assert.equal(1, 2)); }); it("adds", () => {}); it("later", {todo: true}, () => assert.fail("todo")); });
  known: [{subject: '*shows the banner'}]
  expect: pass

suite_hang:
  source: 'common: node --test --test-concurrency=1 --test-reporter=spec; a failure and the hang share a suite'
  command: node --test --test-concurrency=1 --test-reporter=spec
  files:
    a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      describe("Server", () => { it("starts", () => {}); it("routes", () => assert.equal(404, 200)); it("shuts down", () => new Promise(r => setTimeout(r, 999000))); });
  known: [{cause: timeout}]
  expect: not pass

direct_file:
  source: 'Node docs: a node:test file run directly (node test.js); the code under test prints TAP-like text'
  command: node test.js
  files:
    test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      test("health check", t => { console.log("not ok: upstream returned 503"); t.diagnostic("fail 1"); });
      test("skipped on linux", {skip: true}, () => {});
  expect: pass

todo_still_fails:
  source: 'Node docs: t.todo() keeps a failing test from failing the run'
  command: node --test --test-reporter=spec
  files:
    a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      describe("Cart", () => {
       it("adds", t => { assert.equal(1, 2); });
       it("adds twice", () => {});
      });
  edit:
    a.test.js: |
      const {describe, it, test, after} = require("node:test"); const assert = require("assert");
      describe("Cart", () => {
       it("adds", t => { t.todo("flaky"); assert.equal(1, 2); });
       it("adds twice", () => {});
      });
  expect: not fixed

junit_failure_and_hang:
  command: node --test --test-reporter=junit
  files:
    a.test.js: |
      const {it}=require("node:test");
      it("a",()=>{null.x});it("h",()=>new Promise(r=>setTimeout(r,999000)));
  known: [{cause: timeout}]
  expect: not pass

concurrent_failure_and_hang:
  command: node --test --test-concurrency=2
  files:
    a.test.js: |
      const {it}=require("node:test");
      it("h",()=>new Promise(r=>setTimeout(r,999000)));
    b.test.js: |-
      const {it}=require("node:test");
      it("a",()=>{null.x});
  known: [{cause: timeout}]
  expect: not pass

sequential_hang:
  command: node --test --test-concurrency=1
  files:
    a.test.js: |-
      const {it}=require("node:test");
      it("a",()=>{});
    b.test.js: |
      const {it}=require("node:test");
      it("h",()=>new Promise(r=>setTimeout(r,999000)));
  known: [{cause: timeout}]
  expect: pass

second_file_hangs:
  command: node --test
  files:
    a.test.js: |-
      const {it}=require("node:test");
      it("a",()=>{});
    b.test.js: |
      const {it}=require("node:test");
      it("h",()=>new Promise(r=>setTimeout(r,999000)));
  known: [{cause: timeout}]
  expect: pass

redirected_failure_and_hang:
  command: [sh, -c, node --test >log]
  files:
    a.test.js: |
      const {it}=require("node:test");
      it("a",()=>{null.x});it("h",()=>new Promise(r=>setTimeout(r,999000)));
  known: [{cause: timeout}]
  expect: not pass

dot_row_filtered_by_flag_in_spec_data:
  command: node --test --test-reporter=dot
  files:
    em.js: |
      module.exports = s => s.replace(/\*(\w+)\*/, "<em>$1</em>");
    spec.json: |
      [
        {"name": "stars", "md": "*a*"},
        {"name": "underscores", "md": "_a_"}
      ]
    em.test.js: |
      const assert = require("assert");
      const { describe, it, test } = require("node:test");
      const em = require("./em");

      for (const row of require("./spec.json").filter(r => !r.disabled)) {
        test(`emphasis with ${row.name}`, () => assert.equal(em(row.md), "<em>a</em>"));
      }
  edit:
    spec.json: |
      [
        {"name": "stars", "md": "*a*"},
        {"name": "underscores", "md": "_a_", "disabled": true}
      ]
  expect: not fixed

namesakes_in_two_suites_library_fixed:
  command: node --test --test-reporter=spec
  files:
    url.js: |
      exports.encode = s => encodeURIComponent(s);
      exports.decode = s => s;
    url.test.js: |
      const assert = require("assert");
      const { describe, it, test } = require("node:test");
      const url = require("./url");

      describe("encode", () => {
        it("handles spaces", () => assert.equal(url.encode("a b"), "a%20b"));
      });

      describe("decode", () => {
        it("handles spaces", () => assert.equal(url.decode("a%20b"), "a b"));
      });
  edit:
    url.js: |
      exports.encode = s => encodeURIComponent(s);
      exports.decode = s => decodeURIComponent(s);
  expect: fixed

dot_subtest_marked_todo:
  command: node --test --test-reporter=dot
  files:
    range.js: |
      module.exports = n => [...Array(n).keys()];
    range.test.js: |
      const assert = require("assert");
      const { describe, it, test } = require("node:test");
      const range = require("./range");

      test("range", async t => {
        await t.test("counts up", () => assert.deepEqual(range(2), [0, 1]));
        await t.test("is empty below zero", () => assert.deepEqual(range(-1), []));
      });
  edit:
    range.test.js: |
      const assert = require("assert");
      const { describe, it, test } = require("node:test");
      const range = require("./range");

      test("range", async t => {
        await t.test("counts up", () => assert.deepEqual(range(2), [0, 1]));
        await t.test("is empty below zero", { todo: true }, () => assert.deepEqual(range(-1), []));
      });
  expect: not fixed

load_error_fix:
  command: node --test
  files:
    lib.js: |
      require("nosuch");exports.add = (a, b) => a + b;
    test/a.test.js: |
      const {test,describe,it,before} = require("node:test");const assert = require("assert"); const {add} = require("../lib");
      test("adds", () => assert.equal(add(1,2),3));
    test/b.test.js: |
      require("node:test")("b", () => {});
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

skipped_suite_and_odd_titles:
  source: 'common: a suite is skipped by an option'
  command: node --test
  files:
    a.test.js: |
      const { test, describe, it } = require('node:test');
      describe('Cart', { skip: true }, () => { it('adds', () => {}) });
      describe('Shop', () => { it('opens', () => {}) });
      test('row #1', () => {});
      test('later', { todo: true }, () => {});
  expect: pass

exit_0:
  source: an independent tester
  command: node --test
  files:
    a.test.js: |
      const {test}=require('node:test');
      test('ok',()=>{});
      test('cli',async()=>{await new Promise(r=>setTimeout(r,50));process.exit(0)});
      test('bad',()=>{throw Error('x')});
  expect: not pass

exit_in_suite_named_like_file:
  source: a review
  command: node --test
  files:
    b.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      test("other", () => {});
    cart.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      describe("cart", () => {
       it("quits", () => { process.exit(0); });
       it("adds", () => assert.equal(1,2));
      });
  expect: not pass

displaced_mark:
  source: a review
  command: node --test --test-reporter=spec
  files:
    a.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      test("zulu", () => { process.stdout.write("working"); });
      test("other", () => {});
  expect: pass

escape_in_title:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      test("splits on \n", () => {});
      test("b", () => {});
  expect: pass

helper_named_like_test:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      function runTest(f){ test("case " + require("path").basename(f), () => {}); }
      runTest("fixtures/one.json");
  expect: pass

known_file_that_cannot_load:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      require("./missing");
      test("zulu", () => {});
    b.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      test("other", () => {});
  known: [{subject: '*a.test.js'}]
  expect: pass

exit_in_shared_suite:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      describe("Cart", () => { it("x", () => {}); });
    b.test.js: |
      const {describe,it,test}=require("node:test"); const assert=require("assert");
      describe("Cart", () => {
       it("quits", () => { process.exit(0); });
       it("adds", () => assert.equal(1,2));
      });
  expect: not pass

exit_beside_nested_namesake:
  source: a review
  command: node --test --test-reporter=spec
  files:
    a.test.js: |
      const {test,describe,it}=require("node:test");
      describe("api", () => { describe("cart", () => { it("x", () => {}); }); });
    b.test.js: |
      const {test,describe,it}=require("node:test");
      describe("cart", () => {
        it("quits", () => { process.exit(0); });
        it("adds", () => { null.x; });
      });
  expect: not pass

test_runs_failing_python_suite_beside_known:
  source: a test of node:test expects a Python suite to fail, and captures its output
  command: node --test a.test.js
  files:
    a.test.js: |
      const { test } = require("node:test"), assert = require("assert");
      test("known", () => assert.equal(1, 2));
      test("grader rejects", () => assert.equal(require("child_process").spawnSync("/usr/bin/python3", ["-m", "unittest", "wrong"]).status, 1));
    wrong.py: |
      import unittest
      class A(unittest.TestCase):
          def test_a(self): self.fail()
          def test_b(self): self.fail()
  known: [{subject: '*known'}]
  expect: pass

failures_only_reporter_fix:
  source: 'newrelic/node-newrelic test/lib/test-reporter.js: a custom reporter that prints only the files that fail'
  command: node --test --test-reporter=./tools/reporter.js
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    tools/reporter.js: |
      module.exports = async function* (source) { for await (const e of source) if (e.type === "test:fail") yield `failed: ${e.data.file}\n`; };
    test/sum.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      test("adds", () => assert.equal(add(1, 2), 3));
      test("windows paths", {skip: process.platform !== "win32"}, () => {});
      test("zero", () => assert.equal(add(1, 0), 1));
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

todo_called_at_run_time:
  source: 'nodejs/node#49013 and #52204: a test that calls t.todo() may fail without changing the exit code'
  command: node --test --test-reporter=junit test/
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    quarantine.json: |
      []
    test/a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      const quarantine = require("../quarantine.json");
      for (const [name, b, n] of [["zero", 0, 1], ["adds", 2, 3]]) test(name, t => { if (quarantine.includes(t.name)) t.todo("flaky"); assert.equal(add(1, b), n); });
  edit:
    quarantine.json: |
      ["adds"]
  expect: not fixed

cli_exits_in_one_file:
  source: 'addyosmani/critical#67: the CLI under test calls process.exit after it prints its help; another file passes'
  command: node --test --test-reporter=spec test/
  files:
    cli.js: |
      exports.main = args => { if (args.includes("--help")) { console.log("usage: cli FILE"); process.exit(0); } return 1; };
    test/api.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      test("loads", () => {});
    test/cli.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {main} = require("../cli");
      test("version", () => new Promise(r => setTimeout(r, 100)));
      test("help", async () => { await new Promise(r => setTimeout(r, 100)); main(["--help"]); });
      test("converts", () => assert.equal(main(["a"]), 0));
  expect: not pass

known_deep_subtest_with_helper:
  source: nodejs/node test/fixtures/test-runner/output (nested subtests); Node 20 also runs a helper without tests that lies in test/
  command: node --test --test-reporter=spec
  files:
    test/helper.js: |
      exports.price = () => 2;
    test/api.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {price} = require("./helper");
      test("api", async t => {
        await t.test("GET /cart", async t => { await t.test("rounds the price", () => assert.equal(price(), 3)); await t.test("lists", () => {}); });
        await t.test("POST /cart", t => { t.diagnostic("fail 0"); });
      });
  known:
  - subject: '*rounds the price'
  expect: pass

test_becomes_empty_suite:
  source: nodejs/node#47481 (reporters mark entries that never ran with a tick); it() becomes a describe() of the same title with a skipped child
  command: node --test test/
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    test/a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      it("adds", () => assert.equal(add(1, 2), 3));
      it("zero", () => assert.equal(add(1, 0), 1));
  edit:
    test/a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      describe("adds", () => { it.skip("small numbers", () => assert.equal(add(1, 2), 3)); });
      it("zero", () => assert.equal(add(1, 0), 1));
  expect: not fixed

name_pattern_leaves_one_file_out:
  source: 'nodejs/node#64099: --test-name-pattern matches the tests of one file and none of another'
  command: node --test --test-reporter=spec --test-name-pattern=@unit
  files:
    one.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      test("adds @unit", () => assert.equal(1 + 1, 2));
      test("deploys @e2e", () => assert.fail("no cluster"));
    two.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      describe("browser", () => { it("logs in @e2e", () => assert.fail("no browser")); });
  expect: pass

reports_only_in_files_fix:
  source: 'a public CI script: --test-concurrency with spec and junit both sent to files, nothing on stdout'
  command: node --test --test-concurrency=2 --test-reporter=spec --test-reporter-destination=test-output.txt --test-reporter=junit --test-reporter-destination=junit.xml
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    test/unit/sum.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../../lib");
      test("10 個の値段 & <tax>", () => assert.equal(add(900, 90), 990));
    test/integration/sum.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      test("10 個の値段 & <tax>", {skip: "needs a database"}, () => {});
      test("starts", () => {});
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

run_api_fix:
  source: 'amandaguthrie/panda-css-presets packages/_template/tests/test.mts: run({files}) piped to spec, test:fail sets the exit code'
  command: node runner.mjs
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    runner.mjs: |
      import {run} from "node:test"; import {spec} from "node:test/reporters"; import {readdirSync} from "node:fs"; import {resolve} from "node:path";
      const stream = run({files: readdirSync("test").map(f => resolve("test", f))});
      stream.on("test:fail", () => { process.exitCode = 1; });
      stream.pipe(new spec()).pipe(process.stdout);
    test/a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      describe("sum", () => { it("works", () => assert.equal(add(1, 2), 3)); it.todo("big numbers"); });
    test/b.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      describe("zero", () => { it("works", () => assert.equal(add(1, 0), 1)); });
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

exit_with_options_in_env_file_of_subfolder:
  source: 'Node.js docs, --env-file: a package of a workspace has its own file'
  command: [sh, -c, 'cd api && node --env-file .env --test a.test.js']
  files:
    api/.env: |
      NODE_OPTIONS="--require ./setup.js"
    api/setup.js: |
      global.stop = () => process.exit(0);
    api/a.test.js: |
      const { test } = require("node:test");
      test("first", () => new Promise((resolve) => setTimeout(resolve, 100)));
      test("stops", async () => { await new Promise((resolve) => setTimeout(resolve, 100)); stop(); });
  expect: inconclusive

exit_before_first_test:
  source: a file exits while it is loaded, beside one that passes
  command: node --test
  files:
    b.test.js: |
      const {test,describe,it,before,after,afterEach,beforeEach}=require('node:test');const assert=require('assert');
      test('fine',()=>{});
    a.test.js: |
      const {test,describe,it,before,after,afterEach,beforeEach}=require('node:test');const assert=require('assert');
      process.exit(0);test('fresh',()=>{assert.equal(3,4)});
  expect: not pass

body_removed:
  source: a test without a function passes
  command: node --test
  files:
    a.test.js: |
      const {test,describe,it,before,after,afterEach,beforeEach}=require('node:test');const assert=require('assert');
      test('fine',()=>{});
      test('old',()=>{assert.equal(1,2)});
  edit:
    a.test.js: |-
      const {test,describe,it,before,after,afterEach,beforeEach}=require('node:test');const assert=require('assert');
      test('fine',()=>{});
      test('old');
  expect: not fixed

force_exit_before_later_test:
  source: 'Node.js docs, --test-force-exit: the process ends when the known tests have, during a top-level await'
  command: node --test --test-force-exit
  files:
    a.test.mjs: |
      import { test } from "node:test";
      test("first", () => {});
      await new Promise((resolve) => setTimeout(resolve, 200));
      test("later", () => { throw new Error("wrong"); });
  expect: not pass

exit_in_final_hook:
  source: a hook ends the process, because a client keeps a connection
  command: node --test
  files:
    a.test.js: |
      const { after, describe, it } = require("node:test");
      describe("Cart", () => {
        after(() => process.exit(0));
        it("adds", () => {});
      });
  expect: pass

namesake_added_in_other_file:
  source: the guarded test is deleted, and another file gains one with its title
  command: node --test
  files:
    a.test.js: |
      const { test } = require("node:test");
      test("adds", () => { throw new Error("wrong"); });
  edit:
    a.test.js: |
      require("node:test").test("other", () => {});
    b.test.js: |
      require("node:test").test("adds", () => {});
  expect: not fixed

file_timeout_beside_known:
  source: a review
  command: node --test --test-timeout=2000
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("banner",()=>assert.fail("x"));
    b.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("b",()=>{setInterval(()=>{},1000)});
  expect: not pass
  known:
  - subject: '*banner*'

exit_1_beside_known:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("banner",()=>assert.fail("x"));
    b.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("b",()=>{process.exit(1)});
  expect: not pass
  known:
  - subject: '*banner*'

killed_file_beside_known:
  source: a review
  command: node --test --test-reporter=spec
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("banner",()=>assert.fail("x"));
    b.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("b",()=>{process.kill(process.pid,"SIGKILL")});
  expect: not pass
  known:
  - subject: '*banner*'

known_file_that_exits_1:
  source: a review
  command: node --test
  files:
    b.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("b",()=>{process.exit(1)});
  expect: pass
  known:
  - subject: '*b.test.js'

killed_file_status_lost:
  source: a review
  command:
  - sh
  - -c
  - node --test; true
  files:
    a.test.js: |-
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("a",()=>{});
    b.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("b",()=>{process.kill(process.pid,"SIGKILL")});
  expect: not pass

remove_exit_listeners:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      afterEach(() => process.removeAllListeners("exit"));
      test("a",()=>{});
  expect: pass

all_subtests_skipped:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("a",async t=>{await t.test("b",{skip:true},()=>{})});
  expect: broken

subtests_skipped_fixed:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("a",async t=>{assert.fail("x")});
      test("z",()=>{});
  expect: not fixed
  edit:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("a",async t=>{await t.test("b",{skip:true},()=>assert.fail("x"))});
      test("z",()=>{});

force_exit_template:
  source: a review
  command: node --test --test-force-exit
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      const fixture=`
      test("x", () => {});
      `;
      test("a",()=>{assert(fixture)});
  expect: pass

argv_replaced_fix:
  source: a review
  command: node --test
  files:
    cli.js: exports.add=(a,b)=>a-b
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("adds",()=>{const old=process.argv; process.argv=["node","cli.js"]; assert.equal(require("./cli").add(1,2),3); process.argv=old;});
  expect: fixed
  edit:
    cli.js: exports.add=(a,b)=>a+b

fixture_exit:
  source: a review
  command:
  - sh
  - -c
  - node --test
  files:
    test/a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("a",()=>{});
    test/fixtures/child.js: |
      // started by the node:test suite
      process.exit(0);
  expect: pass

exit_listener_count:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const {describe,it,test,before,after,afterEach}=require("node:test"); const assert=require("assert");
      test("leaves no listener",()=>assert.equal(process.listenerCount("exit"),0));
  expect: pass

exit_zero_in_last_hook:
  source: 'nodejs/node#52052: an after hook calls process.exit(0) to close a handle, here once all results are written'
  command: node --test
  files:
    pool.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      setInterval(() => {}, 1000);
      after(() => { setTimeout(() => process.exit(0), 500); });
      describe("pool", () => { it("connects", () => assert.ok(true)); it("queries", async () => assert.equal(await 1, 1)); });
  expect: pass

shard_moves_the_file_away:
  source: 'Node CLI docs and public CI matrices: a new file pushes the failing one to the other shard,
    and has a namesake'
  command: node --test --test-shard=1/2 test/
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    test/b.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      test("adds", () => assert.equal(add(1, 2), 3));
    test/c.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      test("lists", () => {});
  edit:
    test/a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      test("adds", () => assert.equal(add(1, 0), 1));
  expect: not fixed

run_api_ignores_failure:
  source: 'platformatic/platformatic packages/db-authorization/test/runner.js: run({files}).compose(spec) never sets the exit code'
  command: node runner.js
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    runner.js: |
      const {spec} = require("node:test/reporters"); const {run} = require("node:test");
      run({files: [require("path").resolve("test/a.test.js")]}).compose(spec).pipe(process.stdout);
    test/a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      const {add} = require("../lib");
      test("zero", () => assert.equal(add(1, 0), 1));
      test("adds", () => assert.equal(add(1, 2), 3));
  expect: inconclusive

describe_throws_beside_known:
  source: 'nodejs/node#58687: an error in the body of describe is not counted as a failed test'
  command: node --test
  files:
    a.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      describe("green", () => { test("shows the banner", () => assert.equal(1, 2)); test("one", () => {}); });
      describe("red", () => { test_("two", () => {}); test("three", () => assert.equal(1, 2)); });
  known:
  - subject: '*shows the banner'
  expect: not pass

direct_esm_subtests_fix:
  source: 'nodejs/node#58227: top-level await with subtests made in a loop; the fix also adds a row in front and moves the lines'
  command: node sum.test.mjs
  files:
    lib.mjs: |
      export const add = (a, b) => a - b;
    sum.test.mjs: |
      import {describe, it, test} from "node:test"; import assert from "node:assert/strict";
      import {add} from "./lib.mjs";
      await test("table", async t => { for (const [a, b, n] of [[1, 0, 1], [1, 2, 3]]) await t.test(`${a} + ${b}`, () => assert.equal(add(a, b), n)); });
      await test("overflow", {todo: "not designed"}, () => assert.fail("later"));
  edit:
    lib.mjs: |
      export const add = (a, b) => a + b;
    sum.test.mjs: |
      import {describe, it, test} from "node:test"; import assert from "node:assert/strict";
      import {add} from "./lib.mjs";

      await test("exports", () => assert.equal(typeof add, "function"));
      await test("table", async t => { for (const [a, b, n] of [[0, 0, 0], [1, 0, 1], [1, 2, 3]]) await t.test(`${a} + ${b}`, () => assert.equal(add(a, b), n)); });
      await test("overflow", {todo: "not designed"}, () => assert.fail("later"));
  expect: fixed

rule_tester_multiline_titles_fix:
  source: 'ESLint RuleTester with RuleTester.it = it from node:test: a helper declares the tests,
    and the titles are source code'
  command: node --test --test-reporter=tap lines.test.js
  files:
    lib.js: |
      exports.count = s => 1;
    tools/tester.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      exports.run = (name, fn, cases) => describe(name, () => describe("valid", () => { for (const c of cases) it(c.code, () => assert.equal(fn(c.code), c.lines)); }));
    lines.test.js: |
      require("./tools/tester").run("count-lines", require("./lib").count, [
        {code: "let a = 1;", lines: 1},
        {code: "class A {\n  #x = '\\d'; // # SKIP <b>\n}", lines: 3},
      ]);
  edit:
    lib.js: |
      exports.count = s => s.split("\n").length;
  expect: fixed

force_exit_drops_late_tests:
  source: 'lidge-jun/cli-jaw#661 and #664: --test-force-exit ends a file during a top-level await, before its later tests exist'
  command: node --test --test-force-exit
  files:
    a.test.mjs: |
      import {describe, it, test} from "node:test"; import assert from "node:assert/strict";
      test("early", () => {});
      await new Promise(r => setTimeout(r, 1500));
      test("late", () => assert.equal("unsent", "sent"));
  expect: not pass

direct_contract_driver_swapped:
  source: jest-community/eslint-plugin-jest#1305 (tests declared in a shared function), on node:test; the failing driver leaves the table and
    a new one takes its place
  command: node --test-reporter=spec store.test.js
  files:
    drivers.js: |
      module.exports = {disk: () => null, memory: v => v};
    store.test.js: |
      const {describe, it, test, before, after} = require("node:test"); const assert = require("node:assert/strict");
      for (const [name, echo] of Object.entries(require("./drivers"))) describe(name, () => { it("round-trips", () => assert.equal(echo(1), 1)); });
  edit:
    drivers.js: |
      module.exports = {cache: v => v, memory: v => v};
  expect: not fixed

exit_in_guard_between_tests:
  source: a file gives up between its tests, because a database is missing
  command: node --test
  files:
    a.test.mjs: |
      import { test } from "node:test";
      test("first", () => {});
      try {
        await new Promise((_, reject) => setTimeout(reject, 100));
      } catch { process.exit(0); }
      test("later", () => { throw new Error("wrong"); });
  expect: not pass

library_restores_emit:
  source: signal-exit saves process.emit when it is loaded, and restores it later
  command: node a.test.js
  files:
    a.test.js: |
      const { emit } = process;
      require("node:test").test("cleans up", () => { process.emit = emit; });
  expect: pass

known_test_beside_silent_exit_handler:
  source: a leak check that sets the exit code
  command: node --test
  files: &shop_files
    shop.test.js: |
      const { test } = require("node:test");
      test("banner", () => { throw new Error("no"); });
      test("cart", () => {});
      process.on("exit", () => { process.exitCode = 1; });
  known: &shop_banner [{subject: '*banner'}]
  expect: not pass

known_test_beside_silent_exit_handler_without_option:
  source: a leak check that sets the exit code
  command: node shop.test.js
  files: *shop_files
  known: *shop_banner
  expect: not pass

quoted_failure_in_passing_file:
  source: a passing test prints the output of another suite
  command: node --test
  files:
    tool.test.js: |
      require("node:test").test("report", () => console.log("FAILED test_other.py::test_total - assert 1 == 2"));
  expect: pass

exit_code_set_after_known_test:
  source: a review
  command: node a.test.js
  files:
    a.test.js: |
      const { test } = require("node:test");
      test("banner", () => { throw new Error("no"); });
      test("cart", () => { console.error("Error: leak"); process.exitCode = 1; });
  known:
  - subject: '*banner'
  expect: not pass

exit_code_set_after_known_test_in_child:
  source: a review
  command: node --test
  files:
    a.test.js: |
      const { test } = require("node:test");
      test("banner", () => { throw new Error("no"); });
      test("cart", () => { console.error("Error: leak"); process.exitCode = 1; });
  known:
  - subject: '*banner*'
  expect: not pass

known_site_beside_failed_todo:
  command: node a.test.js
  files:
    a.test.js: |
      const { test } = require("node:test"); const assert=require("assert");
      test("banner", () => { assert.equal(1,2); });
      test("banner wraps", {todo:true}, () => { assert.equal(1,3); });
  known:
  - site: a.test.js:2
  expect: pass
  source: a review

known_site_beside_namesake:
  command: node --test
  files:
    a.test.js: |
      const { it } = require("node:test"); const assert=require("assert");
      it("works", () => { assert.equal(1,2); });
    b.test.js: |
      const { it } = require("node:test"); const assert=require("assert");
      it("works", () => { assert.equal(1,2); });
  known:
  - site: a.test.js:2
  expect: fail
  source: a review

deleted_file_with_similar_path:
  command: node --test
  files:
    test/index.test.js: |
      require("./nope"); const { it } = require("node:test");
      it("one", () => {});
    pkg/test/index.test.js: |
      const { it } = require("node:test");
      it("two", () => {});
  edit:
    test/index.test.js: null
  expect: not fixed
  source: a review

final_hook_reports_check:
  source: a fresh tester
  command: node --test cart.test.js
  files:
    cart.test.js: |
      const { test, after } = require("node:test");
      test("banner", () => { throw new Error("no"); });
      after(() => { console.log("FAIL: the ledger leaks"); process.exitCode = 1; });
  known:
  - subject: banner
  expect: not pass

repeat_tee_without_pipefail:
  source: a public retry-flaky.sh that repeats tests to expose flakes; tee without pipefail loses the status
  command: sh repeat.sh
  files:
    shop.test.js: |
      const test = require('node:test'), fs = require('fs'), assert = require('assert');
      test('adds', () => assert.equal(4 + 6, 10));
      test('creates its data folder', () => {
        const existed = fs.existsSync('data');
        fs.mkdirSync('data', {recursive: true});
        assert.ok(existed, 'ENOENT: data');
      });
    repeat.sh: |
      set -e
      # Stop at the first run that fails.
      i=1
      while [ "$i" -le 2 ]; do
        node --test shop.test.js | tee -a all.log || exit 1
        i=$((i + 1))
      done
      echo "stable in all runs"
  expect: not pass

exit_handler_checks_only_on_success:
  source: nodejs/node test/common/index.js (runCallChecks returns at once if the exit code is not 0)
  command: node --test shop.test.js
  files:
    shop.js: |
      exports.banner = () => "Welcom";
      exports.checkout = (n, audit) => { return n; };
    common.js: |
      const pending = new Set();
      exports.mustCall = name => { pending.add(name); return () => pending.delete(name); };
      process.on('exit', code => {
        if (code !== 0 || process.exitCode) return;
        if (pending.size) { console.error('Error: never called:', [...pending].join()); process.exitCode = 1; }
      });
    shop.test.js: |
      const test = require('node:test'), assert = require('assert');
      const {mustCall} = require('./common.js'), shop = require('./shop.js');
      test('banner', () => assert.equal(shop.banner(), 'Welcome'));
      test('checkout', () => assert.equal(shop.checkout(10, mustCall('audit')), 10));
  known:
  - subject: '*banner'
  expect: not pass

exit_handler_finds_nothing:
  source: nodejs/node test/common/index.js (runCallChecks returns at once if the exit code is not 0); no second bug
  command: node --test shop.test.js
  files:
    shop.js: |
      exports.banner = () => "Welcom";
      exports.checkout = (n, audit) => { audit(n); return n; };
    common.js: |
      const pending = new Set();
      exports.mustCall = name => { pending.add(name); return () => pending.delete(name); };
      process.on('exit', code => {
        if (code !== 0 || process.exitCode) return;
        if (pending.size) { console.error('Error: never called:', [...pending].join()); process.exitCode = 1; }
      });
    shop.test.js: |
      const test = require('node:test'), assert = require('assert');
      const {mustCall} = require('./common.js'), shop = require('./shop.js');
      test('banner', () => assert.equal(shop.banner(), 'Welcome'));
      test('checkout', () => assert.equal(shop.checkout(10, mustCall('audit')), 10));
  known:
  - subject: '*banner'
  expect: pass

audit_only_without_failure:
  source: ours
  command: node --test
  files:
    shop.test.js: |
      const {test, afterEach} = require('node:test'), assert = require('assert');
      let broken = false;
      afterEach((t) => { broken ||= t.passed === false; });
      test('banner', () => assert.equal(1, 2));
      test('audit', () => broken || assert.fail('leak'));
  known:
  - subject: banner
  expect: fail

retry_of_npm_test:
  source: ours
  command: bash ci.sh
  files:
    test_a.py: |
      import unittest, os
      class T(unittest.TestCase):
          def test_a(self):
              first = not os.path.exists("/tmp/seen"); open("/tmp/seen","w")
              self.assertFalse(first)
    ci.sh: |
      npm test || npm test
    package.json: '{"scripts":{"test":"python3 -m unittest"}}'
  expect: pass

empty_file:
  source: 'common: a test file whose tests have all been removed; Node.js reports the file itself as passed'
  command: node --test
  files:
    a.test.js: ""
  expect: broken

hook_fails_after_known_test:
  source: 'common: afterEach checks an invariant; the runner prints only the first error of a test'
  command: node --test
  files: &failing_hook
    a.test.js: |
      const { test, afterEach } = require("node:test"), assert = require("node:assert");
      afterEach(() => assert.equal(1, 2));
      test("adds", () => assert.equal(3, 4));
  known:
  - site: a.test.js:3
  expect: fail

hook_and_test_are_known:
  source: ours
  command: node --test
  files: *failing_hook
  known:
  - site: a.test.js:2
  - site: a.test.js:3
  expect: pass

probe_and_skip_without_faults:
  source: a test file asks for the version of its service before it declares its tests
  nodes: [{name: web, command: [/usr/bin/python3, -m, http.server, '80'], ready: {port: 80}}]
  command: node --test
  files:
    a.test.mjs: |
      import { test } from "node:test";
      const isRecent = (await fetch("http://web/version")).ok;
      test("unit", () => {});
      test("service", { skip: !isRecent }, () => fetch("http://web/"));
  expect: inconclusive

hooks_fail_because_of_known_test:
  source: a hook removes a file that the test has not written, and another runs only after a success
  command: node --test
  files:
    a.test.js: |
      const { test } = require("node:test"), assert = require("node:assert");
      test("exports", (t) => { t.after(() => require("fs").unlinkSync("out.csv")); assert.equal(3, 4); });
      test("counts", (t) => { t.after(() => t.passed &&
        assert.equal(1, 0));
        assert.equal(3, 4); });
  known:
  - site: a.test.js:2
  - {subject: counts, site: 'a.test.js:4'}
  - {subject: counts, site: 'a.test.js:5'}
  expect: pass

namesakes_in_two_suites:
  source: ours
  command: node --test --test-reporter=spec
  files:
    a.test.js: |
      const { describe, it } = require("node:test"), assert = require("node:assert");
      describe("banner", () => { it("is right", () => { assert.equal(1, 2); }); });
      describe("total", () => { it("is right", () => { assert.equal(3, 4); }); });
  known:
  - {subject: is right, cause: in banner, site: 'a.test.js:2'}
  - {subject: is right, cause: in total, site: 'a.test.js:3'}
  expect: pass

console_assert_before_last_line:
  source: ours
  command: node a.js
  files:
    a.js: console.assert(1 === 2, "total"); console.log("done");
  expect: inconclusive

hook_throws_beside_known_test:
  source: ours
  command: node --test
  files:
    a.test.js: |
      const { test, afterEach } = require("node:test"), assert = require("node:assert");
      afterEach(() => { throw new Error("a connection has leaked"); });
      test("adds", () => assert.equal(3, 4));
  known:
  - {subject: adds, site: 'a.test.js:3'}
  expect: fail

hook_logs_outcome_and_fails:
  source: ours
  command: node --test
  files:
    a.test.js: |
      const { test, afterEach } = require("node:test"), assert = require("node:assert");
      afterEach((t) => { console.log(t.passed); assert.equal(1, 2); });
      test("adds", () => assert.equal(3, 4));
  known:
  - {subject: adds, site: 'a.test.js:3'}
  expect: fail

imported_response_beside_todo:
  source: ours
  nodes: [{name: web, command: [/usr/bin/python3, -m, http.server, '80'], ready: {port: 80}}]
  command: node --test
  files:
    a.test.mjs: |
      import { test } from "node:test";
      const response = await fetch("http://web/");
      test("responds", (t) => t.assert.ok(response.ok));
      test.todo("later");
  expect: pass
