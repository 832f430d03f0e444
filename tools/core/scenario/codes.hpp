#pragma once
// Defines the codes of all scenario diagnostics. Codes are permanent: a code may be retired but
// never reused.
// - YAML1xx: errors in the structure of the file.
// - YAML2xx: errors in a single value.
// - SEM3xx: well-formed values that are semantically invalid.
// - SEM4xx: warnings.

#include <span>
#include <string_view>

namespace ordeal::tools {

namespace codes {

inline constexpr std::string_view kNotReadable = "YAML099";
inline constexpr std::string_view kNotYaml = "YAML100";
inline constexpr std::string_view kEmpty = "YAML101";
inline constexpr std::string_view kTab = "YAML102";
inline constexpr std::string_view kDuplicateKey = "YAML103";
inline constexpr std::string_view kUnknownKey = "YAML104";
inline constexpr std::string_view kSecondDocument = "YAML105";
inline constexpr std::string_view kUnsupportedYaml = "YAML106";
inline constexpr std::string_view kNotText = "YAML107";
inline constexpr std::string_view kMissingKey = "YAML108";
inline constexpr std::string_view kWrongShape = "YAML109";
inline constexpr std::string_view kExclusiveKeys = "YAML110";
inline constexpr std::string_view kNoValue = "YAML111";
inline constexpr std::string_view kBadSet = "YAML112";
inline constexpr std::string_view kTooLarge = "YAML113";

inline constexpr std::string_view kNoUnit = "YAML201";
inline constexpr std::string_view kBadDuration = "YAML202";
inline constexpr std::string_view kImplicitBoolean = "YAML203";
inline constexpr std::string_view kBadNumber = "YAML204";
inline constexpr std::string_view kBadFraction = "YAML205";
inline constexpr std::string_view kBadRate = "YAML206";
inline constexpr std::string_view kBadSize = "YAML207";
inline constexpr std::string_view kBadChoice = "YAML208";
inline constexpr std::string_view kBadRange = "YAML209";
inline constexpr std::string_view kOutOfBounds = "YAML210";
inline constexpr std::string_view kBadBoolean = "YAML211";
inline constexpr std::string_view kBadDrift = "YAML212";
inline constexpr std::string_view kBadName = "YAML213";
inline constexpr std::string_view kBadLink = "YAML214";
inline constexpr std::string_view kBadOperation = "YAML215";
inline constexpr std::string_view kBadResult = "YAML216";

inline constexpr std::string_view kExecDisabled = "SEM300";
inline constexpr std::string_view kNoSuchNode = "SEM301";
inline constexpr std::string_view kNoSuchProtocol = "SEM302";
inline constexpr std::string_view kNoSuchVariant = "SEM303";
inline constexpr std::string_view kNoSuchSetting = "SEM304";
inline constexpr std::string_view kUnsupportedOperation = "SEM305";
inline constexpr std::string_view kNoSuchProperty = "SEM306";
inline constexpr std::string_view kDuplicateItem = "SEM307";
inline constexpr std::string_view kIneffectivePartition = "SEM308";
inline constexpr std::string_view kMixSumMismatch = "SEM309";
inline constexpr std::string_view kNothingToCheck = "SEM310";
inline constexpr std::string_view kNoSuchViolation = "SEM311";
inline constexpr std::string_view kUnsupportedFormat = "SEM312";
inline constexpr std::string_view kNoChange = "SEM313";
inline constexpr std::string_view kNoSuchFault = "SEM314";
inline constexpr std::string_view kNoSuchMessage = "SEM315";
inline constexpr std::string_view kNoSuchFailpoint = "SEM316";
inline constexpr std::string_view kNoSuchCommand = "SEM317";
inline constexpr std::string_view kAwaitMismatch = "SEM318";
inline constexpr std::string_view kNoSuchRole = "SEM319";
inline constexpr std::string_view kUnsupportedSettings = "SEM320";
inline constexpr std::string_view kCannotCheck = "SEM321";
inline constexpr std::string_view kNoSuchVersion = "SEM322";
inline constexpr std::string_view kNoSuchDomain = "SEM323";
inline constexpr std::string_view kRunningSystem = "SEM324";
inline constexpr std::string_view kUnsupportedCompose = "SEM340";
inline constexpr std::string_view kInvalidCompose = "SEM341";
inline constexpr std::string_view kBadImage = "SEM342";

inline constexpr std::string_view kAfterTheEnd = "SEM410";
inline constexpr std::string_view kNodeInNoGroup = "SEM411";
inline constexpr std::string_view kNoMatchingNode = "SEM412";
inline constexpr std::string_view kDurationHasNoEffect = "SEM413";
inline constexpr std::string_view kOutdatedName = "SEM415";
inline constexpr std::string_view kLostSource = "SEM416";
inline constexpr std::string_view kUnmetPrerequisite = "SEM420";
inline constexpr std::string_view kMisleadingLoad = "SEM421";
inline constexpr std::string_view kIgnoredCompose = "SEM440";
inline constexpr std::string_view kUnsetVariable = "SEM441";

}  // namespace codes

/// A diagnostic code and its explanation.
struct ScenarioCodeSpec {
  std::string_view code;
  std::string_view description;  ///< the meaning and the remedy
};

/// Returns an entry for each code above, in the same order.
std::span<const ScenarioCodeSpec> scenario_codes();

}  // namespace ordeal::tools
