// Tests parsing of ad hoc formats that record whole operations, as users' own recorders write them.
// Each sample is a format that a new user might plausibly bring.

#include <doctest/doctest.h>

#include <sstream>
#include <string>

#include "checkers/formats/log_files.hpp"
#include "tests/checkers/read_text.hpp"

namespace ordeal::checkers::testing::read_operations_test {
namespace {

// The history that every sample below encodes: client 2 reads a value that client 1 had
// overwritten.
constexpr const char* kStale =
    "c1 write x 1 = nil\n"
    "c1 write x 2 = nil\n"
    "c2 read x = 1\n";

constexpr const char* kShapes[] = {
    // The format of docs/reference/operations.md.
    R"({"client":1,"call":1.5,"return":1.6,"op":"write","key":"x","input":1,"outcome":"ok"}
{"client":1,"call":1.7,"return":1.8,"op":"write","key":"x","input":2,"output":null,"outcome":"ok"}
{"client":2,"call":1.9,"return":2,"op":"read","key":"x","output":1,"outcome":"ok"}
)",
    // Porcupine's `Operation`, as serialized by Go's encoding/json.
    R"({"ClientId":1,"Input":{"Op":1,"Key":"x","Value":1},"Call":15,"Output":{},"Return":16}
{"ClientId":1,"Input":{"Op":1,"Key":"x","Value":2},"Call":17,"Output":{},"Return":18}
{"ClientId":2,"Input":{"Op":0,"Key":"x","Value":0},"Call":19,"Output":{"Value":1},"Return":20}
)",
    // A whole run as one multi-line array.
    R"({"seed": 7, "operations": [
  {"thread": 1, "start_ms": 1500, "end_ms": 1600, "f": "PUT", "k": "x", "value": 1, "ok": true},
  {"thread": 1, "start_ms": 1700, "end_ms": 1800, "f": "PUT", "k": "x", "value": 2, "ok": true},
  {"thread": 2, "start_ms": 1900, "end_ms": 2000, "f": "GET", "k": "x", "value": 1, "ok": true}
]}
)",
    // Dates as start times, with durations.
    R"([{"process":1,"start":"2026-12-18T17:40:24.5Z","latency_ms":9,"cmd":"set","args":["x",1]},
{"process":1,"start":"2026-12-18T18:40:24.7+01:00","latency_ms":9,"cmd":"set","args":["x",2]},
{"process":2,"start":"2026-12-18 17:40:24.9","latency_ms":9,"cmd":"get","args":["x"],"result":1}]
)",
    // Serialized Rust enums.
    R"({"client":1,"op":{"Write":{"key":"x","value":1}},"start":15,"end":16,"ret":{"Ok":null}}
{"client":1,"op":{"Write":["x",2]},"start":17,"end":18,"ret":{"Ok":null}}
{"client":2,"op":{"Read":"x"},"start":19,"end":20,"ret":{"Ok":1}}
)",
    // CSV and TSV.
    "client,call,return,op,key,input,output,outcome\n"
    "1,1.5,1.6,write,x,1,,ok\n1,1.7,1.8,write,x,2,None,ok\n2,1.9,2.0,read,x,,1,ok\n",
    "start\tend\tworker\toperation\tkey\tvalue\tstatus\n"
    "15\t16\t1\tput\tx\t1\t200\n17\t18\t1\tput\tx\t2\t200\n19\t20\t2\tget\tx\t1\t200",
    // Separate lines for call and return.
    R"({"ts":1.5,"client":1,"event":"call","op":"write","key":"x","value":1}
{"ts":1.6,"client":1,"event":"return","op":"write","key":"x","result":"ok"}
{"ts":1.7,"client":1,"event":"call","op":"write","key":"x","value":2}
{"ts":1.8,"client":1,"event":"return"}
{"ts":1.9,"client":2,"event":"call","op":"read","key":"x"}
{"ts":2.0,"client":2,"event":"return","op":"read","key":"x","result":1}
)",
    R"({"type":"invoke","client":1,"op":"write","key":"x","value":1}
{"type":"ok","client":1,"op":"write","key":"x","value":1}
{"type":"invoke","client":1,"op":"write","key":"x","value":2}
{"type":"ok","client":1,"op":"write","key":"x","value":2}
{"type":"invoke","client":2,"op":"read","key":"x","value":null}
{"type":"ok","client":2,"op":"read","key":"x","value":1}
)"};

}  // namespace

TEST_CASE("one operation per line, with common field names") {
  for (const char* text : kShapes) {
    CAPTURE(text);
    CHECK(read_text(text).format == "operations");
    CHECK(operations_read(text) == kStale);
    CHECK(verdict_read(text) == Verdict::invalid);
  }
}

TEST_CASE("times order the operations, regardless of line order") {
  const std::string first =
      "{\"op\":\"write\",\"input\":1,\"client\":0,\"call\":10,\"return\":20}\n";
  const std::string second =
      "{\"op\":\"write\",\"input\":2,\"client\":1,\"call\":15,\"return\":90}\n";
  const std::string read =
      "{\"op\":\"read\",\"output\":1,\"client\":2,\"call\":30,\"return\":40}\n";
  const std::string expected = "c0 write 1 = nil\nc1 write 2 = nil\nc2 read = 1\n";
  for (const std::string& text :
       {first + second + read, read + first + second, second + read + first}) {
    CHECK(operations_read(text) == expected);
    CHECK(verdict_read(text) == Verdict::valid);
  }
}

TEST_CASE("integer and fractional timestamps share one clock") {
  // JavaScript prints 12.0 as 12.
  const std::string text =
      "{\"op\":\"write\",\"input\":1,\"client\":0,\"call\":11,\"return\":12}\n"
      "{\"op\":\"write\",\"input\":2,\"client\":0,\"call\":12.25,\"return\":13}\n"
      "{\"op\":\"read\",\"output\":1,\"client\":1,\"call\":13.5,\"return\":14}\n";
  CHECK(verdict_read(text) == Verdict::invalid);
  CHECK(history_read(text).operation(0).invoked_ns == 11'000'000'000);
  CHECK(history_read(text).operation(2).completed_ns == 14'000'000'000);
}

TEST_CASE("an operation that ends when another begins overlaps it") {
  const std::string text =
      "{\"op\":\"write\",\"input\":1,\"client\":0,\"call\":1,\"return\":5}\n"
      "{\"op\":\"read\",\"output\":null,\"client\":1,\"call\":5,\"return\":6}\n";
  CHECK(verdict_read(text) == Verdict::valid);
  // The operations of one client are still sequential.
  const std::string alone =
      "{\"op\":\"write\",\"input\":1,\"client\":0,\"call\":5,\"return\":5}\n"
      "{\"op\":\"read\",\"output\":null,\"client\":0,\"call\":5,\"return\":5}\n";
  CHECK(verdict_read(alone) == Verdict::invalid);
}

TEST_CASE("equal timestamps do not order the operations of different clients") {
  // Either read may precede the completion of the other client's write.
  const std::string text =
      "{\"op\":\"write\",\"key\":1,\"input\":1,\"client\":0,\"call\":1,\"return\":5}\n"
      "{\"op\":\"read\",\"key\":2,\"output\":null,\"client\":0,\"call\":5,\"return\":6}\n"
      "{\"op\":\"write\",\"key\":2,\"input\":1,\"client\":1,\"call\":2,\"return\":5}\n"
      "{\"op\":\"read\",\"key\":1,\"output\":null,\"client\":1,\"call\":5,\"return\":6}\n";
  CHECK(verdict_read(text) == Verdict::valid);
}

TEST_CASE("an operation with a missing return or outcome is indeterminate") {
  CHECK(operations_read("{\"client\":0,\"op\":\"write\",\"input\":1,\"call\":1,\"return\":null}\n"
                        "{\"client\":0,\"op\":\"write\",\"input\":2,\"call\":3}\n"
                        "{\"client\":0,\"op\":\"write\",\"input\":3,\"call\":4,\"return\":5}\n") ==
        "c0 write 1 ?\nc0' write 2 ?\nc0'' write 3 = nil\n");
  CHECK(operations_read("{\"op\":\"write\",\"input\":1,\"call\":1,\"outcome\":\"fail\"}\n") ==
        "c0 write 1 !\n");
  CHECK(operations_read("client,op,input,call,return,outcome\n0,write,1,1,2,\n0,write,2,3,4,ok\n"
                        "0,write,3,5,6,timeout\n0,write,4,7,8,failed\n") ==
        "c0 write 1 ?\nc0' write 2 = nil\nc0' write 3 ?\nc0'' write 4 !\n");
  CHECK(
      operations_read("{\"op\":\"write\",\"input\":1,\"call\":1,\"return\":2,\"error\":\"reset\"}\n"
                      "{\"op\":\"write\",\"input\":2,\"call\":3,\"return\":4,\"error\":null}\n") ==
      "c0 write 1 ?reset\nc0' write 2 = nil\n");
}

TEST_CASE("unnamed clients and concurrent operations of one client get process names") {
  CHECK(operations_read(
            "op,input,call,return\nwrite,1,1,9\nwrite,2,2,5\nwrite,3,3,6\nwrite,4,7,8\n") ==
        "c0 write 1 = nil\nc0' write 2 = nil\nc0'' write 3 = nil\nc0' write 4 = nil\n");
}

TEST_CASE("a read of a missing key returns nil") {
  const std::string write =
      R"({"Input":{"Op":1,"Key":"x","Value":"a"},"Output":{"Err":"OK"},"Call":1,"Return":2})";
  const std::string read =
      R"({"Input":{"Op":0,"Key":"x"},"Output":{"Value":"","Err":"ErrNoKey"},"Call":3,"Return":4})";
  CHECK(operations_read(read) == "c0 read x = nil\n");
  CHECK(verdict_read(write + read) == Verdict::invalid);
  CHECK(operations_read("op,key,output,status,start_ts,end_ts\nget,x,,NOT_FOUND,1,2\n") ==
        "c0 read x = nil\n");
}

TEST_CASE("a cas that returns false saw another value; a failed cas gives no information") {
  const std::string write = "{\"op\":\"write\",\"input\":1,\"call\":1,\"return\":2}\n";
  const std::string cas = "{\"op\":\"cas\",\"expected\":1,\"new\":2,\"call\":3,\"return\":4,";
  CHECK(verdict_read(write + cas + "\"output\":true}\n") == Verdict::valid);
  CHECK(verdict_read(write + cas + "\"output\":false}\n") == Verdict::invalid);
  CHECK(verdict_read(write + cas + "\"outcome\":\"fail\"}\n") == Verdict::valid);
}

TEST_CASE("without timestamps, only each client's order is known") {
  const History history = history_read(
      "{\"client\":0,\"op\":\"write\",\"key\":\"x\",\"value\":1}\n"
      "{\"client\":1,\"op\":\"read\",\"key\":\"x\",\"value\":null}\n");
  CHECK_FALSE(history.has_real_time());
  CHECK_FALSE(history.has_times());
}

TEST_CASE("transactions and multi-value operations use the same line format") {
  CHECK(operations_read("{\"op\":\"txn\",\"client\":0,\"call\":1,\"return\":2,"
                        "\"value\":[[\"r\",\"x\",3],[\"w\",\"y\",4]]}\n") ==
        "c0 txn [[\"r\" \"x\" nil] [\"w\" \"y\" 4]] = [[\"r\" \"x\" 3] [\"w\" \"y\" 4]]\n");
  CHECK(operations_read("op;client;call;return;value\nadd;0;1;2;7\nread;0;3;4;[7, 8]\n") ==
        "c0 add 7 = nil\nc0 read = [7 8]\n");
}

TEST_CASE("etcd's robustness tests: a request becomes one operation per key") {
  const auto line = [](int call, const std::string& input, const std::string& output) {
    return R"({"ClientId":1,"Input":)" + input + R"(,"Call":)" + std::to_string(call) +
           R"(,"Output":)" + output + R"(,"Return":)" + std::to_string(call + 1) + "}\n";
  };
  const auto put = [&](int call, const std::string& value, const std::string& error = "") {
    return line(call,
                R"({"Type":"txn","Txn":{"OperationsOnSuccess":[{"Type":"put-operation","Put":)"
                R"({"Key":"x","Value":{"Value":")" +
                    value + R"("}}}]}})",
                R"({"Txn":{"Failure":false,"Results":[{}]},"Error":")" + error + "\"}");
  };
  const auto get = [&](int call, const std::string& found, int revision = 0) {
    return line(call,
                R"({"Type":"range","Range":{"Start":"x","End":"","Revision":)" +
                    std::to_string(revision) + "}}",
                R"({"Range":{"KVs":[)" + found + R"(]},"Error":""})");
  };
  const std::string entry = R"({"Key":"x","Value":{"Value":"1"}})";
  CHECK(operations_read(get(1, "") + put(3, "1") + get(5, entry)) ==
        "c1 read x = nil\nc1 write x \"1\" = nil\nc1 read x = \"1\"\n");
  CHECK(verdict_read(put(1, "1") + get(3, "")) == Verdict::invalid);
  CHECK(verdict_read(put(1, "1") + put(3, "2") + get(5, entry)) == Verdict::invalid);
  CHECK(verdict_read(put(1, "1") + put(3, "2") + get(5, entry, 7)) == Verdict::valid);
  CHECK(verdict_read(put(1, "1") + put(3, "2", "timeout") + get(5, entry)) == Verdict::valid);
}

TEST_CASE("the files of several clients are one history") {
  const auto files = LogFiles::of_format("operations");
  for (const auto& [client, text] :
       {std::pair{"a", "op,value,call,return\nwrite,1,10,20\n"},
        {"b", "{\"op\":\"read\",\"value\":null,\"call\":5,\"return\":15}"}}) {
    std::istringstream input(text);
    ByteSource bytes(input);
    REQUIRE_FALSE(files->add(bytes, client));
  }
  const HistoryFile file = files->finish();
  REQUIRE(file.history);
  CHECK(file.history->process_text(file.history->operation(0).process) == "b");
  CHECK(file.history->operation(1).invoke_event == 1);
}

TEST_CASE("epoch timestamps and latencies in different units are recognized by magnitude") {
  for (const char* zeros : {"", "000", "000000", "000000000"}) {
    CAPTURE(zeros);
    const auto line = [&](const std::string& members, const std::string& time) {
      return "{" + members + ",\"timestamp\":" + time + zeros + ",\"latency_ms\":5}\n";
    };
    const std::string write = line(R"("client":1,"op":"write","input":5)", "1734540000");
    CHECK(verdict_read(write + line(R"("client":2,"op":"read","output":null)", "1734540060")) ==
          Verdict::invalid);
  }
}

TEST_CASE("a write that returned false did not happen") {
  const std::string writes =
      "{\"op\":\"write\",\"input\":1,\"output\":true,\"call\":1,\"return\":2}\n"
      "{\"op\":\"write\",\"input\":2,\"output\":false,\"call\":3,\"return\":4}\n";
  CHECK(verdict_read(writes + "{\"op\":\"read\",\"output\":1,\"call\":5,\"return\":6}\n") ==
        Verdict::valid);
  CHECK(verdict_read(writes + "{\"op\":\"read\",\"output\":2,\"call\":5,\"return\":6}\n") ==
        Verdict::invalid);
}

TEST_CASE("events with separate input and output fields are parsed") {
  CHECK(verdict_read(R"({"process":1,"type":"invoke","f":"enqueue","input":1}
{"process":1,"type":"ok","f":"enqueue"}
{"process":1,"type":"invoke","f":"dequeue"}
{"process":1,"type":"ok","f":"dequeue","output":8}
)") == Verdict::invalid);
}

TEST_CASE("one timestamp and a latency bound the interval of an operation") {
  const std::string writes =
      "timestamp_ms;user;action;key;val;latency_ms\n1000;ann;set;x;1;5\n2000;ann;set;x;2;5\n";
  CHECK(verdict_read(writes + "3000;bob;get;x;1;5\n") == Verdict::invalid);
  CHECK(verdict_read(writes + "2008;bob;get;x;1;5\n") == Verdict::valid);
}

TEST_CASE("a delete's argument is a key in keyed histories and an element otherwise") {
  const std::string element = R"({"call":1,"return":2,"op":"insert","input":3}
{"call":3,"return":4,"op":"delete","input":3}
{"call":5,"return":6,"op":"contains","input":3,"output":)";
  CHECK(verdict_read(element + "false}\n") == Verdict::valid);
  CHECK(verdict_read(element + "true}\n") == Verdict::invalid);
  const std::string key = R"({"call":1,"return":2,"op":"put","args":["x",3]}
{"call":3,"return":4,"op":"delete","args":["x"]}
{"call":5,"return":6,"op":"get","args":["x"],"result":)";
  CHECK(verdict_read(key + "null}\n") == Verdict::valid);
  CHECK(verdict_read(key + "3}\n") == Verdict::invalid);
}

TEST_CASE("a missing or invalid operation field is reported with its position") {
  const std::string line = "{\"client\":1,\"call\":12.5,\"return\":13.1,";
  CHECK(error_read("@" + line + "\"key\":\"x\",\"input\":3}\n", "operations") ==
        "expected the operation's function, such as \"op\":\"write\"");
  CHECK(error_read("@" + line + "\"op\":\"write\",\"key\":\"x\"}\n") ==
        "a write needs its input: the value written");
  CHECK(error_read("@" + line + "\"op\":\"cas\",\"key\":\"x\"}\n") ==
        "a cas needs its input [from, to], or an \"expected\" and a \"new\"");
  CHECK(error_read(line + "\"op\":\"read\",\"outcome\":@\"odd\"}\n") ==
        "expected an outcome (ok, fail or unknown), found \"odd\"");
  CHECK(error_read("{\"call\":@\"soon\",\"return\":13.1,\"op\":\"read\"}\n") ==
        "expected a time: nanoseconds, seconds with a fraction, or a date, found \"soon\"");
  CHECK(error_read("{\"call\":12,\"return\":@5,\"op\":\"read\"}\n") ==
        "it returns before it is called (do both times use the same clock and unit?)");
  CHECK(error_read("@{\"return\":5,\"op\":\"read\"}\n") ==
        "the operation has no call time, such as \"call\":12.5");
  CHECK(error_read("@{\"call\":5,\"op\":\"read\",\"outcome\":\"ok\"}\n") ==
        "the operation is ok, but has no return time, such as \"return\":13.1");
  CHECK(error_read("op,key,value,call,return\nwrite,x,1,2,3\nwrite,x,1,2@\n") ==
        "expected 5 cells, as the header has, found 4");
  CHECK(error_read("op,key,value,call,return\nwrite,x,@[1,2,3\n", "operations") != "");
}

TEST_CASE("PolyLin: an operation a line with the times of its call and return") {
  const std::string text =
      "# queue\nenq 1 495500 878870\ndeq -1 663507 2411943\ndeq 1 705971 1151889\n"
      "enq 2 893074 2027882\n";
  CHECK(read_text(text).format == "polylin");
  CHECK(verdict_read(text) == Verdict::valid);
  CHECK(history_read(text).operations().size() == 4);
  CHECK(verdict_read("# queue\nenq 1 1 2\ndeq -1 3 4\n") == Verdict::invalid);
  CHECK(verdict_read("# stack\n0 1 5 PUSH 1\n1 2 6 PUSH 2\n2 7 8 POP 1") == Verdict::valid);
  CHECK(verdict_read("# stack\n0 1 5 PUSH 1\n1 6 7 PUSH 2\n2 8 9 POP 1\n") == Verdict::invalid);
  CHECK(error_read("# queue\nenq 1 4 @x\n") ==
        "expected a whole number: an operation is a line `METHOD VALUE START END`");
}

}  // namespace ordeal::checkers::testing::read_operations_test
