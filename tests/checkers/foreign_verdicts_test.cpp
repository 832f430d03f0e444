// Tests small histories on which other projects' conventions differ. Each expects the verdict of
// the project that defines the rule.

#include <doctest/doctest.h>

#include <string>

#include "checkers/registry/registry.hpp"
#include "tests/checkers/interleave.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::foreign_verdicts_test {
namespace {

struct Foreign {
  const char* why;
  const char* checker;
  Verdict verdict;
  const char* code;  // anomaly code; empty if valid
  // Lines of PROCESS TYPE F VALUE, as in Jepsen's history.txt but with single spaces.
  const char* history;
};

const Foreign kForeign[] = {
    // Jepsen's set-full: an element is lost if there is no known time after which every new read
    // sees it.
    {"the read that saw it again had begun before the one that missed it", "set-full",
     Verdict::invalid, "SET001",
     "0 :invoke :add 0\n0 :ok :add 0\n"
     "2 :invoke :read nil\n3 :invoke :read nil\n3 :ok :read #{}\n2 :ok :read #{0}\n"},
    // Jepsen accepts this history, although it does not show that the replicas converged.
    {"a concurrent read that began later saw it: not lost", "set-full", Verdict::unknown, "",
     "0 :invoke :add 0\n0 :ok :add 0\n"
     "3 :invoke :read nil\n2 :invoke :read nil\n3 :ok :read #{}\n2 :ok :read #{0}\n"},
    // The tests of Knossos name their clients :a and :b.
    {"clients with keywords for names are checked", "linearizable", Verdict::invalid, "LIN002",
     "{:process :b, :type :invoke, :f :write, :value 1}\n"
     "{:process :b, :type :ok, :f :write, :value 1}\n"
     "{:process :a, :type :invoke, :f :read, :value nil}\n"
     "{:process :a, :type :ok, :f :read, :value 0}\n"},
    // Jepsen's sets and queues: any attempted element may appear, and a total queue may deliver
    // duplicates.
    {"a failed add that was read", "set", Verdict::valid, "",
     "0 :invoke :add 1\n0 :fail :add 1\n1 :invoke :read nil\n1 :ok :read [1]\n"},
    {"a failed add that was read, and then lost", "set-full", Verdict::invalid, "SET001",
     "0 :invoke :add 1\n0 :fail :add 1\n1 :invoke :read nil\n1 :ok :read [1]\n"
     "1 :invoke :read nil\n1 :ok :read []\n"},
    {"a failed enqueue that came out", "queue", Verdict::valid, "",
     "0 :invoke :enqueue 1\n0 :fail :enqueue 1\n1 :invoke :dequeue nil\n1 :ok :dequeue 1\n"},
    {"what came out twice of a queue that must give all back", "total-queue", Verdict::valid, "",
     "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n1 :invoke :dequeue nil\n1 :ok :dequeue 1\n"
     "1 :invoke :dequeue nil\n1 :ok :dequeue 1\n"},
    {"and of one that is only asked not to make anything up", "queue", Verdict::invalid, "QUE004",
     "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n1 :invoke :dequeue nil\n1 :ok :dequeue 1\n"
     "1 :invoke :dequeue nil\n1 :ok :dequeue 1\n"},
    {"a dequeued element that was never enqueued", "total-queue", Verdict::invalid, "QUE002",
     "1 :invoke :dequeue nil\n1 :ok :dequeue 1\n"},
    // Maelstrom's broadcast: messages are elements of a set that every node must learn.
    {"a message that was broadcast and that no node has", "set-full", Verdict::invalid, "SET001",
     "{:index 0 :process 0 :type :invoke :f :broadcast :value 1}"
     "{:index 1 :process 0 :type :ok :f :broadcast :value 1}"
     "{:index 2 :process 1 :type :invoke :f :read :value nil}"
     "{:index 3 :process 1 :type :ok :f :read :value []}"},
    // A keyword denotes the same value in any position, including the head of a list.
    {"a set of keywords, read as a vector", "set-full", Verdict::valid, "",
     "0 :invoke :add :a\n0 :ok :add :a\n2 :invoke :read nil\n2 :ok :read [:a]\n"},
    {"a cas of keywords", "linearizable", Verdict::invalid, "LIN001",
     "0 :invoke :write :a\n0 :ok :write :a\n0 :invoke :cas [:a :b]\n0 :ok :cas [:a :b]\n"
     "0 :invoke :read nil\n0 :ok :read :a\n"},
    {"a cas of keywords that worked", "linearizable", Verdict::valid, "",
     "0 :invoke :write :a\n0 :ok :write :a\n0 :invoke :cas [:a :b]\n0 :ok :cas [:a :b]\n"
     "0 :invoke :read nil\n0 :ok :read :b\n"},
    // Jepsen's Kafka workload: polls count even in aborted transactions, and an indeterminate
    // transaction counts as committed if any of its messages was polled.
    {"two messages at one offset, one of a send in doubt that was never polled", "kafka",
     Verdict::valid, "",
     "0 :invoke :send [[:send :x 1] [:send :y 1]]\n0 :info :send [[:send :x [0 1]] [:send :y 1]]\n"
     "1 :invoke :send [[:send :x 2]]\n1 :ok :send [[:send :x [0 2]]]\n"
     "2 :invoke :poll [[:poll]]\n2 :ok :poll [[:poll {:x [[0 2]]}]]\n"},
    {"all that was acknowledged is polled at last", "kafka", Verdict::invalid, "KFK012",
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [0 1]]]\n"
     "2 :invoke :poll [[:poll]]\n2 :ok :poll [[:poll {:x [[0 1]]}]]\n"
     "0 :invoke :send [[:send :x 2]]\n0 :ok :send [[:send :x [1 2]]]\n"
     "2 :invoke :poll [[:poll]]\n2 :ok :poll [[:poll {}]]\n"},
    {"what is in doubt may stay unseen", "kafka", Verdict::valid, "",
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [0 1]]]\n"
     "2 :invoke :poll [[:poll]]\n2 :ok :poll [[:poll {:x [[0 1]]}]]\n"
     "0 :invoke :send [[:send :x 2]]\n0 :info :send [[:send :x 2]]\n"},
    {"nothing was polled, and nothing had to be", "kafka", Verdict::unknown, "",
     "0 :invoke :send [[:send :x 1]]\n0 :fail :send [[:send :x 1]]\n"},
    {"nothing was polled, and something was there", "kafka", Verdict::unknown, "",
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [0 1]]]\n"},
    {"in our own lines a history may end before all is polled", "kafka", Verdict::unknown, "",
     "{\"format\":\"sim-history\",\"version\":1}\n"
     "{\"index\":0,\"time\":0,\"process\":0,\"type\":\"invoke\",\"f\":\"send\",\"value\":"
     "[[\"send\",1,7]]}\n"
     "{\"index\":1,\"time\":0,\"process\":0,\"type\":\"ok\",\"f\":\"send\",\"value\":"
     "[[\"send\",1,[0,7]]]}\n"},
    // The multi-register of Knossos: values may be written repeatedly.
    {"writers are ambiguous, but the multi-register model explains the reads",
     "strict-serializable", Verdict::valid, "",
     "0 :invoke :txn [[:write :x 1] [:write :y 1]]\n1 :invoke :txn [[:write :x 1]]\n"
     "0 :ok :txn [[:write :x 1] [:write :y 1]]\n1 :ok :txn [[:write :x 1]]\n"
     "1 :invoke :txn [[:read :x nil] [:read :y nil]]\n1 :ok :txn [[:read :x 1] [:read :y 1]]\n"},
    {"the initial value is written again", "strict-serializable", Verdict::valid, "",
     "0 :invoke :txn [[:w :x 1]]\n0 :ok :txn [[:w :x 1]]\n"
     "0 :invoke :txn [[:w :x nil]]\n0 :ok :txn [[:w :x nil]]\n"
     "1 :invoke :txn [[:r :x nil]]\n1 :ok :txn [[:r :x nil]]\n"},
    {"a list without appends", "strict-serializable", Verdict::valid, "",
     "0 :invoke :txn [[:r :x nil]]\n0 :ok :txn [[:r :x []]]\n"},
    {"what is of the strongest level is of the others", "snapshot-isolation", Verdict::valid, "",
     "0 :invoke :txn [[:w :x 1]]\n0 :ok :txn [[:w :x 1]]\n"
     "1 :invoke :txn [[:w :x 1]]\n1 :ok :txn [[:w :x 1]]\n"},
    {"a read of what both writers of it are over before another wrote", "strict-serializable",
     Verdict::invalid, "TXN020",
     "0 :invoke :txn [[:w :x 1]]\n0 :ok :txn [[:w :x 1]]\n"
     "1 :invoke :txn [[:w :x 1]]\n1 :ok :txn [[:w :x 1]]\n"
     "1 :invoke :txn [[:w :x 2]]\n1 :ok :txn [[:w :x 2]]\n"
     "0 :invoke :txn [[:r :x nil]]\n0 :ok :txn [[:r :x 1]]\n"},
    {"which a weaker level allows", "serializable", Verdict::valid, "",
     "0 :invoke :txn [[:w :x 1]]\n0 :ok :txn [[:w :x 1]]\n"
     "1 :invoke :txn [[:w :x 1]]\n1 :ok :txn [[:w :x 1]]\n"
     "1 :invoke :txn [[:w :x 2]]\n1 :ok :txn [[:w :x 2]]\n"
     "0 :invoke :txn [[:r :x nil]]\n0 :ok :txn [[:r :x 1]]\n"},
    // Early Jepsen logs follow Porcupine's interpretation of the etcd logs. Other logs follow
    // Jepsen's semantics.
    {"a failed cas shows that the value differed", "linearizable", Verdict::invalid, "LIN000",
     "INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\n"
     "INFO  jepsen.util - 0\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 0\t:fail\t:cas\t[1 2]\n"},
    {"a cas that failed says nothing more", "linearizable", Verdict::valid, "",
     "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n0\t:invoke\t:cas\t[1 2]\n"
     "0\t:fail\t:cas\t[1 2]\n"},
    {"the same, and a part of that send was polled", "kafka", Verdict::invalid, "KFK002",
     "0 :invoke :send [[:send :x 1] [:send :y 1]]\n0 :info :send [[:send :x [0 1]] [:send :y 1]]\n"
     "1 :invoke :send [[:send :x 2]]\n1 :ok :send [[:send :x [0 2]]]\n"
     "2 :invoke :poll [[:poll]]\n2 :ok :poll [[:poll {:y [[5 1]]}]]\n"},
    {"a message that moved, seen by a transaction that aborted", "kafka", Verdict::invalid,
     "KFK003",
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [1 1]]]\n"
     "1 :invoke :txn [[:poll]]\n1 :fail :txn [[:poll {:x [[9 1]]}]]\n"},
    {"an aborted transaction begins again where it began", "kafka", Verdict::invalid, "KFK008",
     "0 :invoke :send [[:send :x 1] [:send :x 2] [:send :x 3]]\n"
     "0 :ok :send [[:send :x [0 1]] [:send :x [1 2]] [:send :x [2 3]]]\n"
     "1 :invoke :txn [[:poll]]\n1 :ok :txn [[:poll {:x [[0 1]]}]]\n"
     "1 :invoke :txn [[:poll]]\n1 :fail :txn [[:poll {:x [[1 2]]}]]\n"
     "1 :invoke :txn [[:poll]]\n1 :info :txn [[:poll {:x [[2 3]]}]]\n"
     "2 :invoke :txn [[:poll]]\n2 :ok :txn [[:poll {:x [[0 1] [1 2] [2 3]]}]]\n"},
    {"a consumer that is reassigned its log keeps its offset", "kafka", Verdict::invalid, "KFK006",
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [0 1]]]\n"
     "1 :invoke :poll [[:poll]]\n1 :ok :poll [[:poll {:x [[0 1]]}]]\n"
     "1 :invoke :assign [:x :y]\n1 :ok :assign [:x :y]\n"
     "1 :invoke :poll [[:poll]]\n1 :ok :poll [[:poll {:x [[0 1]]}]]\n"},
    {"a consumer that had another log in between does not", "kafka", Verdict::valid, "",
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [0 1]]]\n"
     "1 :invoke :poll [[:poll]]\n1 :ok :poll [[:poll {:x [[0 1]]}]]\n"
     "1 :invoke :assign [:y]\n1 :ok :assign [:y]\n"
     "1 :invoke :poll [[:poll]]\n1 :ok :poll [[:poll {:x [[0 1]]}]]\n"},
    {"two messages of one send whose order only a poll shows", "kafka", Verdict::invalid, "KFK011",
     "0 :invoke :send [[:send :x 2] [:send :x 1]]\n0 :info :send [[:send :x 2] [:send :x 1]]\n"
     "1 :invoke :poll [[:poll]]\n1 :ok :poll [[:poll {:x [[0 1] [1 2]]}]]\n"},
    {"a transaction that polled what it had sent", "kafka", Verdict::invalid, "KFK013",
     "0 :invoke :txn [[:send :x 1] [:poll]]\n0 :ok :txn [[:send :x [0 1]] [:poll {:x [[0 1]]}]]\n"},
    {"two transactions that polled from each other", "kafka", Verdict::invalid, "KFK014",
     "0 :invoke :txn [[:send :x 1] [:poll]]\n1 :invoke :txn [[:send :y 2] [:poll]]\n"
     "0 :ok :txn [[:send :x [0 1]] [:poll {:y [[0 2]]}]]\n"
     "1 :ok :txn [[:send :y [0 2]] [:poll {:x [[0 1]]}]]\n"},
    {"a poll that was over before the send began", "kafka", Verdict::invalid, "KFK014",
     "1 :invoke :poll [[:poll]]\n1 :ok :poll [[:poll {:x [[0 1]]}]]\n"
     "0 :invoke :send [[:send :x 1]]\n0 :ok :send [[:send :x [0 1]]]\n"},
    {"a poll that went back in the middle", "kafka", Verdict::invalid, "KFK007",
     "{:index 0 :process 0 :type :invoke :f :send :value [[:send 8 1] [:send 8 2]]}"
     "{:index 1 :process 0 :type :ok :f :send :value [[:send 8 [0 1]] [:send 8 [1 2]]]}"
     "{:index 2 :process 1 :type :invoke :f :poll :value [[:poll] [:poll]]}"
     "{:index 3 :process 1 :type :ok :f :poll :value [[:poll {8 [[1 2]]}] [:poll {8 [[0 1]]}]]}"},
    {"the same, and the log was taken from the consumer and given back", "kafka", Verdict::valid,
     "",
     "{:index 0 :process 0 :type :invoke :f :send :value [[:send 8 1] [:send 8 2]]}"
     "{:index 1 :process 0 :type :ok :f :send :value [[:send 8 [0 1]] [:send 8 [1 2]]]}"
     "{:index 2 :process 1 :type :invoke :f :poll :value [[:poll] [:poll]]}"
     "{:index 3 :process 1 :type :ok :f :poll :value [[:poll {8 [[1 2]]}] [:poll {8 [[0 1]]}]]"
     " :rebalance-log [{:keys [8 9], :type :assigned}]}"},
    // PolySI: every key is initialized to 0.
    {"0 is there at first, and read in one snapshot with it", "snapshot-isolation", Verdict::valid,
     "", "w(1,7,0,1)\nr(2,0,1,2)\nr(1,7,1,2)\n"},
    {"an initial value, after a session has seen it replaced", "causal", Verdict::invalid, "TXN019",
     "w(1,7,0,1)\nr(1,7,1,2)\nr(1,0,1,3)\n"},
};

}  // namespace

TEST_CASE("third-party histories get the verdicts of their original checkers") {
  for (const Foreign& example : kForeign) {
    CAPTURE(example.why);
    const HistoryFile file = read_text(example.history);
    REQUIRE_MESSAGE(file.history, file.error.text());
    CheckOptions options;
    options.semantics = file.semantics;
    const Report report = find_checker(example.checker)->check(*file.history, options);
    CHECK(report.verdict == example.verdict);
    CHECK(report.code == example.code);
    const std::string checker = example.checker;
    if (checker == "kafka" || checker.starts_with("set") || checker.ends_with("queue")) {
      CHECK(problem_with_workload(*file.history, options, report) == "");
    }
  }
}

}  // namespace ordeal::checkers::testing::foreign_verdicts_test
