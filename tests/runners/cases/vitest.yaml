verbose_gha_junit:
  source: 'mharj/tachyon-drive vite.config.ts: reporters verbose, github-actions, junit'
  command: node $MODULES/vitest/vitest.mjs run
  files:
    vitest.config.mjs: |
      export default {test: {reporters: ["verbose", "github-actions", "junit"], outputFile: {junit: "./test-results.xml"}, retry: 2}};
    test/a.test.js: |
      import {describe, it, test, expect} from "vitest";
      describe("Cart", () => { it("shows the banner", () => { expect.soft(1).toBe(2); expect.soft("a").toBe("b"); }); it("adds", () => {}); });
  known: [{subject: '*shows the banner'}]
  expect: pass

unhandled_junit:
  source: Linkurious/ogma-annotations-control vitest.config.mts (forks, default + junit); an unhandled rejection beside
    the known failure
  command: node $MODULES/vitest/vitest.mjs run
  files:
    vitest.config.mjs: |
      export default {test: {pool: "forks", reporters: ["default", "junit"], outputFile: "reports/junit.xml"}};
    a.test.js: |
      import {describe, it, test, expect} from "vitest";
      test("shows the banner", () => { expect(1).toBe(2); });
      test("saves", async () => { Promise.reject(new Error("write failed")); await new Promise(r => setTimeout(r, 50)); });
  known: [{subject: '*shows the banner'}]
  expect: not pass

tap_console:
  source: 'Vitest guide, reporters: tap-flat; names contain a hash sign and "not ok"'
  command: node $MODULES/vitest/vitest.mjs run --reporter=tap-flat
  files:
    a.test.js: |
      import {describe, it, test, expect} from "vitest";
      describe("doctor", () => { it("lists problems #12", () => { console.log(" FAIL  config > missing key\n \u00d7 node version"); }); it.skip("windows", () => {}); it("not ok is shown", () => {}); });
  expect: pass

skipif_ci:
  source: 'Vitest API: it.skipIf(process.env.CI); another suite has the same test name'
  command: node $MODULES/vitest/vitest.mjs run --reporter=verbose
  files:
    a.test.js: |
      import {describe, it, test, expect} from "vitest";
      describe("postgres", () => {
       it("saves", () => { expect(1).toBe(2); });
       it("loads", () => {});
      });
      describe("memory", () => { it("saves", () => {}); });
  edit:
    a.test.js: |
      import {describe, it, test, expect} from "vitest";
      describe("postgres", () => {
       it.skipIf(process.env.CI)("saves", () => { expect(1).toBe(2); });
       it("loads", () => {});
      });
      describe("memory", () => { it("saves", () => {}); });
  expect: not fixed

hanging_process:
  source: dfinity/nns-dapp#3501 (reporters default and hanging-process), --no-file-parallelism from stuinfla/ruvnet-brain#145
  command: node $MODULES/vitest/vitest.mjs run --no-file-parallelism
  files:
    vitest.config.mjs: |
      export default {test: {reporters: ["default", "hanging-process"], testTimeout: 0}};
    a.test.js: "import {describe, it, test, expect} from \"vitest\";\n// padding padding padding padding padding padding\
      \ padding padding padding padding padding padding padding padding padding padding padding padding padding padding\
      \ \ntest(\"logs\", () => { console.error(\"Error: request failed\"); });\n"
    b.test.js: |
      import {describe, it, test, expect} from "vitest";
      test("shuts down", () => new Promise(r => setTimeout(r, 999000)));
  known: [{cause: timeout}]
  expect: not fail

dot_hang:
  source: 'vitest-dev/vitest#3932: reporters ["dot"] in CI; the larger file runs and fails first'
  command: node $MODULES/vitest/vitest.mjs run --no-file-parallelism
  files:
    vitest.config.mjs: |
      export default {test: {reporters: ["dot"], testTimeout: 0}};
    a.test.js: "import {describe, it, test, expect} from \"vitest\";\n// padding padding padding padding padding padding\
      \ padding padding padding padding padding padding padding padding padding padding padding padding padding padding\
      \ \ntest(\"adds\", () => { expect(1).toBe(2); });\n"
    b.test.js: |
      import {describe, it, test, expect} from "vitest";
      test("shuts down", () => new Promise(r => setTimeout(r, 999000)));
  known: [{cause: timeout}]
  expect: not pass

retry_junit:
  source: 'a5c-ai/a5c issue 333: retry 2 in CI with --reporter=junit --outputFile=junit.xml'
  command: node $MODULES/vitest/vitest.mjs run --retry=2 --reporter=default --reporter=junit --outputFile=junit.xml
  files:
    a.test.js: |
      import {describe, it, test, expect} from "vitest";
      let n = 0;
      test("is flaky", () => { expect(++n).toBe(2); });
      test.fails("old bug", () => { expect(1).toBe(2); });
      test.todo("later");
  expect: pass

npm_ts_fix:
  source: 'the usual package.json: "test": "vitest run"'
  command: npm test
  files:
    package.json: '{"name": "shop", "version": "1.0.0", "scripts": {"test": "node $MODULES/vitest/vitest.mjs run"}, "type":
      "module"}'
    lib.ts: |
      export const add = (a: number, b: number) => a - b;
    a.test.ts: |
      import {describe, it, test, expect} from "vitest";
      import {add} from "./lib";
      describe("math", () => { it("adds > 0", () => { expect(add(1, 2)).toBe(3); }); it("zero", () => {}); });
  edit:
    lib.ts: |
      export const add = (a: number, b: number) => a + b;
  expect: fixed

failure_and_hang_in_one_file:
  command: node $MODULES/vitest/vitest.mjs run --globals
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});it("h",()=>new Promise(r=>setTimeout(r,999000)),2000000);
  known: [{cause: timeout}]
  expect: not pass

threads_failure_and_hang:
  command: node $MODULES/vitest/vitest.mjs run --globals --pool=threads
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});it("h",()=>new Promise(r=>setTimeout(r,999000)),2000000);
  known: [{cause: timeout}]
  expect: not pass

3_failure_and_hang_in_one_file:
  command: node $MODULES3/vitest/vitest.mjs run --globals
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});it("h",()=>new Promise(r=>setTimeout(r,999000)),2000000);
  known: [{cause: timeout}]
  expect: not pass

known_failure_then_script_hangs:
  command: [sh, -c, node $MODULES/vitest/vitest.mjs run --globals ; sleep 999]
  files:
    package.json: '{}'
    a.test.js: it("a",()=>{null.x});
  known: [{cause: timeout}, {subject: '*a'}]
  expect: pass

extended_test_fix:
  command: node $MODULES/vitest/vitest.mjs run --globals
  files:
    package.json: '{}'
    a.test.js: |
      import {test} from "vitest";
      const dbTest = test.extend({db: 1});
      dbTest("adds", ({db}) => {null.x});
  edit:
    a.test.js: |
      import {test} from "vitest";
      const dbTest = test.extend({db: 1});
      dbTest("adds", ({db}) => {});
  expect: fixed

shared_suite_module_library_fixed:
  command: node $MODULES/vitest/vitest.mjs run --globals --reporter=verbose
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0", "type": "module"}
    drivers.js: |
      export const map = () => ({ get: () => null });
      export const disk = () => ({ get: () => undefined });
    test/contract.js: |
      export function checkDriver(make) {
        it("gives null for a missing key", () => {
          expect(make().get("x")).toBe(null);
        });
      }
    test/map.test.js: |
      import { map } from "../drivers.js";
      import { checkDriver } from "./contract.js";

      describe("driver", () => checkDriver(map));
    test/disk.test.js: |
      import { disk } from "../drivers.js";
      import { checkDriver } from "./contract.js";

      describe("driver", () => checkDriver(disk));
  edit:
    drivers.js: |
      export const map = () => ({ get: () => null });
      export const disk = () => ({ get: () => null });
  expect: fixed

json_table_row_swapped_same_count:
  command: node $MODULES/vitest/vitest.mjs run --globals --reporter=dot
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0", "type": "module"}
    kebab.js: |
      export const kebab = s => s.replace(/([a-z])([A-Z])/g, "$1-$2").toLowerCase();
    cases.json: |
      [
        {"name": "camel case", "text": "fooBar", "want": "foo-bar"},
        {"name": "snake case", "text": "foo_bar", "want": "foo-bar"},
        {"name": "one word", "text": "foo", "want": "foo"}
      ]
    kebab.test.js: |
      import { kebab } from "./kebab.js";
      import cases from "./cases.json";

      describe("kebab", () => {
        it.each(cases)("converts $name", ({ text, want }) => {
          expect(kebab(text)).toBe(want);
        });
      });
  edit:
    cases.json: |
      [
        {"name": "camel case", "text": "fooBar", "want": "foo-bar"},
        {"name": "capitals", "text": "FOO", "want": "foo"},
        {"name": "one word", "text": "foo", "want": "foo"}
      ]
  expect: not fixed

in_source_test_function_fixed:
  command: node $MODULES/vitest/vitest.mjs run --globals
  files:
    package.json: |
      {"name": "shop", "version": "1.0.0", "type": "module"}
    vitest.config.js: |
      export default { test: { includeSource: ["src/*.js"] } };
    src/median.js: |
      export function median(xs) {
        return [...xs].sort()[xs.length >> 1];
      }

      if (import.meta.vitest) {
        it("takes the middle", () => { expect(median([3, 1, 2])).toBe(2); });
        it("sorts as numbers", () => { expect(median([10, 9, 8])).toBe(9); });
      }
  edit:
    src/median.js: |
      export function median(xs) {
        return [...xs].sort((a, b) => a - b)[xs.length >> 1];
      }

      if (import.meta.vitest) {
        it("takes the middle", () => { expect(median([3, 1, 2])).toBe(2); });
        it("sorts as numbers", () => { expect(median([10, 9, 8])).toBe(9); });
      }
  expect: fixed

test_fails:
  source: a review
  command: node $MODULES/vitest/vitest.mjs run --reporter=verbose
  files:
    a.test.js: |
      import {test, expect} from "vitest";
      test("adds", () => { expect(1).toBe(2); });
      test("b", () => {});
  edit:
    a.test.js: |
      import {test, expect} from "vitest";
      test.fails("adds", () => { expect(1).toBe(2); });
      test("b", () => {});
  expect: not fixed

known_in_two_projects:
  source: Veskel01/restkit vitest.workspace.ts (named inline projects over the same files), on 3.2 projects; the known test fails in both
  command: node $MODULES3/vitest/vitest.mjs run
  files:
    vitest.config.mjs: |
      export default {test: {projects: ["esm", "cjs"].map(name => ({test: {name, env: {FORMAT: name}}}))}};
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      describe("bundle", () => { it("has a source map", () => { expect(null).not.toBeNull(); }); it("has a format", () => { expect(process.env.FORMAT).toBeTruthy(); }); });
  known:
  - subject: '*has a source map'
  expect: pass

root_and_config_snapshot_fix:
  source: 'felipe-dr/dinamiques-web-next (test.root: src), with silent, default and junit from a Google LLC vitest.config; the failure is a snapshot
    in a test.extend fixture test'
  command: node $MODULES/vitest/vitest.mjs run --config config/unit.mjs
  files:
    config/unit.mjs: |
      export default {test: {root: "src", silent: true, pool: "threads", reporters: ["default", "junit"], outputFile: {junit: "junit.xml"}}};
    src/lib.js: |
      export const add = (a, b) => a - b;
    src/a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      const cart = test.extend({items: async ({}, use) => { await use([1, 2]); }});
      cart("totals", ({items}) => { expect(add(...items)).toMatchInlineSnapshot(`3`); });
      describe.skip("legacy", () => { test("totals", () => {}); });
  edit:
    src/lib.js: |
      export const add = (a, b) => a + b;
  expect: fixed

bail_stops_at_known:
  source: 'vitest-dev/vitest#1459 (bail): the known failure stops the run before a test that would fail'
  command: node $MODULES3/vitest/vitest.mjs run --bail=1
  files:
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test("shows the banner", () => { expect(1).toBe(2); });
      test("waits", () => new Promise(r => setTimeout(r, 300)));
      test("charges once", () => { expect(2).toBe(1); });
  known:
  - subject: '*shows the banner'
  expect: not pass

projects_one_without_tests:
  source: any-shape/nuxt-apex vitest.config.ts (test.projects) and notmedia/nestingjs (unit and e2e); one project is skipped and one has no files
  command: node $MODULES3/vitest/vitest.mjs run --passWithNoTests
  files:
    vitest.config.mjs: |
      export default {test: {projects: ["unit", "e2e", "bench"].map(name => ({test: {name, include: [`${name}/*.spec.js`]}}))}};
    unit/a.spec.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test("warns", () => { console.error("No test files found, exiting with code 1"); expect(1).toBe(1); });
    e2e/a.spec.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      describe.skipIf(!process.env.E2E_URL)("site", () => { test("opens", () => { expect.unreachable(); }); });
  expect: pass

json_default_table_fix:
  source: peichenhu/moon packages/tools/vitest.config.mjs (json and default, one outputFile); test.for from vitest-dev/eslint-plugin-vitest#823
  command: node $MODULES/vitest/vitest.mjs run
  files:
    vitest.config.mjs: |
      export default {test: {reporters: ["json", "default"], outputFile: "vitest.output.json"}};
    lib.js: |
      export const add = (a, b) => a - b;
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      describe(add, () => {
        test.for([{a: 1, b: 0, n: 1}, {a: 1, b: 2, n: 3}])("$a + $b -> $n", ({a, b, n}) => { expect(add(a, b)).toBe(n); });
        test.each([[0], [5]])("row %# keeps %i (100%%)", x => { expect(add(x, 0)).toBe(x); });
        test.todo("big integers");
      });
  edit:
    lib.js: |
      export const add = (a, b) => a + b;
  expect: fixed

workspace_packages_fix:
  source: 'dromara/newcar vitest.workspace.ts: packages/*; two packages have the same file name and title, and one of them is always skipped'
  command: node $MODULES/vitest/vitest.mjs run
  files:
    vitest.workspace.json: |
      ["packages/*"]
    packages/core/package.json: |
      {"name": "@shop/core", "type": "module"}
    packages/web/package.json: |
      {"name": "@shop/web", "type": "module"}
    packages/core/lib.js: |
      export const add = (a, b) => a - b;
    packages/core/index.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      test("works", () => { expect(add(1, 2)).toBe(3); });
    packages/web/index.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test.skip("works", () => {});
      test("loads", () => {});
  edit:
    packages/core/lib.js: |
      export const add = (a, b) => a + b;
  expect: fixed

before_all_fails_beside_known:
  source: 'stryker-mutator/stryker-js#5588: a suite fails in beforeAll and its tests are reported as skipped'
  command: node $MODULES/vitest/vitest.mjs run --reporter=json
  files:
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test("shows the banner", () => { expect(1).toBe(2); });
      describe("db", () => { beforeAll(() => { throw new Error("migration failed"); }); it("saves", () => {}); });
  known:
  - subject: '*shows the banner'
  expect: not pass

only_on_a_sibling:
  source: dfinity/icp-js-canisters#970 (a committed .only) with allowOnly from vitest-dev/vitest#1811, and hideSkippedTests
  command: node $MODULES3/vitest/vitest.mjs run --reporter=verbose --hideSkippedTests
  files:
    vitest.config.mjs: |
      export default {test: {allowOnly: true}};
    lib.js: |
      export const add = (a, b) => a - b;
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      describe("sum", () => { it("adds", () => { expect(add(1, 2)).toBe(3); }); });
      describe("identity", () => { it("adds", () => { expect(add(1, 0)).toBe(1); }); });
  edit:
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      describe("sum", () => { it("adds", () => { expect(add(1, 2)).toBe(3); }); });
      describe.only("identity", () => { it("adds", () => { expect(add(1, 0)).toBe(1); }); });
  expect: not fixed

global_teardown_fails_beside_known: &failing_teardown
  source: the global tear-down sets the exit code, and throws
  command: node $MODULES4/vitest/vitest.mjs run --globals
  files:
    a.test.js: |
      test('old',()=>{expect(1).toBe(2)});
      test('fine',()=>{});
    vitest.config.mjs: |
      export default {test:{globalSetup:'./g.mjs'}}
    g.mjs: |
      export function teardown(){process.exitCode=1;throw new Error('leak')}
  known:
  - subject: '*old*'
  expect: not pass

json_step_teardown:
  source: a review
  command:
  - sh
  - -c
  - $MODULES3/.bin/vitest run --globals --reporter=json --outputFile=r.json && echo ok
  files:
    vitest.config.mjs: export default {test:{globalSetup:"./g.mjs"}}
    g.mjs: export function teardown(){process.exitCode=1; console.error("3 connections leaked")}
    a.test.js: test("banner",()=>{expect(1).toBe(2)}); test("b",()=>{});
  expect: not pass
  known:
  - subject: '*banner*'

table_row_with_shared_title_deleted:
  source: 'vitest-dev/eslint-plugin-vitest#823 (identical titles in tables): all rows share one title, and the failing row is deleted'
  command: node $MODULES/vitest/vitest.mjs run --reporter=verbose
  files:
    lib.js: |
      export const add = (a, b) => a - b;
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      test.each([[1, 0, 1], [1, 2, 3], [2, 0, 2]])("adds the numbers", (a, b, n) => { expect(add(a, b)).toBe(n); });
  edit:
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      test.each([[1, 0, 1], [2, 0, 2]])("adds the numbers", (a, b, n) => { expect(add(a, b)).toBe(n); });
  expect: not fixed

rule_tester_globals_fix:
  source: 'ESLint RuleTester on Vitest: a helper declares tests whose titles are lines of code; globals and verbose
    as in vitest-dev/vitest#1811 and partykit/partykit'
  command: node $MODULES3/vitest/vitest.mjs run
  files:
    vitest.config.mjs: |
      export default {test: {globals: true, reporters: ["verbose"]}};
    lib.js: |
      export const count = s => 1;
    tester.js: |
      export const run = (name, fn, cases) => describe(name, () => { describe("valid", () => { for (const c of cases) it(c.code, () => { expect(fn(c.code)).toBe(c.lines); }); }); });
    rule.test.js: |
      import {run} from "./tester.js"; import {count} from "./lib.js";
      run("count-lines", count, [{code: "a > b", lines: 1}, {code: "\n  if (a > b) {\n    f([x]);\n  }", lines: 4}]);
  edit:
    lib.js: |
      export const count = s => s.split("\n").length;
  expect: fixed

excluded_in_failing_project:
  source: notmedia/nestingjs vitest.workspace.ts (inline projects); the file is excluded only from the project in which it failed
  command: node $MODULES/vitest/vitest.mjs run
  files:
    vitest.workspace.js: |
      export default [{test: {name: "modern", env: {MODE: "modern"}}}, {test: {name: "legacy", env: {MODE: "legacy"}}}];
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test("parses", () => { expect(process.env.MODE).toBe("modern"); });
    b.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test("loads", () => {});
  edit:
    vitest.workspace.js: |
      export default [{test: {name: "modern", env: {MODE: "modern"}}}, {test: {name: "legacy", env: {MODE: "legacy"}, exclude: ["a.test.js"]}}];
  expect: not fixed

name_filter_matches_nothing:
  source: 'Runfusion/Fusion#3241 ("silence is not success"): a filter matches nothing and the run exits with 0'
  command: node $MODULES3/vitest/vitest.mjs run -t @smoke --reporter=junit
  files:
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      describe("cart", () => { it("adds @fast", () => {}); it("pays @slow", () => {}); });
  expect: broken

teardown_exits_zero:
  source: 'jestjs/jest#7505 and #5422 (process.exit in the global teardown), in a Vitest globalSetup; compare vitest-dev/vitest#2363'
  command: node $MODULES/vitest/vitest.mjs run
  files:
    vitest.config.mjs: |
      export default {test: {globalSetup: ["./global.mjs"]}};
    global.mjs: |
      export function setup() {}
      export function teardown() { process.exit(0); }
    lib.js: |
      export const add = (a, b) => a - b;
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      test("zero", () => { expect(add(1, 0)).toBe(1); });
      test("adds", () => { expect(add(1, 2)).toBe(3); });
  expect: inconclusive

unisolated_dot_fix_beside_fails:
  source: scttcper/ts-trueskill vitest.config.ts (isolate and fileParallelism off); another test has always used test.fails (Vitest API)
  command: node $MODULES3/vitest/vitest.mjs run --reporter=dot
  files:
    vitest.config.mjs: |
      export default {test: {isolate: false, fileParallelism: false}};
    lib.js: |
      export const add = (a, b) => a - b;
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      describe.concurrent("sum", () => {
        it("adds", async ({expect}) => { expect(add(1, 2)).toBe(3); });
        it.fails("adds decimals exactly", async ({expect}) => { expect(add(0.1, 0.2)).toBe(0.3); });
        it("uses the GPU", ({skip}) => { skip("no GPU"); });
      });
    b.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      test("loads", () => {});
  edit:
    lib.js: |
      export const add = (a, b) => a + b;
  expect: fixed

in_source_fix:
  source: 'vitest-dev/vitest examples/in-source-test/vite.config.ts: includeSource; the fix is in the file that holds the test'
  command: node $MODULES3/vitest/vitest.mjs run
  files:
    vite.config.mts: |
      export default {test: {includeSource: ["src/**/*.{js,ts}"]}, define: {"import.meta.vitest": "undefined"}};
    src/sum.ts: |
      export const add = (a: number, b: number): number => a - b;
      if (import.meta.vitest) {
        const {it, expect} = import.meta.vitest;
        it("adds", () => { expect(add(1, 2)).toBe(3); });
        it.todo("subtracts");
      }
  edit:
    src/sum.ts: |
      // Sums two numbers.
      export const add = (a: number, b: number): number => a + b;
      if (import.meta.vitest) {
        const {it, expect} = import.meta.vitest;
        it("adds", () => { expect(add(1, 2)).toBe(3); });
        it.todo("subtracts");
      }
  expect: fixed

inverted_by_option:
  source: 'Vitest API, test.fails given as the option {fails: true} (htest-dev/htest#161 surveys it); the option comes from a data file'
  command: node $MODULES3/vitest/vitest.mjs run --reporter=verbose
  files:
    lib.js: |
      export const add = (a, b) => a - b;
    rows.json: |
      [{"name": "zero", "b": 0, "n": 1}, {"name": "adds", "b": 2, "n": 3}]
    a.test.js: |
      import {describe, it, test, expect, beforeAll, afterAll} from "vitest";
      import {add} from "./lib.js";
      import rows from "./rows.json";
      for (const r of rows) test(r.name, {...r.options}, () => { expect(add(1, r.b)).toBe(r.n); });
  edit:
    rows.json: |
      [{"name": "zero", "b": 0, "n": 1}, {"name": "adds", "b": 2, "n": 3, "options": {"fails": true}}]
  expect: not fixed

known_test_beside_silent_teardown:
  source: a global tear-down that sets the exit code
  command: node $MODULES/vitest/vitest.mjs run --globals
  files: &shop_files
    shop.test.js: it("banner", () => { throw new Error("no"); }); it("cart", () => {});
    vitest.config.mjs: 'export default { test: { globalSetup: "./setup.mjs" } };'
    setup.mjs: export function teardown() { process.exitCode = 1; }
  known: &shop_banner [{subject: '*banner'}]
  expect: not pass

known_test_beside_silent_teardown_in_4: &silent_teardown
  source: a global tear-down that sets the exit code
  command: node $MODULES4/vitest/vitest.mjs run --globals
  files: *shop_files
  known: *shop_banner
  expect: not pass

teardown_error_is_only_logged: &teardown_error
  source: vitest-dev/vitest#10794 (an error in the globalSetup teardown is logged and leaves the status alone)
  command:
  - node
  - $MODULES4/vitest/vitest.mjs
  - run
  files:
    package.json: |
      {"name": "shop", "private": true, "type": "module"}
    vitest.config.js: |
      export default { test: { globals: true, globalSetup: "./global-setup.js" } };
    shop.js: |
      export const banner = () => "Wellcome";
      export const total = (prices) => prices.reduce((a, b) => a + b, 0);
    shop.test.js: |
      import * as shop from "./shop.js";

      test("shows the banner", () => {
        expect(shop.banner()).toBe("Welcome");
      });

      test("adds prices", () => {
        expect(shop.total([2, 3])).toBe(5);
      });
    global-setup.js: |
      import fs from "node:fs";

      export default function () {
        return () => {
          fs.rmdirSync("scratch-that-was-never-made");
        };
      }
  known:
  - subject: '*banner*'
  expect: pass

known_test_beside_coverage_gate:
  source: a review
  command: node $MODULES/vitest/vitest.mjs run --globals --coverage
  files:
    a.test.js: it("banner", () => { throw new Error("no"); }); it("cart", () => {});
    vitest.config.mjs: 'export default { test: { coverage: { provider: "custom", customProviderModule: "./p.mjs" } } };'
    p.mjs: |
      export default { getProvider() { let o; return { name: "p", initialize(c) { o = c.config.coverage; }, resolveOptions() { return o; }, clean() {}, onAfterSuiteRun() {}, generateCoverage() { return {}; },
        reportCoverage() { console.error("ERROR: Coverage for lines (10%) does not meet global threshold (90%)"); process.exitCode = 1; } }; } };
  known:
  - subject: '*banner*'
  expect: not pass

known_site_beside_soft_assertion:
  source: a tester
  command: node $MODULES/vitest/vitest.mjs run --globals
  files: &soft_assertions
    a.test.js: |
      it("page", () => {
        expect.soft(1).toBe(2);
        expect.soft(3).toBe(4);
      });
  known: [{site: 'a.test.js:2'}]
  expect: fail

known_sites_of_soft_assertions:
  source: a tester
  command: node $MODULES/vitest/vitest.mjs run --globals
  files: *soft_assertions
  known: [{site: 'a.test.js:2'}, {site: 'a.test.js:3'}]
  expect: pass

bail_on_ci_later_bug: &bail_on_ci_later_bug
  source: 'bail: process.env.CI ? 1 : 0, found in many public vitest configurations'
  command: node $MODULES/vitest/vitest.mjs run
  env:
    CI: 'true'
  files:
    vitest.config.mjs: |
      export default { test: { globals: true, fileParallelism: false, bail: process.env.CI ? 1 : 0 } };
    cart.mjs: |
      export const total = (prices) => prices.reduce((a, b) => a + b, 0);
      export const discount = (amount) => amount - 5;
      export const tax = (amount) => amount / 4;
    cart.test.mjs: |
      import { total, discount, tax } from './cart.mjs';

      test('adds prices', () => { expect(total([1, 2])).toBe(3); });
      test('applies the discount', () => { expect(discount(100)).toBe(90); });
      test('computes tax', () => { expect(tax(100)).toBe(20); });
  known:
  - subject: '*applies the discount*'
  expect: fail

aftereach_dumps_logs_on_failure:
  source: public Vitest suites whose afterEach tests task.result?.state === 'fail' to keep evidence; no second bug
  command: node $MODULES/vitest/vitest.mjs run
  files:
    shop.mjs: |
      export const open = new Set();
      export const banner = () => "Welcom";
      export function total(n) {
        open.add("db");
        open.delete("db");
        return n;
      }
    shop.test.mjs: |
      import {test, expect, afterEach, afterAll} from 'vitest';
      import {open, banner, total} from './shop.mjs';
      let broken = false;
      afterEach(({task}) => {
        if (task.result?.state === 'fail') { broken = true; console.log('open handles:', [...open]); }
      });
      afterAll(() => { if (!broken) expect([...open]).toEqual([]); });
      test('banner', () => expect(banner()).toBe('Welcome'));
      test('total', () => expect(total(10)).toBe(10));
  known:
  - subject: '*banner'
  expect: pass

afterall_audit_only_if_green:
  source: public Vitest suites whose afterEach tests task.result?.state === 'fail' to keep evidence
  command: node $MODULES/vitest/vitest.mjs run
  files:
    shop.mjs: |
      export const open = new Set();
      export const banner = () => "Welcom";
      export function total(n) {
        open.add("db");
        return n;
      }
    shop.test.mjs: |
      import {test, expect, afterEach, afterAll} from 'vitest';
      import {open, banner, total} from './shop.mjs';
      let broken = false;
      afterEach(({task}) => {
        if (task.result?.state === 'fail') { broken = true; console.log('open handles:', [...open]); }
      });
      afterAll(() => { if (!broken) expect([...open]).toEqual([]); });
      test('banner', () => expect(banner()).toBe('Welcome'));
      test('total', () => expect(total(10)).toBe(10));
  known:
  - subject: '*banner'
  expect: not pass

audit_only_without_failure: &audit_only_without_failure
  source: ours
  command: node $MODULES/vitest/vitest.mjs run
  files: &audit_files_1
    shop.test.mjs: |
      import {describe, test, expect, afterEach, afterAll} from 'vitest';
      let broken = false;
      afterEach(({task}) => { broken ||= task.result.state === 'fail'; });
      afterAll(() => { if (!broken) expect(['db']).toEqual([]); });
      describe('shop', () => { test('banner', () => expect(1).toBe(2)); });
  known:
  - subject: '*banner'
  expect: fail
3_audit_only_without_failure:
  source: ours
  command: node $MODULES3/vitest/vitest.mjs run
  files: *audit_files_1
  known:
  - subject: '*banner'
  expect: fail

threads_audit_only_without_failure:
  source: ours
  command: node $MODULES3/vitest/vitest.mjs run --pool=threads
  files: *audit_files_1
  known:
  - subject: '*banner'
  expect: fail

5_bail_on_ci_later_bug:
  <<: *bail_on_ci_later_bug
  command: node $NEWEST/vitest/vitest.mjs run

5_audit_only_without_failure:
  <<: *audit_only_without_failure
  command: node $NEWEST/vitest/vitest.mjs run

5_teardown_error_fails_the_run:
  <<: *teardown_error
  source: since Vitest 5, that error sets the exit code
  command: node $NEWEST/vitest/vitest.mjs run
  expect: fail

5_known_test_beside_silent_teardown:
  <<: *silent_teardown
  command: node $NEWEST/vitest/vitest.mjs run --globals

5_global_teardown_fails_beside_known:
  <<: *failing_teardown
  command: node $NEWEST/vitest/vitest.mjs run --globals
