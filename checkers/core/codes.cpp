#include "checkers/core/codes.hpp"

#include <algorithm>
#include <array>

namespace ordeal::checkers {
namespace {

#define ORDEAL_SPEC(code, name, meaning) (CodeSpec{code, name ": " meaning, name})
#define ORDEAL_CODE_SPEC(constant, code, name, meaning) ORDEAL_SPEC(code, name, meaning),

constexpr std::array kCodes = {
    ORDEAL_CODES_OF_OBJECTS(ORDEAL_CODE_SPEC)  //
    ORDEAL_SPEC("TXN001", "write cycle (G0)", "transactions overwrote each other in a cycle"),
    ORDEAL_SPEC("TXN002", "circular information flow (G1c)",
                "transactions saw or overwrote each other in a cycle"),
    ORDEAL_SPEC("TXN003", "read skew (G-single)",
                "a transaction missed a write but saw a later one"),
    ORDEAL_SPEC("TXN004", "long fork (G-nonadjacent)",
                "transactions saw independent writes in opposite orders"),
    ORDEAL_SPEC("TXN005", "anti-dependency cycle (G2)",
                "transactions missed each other's writes in a cycle (write skew)"),
    ORDEAL_SPEC("TXN006", "aborted read (G1a)", "a transaction saw a write that failed"),
    ORDEAL_SPEC("TXN007", "intermediate read (G1b)", "a transaction saw another's non-final write"),
    ORDEAL_SPEC("TXN008", "dirty update", "a committed write built on an aborted write"),
    ORDEAL_SPEC("TXN009", "lost update", "two transactions read the same version and overwrote it"),
    ORDEAL_SPEC("TXN010", "fractured read", "only some of a transaction's writes were seen"),
    ORDEAL_SPEC("TXN011", "internal",
                "a transaction did not see its own writes, or its reads disagree"),
    ORDEAL_SPEC("TXN012", "future read", "a transaction saw its own later write"),
    ORDEAL_SPEC("TXN013", "garbage read", "a value that no transaction wrote"),
    ORDEAL_SPEC("TXN014", "duplicate elements", "an element appended once appears twice"),
    ORDEAL_SPEC("TXN016", "incompatible order",
                "neither of two reads of a list is a prefix of the other"),
    ORDEAL_SPEC("TXN017", "cyclic versions", "the version order of a key contains a cycle"),
    ORDEAL_SPEC("TXN018", "non-monotonic read",
                "a read returned an older version than a transaction already seen"),
    ORDEAL_SPEC("TXN019", "causality violation", "a transaction missed a write that it depends on"),
    ORDEAL_SPEC("TXN020", "no order", "no order of the transactions explains their reads"),
    ORDEAL_SPEC("TXN021", "prefix violation",
                "a transaction was seen, but an earlier commit was not"),
    ORDEAL_SPEC("TXN022", "own write missed",
                "a transaction wrote a key, then read a different value"),
    ORDEAL_SPEC("TXN023", "non-repeatable read",
                "a transaction read a key twice and got different values"),
    CodeSpec{"TXN101", "write cycle (G0) against process order"},
    CodeSpec{"TXN102", "circular information flow (G1c) against process order"},
    ORDEAL_SPEC("TXN103", "read skew (G-single) against process order",
                "a preceding write was missed"),
    CodeSpec{"TXN104", "long fork (G-nonadjacent) against process order"},
    CodeSpec{"TXN105", "anti-dependency cycle (G2) against process order"},
    CodeSpec{"TXN201", "write cycle (G0) against real time"},
    ORDEAL_SPEC("TXN202", "circular information flow (G1c) against real time",
                "a future write was seen"),
    ORDEAL_SPEC("TXN203", "stale read (G-single) against real time",
                "a read missed a completed write"),
    CodeSpec{"TXN204", "long fork (G-nonadjacent) against real time"},
    CodeSpec{"TXN205", "anti-dependency cycle (G2) against real time"},
    ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(ORDEAL_CODE_SPEC)};

#undef ORDEAL_CODE_SPEC
#undef ORDEAL_SPEC

}  // namespace

std::span<const CodeSpec> violation_codes() { return kCodes; }

const CodeSpec& code_spec(std::string_view code) {
  return *std::ranges::find(kCodes, code, &CodeSpec::code);
}

std::string_view title_of(std::string_view code) { return code_spec(code).title; }

}  // namespace ordeal::checkers
