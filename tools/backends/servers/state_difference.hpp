#pragma once
// Describes briefly how two outputs of a state command, or two responses in a twin run, differ.

#include <map>
#include <set>
#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns at most ten lines: those that only `before` has, each after "- ", and then those that
/// only `after` has, each after "+ ". If only the order differs, shows the first displaced lines.
std::vector<std::string> state_difference(const std::string& before, const std::string& after);

using FieldPath = std::vector<std::string>;  ///< The names of a field and of those around it.

/// Notices which objects in the responses to one command change their names, as a map does.
class FieldHistory {
 public:
  void add(const std::string& response);
  /// Returns true if the object at `path` has had three numbers of names, or three sets of names of
  /// one size. A single optional field gives neither.
  bool has_varied(const FieldPath& path) const;
  /// Returns true if that object has always had `name` and another one, while it has lost others. A
  /// record with several optional fields does so.
  bool is_required(const FieldPath& path, const std::string& name) const;

 private:
  struct Names {
    void add(const std::set<std::string>& names);

    std::set<std::string> last, constant;
    std::set<std::size_t> sizes;
    std::set<std::set<std::string>>
        alternatives;  // The first few with the size of their predecessor.
    bool has_lost_name = false;
  };

  std::map<FieldPath, Names> objects_;
};

/// Returns the kind of difference between two unequal responses, such as "ok 7" or "fail busy":
/// "failure on the twin", "missing on the twin", the same for the original, "different order",
/// "different number" or "different text". Values such as `nil` and `null` count as missing.
/// If both have named fields, as in JSON or "role=primary", returns a kind for each field that
/// differs or that one of them lacks: "different text in user.role". It omits a name that may be
/// the key of a map: all values beside it have one type, and either the `history` of the original
/// has varied, or they are records with the same fields.
std::vector<std::string> difference_kinds(const std::string& original, const std::string& twin,
                                          const FieldHistory& history = {});

inline constexpr std::size_t kErrorMessageBytesMax = 1000;
/// Returns true if `text` is only an error message of a server or its client.
bool is_error_message(const std::string& text);
/// Returns true if `response` says that the server has no such command or path.
bool is_unknown_request(const std::string& response);

}  // namespace ordeal::tools
