#include "tools/scenario/codes.hpp"

#include <array>

namespace ordeal::tools {
namespace {

using namespace codes;  // NOLINT: the table is about nothing else

constexpr std::array kCodes = {
    ScenarioCodeSpec{kNotReadable, "The file cannot be opened or read."},
    ScenarioCodeSpec{kNotYaml,
                     "The text is not YAML: often a bracket that is not closed, or a line "
                     "that is indented by another amount than its neighbours."},
    ScenarioCodeSpec{kEmpty,
                     "The file holds no keys: a scenario is a map that begins with sim: 1."},
    ScenarioCodeSpec{kTab,
                     "YAML does not allow tabs for indentation, and here nowhere outside of "
                     "comments and quotes: write blanks."},
    ScenarioCodeSpec{kDuplicateKey,
                     "A key stands twice in one map, and only one of them can be meant."},
    ScenarioCodeSpec{kUnknownKey, "No key of that name is known in this place."},
    ScenarioCodeSpec{kSecondDocument,
                     "A file holds one scenario: nothing may follow a line of ---."},
    ScenarioCodeSpec{kNotPlain,
                     "Anchors, aliases, merge keys, tags and keys that are no words are not part "
                     "of scenarios: write the value out."},
    ScenarioCodeSpec{kNotText, "The file is not text in UTF-8."},
    ScenarioCodeSpec{kMissingKey, "A key that is needed in this place is missing."},
    ScenarioCodeSpec{kWrongShape,
                     "A map, a list or a single value stands where another of the three is "
                     "expected."},
    ScenarioCodeSpec{kExclusiveKeys, "Two keys of one map exclude each other."},
    ScenarioCodeSpec{kNoValue, "A key has no value, or a list that must not be empty is."},
    ScenarioCodeSpec{kBadSet,
                     "A --set option is not of the form path.to.key=value, or leads to nothing."},
    ScenarioCodeSpec{kTooLarge, "The file is larger, or nested deeper, than scenarios are."},
    ScenarioCodeSpec{kNoUnit, "A duration needs a unit: ns, us, ms, s, m or h."},
    ScenarioCodeSpec{kBadDuration, "Not a duration such as 5ms, 1.5s or 2m."},
    ScenarioCodeSpec{kImplicitBoolean,
                     "YAML readers take yes, no, on, off, true, false and null for other "
                     "things than words: choose another name."},
    ScenarioCodeSpec{kBadNumber, "Not a whole number."},
    ScenarioCodeSpec{kBadShare, "Not a share such as 5% or 0.05."},
    ScenarioCodeSpec{kBadRate, "Not a rate such as 20/s or 300/min."},
    ScenarioCodeSpec{kBadSize, "Not a size such as 64KiB or 1MiB."},
    ScenarioCodeSpec{kBadChoice, "The value is none of those that may stand here."},
    ScenarioCodeSpec{kBadRange, "Not a range such as 1ms..5ms with the smaller end first."},
    ScenarioCodeSpec{kOutOfBounds, "The value is too small or too large."},
    ScenarioCodeSpec{kBadFlag, "A flag is true or false."},
    ScenarioCodeSpec{kBadDrift, "Not a drift such as 100ppm or -50ppm."},
    ScenarioCodeSpec{kBadName,
                     "Not a name: letters, digits, '_', '-' and '.', beginning with a letter, "
                     "and no word that means something else."},
    ScenarioCodeSpec{kBadLink, "Not a link such as n1>n3."},
    ScenarioCodeSpec{kBadOperation,
                     "Not an operation such as write x = 1, or a list of parts of a transaction."},
    ScenarioCodeSpec{kBadResult, "Not a result such as ok, 2, nil, [1, 2] or {fail: why}."},
    ScenarioCodeSpec{kExecDisabled,
                     "The scenario starts an external program, and --no-exec forbids that."},
    ScenarioCodeSpec{kNoSuchNode, "No node, client or role of that name exists in this scenario."},
    ScenarioCodeSpec{kNoSuchProtocol,
                     "No protocol of that name is built in: see the list of protocols."},
    ScenarioCodeSpec{kNoSuchVariant, "The protocol has no variant of that name."},
    ScenarioCodeSpec{kNoSuchSetting, "The protocol has no setting of that name."},
    ScenarioCodeSpec{kNotServed,
                     "The protocol's clients cannot serve what the scenario asks of them."},
    ScenarioCodeSpec{kNoSuchProperty, "The protocol claims no property of that name."},
    ScenarioCodeSpec{kTwice, "The same name stands twice where names must differ."},
    ScenarioCodeSpec{kCutsNothing, "The groups of the cut leave every link whole."},
    ScenarioCodeSpec{kMixSumMismatch, "The shares of a mix add up to 100%."},
    ScenarioCodeSpec{kNothingToCheck, "The check has nothing to look at in this scenario."},
    ScenarioCodeSpec{kNoSuchVerdict,
                     "No code, checker or property of that name can end a run of this "
                     "scenario."},
    ScenarioCodeSpec{kOtherFormat,
                     "The file is written in a format that this version does not read."},
    ScenarioCodeSpec{kNoChange,
                     "The fault cannot change anything: a clock fault has neither drift nor step, "
                     "or a disk or clock fault targets exec programs."},
    ScenarioCodeSpec{kNoSuchFault, "No fault of that id has happened before this step."},
    ScenarioCodeSpec{kNoSuchMessage, "The protocol sends no message of that type."},
    ScenarioCodeSpec{kNoSuchFailpoint, "The protocol's code reaches no mark of that name."},
    ScenarioCodeSpec{kNoSuchCommand, "The protocol's operator knows no command of that name."},
    ScenarioCodeSpec{kNotInTurn,
                     "Only what a client or the operator has begun can be awaited, and once."},
    ScenarioCodeSpec{kNoSuchRole, "The protocol's nodes take no role of that name."},
    ScenarioCodeSpec{kNoSuchSettings, "The protocol cannot run with these settings together."},
    ScenarioCodeSpec{kCannotCheck, "The checker cannot judge what clients ask for here."},
    ScenarioCodeSpec{kNoSuchVersion, "The scenario's nodes have no version of that name."},
    ScenarioCodeSpec{kAfterTheEnd, "The fault would begin after the run has ended."},
    ScenarioCodeSpec{kNodeInNoGroup,
                     "A node that is in no group of a partition keeps all of its links."},
    ScenarioCodeSpec{kNoMatchingNode, "With so few nodes the fault's target is always empty."},
    ScenarioCodeSpec{kNothingLasts,
                     "The key says how long the fault lasts, but nothing of it does."},
    ScenarioCodeSpec{kUnmetPrerequisite,
                     "The setting or variant has no effect under the other settings, the workload "
                     "and the steps."},
};

}  // namespace

std::span<const ScenarioCodeSpec> scenario_codes() { return kCodes; }

}  // namespace ordeal::tools
