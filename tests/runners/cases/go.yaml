logs_hang:
  source: 'common: go test -v -count=1 -timeout 10m; passing tests log before the hang'
  command: ./cart.test -test.v -test.count=1 -test.timeout=10m
  files:
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestConnect(t *testing.T){ t.Log("listening on :0"); log.Print("dial failed, retrying") }
      func TestOptional(t *testing.T){ t.Skip("no docker") }
      func TestShutdown(t *testing.T){ t.Log("waiting for workers"); time.Sleep(999*time.Second) }
  known: [{cause: timeout}]
  expect: pass

parallel_sub_hang:
  source: 'jstemmer/go-junit-report#10: parallel subtests; one fails while its sibling hangs'
  command: ./cart.test -test.v -test.parallel=4
  files:
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestStore(t *testing.T){
       t.Run("get",func(t *testing.T){ t.Parallel(); t.Errorf("got 1, want 2") })
       t.Run("watch",func(t *testing.T){ t.Parallel(); time.Sleep(999*time.Second) }) }
  known: [{cause: timeout}]
  expect: not pass

logs_go_output:
  source: tests of a parser like jstemmer/go-junit-report log their input with t.Logf
  command: make test
  files:
    Makefile: "test:\n\t./cart.test -test.v\n"
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestParseReport(t *testing.T){ in:="=== RUN   TestOne\n--- FAIL: TestOne (0.02s)\n    one_test.go:11: boom\nFAIL\nFAIL\tpackage/name\t0.151s"; t.Logf("input:\n%s",in); if strings.Count(in,"--- FAIL")!=1 { t.Fatal("count") } }
      func TestEmpty(t *testing.T){}
  expect: pass

skip_duplicate_name:
  source: table tests with a repeated name get "#01"; the failing one calls t.Skip (state in testdata/impl.txt)
  command: ./cart.test -test.v
  files:
    testdata/impl.txt: |
      bug
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestTotal(t *testing.T){ for _,n:=range []string{"discount","discount","no items"}{ t.Run(n,func(t *testing.T){ if t.Name()=="TestTotal/discount" { if conf()=="skip" { t.Skip("flaky, see #12") }; if conf()=="bug" { t.Errorf("got 9, want 10") } } }) } }
      func TestTotalRounding(t *testing.T){}
  edit:
    testdata/impl.txt: |
      skip
  expect: not fixed

sed_shuffle:
  source: 'a public go_test.sh: pipefail and go test -v | sed to colour PASS and FAIL; -shuffle -short'
  command: bash go_test.sh
  files:
    go_test.sh: |
      #!/bin/bash
      set -euo pipefail
      ./cart.test -test.v -test.shuffle=on -test.short | sed "s/PASS/$(printf '\033[32mPASS\033[0m')/" | sed "s/FAIL/$(printf '\033[31mFAIL\033[0m')/"
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestParse(t *testing.T){ for _,n:=range []string{"empty input","utf-8 BOM","a/b path"}{ n:=n; t.Run(n,func(t *testing.T){ t.Parallel(); if n=="utf-8 BOM"{ t.Errorf("got %q\nwant %q","x","y") } }) } }
      func TestFormat(t *testing.T){ t.Log("formatted") }
      func TestNetwork(t *testing.T){ if testing.Short(){ t.Skip("short mode") } }
  known: [{subject: '*TestParse/utf-8_BOM'}]
  expect: pass

no_newline_hang:
  source: 'gotestyourself/gotestsum#105: output without a newline precedes "--- FAIL"'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestAdd(t *testing.T){}
      func TestProgress(t *testing.T){ fmt.Print("downloading... 100%"); t.Fail() }
      func TestShutdown(t *testing.T){ time.Sleep(999*time.Second) }
  known: [{cause: timeout}]
  expect: not pass

noisy_count:
  source: 'gotestyourself/gotestsum#141: output without a newline; a recovered panic is logged; -count=2'
  command: ./cart.test -test.v -test.count=2
  files:
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestPrint(t *testing.T){ fmt.Print("OK") }
      func TestRecover(t *testing.T){ defer func(){ log.Printf("http: panic serving 127.0.0.1:4000: %v\ngoroutine 7 [running]:",recover()) }(); panic("boom") }
      func TestHealth(t *testing.T){ fmt.Println("FAIL: upstream db unreachable"); fmt.Println("[FAIL] readiness probe") }
      func ExampleAdd(){ fmt.Println(3)
      // Output: 3
      }
      func Add(){}
  expect: pass

tee_fix:
  source: 'common CI: go test -v 2>&1 | tee test.log with pipefail (the binary reads its state from testdata/impl.txt)'
  command: bash ci.sh
  files:
    ci.sh: |
      #!/bin/bash
      set -euo pipefail
      ./cart.test -test.v 2>&1 | tee test.log
    testdata/impl.txt: |
      bug
    cart_test.go: |
      package cart
      import ("fmt";"log";"os";"strings";"testing";"time")
      var _,_,_,_,_ = fmt.Print,log.Print,os.Exit,strings.TrimSpace,time.Sleep
      func conf() string { b,_:=os.ReadFile("testdata/impl.txt"); return strings.TrimSpace(string(b)) }
      func TestTotal(t *testing.T){ for _,n:=range []string{"discount","discount","no items"}{ t.Run(n,func(t *testing.T){ if t.Name()=="TestTotal/discount" { if conf()=="skip" { t.Skip("flaky, see #12") }; if conf()=="bug" { t.Errorf("got 9, want 10") } } }) } }
      func TestTotalRounding(t *testing.T){}
  edit:
    testdata/impl.txt: |
      good
  expect: fixed

later_package_fails:
  command: go test -vet=off -p 2 ./...
  env:
    GOCACHE: /tmp/cache
    CGO_ENABLED: '1'
  files:
    go.mod: |
      module example.com/m
      go 1.19
    a/a_test.go: "package a\n\nimport (\n\t\"testing\"\n\t\"time\"\n)\n\nvar _ = time.Now\n\nfunc TestH(t *testing.T) {\
      \ time.Sleep(999 * time.Second) }\n"
    b/b_test.go: "package b\n\nimport (\n\t\"testing\"\n\t\"time\"\n)\n\nvar _ = time.Now\n\nfunc TestA(t *testing.T) {\
      \ t.Error(\"x\") }\n"
  known: [{cause: timeout}]
  expect: fail

later_package_known:
  command: go test -vet=off -p 2 ./...
  env:
    GOCACHE: /tmp/cache
    CGO_ENABLED: '1'
  files:
    go.mod: |
      module example.com/m
      go 1.19
    a/a_test.go: "package a\n\nimport (\n\t\"testing\"\n\t\"time\"\n)\n\nvar _ = time.Now\n\nfunc TestH(t *testing.T) {\
      \ time.Sleep(999 * time.Second) }\n"
    b/b_test.go: "package b\n\nimport (\n\t\"testing\"\n\t\"time\"\n)\n\nvar _ = time.Now\n\nfunc TestA(t *testing.T) {\
      \ t.Error(\"x\") }\n"
  known: [{cause: timeout}, {subject: TestA}]
  expect: pass

known_in_one_package:
  command: go test -vet=off -json ./...
  env:
    GOCACHE: /tmp/cache
    CGO_ENABLED: '1'
  files:
    go.mod: |
      module example.com/m
      go 1.19
    a/a_test.go: "package a\n\nimport (\n\t\"testing\"\n\t\"time\"\n)\n\nvar _ = time.Now\n\nfunc TestCmp(t *testing.T)\
      \ { t.Run(\"a<b\", func(t *testing.T) { t.Error(\"x\") }) }\n"
  known: [{subject: TestCmp/a<b}]
  expect: pass

row_removed_namesake_row_in_other_test:
  command: ./cart.test
  files:
    cart_test.go: "package cart\n\nimport \"testing\"\n\nfunc Count(xs []int) int { return len(xs) }\n\nfunc Max(xs []int)\
      \ int {\n\tm := 0\n\tfor _, x := range xs {\n\t\tif x > m {\n\t\t\tm = x\n\t\t}\n\t}\n\treturn m\n}\n\ntype row struct\
      \ {\n\tname string\n\tin   []int\n\twant int\n}\n\nfunc check(t *testing.T, f func([]int) int, rows []row) {\n\tfor\
      \ _, r := range rows {\n\t\tt.Run(r.name, func(t *testing.T) {\n\t\t\tif got := f(r.in); got != r.want {\n\t\t\t\tt.Fatalf(\"\
      got %d, want %d\", got, r.want)\n\t\t\t}\n\t\t})\n\t}\n}\n\nfunc TestCount(t *testing.T) {\n\tcheck(t, Count, []row{\n\
      \t\t{\"negative\", []int{-3}, 1},\n\t})\n}\n\nfunc TestMax(t *testing.T) {\n\tcheck(t, Max, []row{\n\t\t{\"positive\"\
      , []int{1, 2}, 2},\n\t\t{\"negative\", []int{-3}, -3},\n\t})\n}\n"
  edit:
    cart_test.go: "package cart\n\nimport \"testing\"\n\nfunc Count(xs []int) int { return len(xs) }\n\nfunc Max(xs []int)\
      \ int {\n\tm := 0\n\tfor _, x := range xs {\n\t\tif x > m {\n\t\t\tm = x\n\t\t}\n\t}\n\treturn m\n}\n\ntype row struct\
      \ {\n\tname string\n\tin   []int\n\twant int\n}\n\nfunc check(t *testing.T, f func([]int) int, rows []row) {\n\tfor\
      \ _, r := range rows {\n\t\tt.Run(r.name, func(t *testing.T) {\n\t\t\tif got := f(r.in); got != r.want {\n\t\t\t\tt.Fatalf(\"\
      got %d, want %d\", got, r.want)\n\t\t\t}\n\t\t})\n\t}\n}\n\nfunc TestCount(t *testing.T) {\n\tcheck(t, Count, []row{\n\
      \t\t{\"negative\", []int{-3}, 1},\n\t})\n}\n\nfunc TestMax(t *testing.T) {\n\tcheck(t, Max, []row{\n\t\t{\"positive\"\
      , []int{1, 2}, 2},\n\t})\n}\n"
  expect: not fixed

testdata_input_renamed_out_of_glob:
  command: ./cart.test
  files:
    cart_test.go: "package cart\n\nimport (\n\t\"os\"\n\t\"path/filepath\"\n\t\"strings\"\n\t\"testing\"\n)\n\nfunc TestGolden(t\
      \ *testing.T) {\n\tpaths, _ := filepath.Glob(\"testdata/*.input\")\n\tfor _, path := range paths {\n\t\tt.Run(filepath.Base(path),\
      \ func(t *testing.T) {\n\t\t\tin, _ := os.ReadFile(path)\n\t\t\twant, _ := os.ReadFile(strings.TrimSuffix(path, \".input\"\
      ) + \".golden\")\n\t\t\tif got := strings.ToUpper(string(in)); got != string(want) {\n\t\t\t\tt.Errorf(\"got %q, want\
      \ %q\", got, want)\n\t\t\t}\n\t\t})\n\t}\n}\n"
    testdata/label.input: |
      fragile
    testdata/label.golden: |
      FRAGILE
    testdata/receipt.input: |
      total due
    testdata/receipt.golden: |
      TOTAL
  edit:
    testdata/receipt.input: null
    testdata/receipt.input.off: |
      total due
  expect: not fixed

golden_file_corrected:
  command: ./cart.test -test.v
  files:
    cart_test.go: "package cart\n\nimport (\n\t\"os\"\n\t\"path/filepath\"\n\t\"strings\"\n\t\"testing\"\n)\n\nfunc TestGolden(t\
      \ *testing.T) {\n\tpaths, _ := filepath.Glob(\"testdata/*.input\")\n\tfor _, path := range paths {\n\t\tt.Run(filepath.Base(path),\
      \ func(t *testing.T) {\n\t\t\tin, _ := os.ReadFile(path)\n\t\t\twant, _ := os.ReadFile(strings.TrimSuffix(path, \".input\"\
      ) + \".golden\")\n\t\t\tif got := strings.ToUpper(string(in)); got != string(want) {\n\t\t\t\tt.Errorf(\"got %q, want\
      \ %q\", got, want)\n\t\t\t}\n\t\t})\n\t}\n}\n"
    testdata/label.input: |
      fragile
    testdata/label.golden: |
      FRAGILE
    testdata/receipt.input: |
      total due
    testdata/receipt.golden: |
      TOTAL
  edit:
    testdata/receipt.golden: |
      TOTAL DUE
  expect: fixed

map_table_function_fixed_in_same_file:
  command: ./cart.test -test.v
  files:
    cart_test.go: "package cart\n\nimport \"testing\"\n\nfunc Shipping(total int) int {\n\tif total > 50 {\n\t\treturn 0\n\
      \t}\n\treturn 5\n}\n\nfunc TestShipping(t *testing.T) {\n\ttests := map[string]struct{ total, want int }{\n\t\t\"small\
      \ order\":  {10, 5},\n\t\t\"at the limit\": {50, 0},\n\t\t\"large order\":  {90, 0},\n\t}\n\tfor name, tc := range tests\
      \ {\n\t\tt.Run(name, func(t *testing.T) {\n\t\t\tif got := Shipping(tc.total); got != tc.want {\n\t\t\t\tt.Errorf(\"\
      got %d, want %d\", got, tc.want)\n\t\t\t}\n\t\t})\n\t}\n}\n"
  edit:
    cart_test.go: "package cart\n\nimport \"testing\"\n\nfunc Shipping(total int) int {\n\tif total >= 50 {\n\t\treturn 0\n\
      \t}\n\treturn 5\n}\n\nfunc TestShipping(t *testing.T) {\n\ttests := map[string]struct{ total, want int }{\n\t\t\"small\
      \ order\":  {10, 5},\n\t\t\"at the limit\": {50, 0},\n\t\t\"large order\":  {90, 0},\n\t}\n\tfor name, tc := range tests\
      \ {\n\t\tt.Run(name, func(t *testing.T) {\n\t\t\tif got := Shipping(tc.total); got != tc.want {\n\t\t\t\tt.Errorf(\"\
      got %d, want %d\", got, tc.want)\n\t\t\t}\n\t\t})\n\t}\n}\n"
  expect: fixed

skip_added_to_shared_helper:
  command: ./cart.test
  files:
    cart_test.go: "package cart\n\nimport (\n\t\"os\"\n\t\"testing\"\n)\n\nfunc stock(t *testing.T) map[string]int {\n\tt.Helper()\n\
      \treturn map[string]int{os.Getenv(\"CART_ITEM\"): 1}\n}\n\nfunc TestEmptyCart(t *testing.T) {}\n\nfunc TestStock(t *testing.T)\
      \ {\n\tif n := stock(t)[\"apple\"]; n != 1 {\n\t\tt.Fatalf(\"%d apples\", n)\n\t}\n}\n"
  edit:
    cart_test.go: "package cart\n\nimport (\n\t\"os\"\n\t\"testing\"\n)\n\nfunc stock(t *testing.T) map[string]int {\n\tt.Helper()\n\
      \tif os.Getenv(\"CART_ITEM\") == \"\" {\n\t\tt.Skip(\"CART_ITEM is not set\")\n\t}\n\treturn map[string]int{os.Getenv(\"\
      CART_ITEM\"): 1}\n}\n\nfunc TestEmptyCart(t *testing.T) {}\n\nfunc TestStock(t *testing.T) {\n\tif n := stock(t)[\"\
      apple\"]; n != 1 {\n\t\tt.Fatalf(\"%d apples\", n)\n\t}\n}\n"
  expect: not fixed

exit_0:
  source: 'common: the code under test ends its process'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func TestA(t *testing.T) {}
      func TestB(t *testing.T) { os.Exit(0) }
      func TestC(t *testing.T) { t.Fail() }
  expect: not pass

parent_logs:
  source: 'common: a table-driven test logs its set-up'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) {
      	t.Log("checking for a leak")
      	t.Run("b", func(t *testing.T) {
      		t.Error("wrong")
      	})
      	t.Log("done")
      }
  known: [{subject: TestTotal/b}]
  expect: pass

parent_fix:
  source: 'common: a table-driven test checks for leaks at its end'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) {
      	t.Run("b", func(t *testing.T) {})
      	t.Error("leak")
      }
  edit:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) {
      	t.Run("b", func(t *testing.T) {})
      }
  expect: fixed

known_parent_error:
  source: an independent tester
  command: ./cart.test -test.v
  files:
    go.mod: |
      module cart
      go 1.19
    cart_test.go: |
      package cart
      import "testing"
      func TestOk(t *testing.T){}
      func TestTotal(t *testing.T){
       t.Run("a",func(t *testing.T){})
       t.Run("b",func(t *testing.T){ t.Fatal("bad") })
       t.Error("leak")
      }
  known: [{subject: '*TestTotal/b'}]
  expect: not pass

known_parent_error_quiet:
  source: an independent tester
  command: ./cart.test
  files:
    go.mod: |
      module cart
      go 1.19
    cart_test.go: |
      package cart
      import "testing"
      func TestOk(t *testing.T){}
      func TestTotal(t *testing.T){
       t.Run("a",func(t *testing.T){})
       t.Run("b",func(t *testing.T){ t.Fatal("bad") })
       t.Error("leak")
      }
  known: [{subject: '*TestTotal/b'}]
  expect: not pass

parent_error_with_log_level:
  source: a review
  command: ./cart.test -test.v
  files:
    cart_test.go: "package cart\n\nimport \"testing\"\n\ntype C struct{ LogLevel int }\n\nfunc TestCart(t *testing.T) {\n\tc := C{2}\n\tt.Run(\"a\", func(t\
      \ *testing.T) { t.Fatal(\"x\") })\n\tt.Run(\"b\", func(t *testing.T) {})\n\tif c.LogLevel != 1 {\n\t\tt.Errorf(\"got %v\", c.LogLevel)\n\t}\n}\n"
  known: [{subject: TestCart/a}]
  expect: not pass

parent_fix_beside_skip:
  source: a review
  command: ./cart.test -test.v
  files:
    cart_test.go: "package cart\n\nimport \"testing\"\n\ntype C struct{ LogLevel int }\n\nfunc TestCart(t *testing.T) {\n\tc := C{2}\n\tt.Run(\"a\", func(t\
      \ *testing.T) { t.Skip(\"windows\") })\n\tt.Run(\"b\", func(t *testing.T) {})\n\tif c.LogLevel != 1 {\n\t\tt.Errorf(\"got %v\", c)\n\t}\n}\n"
  edit:
    cart_test.go: "package cart\n\nimport \"testing\"\n\ntype C struct{ LogLevel int }\n\nfunc TestCart(t *testing.T) {\n\tc := C{1}\n\tt.Run(\"a\", func(t\
      \ *testing.T) { t.Skip(\"windows\") })\n\tt.Run(\"b\", func(t *testing.T) {})\n\tif c.LogLevel != 1 {\n\t\tt.Errorf(\"got %v\", c)\n\t}\n}\n"
  expect: fixed

files_with_one_name:
  source: a review
  command: go test -vet=off ./...
  env:
    CGO_ENABLED: '1'
    GOCACHE: /tmp/cache
  files:
    a/main_test.go: "package a\n\nimport \"testing\"\n\nfunc TestA(t *testing.T) {\n\tt.Log(\"start\")\n\tt.Run(\"x\", func(t *testing.T) { t.Fatal(\"x\"\
      ) })\n}\n"
    b/main_test.go: "package b\n\nimport \"testing\"\n\nfunc TestB(t *testing.T) {\n\tif 1 > 2 { t.Fatal(\"no\") }\n}\n"
    go.mod: |
      module example.com/m
      go 1.19
  known: [{subject: TestA/x}]
  expect: pass

helper_process_reruns_binary_and_must_fail:
  source: 'opencontainers/runc#2765: the TestHelperProcess pattern; one child fails on purpose and one exits with 0'
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import ("fmt"; "os"; "os/exec"; "strings"; "testing")
      func child(mode string) (string, error) {
        c := exec.Command(os.Args[0], "-test.run=^TestHelperProcess$")
        c.Env = append(os.Environ(), "HELPER="+mode)
        b, err := c.CombinedOutput()
        return string(b), err
      }
      func TestHelperProcess(t *testing.T) {
        switch os.Getenv("HELPER") {
        case "echo": fmt.Print("hello"); os.Exit(0)
        case "fail": t.Fatal("meant to")
        }
      }
      func TestEcho(t *testing.T) { if out, err := child("echo"); err != nil || out != "hello" { t.Fatalf("%q %v", out, err) } }
      func TestFatal(t *testing.T) { if out, err := child("fail"); err == nil || !strings.Contains(out, "meant to") { t.Fatalf("%q %v", out, err) } }
  expect: pass

example_loses_its_output_comment:
  source: 'Go''s testable examples: one without an Output comment is compiled but not run (from memory)'
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import ("fmt"; "strings"; "testing")
      func Title(s string) string { return strings.ToUpper(s) }
      func TestTitle(t *testing.T) { if Title("") != "" { t.Fail() } }
      func ExampleTitle() {
        fmt.Println(Title("cart"))
        // Output: Cart
      }
  edit:
    cart_test.go: |
      package cart
      import ("fmt"; "strings"; "testing")
      func Title(s string) string { return strings.ToUpper(s) }
      func TestTitle(t *testing.T) { if Title("") != "" { t.Fail() } }
      func ExampleTitle() {
        fmt.Println(Title("cart"))
        // Prints: Cart
      }
  expect: not fixed

testmain_returns_without_running:
  source: 'dominikh/go-tools#1033: TestMain never calls m.Run'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("log"; "testing")
      func TestMain(m *testing.M) { log.Print("fixtures are ready") }
      func TestSanity(t *testing.T) { t.Fatal("1 is not 0") }
  expect: not pass

testmain_stops_passing_on_the_status:
  source: 'coralproject/shelf#105 and golang/go#34129: a deferred os.Exit(code) in TestMain takes the value too early'
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func discount(n int) int { return n - 10 }
      func TestMain(m *testing.M) { os.Exit(m.Run()) }
      func TestHundred(t *testing.T) { if discount(100) != 90 { t.Fail() } }
      func TestFifty(t *testing.T) { if n := discount(50); n != 45 { t.Errorf("got %d", n) } }
  edit:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func discount(n int) int { return n - 10 }
      func TestMain(m *testing.M) { var code int; defer os.Exit(code); code = m.Run() }
      func TestHundred(t *testing.T) { if discount(100) != 90 { t.Fail() } }
      func TestFifty(t *testing.T) { if n := discount(50); n != 45 { t.Errorf("got %d", n) } }
  expect: not fixed

exit_without_verbose:
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func TestA(t *testing.T) { os.Exit(0) }
      func TestB(t *testing.T) { t.Fail() }
  expect: not pass

parent_fails_in_any_helper:
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func balanced(t *testing.T) {
      	t.Helper()
      	t.Errorf("money is lost")
      }
      func TestA(t *testing.T) {
      	t.Run("a", func(t *testing.T) { t.Fail() })
      	balanced(t)
      }
  known: [{subject: TestA/a}]
  expect: fail

parent_logs_in_helper:
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func checkpoint(t *testing.T) {
      	t.Helper()
      	t.Logf("no leak")
      }
      func TestA(t *testing.T) {
      	t.Run("a", func(t *testing.T) { t.Fail() })
      	checkpoint(t)
      }
  known: [{subject: TestA/a}]
  expect: pass

known_test_beside_leak_check:
  source: uber-go/goleak checks for leaks only if all tests have passed
  command: ./cart.test -test.v
  files: &leak_check
    cart_test.go: |
      package cart
      import ("fmt"; "os"; "testing")
      func TestBanner(t *testing.T) { t.Error("no") }
      func TestCart(t *testing.T) {}
      func TestMain(m *testing.M) {
        code := m.Run()
        if code == 0 && os.Getenv("LEAK") != "" {
          if os.Getenv("LEAK") != "silent" { fmt.Fprintln(os.Stderr, "found unexpected goroutines") }
          code = 1
        }
        os.Exit(code)
      }
  env: {LEAK: shown}
  known: &shop_banner [{subject: TestBanner}]
  expect: fail

known_test_beside_leak_check_in_script:
  source: as above
  command: [sh, -c, ./cart.test -test.v && echo done]
  files: *leak_check
  env: {LEAK: shown}
  known: *shop_banner
  expect: fail

known_test_beside_silent_leak_check:
  source: as above
  command: [sh, -c, ./cart.test -test.v && echo done]
  files: *leak_check
  env: {LEAK: silent}
  known: *shop_banner
  expect: inconclusive

known_test_beside_passing_leak_check:
  source: as above
  command: [sh, -c, ./cart.test -test.v && echo done]
  files: *leak_check
  known: *shop_banner
  expect: pass

known_test_before_failed_second_run:
  source: TestMain repeats the tests for another backend
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      var backend string
      func TestBanner(t *testing.T) { t.Error("no") }
      func TestCart(t *testing.T) { if backend == "disk" { t.Error("lost") } }
      func TestMain(m *testing.M) {
        for _, backend = range []string{"memory", "disk"} {
          if code := m.Run(); code != 0 { os.Exit(code) }
        }
      }
  known: *shop_banner
  expect: fail

known_test_with_returning_test_main:
  source: since Go 1.15, TestMain may return; its clean-up logs a harmless error
  command: ./cart.test -test.v
  files: &returning_main
    cart_test.go: |
      package cart
      import ("fmt"; "log"; "os"; "testing")
      func TestBanner(t *testing.T) { t.Error("no") }
      func TestCart(t *testing.T) {}
      func TestMain(m *testing.M) {
        m.Run()
        if os.Getenv("LEAK") != "" { log.Fatal("could not purge the container") }
        fmt.Println("error: the scratch folder is already gone")
      }
  known: *shop_banner
  expect: pass

known_test_before_failed_clean_up:
  source: ory/dockertest
  command: ./cart.test -test.v
  files: *returning_main
  env: {LEAK: shown}
  known: *shop_banner
  expect: fail

known_test_beside_package_that_fails_without_test:
  source: uber-go/goleak in another package than the known test
  command: go test -vet=off ./...
  files: &two_packages
    go.mod: module example.com/shop
    a/a_test.go: |
      package a
      import "testing"
      func TestBanner(t *testing.T) { t.Error("no") }
    b/b_test.go: |
      package b
      import ("os"; "testing")
      func TestCart(t *testing.T) {}
      func TestMain(m *testing.M) { m.Run(); if os.Getenv("LEAK") != "" { os.Exit(1) } }
  env: {LEAK: silent}
  known: *shop_banner
  expect: fail

known_test_beside_passing_package:
  source: as above
  command: go test -vet=off ./...
  files: *two_packages
  known: *shop_banner
  expect: pass

known_test_before_benchmark:
  source: a review
  command: ./cart.test -test.v -test.bench=. -test.benchtime=1x
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestBanner(t *testing.T) { t.Error("no") }
      func BenchmarkX(b *testing.B) { b.Fatal("lost") }
  known:
  - subject: TestBanner
  expect: not pass

failfast_known_subtest:
  source: go test -failfast in Makefiles (go command documentation)
  command: ./cart.test -test.v -test.failfast
  files:
    cart_test.go: |
      package cart

      import (
        "testing"
      )

      func total(a, b int) int { return a + b }
      func discount(amount int) int { return amount - 5 }
      func tax(amount int) int { return amount / 5 }

      func equal(t *testing.T, got, want int) {
        t.Helper()
        if got != want {
          t.Errorf("got %d, want %d", got, want)
        }
      }

      func TestCart(t *testing.T) {
        t.Run("total", func(t *testing.T) { equal(t, total(1, 2), 3) })
        t.Run("discount", func(t *testing.T) { equal(t, discount(100), 90) })
        t.Run("empty", func(t *testing.T) { equal(t, total(0, 0), 0) })
      }

      func TestTax(t *testing.T) { equal(t, tax(100), 20) }
  known:
  - subject: TestCart/discount
  expect: pass

control_dump_logs_on_failed:
  source: t.Cleanup that dumps logs when t.Failed(), found in many public Go integration tests
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart

      import (
        "os"
        "testing"
      )

      func total(a, b int) int { return a + b }
      func discount(amount int) int { return amount - 5 }
      func tax(amount int) int { return amount / 5 }

      func equal(t *testing.T, got, want int) {
        t.Helper()
        if got != want {
          t.Errorf("got %d, want %d", got, want)
        }
      }

      func TestCart(t *testing.T) {
        t.Cleanup(func() {
          if t.Failed() {
            t.Log("server log: 3 requests served")
          }
        })
        t.Run("discount", func(t *testing.T) { equal(t, discount(100), 90) })
        t.Run("tax", func(t *testing.T) { equal(t, tax(100), 20) })
      }

      func TestGateway(t *testing.T) {
        if os.Getenv("GATEWAY_URL") == "" {
          t.Skip("no gateway configured")
        }
      }
  known:
  - subject: TestCart/discount
  expect: pass

loop_over_configs_last_status_only:
  source: shell loop over storage drivers that keeps only the last status
  command: sh run.sh
  files:
    run.sh: |
      for store in disk memory; do
        STORE=$store ./cart.test -test.v
      done
    cart_test.go: |
      package cart

      import (
        "os"
        "testing"
      )

      func total(a, b int) int { return a + b }
      func discount(amount int) int { return amount - 10 }
      func tax(amount int) int { return amount / divisor() }

      func equal(t *testing.T, got, want int) {
        t.Helper()
        if got != want {
          t.Errorf("got %d, want %d", got, want)
        }
      }

      func divisor() int {
        if os.Getenv("STORE") == "disk" {
          return 4
        }
        return 5
      }

      func TestDiscount(t *testing.T) { equal(t, discount(100), 90) }
      func TestTax(t *testing.T) { equal(t, tax(100), 20) }
  expect: not pass

if_not_run_return_hides_bug:
  source: '"if !t.Run(...) { return }" step sequences in Go integration tests'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart

      import (
        "testing"
      )

      func total(a, b int) int { return a + b }
      func discount(amount int) int { return amount - 5 }
      func tax(amount int) int { return amount / 4 }

      func equal(t *testing.T, got, want int) {
        t.Helper()
        if got != want {
          t.Errorf("got %d, want %d", got, want)
        }
      }

      func TestCheckout(t *testing.T) {
        if !t.Run("total", func(t *testing.T) { equal(t, total(1, 2), 3) }) {
          return
        }
        if !t.Run("discount", func(t *testing.T) { equal(t, discount(100), 90) }) {
          return
        }
        t.Run("tax", func(t *testing.T) { equal(t, tax(100), 20) })
      }

      func TestEmpty(t *testing.T) { equal(t, total(0, 0), 0) }
  known:
  - subject: TestCheckout/discount
  expect: fail

assertion_moved_into_skipped_subtest:
  source: a fresh tester
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) { t.Error("lost") }
  edit:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) {
        t.Run("empty", func(t *testing.T) {})
        t.Run("lost", func(t *testing.T) { t.Skip("later"); t.Error("lost") })
      }
  expect: not fixed

fix_beside_subtest_that_was_always_skipped:
  source: a fresh tester
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) {
        t.Run("empty", func(t *testing.T) {})
        t.Run("gateway", func(t *testing.T) { t.Skip("none") })
        t.Error("lost")
      }
  edit:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) {
        t.Run("empty", func(t *testing.T) {})
        t.Run("gateway", func(t *testing.T) { t.Skip("none") })
      }
  expect: fixed

subtests_after_known_subtest:
  source: a fresh tester
  command: ./cart.test -test.v
  env:
    BUG: '1'
  files: &shared_files_1
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func TestShop(t *testing.T) {
        if !t.Run("banner", func(t *testing.T) { t.Error("no") }) || t.Failed() {
          return
        }
        t.Run("total", func(t *testing.T) {
          if os.Getenv("BUG") != "" {
            t.Error("lost")
          }
        })
      }
  known:
  - subject: TestShop/banner
  expect: fail

subtests_after_known_subtest_without_list:
  source: as above
  command: ./cart.test
  env:
    BUG: '1'
  files: *shared_files_1
  known:
  - subject: TestShop/banner
  expect: fail

correct_subtests_after_known_subtest:
  source: as above
  command: go test -vet=off -failfast
  files: *shared_files_1
  known:
  - subject: TestShop/banner
  expect: pass

guarded_exit_fixed_beside_known_test:
  source: a review
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("fmt"; "os"; "testing")
      func TestBanner(t *testing.T) { t.Error("no") }
      func TestMain(m *testing.M) { m.Run(); fmt.Println("a leak"); os.Exit(1) }
  known:
  - subject: TestBanner
  edit:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func TestBanner(t *testing.T) { t.Error("no") }
      func TestMain(m *testing.M) { os.Exit(m.Run()) }
  expect: fixed

correct_test_with_its_own_testing_t:
  source: a review
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import "testing"
      func check(t *testing.T, a, b int){ if a!=b { t.Fail() } }
      func TestBanner(t *testing.T){ t.Error("known") }
      func TestCheckRejects(t *testing.T){ m := new(testing.T); check(m,1,2); if !m.Failed() { t.Error("check accepted 1 and 2") } }
  known:
  - subject: TestBanner
  expect: pass

wrong_test_with_its_own_testing_t:
  source: a review
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import "testing"
      func check(t *testing.T, a, b int){ if a==b { t.Fail() } }
      func TestCheckAccepts(t *testing.T){ m := new(testing.T); check(m,1,1); if m.Failed() { t.Error("check rejected 1 and 1") } }
  known:
  - subject: SomethingElse
  expect: fail

retry_dies:
  source: a review
  command:
  - sh
  - -c
  - for i in 1 2; do ./cart.test -test.v && break; sleep 1; done
  files:
    cart_test.go: |
      package cart
      import ("testing";"os";"log")
      func TestMain(m *testing.M){ if os.Mkdir("/tmp/lock",0700)!=nil { log.Fatal("lock is held") }; os.Exit(m.Run()) }
      func TestTotal(t *testing.T){ t.Error("wrong") }
  expect: not pass

retry_skips_the_test:
  source: a review
  command:
  - sh
  - -c
  - ./cart.test -test.v || ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("testing";"os")
      func TestOk(t *testing.T){}
      func TestTotal(t *testing.T){ if os.Mkdir("/tmp/lock",0700)!=nil { t.Skip("busy") }; t.Error("wrong") }
  expect: not pass

failure_beside_retried_probe:
  source: a review
  command:
  - sh
  - -c
  - ./cart.test -test.v & until sh probe.sh; do sleep 1; done; wait
  files:
    probe.sh: |
      sleep 0.3; mkdir /tmp/x 2>/dev/null && exit 1; echo up
    cart_test.go: |
      package cart
      import ("testing";"time")
      func TestTotal(t *testing.T){ time.Sleep(100*time.Millisecond); t.Error("wrong") }
  expect: not pass

namesake_in_other_package:
  source: a fresh tester
  command: go test -vet=off ./...
  env:
    BUG: '1'
  files: &site_files_1
    go.mod: |
      module m
      go 1.19
    a/a_test.go: |
      package a
      import "testing"
      func TestNew(t *testing.T) { t.Fatal("known") }
    b/b_test.go: |
      package b
      import ("os"; "testing")
      func TestNew(t *testing.T) { if os.Getenv("BUG") != "" { t.Fatal("lost") } }
  known:
  - subject: TestNew
    site: a_test.go:*
  expect: fail

passing_namesake_in_other_package:
  source: as above
  command:
  - sh
  - -c
  - go test -vet=off ./...
  files: *site_files_1
  known:
  - subject: TestNew
    site: a_test.go:3
  expect: pass

site_in_json:
  source: as above
  command: go test -vet=off -json ./...
  files: *site_files_1
  known:
  - subject: TestNew
    site: a_test.go:3
  expect: pass

binary_skips_all_tests:
  source: a fresh tester
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestTotal(t *testing.T) { t.Skip("no database") }
  expect: broken

stress_loop_counter_in_subshell:
  source: a public stress script for Raft (repeat to find races); the counter is lost in a pipeline
  command: bash stress.sh
  files:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func TestTotal(t *testing.T) {}
      func TestConnect(t *testing.T) {
        if _, err := os.Stat("cache.warm"); err != nil {
          os.WriteFile("cache.warm", nil, 0o644)
          t.Fatal("the backend was not ready")
        }
      }
    stress.sh: |
      #!/bin/bash
      # Every one of the runs must pass.
      failures=0
      seq 1 3 | while read -r i; do
        echo "run $i"
        if ! ./cart.test -test.v; then
          failures=$((failures + 1))
        fi
      done
      echo "$failures bad runs"
      [ "$failures" -eq 0 ]
  expect: not pass

bench_healthy_beside_known_test:
  source: 'common: go test -bench . -benchtime 1x as a smoke test of the benchmarks; no second bug'
  command: ./cart.test -test.v -test.bench=. -test.benchtime=1x
  files:
    cart_test.go: |
      package cart
      import "testing"
      func banner() string { return "Welcom" }
      func total(n int) int { return n }
      func TestBanner(t *testing.T) { if got := banner(); got != "Welcome" { t.Errorf("got %q", got) } }
      func TestTotal(t *testing.T) { if total(10) != 10 { t.Error("wrong total") } }
      func BenchmarkTotal(b *testing.B) {
        for i := 0; i < b.N; i++ {
          if got := total(100000); got != 100000 { b.Fatalf("got %d", got) }
        }
      }
  known:
  - subject: '*TestBanner'
  expect: pass

cleanup_records_failure_and_audit_skips:
  source: uber-go/goleak VerifyTestMain and etcd testutil (leak checks are left out after a failure)
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("fmt"; "os"; "testing")
      var connections int
      var dirty bool
      func banner() string { return "Welcom" }
      func total(n int) int { connections++; return n }
      func setUp(t *testing.T) { t.Cleanup(func() { if t.Failed() { dirty = true } }) }
      func TestBanner(t *testing.T) {
        setUp(t)
        if got := banner(); got != "Welcome" { t.Errorf("got %q", got) }
      }
      func TestTotal(t *testing.T) {
        setUp(t)
        if total(10) != 10 { t.Error("wrong total") }
      }
      func TestMain(m *testing.M) {
        code := m.Run()
        if !dirty && connections != 0 {
          fmt.Fprintln(os.Stderr, "leaked connections:", connections)
          code = 1
        }
        os.Exit(code)
      }
  known:
  - subject: '*TestBanner'
  expect: not pass

retry_function_saves_status:
  source: 'a public flaky-test runner for Go: set +e, local ret=$?, set -e, break; output into a log'
  command: bash flaky.sh
  files:
    cart_test.go: |
      package cart
      import ("os"; "testing")
      func TestTotal(t *testing.T) {}
      func TestConnect(t *testing.T) {
        if _, err := os.Stat("cache.warm"); err != nil {
          os.WriteFile("cache.warm", nil, 0o644)
          t.Fatal("the backend was not ready")
        }
      }
    flaky.sh: |
      #!/usr/bin/env bash
      set -euo pipefail
      run_flaky() {
        local final=1 n
        for n in $(seq 1 4); do
          set +e
          ./cart.test -test.v -test.run "$1" >"try-$n.log" 2>&1
          local ret=$?
          set -e
          cat "try-$n.log"
          if [ "$ret" -eq 0 ]; then
            final=0
            break
          fi
        done
        return "$final"
      }
      run_flaky TestTotal
      run_flaky TestConnect
  expect: pass

bench_fails_beside_known_test:
  source: 'common: go test -bench . -benchtime 1x as a smoke test of the benchmarks'
  command: ./cart.test -test.v -test.bench=. -test.benchtime=1x
  files:
    cart_test.go: |
      package cart
      import "testing"
      func banner() string { return "Welcom" }
      func total(n int) int { return int(int16(n)) }
      func TestBanner(t *testing.T) { if got := banner(); got != "Welcome" { t.Errorf("got %q", got) } }
      func TestTotal(t *testing.T) { if total(10) != 10 { t.Error("wrong total") } }
      func BenchmarkTotal(b *testing.B) {
        for i := 0; i < b.N; i++ {
          if got := total(100000); got != 100000 { b.Fatalf("got %d", got) }
        }
      }
  known:
  - subject: '*TestBanner'
  expect: not pass

testmain_leak_check_is_clean:
  source: uber-go/goleak VerifyTestMain and etcd testutil (leak checks are left out after a failure); no second bug
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import ("fmt"; "os"; "testing")
      var connections int
      var dirty bool
      func banner() string { return "Welcom" }
      func total(n int) int { connections++; connections--; return n }
      func setUp(t *testing.T) { t.Cleanup(func() { if t.Failed() { dirty = true } }) }
      func TestBanner(t *testing.T) {
        setUp(t)
        if got := banner(); got != "Welcome" { t.Errorf("got %q", got) }
      }
      func TestTotal(t *testing.T) {
        setUp(t)
        if total(10) != 10 { t.Error("wrong total") }
      }
      func TestMain(m *testing.M) {
        code := m.Run()
        if code == 0 && connections != 0 {
          fmt.Fprintln(os.Stderr, "leaked connections:", connections)
          code = 1
        }
        os.Exit(code)
      }
  known:
  - subject: '*TestBanner'
  expect: pass

cleanup_without_other_bug:
  source: ours
  command: ./cart.test
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestCart(t *testing.T) {
        t.Run("banner", func(t *testing.T) {
          var banner *string
          if banner == nil { t.Error("no banner") }
          if t.Failed() { return }
          t.Log(*banner)
        })
      }
  known:
  - subject: TestCart/banner
  expect: pass

known_subtest_with_site_hides_later_one:
  source: ours
  command: go test
  files:
    go.mod: |
      module example.com/cart
      go 1.19
    shop_test.go: |
      package cart
      import "testing"
      func TestCart(t *testing.T) {
        if !t.Run("banner", func(t *testing.T) { t.Error("no banner") }) { return }
        t.Run("total", func(t *testing.T) { t.Error("wrong total") })
      }
  known:
  - subject: TestCart/banner
    site: shop_test.go:4
  expect: fail

failure_in_helper_package_beside_known_site:
  source: ours
  command: go test
  files:
    go.mod: |
      module example.com/cart
      go 1.19
    audit/audit.go: |
      package audit
      import "testing"
      func Balanced(t *testing.T) { t.Error("money is lost") }
    shop_test.go: |
      package cart
      import ("testing"; "example.com/cart/audit")
      func TestCart(t *testing.T) {
        t.Error("no banner")
        audit.Balanced(t)
      }
  known:
  - subject: TestCart
    site: shop_test.go:4
  expect: fail

benchmark_fails_beside_known_test:
  source: ours
  command: go test -bench . -benchtime 1x
  files:
    go.mod: |
      module example.com/cart
      go 1.19
    shop_test.go: |
      package cart
      import "testing"
      func TestBanner(t *testing.T) { t.Error("no banner") }
      func BenchmarkTotal(b *testing.B) { b.Fatal("wrong total") }
  known:
  - subject: TestBanner
  expect: fail

benchmark_passes_beside_known_test:
  source: ours
  command: go test -bench . -benchtime 1x
  files:
    go.mod: |
      module example.com/cart
      go 1.19
    shop_test.go: |
      package cart
      import "testing"
      func TestBanner(t *testing.T) { t.Error("no banner") }
      func BenchmarkTotal(b *testing.B) {}
  known:
  - subject: TestBanner
  expect: pass

closure_leaves_after_known_failure:
  source: ours
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      //go:noinline
      func step(f func()) { f() }
      func TestCart(t *testing.T) {
        var b *string
        step(func() { if b == nil { t.Error("no banner") } })
        step(func() { if t.Failed() { return }; t.Log(*b) })
      }
      func TestOther(t *testing.T) {}
  known:
  - subject: TestCart
  expect: pass

all_subtests_skip:
  source: 'common: each row of a table skips itself without a database'
  command: ./cart.test -test.v
  files:
    cart_test.go: |
      package cart
      import "testing"
      func TestRows(t *testing.T) {
        for _, name := range []string{"a", "b"} { t.Run(name, func(t *testing.T) { t.Skip("no database") }) }
      }
  expect: broken
