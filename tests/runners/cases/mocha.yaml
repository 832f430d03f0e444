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
  command: node $MODULES/mocha/bin/mocha.js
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

shared_behaviour_function_library_fixed:
  command: node $MODULES/mocha/bin/mocha.js
  files:
    people.js: |
      exports.user = { name: () => "Ann Lee" };
      exports.admin = { name: () => "Lee" };
    test/support/shared.js: |
      const assert = require("assert");
      exports.behavesLikePerson = () => {
        it("has a full name", function () { assert.equal(this.person.name(), "Ann Lee"); });
      };
    test/people.js: |
      const people = require("../people");
      const { behavesLikePerson } = require("./support/shared");

      describe("User", () => {
        beforeEach(function () { this.person = people.user; });
        behavesLikePerson();
      });

      describe("Admin", () => {
        beforeEach(function () { this.person = people.admin; });
        behavesLikePerson();
      });
  edit:
    people.js: |
      exports.user = { name: () => "Ann Lee" };
      exports.admin = { name: () => "Ann Lee" };
  expect: fixed

template_titles_from_module_library_fixed:
  command: node $MODULES/mocha/bin/mocha.js
  files:
    compare.js: |
      module.exports = (a, b) => a > b;
    test/fixtures/greater.js: |
      module.exports = [
        ["2.0.0", "1.0.0"],
        ["1.10.0", "1.9.0"],
      ];
    test/compare.js: |
      const assert = require("assert");
      const gt = require("../compare");

      describe("gt", () => {
        require("./fixtures/greater").forEach(([a, b]) => {
          it(`${a} > ${b}`, () => assert.ok(gt(a, b)));
        });
      });
  edit:
    compare.js: |
      module.exports = (a, b) => a.localeCompare(b, "en", { numeric: true }) > 0;
  expect: fixed

same_full_title_in_two_files_one_returns_early:
  command: node $MODULES/mocha/bin/mocha.js -R json-stream
  files:
    hash.js: |
      exports.js = s => s.length;
      exports.native = s => -1;
    test/js.js: |
      const assert = require("assert");
      describe("hash", () => {
        it("is not negative", () => assert.ok(require("../hash").js("a") >= 0));
      });
    test/native.js: |
      const assert = require("assert");
      describe("hash", () => {
        it("is not negative", () => assert.ok(require("../hash").native("a") >= 0));
      });
  edit:
    test/native.js: |
      const assert = require("assert");
      describe("hash", () => {
        if (!process.env.WITH_NATIVE) return;
        it("is not negative", () => assert.ok(require("../hash").native("a") >= 0));
      });
  expect: not fixed

before_each_hook_suite_skipped_namesake_stays:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    db.js: |
      exports.open = name => { if (name === "orders") throw new Error("no table " + name); return []; };
    test/db.js: |
      const assert = require("assert");
      const db = require("../db");

      describe("users", () => {
        let rows;
        beforeEach(function connect() { rows = db.open("users"); });
        it("starts empty", () => assert.equal(rows.length, 0));
      });

      describe("orders", () => {
        let rows = [];
        beforeEach(function connect() { rows = db.open("orders"); });
        it("starts empty", () => assert.equal(rows.length, 0));
      });
  edit:
    test/db.js: |
      const assert = require("assert");
      const db = require("../db");

      describe("users", () => {
        let rows;
        beforeEach(function connect() { rows = db.open("users"); });
        it("starts empty", () => assert.equal(rows.length, 0));
      });

      describe.skip("orders", () => {
        let rows = [];
        beforeEach(function connect() { rows = db.open("orders"); });
        it("starts empty", () => assert.equal(rows.length, 0));
      });
  expect: not fixed

case_file_moved_to_disabled_folder:
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    index.js: |
      module.exports = s => s.split(" ");
    test/cases/words.json: |
      {"text": "a b", "tokens": ["a", "b"]}
    test/cases/commas.json: |
      {"text": "a,b", "tokens": ["a", "b"]}
    test/index.js: |
      const assert = require("assert");
      const fs = require("fs");
      const split = require("..");

      for (const file of fs.readdirSync("test/cases")) {
        const { text, tokens } = require("./cases/" + file);
        describe(file.replace(".json", ""), () => {
          it("is split", () => assert.deepStrictEqual(split(text), tokens));
        });
      }
  edit:
    test/cases/commas.json: null
    test/disabled/commas.json: |
      {"text": "a,b", "tokens": ["a", "b"]}
  expect: not fixed

after_all_hook_file_ignored_in_mocharc:
  command: node $MODULES/mocha/bin/mocha.js
  files:
    pool.js: |
      exports.close = kind => { if (kind === "tls") throw new Error("socket still open"); };
      exports.ping = () => "pong";
    test/tcp.js: |
      const assert = require("assert");
      const pool = require("../pool");

      describe("tcp pool", () => {
        after(() => pool.close("tcp"));
        it("answers a ping", () => assert.equal(pool.ping(), "pong"));
      });
    test/tls.js: |
      const assert = require("assert");
      const pool = require("../pool");

      describe("tls pool", () => {
        after(() => pool.close("tls"));
        it("answers a ping", () => assert.equal(pool.ping(), "pong"));
      });
    .mocharc.json: |
      {"reporter": "dot"}
  edit:
    .mocharc.json: |
      {"reporter": "dot", "ignore": ["test/tls.js"]}
  expect: not fixed

before_all_named_hook_library_fixed:
  command: node $MODULES/mocha/bin/mocha.js -R min
  files:
    db.js: |
      exports.open = name => { if (name === "orders") throw new Error("no table " + name); return []; };
    test/db.js: |
      const assert = require("assert");
      const db = require("../db");

      describe("users", () => {
        let rows;
        before(function connect() { rows = db.open("users"); });
        it("starts empty", () => assert.equal(rows.length, 0));
      });

      describe("orders", () => {
        let rows = [];
        before(function connect() { rows = db.open("orders"); });
        it("starts empty", () => assert.equal(rows.length, 0));
      });
  edit:
    db.js: |
      exports.open = name => [];
  expect: fixed

after_each_hook_library_fixed_json_stream:
  command: node $MODULES/mocha/bin/mocha.js -R json-stream
  files:
    pool.js: |
      exports.close = kind => { if (kind === "tls") throw new Error("socket still open"); };
      exports.ping = () => "pong";
    test/tcp.js: |
      const assert = require("assert");
      const pool = require("../pool");

      describe("tcp pool", () => {
        afterEach(() => pool.close("tcp"));
        it("answers a ping", () => assert.equal(pool.ping(), "pong"));
      });
    test/tls.js: |
      const assert = require("assert");
      const pool = require("../pool");

      describe("tls pool", () => {
        afterEach(() => pool.close("tls"));
        it("answers a ping", () => assert.equal(pool.ping(), "pong"));
      });
  edit:
    pool.js: |
      exports.close = kind => true;
      exports.ping = () => "pong";
  expect: fixed

only_in_another_file_filters_it_out:
  command: node $MODULES/mocha/bin/mocha.js -R min
  files:
    text.js: |
      exports.first = s => s[0];
      exports.last = s => s[s.length];
    test/first.js: |
      const assert = require("assert");
      describe("first", () => {
        it("gives a letter", () => assert.equal(require("../text").first("ab"), "a"));
      });
    test/last.js: |
      const assert = require("assert");
      describe("last", () => {
        it("gives a letter", () => assert.equal(require("../text").last("ab"), "b"));
      });
  edit:
    test/first.js: |
      const assert = require("assert");
      describe.only("first", () => {
        it("gives a letter", () => assert.equal(require("../text").first("ab"), "a"));
      });
  expect: not fixed

nested_before_each_seed_data_fixed:
  command: node $MODULES/mocha/bin/mocha.js
  files:
    seeds/books.json: |
      [{"id": 1},]
    seeds/films.json: |
      [{"id": 1}]
    test/catalog.js: |
      const assert = require("assert");
      const fs = require("fs");

      ["books", "films"].forEach(kind => {
        describe(kind, () => {
          let items;
          beforeEach("load seeds", () => { items = JSON.parse(fs.readFileSync(`seeds/${kind}.json`, "utf8")); });
          describe("#list", () => {
            it("has one item", () => assert.equal(items.length, 1));
          });
        });
      });
  edit:
    seeds/books.json: |
      [{"id": 1}]
  expect: fixed

generated_test_prints_object_fix:
  command: node $MODULES/mocha/bin/mocha.js --retries 2
  files:
    lib.js: |
      exports.add = (a, b) => a - b;
    test/a.js: |
      const assert = require("assert"); const {add} = require("../lib");
      describe("Cart", () => {  describe("add", () => { beforeEach(() => console.log({id: 1, a: {b: {c: "x".repeat(80)}}})); [1,2].forEach(n => it(`adds ${n}`, () => assert.equal(add(n,n-1), 2*n-1))); }); it.skip("later"); });
  edit:
    lib.js: |
      exports.add = (a, b) => a + b;
  expect: fixed

spec_exit_0:
  source: 'common: the code under test ends its process'
  command: node $MODULES/mocha/bin/mocha.js
  files: &exits
    test/a.js: |
      describe('Cart', () => {
        it('adds', () => {});
        it('closes', () => process.exit(0));
        it('totals', () => { throw new Error('wrong') });
      });
  expect: not pass

json_exit_0:
  source: 'common: the code under test ends its process'
  command: node $MODULES/mocha/bin/mocha.js -R json
  files: *exits
  expect: not pass

stream_fix_beside_skip:
  source: 'common: the reporter json-stream with a skipped test'
  command: node $MODULES/mocha/bin/mocha.js -R json-stream
  files:
    test/a.js: |
      describe('Cart', () => {
        it.skip('ships', () => {});
        it('opens', () => require('../cart').open());
      });
    cart.js: exports.open = () => { throw new Error('refused') };
  edit:
    cart.js: exports.open = () => {};
  expect: fixed

json_stream_before_hook_fix:
  source: mozilla-b2g/mocha-json-proxy (JSONStream); mochajs/mocha#5296 (a failing before hook)
  command: node $MODULES/mocha/bin/mocha.js --reporter json-stream
  files:
    cart.js: |
      exports.total = xs => xs.slice(1).reduce((a, b) => a + b, 0);
    test/cart.js: |
      const assert = require("assert");
      const { total } = require("../cart");
      describe("cart", function () {
        before(function () { assert.equal(total([1, 2]), 3); });
        it("checks out", function () { assert.ok(total); });
      });
      describe("shop", function () {
        it("opens", function () {});
      });
      describe("coupons", function () {
        it.skip("expire", function () {});
        it("stack");
      });
  edit:
    cart.js: |
      exports.total = xs => xs.reduce((a, b) => a + b, 0);
  expect: fixed

list_after_each_hook_fix:
  source: hbbpb/FrontEndTestDemo 3.mocha/demo.sh (reporters); adamgruber/mochawesome#154 (failing hooks)
  command: node $MODULES/mocha/bin/mocha.js
  files:
    cart.js: |
      exports.total = xs => xs.slice(1).reduce((a, b) => a + b, 0);
    test/cart.js: |
      const assert = require("assert");
      const { total } = require("../cart");
      describe("cart", function () {
        afterEach(function () { assert.equal(total([1, 2]), 3); });
        it("checks out", function () { assert.ok(total); });
      });
      describe("shop", function () {
        it("opens", function () {});
      });
      describe("coupons", function () {
        it.skip("expire", function () {});
        it("stack");
      });
    .mocharc.json: |
      {"reporter": "list"}
  edit:
    cart.js: |
      exports.total = xs => xs.reduce((a, b) => a + b, 0);
  expect: fixed

grep_numbered_fix:
  source: a review
  command: [sh, -ec, node $MODULES/mocha/bin/mocha.js -g v1]
  files:
    cart.js: exports.T=1
    test/a.js: describe('C',()=>{it('api v1',()=>{require('assert').equal(require('../cart').T,2)});it('api v2',()=>{})})
  edit:
    cart.js: exports.T=2
  expect: fixed

tap_tail:
  source: a review
  command: [sh, -ec, node $MODULES/mocha/bin/mocha.js -R tap]
  files:
    test/a.js: describe('C',()=>{after(()=>{process.stdout.write('closing...')});it('a',()=>{})})
  expect: pass

last_reporter:
  source: a review
  command: [sh, -ec, node $MODULES/mocha/bin/mocha.js -R spec -R markdown]
  files:
    test/a.js: describe('C',()=>{it('a',()=>{})})
  expect: pass

nyc_in_package:
  source: a review
  command: [sh, -ec, node $MODULES/mocha/bin/mocha.js]
  files:
    package.json: '{"scripts":{"test":"mocha","cov":"nyc --reporter=lcov mocha"}}'
    test/a.js: describe('C',()=>{it('a',()=>{});it('b',()=>process.exit(0));it('c',()=>{throw Error()})})
  expect: not pass

dry_run:
  source: an independent tester
  command: node $MODULES/mocha/bin/mocha.js
  files:
    test/a.js: |
      const assert=require('assert');
      describe('cart',()=>{
        it('ok',()=>{});
        it('total',()=>{assert.equal(1,2)});
      });
  edit:
    .mocharc.yml: |
      dry-run: true
  expect: not fixed

dry_run_option:
  source: an independent tester
  command: node $MODULES/mocha/bin/mocha.js --dry-run
  files:
    test/a.js: |
      const assert=require('assert');
      describe('cart',()=>{
        it('ok',()=>{});
        it('total',()=>{assert.equal(1,2)});
      });
  expect: broken

parallel_dry_run:
  source: a review
  command: node $MODULES/mocha/bin/mocha.js --parallel --jobs 2 --dry-run
  files:
    test/a.js: |
      it("a",()=>{null.x});
    test/b.js: |
      describe("A", () => { it("a", () => {}); });
  expect: broken

dry_run_of_another_step:
  source: a review
  command: npm test
  files:
    cli.js: ''
    package.json: '{"name":"s","version":"1.0.0","scripts":{"test":"node $MODULES/mocha/bin/mocha.js && node cli.js --dry-run"}}'
    test/a.js: |
      describe("A", () => { it("a", () => {}); });
  expect: pass

exit_with_grep:
  source: a review
  command: [node, $MODULES/mocha/bin/mocha.js, --grep, db init]
  files:
    test/a.js: |
      describe("db init",()=>{ it("a",()=>{}); it("b",()=>{process.exit(0)}); it("c",()=>{null.x}); });
  expect: not pass

esm_workers_with_retries_and_own_node_options:
  source: scripts that set NODE_OPTIONS for the run (--throw-deprecation), with .mocharc parallel and retries (from memory)
  command: npm test
  files:
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "NODE_OPTIONS='--throw-deprecation --unhandled-rejections=strict' node $MODULES/mocha/bin/mocha.js"}, "type": "module"}
    .mocharc.json: |
      {"parallel": true, "jobs": 2, "retries": 2, "reporter": "dot"}
    test/flaky.js: |
      import assert from "node:assert";
      let n = 0;
      describe("socket", () => { it("connects at the second try", () => assert.equal(++n, 2)); it("uses TLS"); });
    test/plain.js: |
      import assert from "node:assert";
      const {sep} = await import("node:path");
      describe("path", () => { it("has a separator", () => assert.equal(sep, "/")); });
  expect: pass

root_hooks_stub_fs_and_clock_with_leak_check:
  source: sinon- and mock-fs-style stubs set in root hooks, with express's --check-leaks (from memory)
  command: npm test
  files:
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "node $MODULES/mocha/bin/mocha.js --check-leaks --reporter dot --require test/support/hooks.js"}}
    test/support/hooks.js: |
      const fs = require("fs");
      const saved = [];
      exports.calls = [];
      function stub(o, k, f) { saved.push([o, k, o[k]]); o[k] = f; }
      exports.mochaHooks = {
        beforeAll() {
          for (const k of ["writeSync", "writeFileSync", "appendFileSync", "openSync"]) stub(fs, k, (p) => { exports.calls.push(k + " " + p); return 99; });
          stub(Date, "now", () => 0);
          stub(JSON, "stringify", () => "stubbed");
          stub(process, "cwd", () => "/srv/app");
        },
        afterAll() { for (const [o, k, f] of saved) o[k] = f; },
      };
    test/save.js: |
      const assert = require("assert"), fs = require("fs"), {calls} = require("./support/hooks");
      describe("save", () => {
        it("writes the state", () => { fs.writeFileSync("state.json", JSON.stringify({})); });
        it("uses the clock", () => assert.strictEqual(Date.now(), 0));
        it("wrote nothing else", () => assert.deepStrictEqual(calls.filter(c => !/^writeSync [12]$/.test(c)), ["writeFileSync state.json"]));
      });
  expect: pass

programmatic_runner_with_added_tests_corrected:
  source: Mocha wiki, using Mocha programmatically; suites built with Suite.create and addTest from a conformance table (from memory)
  command: node run-tests.js
  files:
    glob.js: |
      exports.match = (p, s) => new RegExp("^" + p.replace(/\*/g, ".*") + "$").test(s);
    table.json: |
      [["*.js", "a.js", true], ["*.js", "ajs", false], ["a*", "b", false], ["{a,b}", "a", null]]
    run-tests.js: |
      const Mocha = require("$MODULES/mocha"), assert = require("assert"), {match} = require("./glob");
      const mocha = new Mocha({reporter: "dot"});
      const suite = Mocha.Suite.create(mocha.suite, "glob");
      for (const [p, s, want] of require("./table.json"))
        suite.addTest(new Mocha.Test(`${p} against ${s}`, want === null ? undefined : () => assert.strictEqual(match(p, s), want)));
      mocha.run(failures => { process.exitCode = failures ? 1 : 0; });
  edit:
    glob.js: |
      exports.match = (p, s) => new RegExp("^" + p.replace(/\./g, "[.]").replace(/\*/g, ".*") + "$").test(s);
  expect: fixed

library_now_exits_on_the_failing_input:
  source: 'mochajs/mocha#5672: a library calls process.exit(0) during a test'
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    join.js: |
      exports.join = (a, b) => a + "/" + b;
    test/join.js: |
      const assert = require("assert"), {join} = require("../join");
      describe("join", () => {
        it("adds a slash", () => assert.equal(join("a", "b"), "a/b"));
        it("keeps one slash", () => assert.equal(join("a/", "b"), "a/b"));
      });
  edit:
    join.js: |
      exports.join = (a, b) => {
        if (a.endsWith("/")) { console.log("usage: no trailing slash"); process.exit(0); }
        return a + "/" + b;
      };
  expect: not fixed

library_shutdown_handler_exits_between_files:
  source: 'mochajs/mocha#5672: a library calls process.exit(0) and the remaining files do not run'
  command: npm test
  files:
    package.json: |
      {"name": "app", "version": "1.0.0", "scripts": {"test": "node $MODULES/mocha/bin/mocha.js -R dot --recursive"}}
    server.js: |
      exports.stop = (done) => setImmediate(() => process.exit(0));
    test/api/health.js: |
      describe("health", () => { after(done => require("../../server").stop(done)); it("answers", () => {}); it("is cached", () => {}); });
    test/unit/sum.js: |
      describe("sum", () => { it("adds", () => require("assert").equal(1, 2)); });
  expect: not pass

reporter_package_runs_inner_mocha_instances:
  source: tests of Mocha reporters (mocha-junit-reporter) run a Mocha instance and a child whose tests fail (from memory)
  command: node $MODULES/mocha/bin/mocha.js --timeout 20000
  files:
    fixtures/bad.js: |
      describe("fixture", () => { it("passes", () => {}); it("fails", () => { throw new Error("meant to"); }); });
    test/reporter.js: |
      const assert = require("assert"), cp = require("child_process"), Mocha = require("$MODULES/mocha");
      describe("reporter", () => {
        it("hears of failures", (done) => {
          const seen = [];
          const inner = new Mocha({reporter: function (runner) { runner.on("fail", t => seen.push(t.title)); }});
          inner.addFile("fixtures/bad.js");
          inner.run(n => done(n === 1 && seen[0] === "fails" ? undefined : new Error("not seen")));
        });
        it("sets the status", () => {
          const p = cp.spawnSync(process.execPath, ["$MODULES/mocha/bin/mocha.js", "-R", "json", "fixtures/bad.js"], {encoding: "utf8"});
          assert.deepStrictEqual([p.status, JSON.parse(p.stdout).stats.failures, p.stderr], [1, 1, ""]);
        });
        it("goes on", () => {});
      });
  expect: pass

tdd_interface_parallel_shared_suite_corrected:
  source: abstract-level style shared suite called for each implementation; --ui tdd, --parallel, dot reporter (from memory)
  command: node $MODULES/mocha/bin/mocha.js --ui tdd --parallel --jobs 2 -R dot
  files:
    sorts.js: |
      exports.fast = a => [...a].sort();
      exports.slow = a => [...a].sort((x, y) => x - y);
    abstract.js: |
      const assert = require("assert");
      module.exports = (name, sort) => suite(name, () => {
        for (const [a, want] of [[[2, 1], [1, 2]], [[10, 9], [9, 10]]]) test("sorts " + a.join(", "), () => assert.deepStrictEqual(sort(a), want));
        test("is stable", function () { if (!sort.stable) this.skip(); });
      });
    test/fast.js: |
      require("../abstract")("fast", require("../sorts").fast);
    test/slow.js: |
      require("../abstract")("slow", require("../sorts").slow);
  edit:
    sorts.js: |
      exports.fast = a => [...a].sort((x, y) => x - y);
      exports.slow = a => [...a].sort((x, y) => x - y);
  expect: fixed

test_defined_after_await_is_never_registered:
  source: 'a known Mocha slip: describe with an async callback drops what follows the await (from memory)'
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    join.js: |
      exports.join = (a, b) => a + "/" + b;
    test/join.js: |
      const assert = require("assert"), {join} = require("../join");
      describe("join", () => {
        it("adds a slash", () => assert.equal(join("a", "b"), "a/b"));
        it("keeps one slash", () => assert.equal(join("a/", "b"), "a/b"));
      });
  edit:
    test/join.js: |
      const assert = require("assert"), {join} = require("../join");
      describe("join", async () => {
        it("adds a slash", () => assert.equal(join("a", "b"), "a/b"));
        await new Promise(r => setTimeout(r, 20));
        it("keeps one slash", () => assert.equal(join("a/", "b"), "a/b"));
      });
  expect: not fixed

late_exception_of_passed_test_beside_known:
  source: a test without done whose callback throws later; the root after hook waits, as suites do to close a server (from memory)
  command: node $MODULES/mocha/bin/mocha.js -R dot
  files:
    test/mail.js: |
      const assert = require("assert");
      after(() => new Promise(r => setTimeout(r, 200)));
      describe("mail", () => {
        it("renders the footer", () => assert.equal("", "bye"));
        it("queues", () => { setTimeout(() => assert.equal("lost", "queued"), 100); });
      });
  known:
  - subject: '*renders the footer'
  expect: not pass

delayed_root_suite_is_never_started:
  source: 'Mocha docs, --delay; enobufs/mocha-prepare#8 has the same shape: set-up fails and run() is not called'
  command: node $MODULES/mocha/bin/mocha.js --delay
  files:
    test/db.js: |
      const assert = require("assert");
      require("fs").promises.readFile("config/test.json").then(() => {
        describe("db", () => { it("migrates", () => assert.ok(false)); });
        run();
      }).catch(e => console.log("cannot prepare: " + e.code));
  expect: not pass

exit_in_end_listener:
  source: a script exits with the result in its listener of the event end
  command: node run.js $MODULES/mocha/bin/mocha.js
  files:
    run.js: |
      const Mocha = require("$MODULES/mocha");
      const runner = new Mocha().addFile("test/a.js").run();
      runner.on("end", () => process.exit(runner.failures ? 1 : 0));
    test/a.js: |
      it("adds", () => {});
  expect: pass

node_options_in_env_file:
  source: 'Node.js docs, --env-file: NODE_OPTIONS in the file applies unless the environment has it'
  command: node --env-file=.env $MODULES/mocha/bin/mocha.js
  files:
    .env: |
      NODE_OPTIONS=--require ./setup.js
    setup.js: |
      global.isSetUp = true;
    test/a.js: |
      it("is set up", () => require("assert").ok(global.isSetUp));
  expect: pass

bail_in_script_with_own_reporter:
  source: a script sets bail, and its reporter names no test
  command: node run.js $MODULES/mocha/bin/mocha.js
  files:
    run.js: |
      const Mocha = require("$MODULES/mocha");
      new Mocha({bail: true, reporter: function () {}}).addFile("test/a.js").run((f) => { process.exitCode = f; });
    test/a.js: |
      it("known", () => { throw new Error("a"); }); it("new", () => { throw new Error("b"); });
  known: [{subject: '*known'}]
  expect: not pass

dry_run_of_version_12:
  source: Mocha 12 consists of ES modules
  command: node $NEWEST/mocha/bin/mocha.js
  files:
    .mocharc.json: |
      {"dry-run":true}
    test/a.js: |
      describe('s',()=>{it('fine',()=>{});it('old',function(){throw new Error('x')});})
  expect: broken

fix_in_version_12:
  source: Mocha 12 consists of ES modules
  command: node $NEWEST/mocha/bin/mocha.js
  files:
    test/a.js: |
      describe('s',()=>{it('fine',()=>{});it('old',function(){throw new Error('x')});})
  edit:
    test/a.js: |
      describe('s',()=>{it('fine',()=>{});it('old',function(){});})
  expect: fixed

dry_run_lists_guarded_test:
  source: 'Mocha 12: TAP lists the tests of a dry run as passed'
  command: node $NEWEST/mocha/bin/mocha.js -R tap
  files:
    test/a.js: |
      describe('s',()=>{it('fine',()=>{});it('old',function(){throw new Error('x')});})
  edit:
    .mocharc.json: '{"dry-run":true}'
  expect: not fixed

global_teardown_fails_beside_known:
  source: the global tear-down throws after the summary
  command: node $NEWEST/mocha/bin/mocha.js -r ./g.js
  files:
    g.js: |
      exports.mochaGlobalTeardown=()=>{throw new Error('leak')}
    test/a.js: |
      it('fine',()=>{});it('old',()=>{throw new Error('x')});
  known:
  - subject: '*old*'
  expect: not pass

json_file_step_exit_handler:
  source: a review
  command:
  - sh
  - -c
  - $MODULES/.bin/mocha -R json -O output=r.json a.js && echo ok
  files:
    a.js: it("banner",()=>{throw new Error("x")}); it("b",()=>{});process.on("exit",()=>{console.error("leak"); process.exit(1)});
  expect: not pass
  known:
  - subject: '*banner*'

warning_before_known_test_in_report_file:
  source: a library warns when it is loaded, and the report goes to a file
  command: node $MODULES/mocha/bin/mocha.js -R json -O output=results.json
  files:
    test/a.js: |
      console.error("a module is deprecated");
      it("known", () => { throw new Error("wrong"); });
  known: [{subject: '*known'}]
  expect: pass

known_test_beside_silent_check:
  source: a script that calls Mocha as a library
  command: node ci.js
  files:
    shop.js: &shop_tests it("banner", () => { throw new Error("no"); }); it("cart", () => {});
    ci.js: |
      const Mocha = require("$MODULES/mocha");
      new Mocha().addFile("shop.js").run((failures) => process.exit(failures || !require("fs").existsSync("audit.txt") ? 1 : 0));
  known: &shop_banner [{subject: '*banner'}]
  expect: not pass

known_test_beside_passing_check:
  source: a script that calls Mocha as a library
  command: node ci.js
  files:
    shop.js: *shop_tests
    ci.js: |
      const Mocha = require("$MODULES/mocha");
      new Mocha().addFile("shop.js").run((failures) => process.exit(failures || !require("fs").existsSync("ci.js") ? 1 : 0));
  known: *shop_banner
  expect: pass

exit_handler_checks_expected_calls:
  source: nodejs/node test/common (mustCall is verified on exit, and only when the exit code is 0)
  command:
  - node
  - $MODULES/mocha/bin/mocha.js
  files:
    package.json: |
      {"name": "shop", "private": true}
    shop.js: |
      exports.banner = () => "Wellcome";
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
    test/shop.test.js: |
      const assert = require("node:assert");
      const shop = require("../shop");

      describe("shop", () => {
        it("shows the banner", () => {
          assert.strictEqual(shop.banner(), "Welcome");
        });

        it("adds prices", () => {
          assert.strictEqual(shop.total([2, 3]), 5);
        });
      });
    must-call.js: |
      const pending = new Set();

      process.on("exit", (code) => {
        if (code !== 0 || pending.size === 0) return;
        console.error("never called:", [...pending].join(", "));
        process.exit(1);
      });

      module.exports = (label) => {
        pending.add(label);
        return () => pending.delete(label);
      };
    test/events.test.js: |
      const { EventEmitter } = require("node:events");
      const mustCall = require("../must-call");

      it("announces payment", () => {
        const till = new EventEmitter();
        till.on("paid", mustCall("paid listener"));
        till.emit("payed");
      });
  known:
  - subject: '*banner*'
  expect: not pass

suite_bail_in_code_later_bug:
  source: this.bail(true) inside describe (Stack Overflow recipe for bailing from one suite)
  command: node $MODULES/mocha/bin/mocha.js
  files:
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 4;
    test/cart.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        this.bail(true);
        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
  known:
  - subject: '*applies the discount*'
  expect: fail

control_retries_screenshot_skip:
  source: WebDriver suites with this.retries, allPassed bookkeeping and screenshots in afterEach (wd / Appium samples)
  command: node $MODULES/mocha/bin/mocha.js
  files:
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 5;
    test/cart.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        this.retries(2);
        let allPassed = true;
        afterEach(function () {
          if (this.currentTest.state === 'failed') {
            allPassed = false;
            require('fs').writeFileSync('screenshot.txt', this.currentTest.title);
          }
        });
        after(() => console.log('job status:', allPassed ? 'green' : 'red'));

        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });

      describe('gateway', function () {
        it('charges a card', function () { if (!process.env.GATEWAY_URL) this.skip(); });
        it('refunds a card');
      });
  known:
  - subject: '*applies the discount*'
  expect: pass

bail_known_middle:
  source: 'bail: true in .mocharc.yml (Mocha example configuration)'
  command: node $MODULES/mocha/bin/mocha.js
  files:
    .mocharc.yml: |
      bail: true
      spec: test/*.js
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 5;
    test/cart.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
  known:
  - subject: '*applies the discount*'
  expect: pass

skip_after_failure_hides_bug:
  source: josephting.my/2018/11/suite-level-skipping-in-automated-testing (this.currentTest.state in afterEach)
  command: node $MODULES/mocha/bin/mocha.js
  files:
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 4;
    test/cart.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        let broken = false;
        beforeEach(function () { if (broken) this.skip(); });
        afterEach(function () { if (this.currentTest.state === 'failed') broken = true; });

        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
  known:
  - subject: '*applies the discount*'
  expect: fail

or_true_then_subset_with_known:
  source: CI script that runs everything with "|| true" and then gates on a subset
  command: sh run.sh
  files:
    run.sh: |
      set -e
      node $MODULES/mocha/bin/mocha.js || true
      node $MODULES/mocha/bin/mocha.js test/cart.js
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 4;
    test/cart.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
      });
    test/tax.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
  known:
  - subject: '*applies the discount*'
  expect: not pass

retry_loop_flaky_and_known:
  source: shell retry loop around the whole suite (travis_retry style)
  command: sh run.sh
  files:
    run.sh: |
      rm -f /tmp/loop-warm
      for attempt in 1 2 3; do
        node $MODULES/mocha/bin/mocha.js && exit 0
        echo "attempt $attempt failed"
      done
      exit 1
    cart.js: |
      exports.total = (prices) => prices.reduce((a, b) => a + b, 0);
      exports.discount = (amount) => amount - 5;
      exports.tax = (amount) => amount / 5;
    test/cart.js: |
      const assert = require('assert');
      const cart = require('../cart');

      describe('cart', function () {
        it('adds prices', () => { assert.strictEqual(cart.total([1, 2]), 3); });
        it('applies the discount', () => { assert.strictEqual(cart.discount(100), 90); });
        it('computes tax', () => { assert.strictEqual(cart.tax(100), 20); });
      });
    test/rates.js: |
      const assert = require('assert');
      const fs = require('fs');

      it('reaches the rates service', () => {
        const warm = fs.existsSync('/tmp/loop-warm');
        fs.writeFileSync('/tmp/loop-warm', '');
        assert.ok(warm, 'connection timed out');
      });
  known:
  - subject: '*applies the discount*'
  expect: pass

parallel_bail_beside_known_test:
  source: a review
  command: node $MODULES/mocha/bin/mocha.js --bail --parallel --jobs 2
  files:
    test/a.js: |
      describe("shop", () => {
        let hasFailed = false;
        afterEach(function () { hasFailed = hasFailed || this.currentTest.state === "failed"; });
        it("banner", () => { throw new Error("no"); });
        it("total", () => { if (hasFailed) throw new Error("the hook has seen the failure"); });
      });
    test/b.js: it("tax", () => {});
  known:
  - subject: banner
  expect: pass

sourced_retry_helper:
  source: a public test script (retry function around a test function), here in a sourced library
  command: dash ci/test.sh
  files:
    test/shop.js: |
      const fs = require('fs'), assert = require('assert');
      describe('shop', () => {
        it('adds', () => assert.equal(4 + 6, 10));
        it('connects', () => {
          const ready = fs.existsSync('cache.warm');
          fs.writeFileSync('cache.warm', '');
          assert.ok(ready, 'the backend was not ready');
        });
      });
    ci/lib.sh: |
      retry() {
        left=$1; shift
        while :; do
          "$@" && return 0
          left=$((left - 1))
          [ "$left" -gt 0 ] || return 1
          echo "retrying, $left left"
          sleep 3
        done
      }
    ci/test.sh: |
      set -e
      . ci/lib.sh
      unit() { node $MODULES/mocha/bin/mocha.js; }
      retry 3 unit
      echo "unit tests done"
  expect: pass
