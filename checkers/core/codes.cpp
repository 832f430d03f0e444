#include "checkers/core/codes.hpp"

#include <algorithm>
#include <array>

namespace ordeal::checkers {
namespace {

#define ORDEAL_CODE_SPEC(constant, code, name, meaning) CodeSpec{code, name ": " meaning, name},

constexpr std::array kCodes = {
    ORDEAL_CODES_OF_OBJECTS(ORDEAL_CODE_SPEC)  //
    CodeSpec{"TXN001", "write cycle (G0): transactions overwrote each other in a cycle"},
    CodeSpec{
        "TXN002",
        "circular information flow (G1c): transactions saw or overwrote each other in a cycle"},
    CodeSpec{"TXN003", "read skew (G-single): a transaction missed a write but saw a later one"},
    CodeSpec{"TXN004",
             "long fork (G-nonadjacent): transactions saw independent writes in opposite orders"},
    CodeSpec{"TXN005",
             "anti-dependency cycle (G2): transactions missed each other's writes in a cycle "
             "(write skew)"},
    CodeSpec{"TXN006", "aborted read (G1a): a transaction saw a write that failed"},
    CodeSpec{"TXN007", "intermediate read (G1b): a transaction saw another's non-final write"},
    CodeSpec{"TXN008", "dirty update: a committed write built on an aborted write"},
    CodeSpec{"TXN009", "lost update: two transactions read the same version and overwrote it"},
    CodeSpec{"TXN010", "fractured read: only some of a transaction's writes were seen"},
    CodeSpec{"TXN011", "internal: a transaction did not see its own writes, or its reads disagree"},
    CodeSpec{"TXN012", "future read: a transaction saw its own later write"},
    CodeSpec{"TXN013", "garbage read: a value that no transaction wrote"},
    CodeSpec{"TXN014", "duplicate elements: an element appended once appears twice"},
    CodeSpec{"TXN016",
             "incompatible order: neither of two reads of a list is a prefix of the other"},
    CodeSpec{"TXN017", "cyclic versions: the version order of a key contains a cycle"},
    CodeSpec{
        "TXN018",
        "non-monotonic read: a read returned an older version than a transaction already seen"},
    CodeSpec{"TXN019", "causality violation: a transaction missed a write that it depends on"},
    CodeSpec{"TXN020", "no order: no order of the transactions explains their reads"},
    CodeSpec{"TXN021", "prefix violation: a transaction was seen, but an earlier commit was not"},
    CodeSpec{"TXN022", "own write missed: a transaction wrote a key, then read a different value"},
    CodeSpec{"TXN023",
             "non-repeatable read: a transaction read a key twice and got different values"},
    CodeSpec{"TXN101", "write cycle (G0) against process order"},
    CodeSpec{"TXN102", "circular information flow (G1c) against process order"},
    CodeSpec{"TXN103", "read skew (G-single) against process order: a preceding write was missed"},
    CodeSpec{"TXN104", "long fork (G-nonadjacent) against process order"},
    CodeSpec{"TXN105", "anti-dependency cycle (G2) against process order"},
    CodeSpec{"TXN201", "write cycle (G0) against real time"},
    CodeSpec{"TXN202",
             "circular information flow (G1c) against real time: a future write was seen"},
    CodeSpec{"TXN203", "stale read (G-single) against real time: a read missed a completed write"},
    CodeSpec{"TXN204", "long fork (G-nonadjacent) against real time"},
    CodeSpec{"TXN205", "anti-dependency cycle (G2) against real time"},
    ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(ORDEAL_CODE_SPEC)};

#undef ORDEAL_CODE_SPEC

}  // namespace

std::span<const CodeSpec> violation_codes() { return kCodes; }

const CodeSpec& code_spec(std::string_view code) {
  return *std::ranges::find(kCodes, code, &CodeSpec::code);
}

std::string_view title_of(std::string_view code) { return code_spec(code).title; }

}  // namespace ordeal::checkers
