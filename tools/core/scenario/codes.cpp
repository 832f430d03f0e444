#include "tools/core/scenario/codes.hpp"

#include <array>

namespace ordeal::tools {
namespace {

using namespace codes;  // NOLINT: the table is about nothing else

constexpr std::array kCodes = {
    ScenarioCodeSpec{kNotReadable, "The file cannot be opened or read."},
    ScenarioCodeSpec{kNotYaml,
                     "The file is not valid YAML. Common causes are an unclosed bracket and "
                     "inconsistent indentation."},
    ScenarioCodeSpec{kEmpty, "The file has no keys. A scenario is a map that begins with sim: 1."},
    ScenarioCodeSpec{kTab, "Tabs are allowed only in comments and quoted strings. Use spaces."},
    ScenarioCodeSpec{kDuplicateKey, "A key appears twice in the same map."},
    ScenarioCodeSpec{kUnknownKey, "The key is not valid here."},
    ScenarioCodeSpec{kSecondDocument,
                     "A file contains one scenario: nothing may follow a --- line."},
    ScenarioCodeSpec{kUnsupportedYaml,
                     "Anchors, aliases, merge keys, tags and non-scalar keys are not supported. "
                     "Write the value out."},
    ScenarioCodeSpec{kNotText, "The file is not UTF-8 text."},
    ScenarioCodeSpec{kMissingKey, "A required key is missing."},
    ScenarioCodeSpec{kWrongShape, "The value has the wrong type (map, list or single value)."},
    ScenarioCodeSpec{kExclusiveKeys, "Two keys of the same map are mutually exclusive."},
    ScenarioCodeSpec{kNoValue, "A key has no value, or a list that requires items is empty."},
    ScenarioCodeSpec{
        kBadSet,
        "A --set option is not of the form path.to.key=value, or its path does not exist."},
    ScenarioCodeSpec{kTooLarge, "The file is too large or too deeply nested."},
    ScenarioCodeSpec{kNoUnit, "A duration needs a unit: ns, us, ms, s, m or h."},
    ScenarioCodeSpec{kBadDuration, "Not a duration such as 5ms, 1.5s or 2m."},
    ScenarioCodeSpec{kImplicitBoolean,
                     "YAML parsers do not read yes, no, on, off, true, false and null as strings. "
                     "Choose another name."},
    ScenarioCodeSpec{kBadNumber, "Not a whole number."},
    ScenarioCodeSpec{kBadFraction, "Not a percentage or fraction such as 5% or 0.05."},
    ScenarioCodeSpec{kBadRate, "Not a rate such as 20/s or 300/min."},
    ScenarioCodeSpec{kBadSize, "Not a size such as 64KiB or 1MiB."},
    ScenarioCodeSpec{kBadChoice, "The value is not one of the allowed values."},
    ScenarioCodeSpec{kBadRange, "Not a range such as 1ms..5ms with the smaller end first."},
    ScenarioCodeSpec{kOutOfBounds, "The value is too small or too large."},
    ScenarioCodeSpec{kBadBoolean, "The value must be true or false."},
    ScenarioCodeSpec{kBadDrift, "Not a drift such as 100ppm or -50ppm."},
    ScenarioCodeSpec{kBadName,
                     "Not a valid name. A name starts with a letter, contains only letters, "
                     "digits, '_', '-' and '.', and is not a reserved word."},
    ScenarioCodeSpec{kBadLink, "Not a link such as n1>n3."},
    ScenarioCodeSpec{
        kBadOperation,
        "Not an operation such as write x = 1, or a list of operations that form a transaction."},
    ScenarioCodeSpec{kBadResult, "Not a result such as ok, 2, nil, [1, 2] or {fail: REASON}."},
    ScenarioCodeSpec{kExecDisabled,
                     "The scenario starts an external program, and --no-exec forbids that."},
    ScenarioCodeSpec{kNoSuchNode, "No node, client or role of that name exists in this scenario."},
    ScenarioCodeSpec{kNoSuchProtocol,
                     "No protocol of that name is built in: see the list of protocols."},
    ScenarioCodeSpec{kNoSuchVariant, "The protocol has no variant of that name."},
    ScenarioCodeSpec{kNoSuchSetting, "The protocol has no setting of that name."},
    ScenarioCodeSpec{
        kUnsupportedOperation,
        "The protocol does not support the scenario's clients, workload or operations."},
    ScenarioCodeSpec{kNoSuchProperty, "The protocol has no property of that name."},
    ScenarioCodeSpec{kDuplicateItem, "A name that must be unique appears twice."},
    ScenarioCodeSpec{kIneffectivePartition, "The groups of the partition do not cut any link."},
    ScenarioCodeSpec{kMixSumMismatch, "The percentages of a mix must add up to 100%."},
    ScenarioCodeSpec{kNothingToCheck, "The check does not apply to this scenario."},
    ScenarioCodeSpec{kNoSuchViolation,
                     "No code, checker or property of that name can end a run of this "
                     "scenario."},
    ScenarioCodeSpec{kUnsupportedFormat,
                     "The file is written in a format that this version does not read."},
    ScenarioCodeSpec{kNoChange,
                     "The fault or key cannot have any effect. For example, a clock fault has "
                     "neither drift nor step, a delay is 0s, or a fault cannot reach its target."},
    ScenarioCodeSpec{kNoSuchFault, "No earlier step starts a fault with that id."},
    ScenarioCodeSpec{kNoSuchMessage, "The protocol sends no message of that type."},
    ScenarioCodeSpec{kNoSuchFailpoint, "The protocol has no failpoint of that name."},
    ScenarioCodeSpec{kNoSuchCommand, "The protocol has no operator command of that name."},
    ScenarioCodeSpec{
        kAwaitMismatch,
        "Only an operation or operator command that has begun can be awaited, and only once."},
    ScenarioCodeSpec{kNoSuchRole, "The protocol has no role of that name."},
    ScenarioCodeSpec{kUnsupportedSettings,
                     "The protocol does not support this combination of settings."},
    ScenarioCodeSpec{kCannotCheck, "The checker does not support the operations of this scenario."},
    ScenarioCodeSpec{kNoSuchVersion, "The scenario's nodes have no version of that name."},
    ScenarioCodeSpec{kNoSuchDomain, "The scenario has no such zone or rack."},
    ScenarioCodeSpec{kRunningSystem,
                     "Only the command `record` tests a system that already runs, and it cannot "
                     "apply the parts of a scenario that need the simulator."},
    ScenarioCodeSpec{kUnsupportedCompose,
                     "The compose file uses a feature that cannot be simulated. Remove it, or give "
                     "the service a profile, which leaves it out."},
    ScenarioCodeSpec{kInvalidCompose,
                     "A value in the compose file, or in an environment file or Dockerfile that it "
                     "names, is invalid or refers to something that does not exist."},
    ScenarioCodeSpec{kBadImage,
                     "An image cannot be found or unpacked, or it does not have the user."},
    ScenarioCodeSpec{kAfterTheEnd, "The fault would begin after the run has ended."},
    ScenarioCodeSpec{kNodeInNoGroup,
                     "A node that is in no group of a partition keeps all of its links."},
    ScenarioCodeSpec{kNoMatchingNode, "With so few nodes the fault's target is always empty."},
    ScenarioCodeSpec{kDurationHasNoEffect,
                     "The key sets a duration, but the fault is instantaneous."},
    ScenarioCodeSpec{kOutdatedName,
                     "A regression names a message, setting, property, service or the like that no "
                     "longer exists."},
    ScenarioCodeSpec{kLostSource,
                     "The code that a pattern of failures quotes under `source` cannot be found."},
    ScenarioCodeSpec{kUnmetPrerequisite,
                     "The setting or variant has no effect under the other settings, the workload "
                     "and the steps."},
    ScenarioCodeSpec{kMisleadingLoad,
                     "The load or the checks of a call graph are probably not the intended ones."},
    ScenarioCodeSpec{kIgnoredCompose,
                     "These keys of the compose file have no meaning in a simulation, or an "
                     "override file is not read."},
    ScenarioCodeSpec{kUnsetVariable,
                     "A variable of the compose file is not set and has no default, so it is "
                     "empty. Set it in the environment or in the file .env."},
};

}  // namespace

std::span<const ScenarioCodeSpec> scenario_codes() { return kCodes; }

}  // namespace ordeal::tools
