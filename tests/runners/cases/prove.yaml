verbose_todo_hang:
  source: 'jimeUWOshkosh/TestClassMooseWithHistory prove_it.sh: prove -lv --merge'
  command: prove -lv --merge t
  files:
    t/a.t: |
      use strict; use Test::More;
      ok 1, "loads";
      TODO: { local $TODO = "later"; is 1, 2, "rounds" }
      done_testing;
    t/b.t: |
      use strict; use Test::More;
      ok 1, "starts";
      sleep 999;
      done_testing;
  known: [{cause: timeout}]
  expect: pass

merge_hang:
  source: 'a public test script: prove --merge; an earlier file has failed'
  command: prove --merge -r t
  files:
    t/a.t: |
      use strict; use Test::More;
      ok 1, "loads";
      is 1, 2, "adds";
      done_testing;
    t/b.t: |
      use strict; use Test::More;
      ok 1, "starts";
      sleep 999;
      done_testing;
  known: [{cause: timeout}]
  expect: not pass

proverc_diag:
  source: 'common .proverc: -l --color --timer; tests print diagnostics and warnings'
  command: prove
  files:
    .proverc: |
      -l
      --color
      --timer
    t/a.t: |
      use strict; use Test::More;
      diag "Testing Shop 1.0, Perl $]";
      warn "FAILED: connect to cache, using memory\n";
      eval { die "boom" }; like $@, qr/boom/; diag $@;
      SKIP: { skip "no network", 1 }
      done_testing;
    t/b.t: |
      use strict; use Test::More;
      plan skip_all => "set TEST_POD";
  expect: pass

subtest_fix:
  source: the usual prove -lr t
  command: prove -lr t
  files:
    lib/Shop.pm: |
      package Shop; sub total { 9 } 1;
    t/a.t: |
      use strict; use Test::More;
      use_ok "Shop";
      subtest cart => sub { is Shop::total(), 10, "total"; ok 1, "empty" };
      done_testing;
    t/b.t: |
      use strict; use Test::More;
      ok 1; done_testing;
  edit:
    lib/Shop.pm: |
      package Shop; sub total { 10 } 1;
  expect: fixed

timer_jobs:
  source: 'git-style Makefile: prove -j --timer *.t'
  command: make test
  files:
    Makefile: "test:\n\tprove -j2 --timer -lr t\n"
    t/a.t: |
      use strict; use Test::More;
      ok 1, "loads";
      is 1, 2, "shows the banner";
      TODO: { local $TODO = "later"; ok 0, "rounds" }
      done_testing;
    t/sub/b.t: |
      use strict; use Test::More;
      ok 1; done_testing;
    t/pod.t: |
      use strict; use Test::More;
      plan skip_all => "author test";
  known: [{subject: test 2 of t/a.t}]
  expect: pass

dies_after_known:
  source: the usual prove -l t; the file dies after its known failure, before the rest of its plan
  command: prove -l t
  files:
    t/a.t: |
      use Test::More tests => 4;
      ok 1, "loads";
      is 1, 2, "shows the banner";
      Shop->checkout;
      ok 1; ok 1;
    t/b.t: |
      use strict; use Test::More;
      ok 1; done_testing;
  known: [{subject: test 2 of t/a.t}]
  expect: not pass

todo_subtest:
  source: 'nyarla/p5-Kalaclista Makefile: prove -j -Ilib -vr t/; TODO tests fail in a subtest, and one passes'
  command: prove -j2 -Ilib -vr t/
  files:
    t/a.t: |
      use strict; use Test::More;
      our $TODO;
      ok 1, "loads";
      TODO: { local $TODO = "later"; subtest rounding => sub { is 1, 2, "half up"; done_testing }; ok 1, "already works" }
      done_testing;
    t/b.t: |
      use strict; use Test::More;
      ok 1, "not ok is parsed"; note "Failed test is only a note"; done_testing;
  expect: pass

skip_block:
  source: the usual prove -l t; the failing test is put in a SKIP block
  command: prove -l t
  files:
    t/a.t: |
      use strict; use Test::More;
      ok 1, "loads";
      is 9, 10, "total";
      ok 1, "total of nothing";
      done_testing;
  edit:
    t/a.t: |
      use strict; use Test::More;
      ok 1, "loads";
      SKIP: { skip "flaky", 1; is 9, 10, "total"; }
      ok 1, "total of nothing";
      done_testing;
  expect: not fixed

deleted_file_with_similar_path:
  command: prove t xt
  files:
    t/a.t: print "1..1\nnot ok 1\n"
    t/b.t: print "1..1\nok 1\n"
    xt/a.t: print "1..1\nok 1\n"
  edit:
    t/a.t: null
  expect: not fixed

verbose_known_failure_and_hang_in_one_file:
  command: prove -v t
  files:
    t/a.t: use Test::More; ok 1, "loads"; ok 0, "money"; sleep 999; done_testing;
  known: [{cause: timeout}, {subject: money}]
  expect: pass
