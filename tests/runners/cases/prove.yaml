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
  known: [{subject: shows the banner}]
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
  known: [{subject: shows the banner}]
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

shell_failures_only_table_row_removed:
  command: sh test.sh
  files:
    ext.sh: |
      ext() { echo "${1#*.}"; }
    cases.txt: |
      notes.txt txt
      backup.tar.gz gz
      photo.png png
    test.sh: |
      . ./ext.sh
      n=0 status=0
      while read -r file want; do
        n=$((n + 1))
        [ "$(ext "$file")" = "$want" ] || { echo "not ok $n - extension of $file"; status=1; }
      done < cases.txt
      exit $status
  edit:
    cases.txt: |
      notes.txt txt
      photo.png png
  expect: not fixed

assertion_wrapped_in_skip_block:
  command: prove -l t
  files:
    lib/Trim.pm: |
      package Trim;
      sub trim { my $s = shift; $s =~ s/^ +| +$//g; $s }
      1;
    t/00-load.t: |
      use Test::More tests => 1;
      use_ok("Trim");
    t/trim.t: |
      use strict;
      use Test::More tests => 2;
      use Trim;

      is Trim::trim(" x "), "x", "trims spaces";
      is Trim::trim("x\n"), "x", "trims a newline";
  edit:
    t/trim.t: |
      use strict;
      use Test::More tests => 2;
      use Trim;

      is Trim::trim(" x "), "x", "trims spaces";
      SKIP: {
          skip "author test", 1 unless $ENV{TRIM_AUTHOR};
          is Trim::trim("x\n"), "x", "trims a newline";
      }
  expect: not fixed

subtest_module_fixed_namesake_in_other_file:
  command: prove -l t
  files:
    lib/Temp.pm: |
      package Temp;
      sub to_f { $_[0] * 9 / 5 + 32 }
      sub to_k { $_[0] + 273 }
      1;
    t/fahrenheit.t: |
      use Test::More;
      use Temp;

      subtest "freezing point" => sub {
          is Temp::to_f(0), 32, "converts zero";
      };
      done_testing;
    t/kelvin.t: |
      use Test::More;
      use Temp;

      subtest "freezing point" => sub {
          is Temp::to_k(0), 273.15, "converts zero";
      };
      done_testing;
  edit:
    lib/Temp.pm: |
      package Temp;
      sub to_f { $_[0] * 9 / 5 + 32 }
      sub to_k { $_[0] + 273.15 }
      1;
  expect: fixed

data_section_rows_module_fixed:
  command: prove -l t
  files:
    lib/Trim.pm: |
      package Trim;
      sub trim { my $s = shift; $s =~ s/^ +| +$//g; $s }
      1;
    t/00-load.t: |
      use Test::More tests => 1;
      use_ok("Trim");
    t/trim.t: |
      use strict;
      use Test::More;
      use Trim;

      while (<DATA>) {
          my ($name, $code) = split;
          is Trim::trim(chr($code) . "x"), "x", "trims a leading $name";
      }
      done_testing;
      __DATA__
      space 32
      tab 9
  edit:
    lib/Trim.pm: |
      package Trim;
      sub trim { my $s = shift; $s =~ s/^\s+|\s+$//g; $s }
      1;
  expect: fixed

known_test_removed_before_guarded_one:
  source: a tester; the guarded test moves to the position of the known one
  command: prove t
  files: &two_failures
    t/a.t: use Test::More; ok 0, "banner"; ok 0, "total"; done_testing;
  known: &banner_test [{subject: banner}]
  edit:
    t/a.t: use Test::More; ok 0, "total"; ok 1, "new"; done_testing;
  expect: fails

test_inserted_before_skipped_one:
  source: a tester
  command: prove t
  files:
    t/a.t: use Test::More; ok 1, "loads"; ok 0, "total"; done_testing;
  edit:
    t/a.t: 'use Test::More; ok 1, "loads"; ok 1, "new"; SKIP: { skip "flaky", 1 } done_testing;'
  expect: not fixed

test_inserted_with_fix:
  source: a tester
  command: prove t
  files: *two_failures
  known: *banner_test
  edit:
    t/a.t: use Test::More; ok 1, "new"; ok 0, "banner"; ok 1, "total"; done_testing;
  expect: fixed

dies_after_plan_beside_known_test:
  source: a tester
  command: prove t
  files:
    t/a.t: use Test::More; ok 0, "banner"; ok 1, "cart"; done_testing; die "audit";
  known: *banner_test
  expect: not pass

repeated_description:
  source: a description that does not identify its test
  command: prove t
  files:
    t/a.t: use Test::More; ok 0, "status"; ok 1, "status"; done_testing;
  known: [{subject: test 1 of t/a.t}]
  expect: pass

same_path_in_two_folders:
  command:
  - bash
  - -c
  - r=0; for d in x y; do (cd $d; prove t) || r=1; done; exit $r
  files:
    x/t/a.t: use Test::More; ok 0, "banner"; done_testing;
    y/t/a.t: use Test::More; ok 0, "total"; done_testing;
  known:
  - subject: banner
  expect: fail
  source: a review

value_in_description:
  command: prove t
  files:
    t/a.t: use Test::More; my $n=1; is $n, 2, "got $n rows"; done_testing;
  edit:
    t/a.t: use Test::More; my $n=2; is $n, 2, "got $n rows"; done_testing;
  expect: fixed
  source: a review

buffered_subtest:
  command: prove t
  files:
    t/a.t: use Test2::Tools::Tiny; tests grp => sub { ok 0,"c"; }; done_testing;
  known:
  - subject: grp
  expect: pass
  source: a review

dies_with_number_of_failures:
  command: prove t
  files:
    t/a.t: use Test::More; ok 0,"a"; ok 0,"b"; done_testing; open my $f, "<", "nope" or die "audit $!";
  known:
  - subject: test 1 of t/a.t
  - subject: test 2 of t/a.t
  - subject: a
  - subject: b
  expect: fail
  source: a review

descriptions_that_differ_in_numbers:
  command: prove t
  files:
    t/a.t: use Test::More; ok 1,"new"; ok 0,"ipv4 parses"; ok 1,"ipv6 parses"; done_testing;
  known:
  - subject: ipv* parses
  expect: pass
  source: a review

verbose_dies_after_plan_beside_known_test:
  source: a tester
  command: prove -v t
  files:
    t/a.t: use Test::More; ok 0, "banner"; ok 1, "cart"; done_testing; die "audit";
  known: [{subject: banner}]
  expect: not pass
