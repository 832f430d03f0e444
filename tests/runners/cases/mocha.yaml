no_exit_hang:
  source: 'eclipse-cdt-cloud/cdt-gdb-adapter#210: without --exit, node stays alive after the summary'
  command: npm test
  files:
    package.json: '{"name": "shop", "version": "1.0.0", "scripts": {"test": "node $MODULES/mocha/bin/mocha.js --reporter
      spec --check-leaks test/"}}'
    test/a.js: |
      describe("Server", () => { it("listens", () => { setTimeout(() => {}, 999000); console.log("  1) bind port\n  2) accept"); }); it("is pending"); });
  known: [{cause: timeout}]
  expect: pass

express_bail:
  source: 'expressjs/serve-static package.json: mocha --reporter spec --bail --check-leaks test/; the bail hides a later
    failure'
  command: npm test
  files:
    package.json: '{"name": "shop", "version": "1.0.0", "scripts": {"test": "node $MODULES/mocha/bin/mocha.js --reporter
      spec --bail --check-leaks test/"}}'
    test/a.js: |
      const assert = require("assert");
      describe("static", () => { it("shows the banner", () => assert.equal(1, 2)); it("serves files", () => assert.equal(404, 200)); });
  known: [{subject: '*shows the banner'}]
  expect: not pass

xml_fixture:
  source: tests of a JUnit writer leave a report with a failure in tmp/; mocha -R tap as in TAP-based CI
  command: node $MODULES/mocha/bin/mocha.js -R tap
  files:
    test/a.js: |
      const assert = require("assert");
      const fs = require("fs");
      describe("junit formatter", () => { it("writes lint errors as failures", () => { fs.mkdirSync("tmp", {recursive: true}); fs.writeFileSync("tmp/lint.xml", '<?xml version="1.0"?><testsuites><testsuite name="a.js" tests="1" failures="1"><testcase classname="a.js" name="no-unused-vars"><failure message="x is unused"/></testcase></testsuite></testsuites>'); assert(fs.existsSync("tmp/lint.xml")); }); });
  expect: pass

slow_fix:
  source: 'a public package.json: mocha --reporter spec --timeout 3000; a slow test passes with "(120ms)" after its name'
  command: node $MODULES/mocha/bin/mocha.js --reporter spec --timeout 3000
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    test/a.js: |
      const assert = require("assert");
      describe("math", () => { describe("#add()", () => { it("adds (slowly)", async () => { await new Promise(r => setTimeout(r, 120)); assert.equal(require("../lib").add(1, 2), 3); }); it("zero", () => {}); }); });
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

multi_reporters:
  source: mocha-multi-reporters with "spec, mocha-junit-reporter" as in many CI set-ups (cf. vets-website config/mocha-multi-reporter.js)
  command: node $MODULES/mocha/bin/mocha.js --reporter $MODULES/mocha-multi-reporters --reporter-options configFile=reporters.json
    --exit
  files:
    reporters.json: '{"reporterEnabled": "spec, mocha-junit-reporter", "mochaJunitReporterReporterOptions": {"mochaFile":
      "reports/test-results.[hash].xml"}}'
    test/a.js: |
      const assert = require("assert");
      describe("Cart", () => { describe("#render()", () => { it("shows the banner", () => assert.deepStrictEqual({a: 1}, {a: 2})); it("adds", () => {}); }); });
  known: [{subject: '*shows the banner'}]
  expect: pass

dot_hang:
  source: 'expressjs test-cov: --reporter dot --check-leaks, in .mocharc.yml'
  command: node $MODULES/mocha/bin/mocha.js
  files:
    .mocharc.yml: |
      reporter: dot
      check-leaks: true
      timeout: 0
      color: true
    test/a.js: |
      const assert = require("assert");
      describe("app", () => { it("starts", () => { console.log("listening"); }); it("routes", () => assert.equal(404, 200)); it("shuts down", () => { console.log("closing"); return new Promise(r => setTimeout(r, 999000)); }); });
  known: [{cause: timeout}]
  expect: not pass

mochawesome_retries:
  source: a public .mocharc.js with mochawesome, retries, color and check-leaks
  command: node $MODULES/mocha/bin/mocha.js
  files:
    .mocharc.js: |
      module.exports = {"check-leaks": true, retries: 5, color: true, recursive: true, reporter: "$MODULES/mochawesome", "reporter-option": ["reportDir=reports", "quiet=true", "html=false"]};
    test/a.js: |
      const assert = require("assert");
      let n = 0;
      describe("1) Setup", () => { it("is flaky", () => assert.equal(++n, 2)); it("handles 2 failing nodes", () => { console.error(new Error("node down")); }); });
  expect: pass

deleted_twin:
  source: 'common: mocha --recursive --exit; the failing test is deleted and another suite has the same title'
  command: node $MODULES/mocha/bin/mocha.js --recursive --exit
  files:
    test/a.js: |
      const assert = require("assert");
      describe("GET /users", () => {
       it("should return 200", () => assert.equal(500, 200));
       it("should be JSON", () => {});
      });
      describe("GET /orders", () => { it("should return 200", () => {}); });
  edit:
    test/a.js: |
      const assert = require("assert");
      describe("GET /users", () => {
       it("should be JSON", () => {});
      });
      describe("GET /orders", () => { it("should return 200", () => {}); });
  expect: not fixed

nyan_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R nyan
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

progress_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R progress
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

landing_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R landing
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

xunit_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R xunit
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

json_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R json
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

min_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R min
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

markdown_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R markdown
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

doc_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R doc
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

list_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R list
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

tap_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R tap
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

json_stream_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -R json-stream
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

spec_hang:
  command: node $MODULES/mocha/bin/mocha.js -R spec
  files:
    test/a.js: it("a",()=>{});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

dot_passed_test_then_hang:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    test/a.js: it("a",()=>{});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

list_hang:
  command: node $MODULES/mocha/bin/mocha.js -R list
  files:
    test/a.js: it("a",()=>{});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

tap_hang:
  command: node $MODULES/mocha/bin/mocha.js -R tap
  files:
    test/a.js: it("a",()=>{});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

json_stream_hang:
  command: node $MODULES/mocha/bin/mocha.js -R json-stream
  files:
    test/a.js: it("a",()=>{});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

spec_first_test_hangs:
  command: node $MODULES/mocha/bin/mocha.js -R spec
  files:
    test/a.js: it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

dot_first_test_hangs:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    test/a.js: it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

list_first_test_hangs:
  command: node $MODULES/mocha/bin/mocha.js -R list
  files:
    test/a.js: it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

node_option_hang:
  command: node $MODULES/mocha/bin/mocha.js --expose-gc
  files:
    test/a.js: it("a",()=>{});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: pass

node_option_xunit_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js --expose-gc -R xunit
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

parallel_failure_and_hang:
  command: node $MODULES/mocha/bin/mocha.js -p -j 2
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
    test/b.js: it("a",()=>{});
  known: [{cause: timeout}]
  expect: not pass

redirected_tap_failure_and_hang:
  command: [sh, -c, node $MODULES/mocha/bin/mocha.js -R tap >log]
  files:
    test/a.js: it("a",()=>{null.x});it("h",function(){this.timeout(0);return new Promise(r=>setTimeout(r,999000))});
  known: [{cause: timeout}]
  expect: not pass

hook_of_outer_suite_fix:
  command: node $MODULES/mocha/bin/mocha.js
  files:
    test/a.js: describe("t",()=>{before(()=>{null.x});describe("u",()=>{it("x",()=>{})})})
  edit:
    test/a.js: describe("t",()=>{before(()=>{});describe("u",()=>{it("x",()=>{})})})
  expect: fixed

dot_hook_fix:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    test/a.js: |-
      describe("Cart",()=>{
      before(()=>{null.x});
      describe("u",()=>{
      it("adds",()=>{})})})
  edit:
    test/a.js: |-
      describe("Cart",()=>{
      before(()=>{});
      describe("u",()=>{
      it("adds",()=>{})})})
  expect: fixed

computed_title_fix:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    test/a.js: |-
      for (const c of [[1,2]])
        it(JSON.stringify(c), () => {null.x});
  edit:
    test/a.js: |-
      for (const c of [[1,2]])
        it(JSON.stringify(c), () => {});
  expect: fixed

failure_with_status_0:
  command: node $MODULES/mocha/bin/mocha.js --pass-on-failing-test-suite
  files:
    test/a.js: it("a",()=>{null.x});after(()=>{setTimeout(()=>console.log("OK"),50)})
  expect: not pass

printed_array_fix:
  command: node $MODULES/mocha/bin/mocha.js
  files:
    test/a.js: |
      describe("Cart", () => {
        it("lists", () => {console.log([{id:1,name:"apple pie",price:100},{id:2,name:"banana split",price:200}])});
        it("adds", () => {null.x});
      });
  edit:
    test/a.js: |
      describe("Cart", () => {
        it("lists", () => {console.log([{id:1,name:"apple pie",price:100},{id:2,name:"banana split",price:200}])});
        it("adds", () => {});
      });
  expect: fixed

dot_deleted_template:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    test/a.js: |
      it("c",()=>{});
      for (const n of [1])
        it(`adds ${n} items`,()=>{null.x});
  edit:
    test/a.js: |
      it("c",()=>{});
  expect: not fixed
