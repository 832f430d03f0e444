#include "checkers/core/codes.hpp"

#include <algorithm>
#include <array>

namespace ordeal::checkers {
namespace {

#define ORDEAL_CODE_SPEC(constant, code, name, meaning) CodeSpec{code, name ": " meaning, name},

constexpr std::array kCodes = {
    ORDEAL_CODES_OF_OBJECTS(ORDEAL_CODE_SPEC)  //
    CodeSpec{"TXN001", "write cycle (G0): transactions overwrote each other in a circle"},
    CodeSpec{
        "TXN002",
        "circular information flow (G1c): transactions saw or overwrote each other in a circle"},
    CodeSpec{
        "TXN003",
        "read skew (G-single): a transaction missed a write although what it saw came after it"},
    CodeSpec{"TXN004",
             "long fork (G-nonadjacent): transactions saw independent writes in opposite orders"},
    CodeSpec{"TXN005",
             "anti-dependency cycle (G2): transactions missed each other's writes in a circle "
             "(write skew)"},
    CodeSpec{"TXN006", "aborted read (G1a): a transaction saw a write that failed"},
    CodeSpec{"TXN007",
             "intermediate read (G1b): a transaction saw a write its writer itself replaced"},
    CodeSpec{"TXN008", "dirty update: a committed write came on top of one that failed"},
    CodeSpec{"TXN009", "lost update: two transactions read one version and both replaced it"},
    CodeSpec{"TXN010",
             "fractured read: a part of a transaction was seen, another part of it was not"},
    CodeSpec{"TXN011",
             "internal: a transaction did not see its own writes, or read one key two ways"},
    CodeSpec{"TXN012", "future read: a transaction saw what it wrote only afterwards"},
    CodeSpec{"TXN013", "garbage read: a value that no transaction wrote"},
    CodeSpec{"TXN014", "duplicate elements: a list holds twice what was appended once"},
    CodeSpec{"TXN016",
             "incompatible order: two reads of one list, neither of which is the beginning of the "
             "other"},
    CodeSpec{"TXN017", "cyclic versions: the versions of a key come before each other in a circle"},
    CodeSpec{
        "TXN018",
        "non-monotonic read: after seeing a transaction, something older than its writes was read"},
    CodeSpec{"TXN019", "causality violation: a transaction missed a write that it depends on"},
    CodeSpec{"TXN020", "no order: no order of the transactions explains what they read"},
    CodeSpec{"TXN021",
             "prefix violation: a transaction was seen without what had been committed before it"},
    CodeSpec{"TXN022",
             "own write missed: a transaction read a key that it had written, and saw something "
             "else"},
    CodeSpec{"TXN023",
             "non-repeatable read: a transaction read one key twice, and it had changed between"},
    CodeSpec{"TXN101", "write cycle (G0) against the order of a process"},
    CodeSpec{"TXN102", "circular information flow (G1c) against the order of a process"},
    CodeSpec{
        "TXN103",
        "read skew (G-single) against the order of a process: it missed what it must have known"},
    CodeSpec{"TXN104", "long fork (G-nonadjacent) against the order of a process"},
    CodeSpec{"TXN105", "anti-dependency cycle (G2) against the order of a process"},
    CodeSpec{"TXN201", "write cycle (G0) against real time"},
    CodeSpec{
        "TXN202",
        "circular information flow (G1c) against real time: something was seen before it began"},
    CodeSpec{
        "TXN203",
        "stale read (G-single) against real time: it missed a write that was over before it began"},
    CodeSpec{"TXN204", "long fork (G-nonadjacent) against real time"},
    CodeSpec{"TXN205", "anti-dependency cycle (G2) against real time"},
    ORDEAL_CODES_OF_SESSIONS_AND_WORKLOADS(ORDEAL_CODE_SPEC)};

#undef ORDEAL_CODE_SPEC

}  // namespace

std::span<const CodeSpec> violation_codes() { return kCodes; }

const CodeSpec& row_of_code(std::string_view code) {
  return *std::ranges::find(kCodes, code, &CodeSpec::code);
}

std::string_view title_of(std::string_view code) { return row_of_code(code).title; }

}  // namespace ordeal::checkers
