// Tests the keys of the exits and crashes of programs.
#include "tools/backends/supervisor/exit_cause.hpp"

#include <doctest/doctest.h>

#include <csignal>

namespace ordeal::tools {
namespace {

TEST_CASE("failed assertions and last messages distinguish exits") {
  CHECK(exit_cause({0, SIGABRT}, "db: a.c:3: f: Assertion `n > 0' failed.\n").cause ==
        "SIGABRT (n > 0)");
  CHECK(exit_message_pattern("up\n12:00:01 fatal: KeyError('apple') in /data/x id=ab\n") ==
        "KeyError in id");
  CHECK(exit_message_pattern("corrupt record for key apple") == "corrupt record for key");
  sim::process::Frame frame;
  frame.function = "main";
  frame.site = "db+0x10";
  CHECK(exit_cause({1}, "fatal: stale lock", {frame}, true).cause == "exit 1 in main (stale lock)");
  CHECK(exit_message_pattern("Mon Jan 01 00:00 UTC fatal: missing key pear") == "missing key");
  CHECK(exit_message_pattern("no such slot\nwhile handling {\"src\": \"c1\"}\n") == "no such slot");
  CHECK(exit_message_pattern("INFO served a request").empty());
  CHECK(exit_message_pattern("failed to open the engine: wal: checksum mismatch") ==
        "failed to open the checksum mismatch");
  CHECK(exit_message_pattern("failed to find the owner: alice") == "failed to find the");
  CHECK(exit_cause({1}, "FATAL: stale lock").cause == "exit 1 (stale lock)");
  CHECK(exit_message_pattern("failed to send the entry: broken pipe") == "failed to send the");
  CHECK(exit_message_pattern("duplicate key pear in index") == "duplicate key in");
  CHECK(exit_cause({1}, "left critical section").cause == "exit 1");
  CHECK(exit_cause({2},
                   "panic: torn record\n\ngoroutine 1 "
                   "[running]:\nmain.must(...)\n\t/m.go:3\nmain.load()\n\t/m.go:9 +0x2")
            .cause == "exit 2 in main.must from main.load (torn record)");
}

TEST_CASE("a word that the program does not contain is a value") {
  const auto pattern = [](const char* line) {
    return exit_message_pattern(line, [](const std::string& last) {
      return without_values(last,
                            "die(f'{user} has no quota record')\nprint('cannot save:', error)");
    });
  };
  CHECK(pattern("alice has no quota record") == "has no quota record");
  CHECK(pattern("bob has no quota record") == "has no quota record");
  CHECK(pattern("cannot save: No space left on device") == "cannot save No space left on");
  CHECK(pattern("cannot save: ENOSPC") == "cannot save ENOSPC");
  // These come from a library.
  CHECK(pattern("cannot save: database is locked") == "cannot save database is locked");
  CHECK(pattern("cannot save: Forbidden") == "cannot save Forbidden");
  CHECK(pattern("torn record") == "torn record");
}

TEST_CASE("the site of an exit without symbols includes its callers") {
  std::vector<sim::process::Frame> stack = {{"exit", "libc.so.6+0x9", ""}};
  for (const char* site : {"db+0x1", "db+0x2", "db+0x3", "db+0x4", "db+0x5"})
    stack.push_back({"", site, ""});
  CHECK(exit_cause({1}, "", stack).site == "db+0x1 from db+0x2 from db+0x3 from db+0x4");
  CHECK(exit_cause({1}, "torn record", stack, true).site == "db+0x1 from db+0x2");
  CHECK(exit_cause({0, SIGABRT}, "accepted", stack, true).site == exit_cause({1}, "", stack).site);
  CHECK(exit_cause({0, SIGSEGV}, "", stack).site == "db+0x1");
}

TEST_CASE("the key of a crash skips the templates of libraries") {
  const auto cause = [](const std::vector<std::string>& functions) {
    std::vector<sim::process::Frame> stack;
    for (const std::string& function : functions) stack.push_back({function, "db+0x10", "a.h:1"});
    return exit_cause({0, SIGABRT}, "", stack).cause;
  };
  CHECK(cause({"int __gnu_cxx::__stoa<long, int>(long (*)(char*))", "parse()"}) ==
        "SIGABRT in parse");
  CHECK(cause({"std::pair<int, int> split<char>(char)", "parse()"}) == "SIGABRT in split<char>");
  CHECK(cause({"void boost::throw_exception<E>(E)", "parse()"}) == "SIGABRT in parse");
  CHECK(cause({"void boost::throw_exception<E>(E)"}) == "SIGABRT in boost::throw_exception<E>");
}

TEST_CASE("an error of Node.js without a frame of the program is keyed by its message") {
  CHECK(exit_cause({1},
                   "Error: connect ECONNREFUSED 10.0.0.2:80\n    at f (node:net:16:16)\n"
                   "Emitted 'error' event on Socket instance at:\n    at g (node:events:1:8)\n")
            .cause == "exit 1 (Error connect ECONNREFUSED)");
  CHECK(exit_cause({1},
                   "UnhandledPromiseRejection: The promise rejected with the reason \"no cart\".\n "
                   "   at f (node:internal/promises:3:7)\n")
            .cause == "exit 1 (UnhandledPromiseRejection no cart)");
  CHECK(exit_cause({1},
                   "^\nno cart\n(Use `node --trace-uncaught ...` to show where)\n\nNode.js v20\n")
            .cause == "exit 1 (no cart)");
}

TEST_CASE("the key of an exit looks past handlers to the original error") {
  const std::string
      start = "Traceback (most recent call last):\n  File \"a.py\", line 9, in <module>\n",
      fatal = start + "  File \"a.py\", line 2, in compact\nKeyError: 1\n",
      harmless =
          "Traceback (most recent call last):\n  File \"a.py\", line 4, in flush\nOSError: x\n";
  CHECK(exit_cause({1}, fatal + "Exception ignored in atexit callback: f\n" + harmless).cause ==
        "exit 1 in compact (KeyError)");
  CHECK(exit_cause({1}, "Exception in thread Thread-1:\n" + harmless + "FATAL: torn segment\n")
            .cause == "exit 1 in flush (OSError, torn segment)");
  CHECK(ends_with_uncaught_exception(fatal, {}));
  CHECK_FALSE(ends_with_uncaught_exception(harmless, {}));
  CHECK_FALSE(ends_with_uncaught_exception(fatal, {{"Py_Exit", "python3+0x1", ""}}));
  CHECK(exit_cause({2},
                   "panic: torn [recovered]\n\tpanic: bad "
                   "index\n\nmain.undo()\n\t/m.go:13\npanic({0x1})\n\t/usr/lib/go/src/runtime/"
                   "panic.go:8\nmain.apply()\n\t/m.go:8\n")
            .site == "m.go:13 from m.go:8");
  CHECK(exit_cause({1},
                   "main.main.func1()\n\t/m.go:13\npanic({0x1})\n\t/usr/lib/go/src/runtime/"
                   "panic.go:8\nmain.compact()\n\t/m.go:8\n")
            .cause == "exit 1 in main.compact");
  CHECK(exit_cause({0, SIGABRT},
                   "terminate called after throwing an instance of 'Bad'\n  what():  no peer 7\n")
            .cause == "SIGABRT (Bad no peer)");
  CHECK(exit_cause({1},
                   "Error: failed\n    at run (/a.js:6:2) {\n  [cause]: RangeError: x\n      at "
                   "copy (/a.js:2:6)\n}\n\nNode.js v20\n")
            .cause == "exit 1 in run (Error from RangeError in copy)");
  CHECK(exit_cause({1}, "FATAL -- : x\na.rb:3:in `copy'\na.rb:5:in `<main>'\n").cause ==
        "exit 1 in copy");
  CHECK(exit_cause({1}, "Error: x\n    at f (/project/bin/../users/a.js:1:2)\n").site ==
        "users/a.js:1:2");
  CHECK(exit_cause({255}, "no peer at lib/a.pl line 3.\n").site == "a.pl:3");
  for (const char* site : {"node+0x1", "node1+0x1", "c2+0x1", "java-store+0x1"})
    CHECK(exit_cause({0, SIGSEGV}, "", {{"compact()", site, ""}}).cause == "SIGSEGV in compact");
  CHECK(exit_cause({0, SIGSEGV}, "", {{"node::Abort()", "node+0x1", ""}, {"main", "node+0x2", ""}})
            .cause == "SIGSEGV");
}

TEST_CASE("a crash in a shared library is keyed by its caller too") {
  const auto cause = [](const std::string& function, const std::string& line) {
    return exit_cause({0, SIGSEGV}, "",
                      {{function, "libz.so.1+0x9", line}, {"pack", "db+0x1", "db.c:7"}})
        .cause;
  };
  CHECK(cause("deflate", "") == "SIGSEGV in deflate from pack");
  CHECK(cause("", "") == "SIGSEGV in libz from pack");
  CHECK(cause("deflate", "deflate.c:3") == "SIGSEGV in deflate");
}

TEST_CASE("errors with a common handler or a common beginning have different keys") {
  const std::string frames =
      "\nmain.stop()\n\t/m.go:13\npanic({0x1})\n\t/usr/lib/go/src/runtime/"
      "panic.go:8\nmain.apply()\n\t/m.go:8\n";
  CHECK(
      exit_cause({2}, "panic: torn\n\tentry [recovered]\n\tpanic: worker: torn\n" + frames).site ==
      "m.go:8");
  CHECK(exit_cause(
            {0, SIGABRT},
            "terminate called after throwing an instance of 'Bad'\n  what():  failed to open log\n")
            .cause == "SIGABRT (Bad open log)");
  const std::string report =
      "Traceback (most recent call last):\n  File \"a.py\", line 4, in flush\nOSError: x\n";
  CHECK(exit_cause({1}, "Exception in thread T:\n" + report + "Error: lost quorum\n", {}, true)
            .cause == "exit 1 in flush (OSError, lost quorum)");
  CHECK(exit_cause({1}, "Exception in thread T:\n" + report, {}, true).cause ==
        "exit 1 in flush (OSError)");
  std::string output =
      "Traceback (most recent call last):\n  File \"a.py\", line 2, in compact\nKeyError: 1\n";
  while (output.size() < 70'000) output += "Exception ignored in: f\n" + report;
  CHECK(exit_cause({1}, output).cause == "exit 1 in compact (KeyError)");
  CHECK(exit_cause({1}, "Died at a.pl line 3.\n").site == "a.pl:3");
  CHECK(exit_cause({0, SIGSEGV}, "",
                   {{"vote()", "node+0x1", ""}, {"node::StartElection()", "node+0x2", ""}})
            .cause == "SIGSEGV in vote");
}

TEST_CASE("the constant prefix of a general handler does not merge its errors") {
  CHECK(exit_message_pattern("CRITICAL:root:server crashed with an error: KeyError('a')") ==
        "server crashed with an KeyError");
  CHECK(exit_message_pattern("failed to handle request: load user 7: not found") !=
        exit_message_pattern("failed to handle request: load order 7: not found"));
  CHECK(exit_message_pattern("cannot apply log entry: user alice: already exists") ==
        exit_message_pattern("cannot apply log entry: user bob: already exists"));
}

TEST_CASE("a traceback may be logged as JSON, follow another one, or show a recursion") {
  const auto report = [](const std::vector<std::string>& functions, const std::string& error) {
    std::string text = "Traceback (most recent call last):\n";
    for (const std::string& each : functions)
      text += "  File \"" + each + ".py\", line 1, in " + each + '\n';
    return text + error + '\n';
  };
  CHECK(
      exit_cause(
          {1}, R"({"at": "x", "error": "Traceback\n  File \"a.py\", line 2, in f\nKeyError: 1\n"})")
          .cause == "exit 1 in f (KeyError)");
  CHECK(exit_cause({1},
                   report({"f"}, "KeyError: 1") +
                       "\nDuring handling of the above exception, another exception occurred:\n\n" +
                       report({"g"}, "RuntimeError"))
            .cause == "exit 1 in g (RuntimeError from KeyError in f)");
  CHECK(exit_cause({1}, report({"a", "c", "b", "c", "b", "c"}, "RecursionError")).cause ==
        "exit 1 in b (RecursionError)");
  CHECK(exit_cause({1}, report({"a", "c"}, "RecursionError")).cause ==
        "exit 1 in c (RecursionError)");
  const std::string direct =
      "\nThe above exception was the direct cause of the following exception:\n\n";
  CHECK(exit_cause({1}, report({"f"}, "KeyError") + direct + report({"g"}, "OSError") + direct +
                            report({"h"}, "RuntimeError"))
            .cause == "exit 1 in h (RuntimeError from KeyError in f)");
}

}  // namespace
}  // namespace ordeal::tools
