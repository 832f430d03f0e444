#pragma once

#include <algorithm>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/transactions/lattice.hpp"

namespace ordeal::checkers::testing {

// Returns the models named in the report's last reason, which has the form "G0 is forbidden by A, B
// and everything stronger". Empty if it has another form.
inline std::vector<std::string> blamed_in(const Report& report) {
  const std::string summary = report.reasons.empty() ? std::string() : report.reasons.back();
  const std::string_view before = " is forbidden by ";
  const std::size_t at = summary.find(before);
  const std::size_t end = summary.find(" and everything stronger");
  std::vector<std::string> models;
  if (at == std::string::npos || end == std::string::npos) return models;
  std::istringstream names(summary.substr(at + before.size(), end - at - before.size()));
  for (std::string name; names >> name;) {
    models.push_back(name.ends_with(',') ? name.substr(0, name.size() - 1) : name);
  }
  return models;
}

// Checks that no model that `report` blames or lists as violated is implied by a model that it
// lists as satisfied. Returns a description of the contradiction, or an empty string. Works on any
// report, whether or not it lists the strongest satisfied and weakest violated models.
inline std::string contradiction_in(const Report& report) {
  const bool sessions = std::ranges::any_of(report.switches, [](const auto& shown) {
    return shown.first == "sessions" && shown.second == "bind-every-level";
  });
  const auto find = [&](const std::string& label, const std::vector<std::string>& models) {
    for (const std::string& model : models) {
      for (const std::string& satisfied : report.models_satisfied) {
        if (!model_implies(satisfied, model, sessions)) continue;
        return label + ' ' + model + ", but " + satisfied + " is satisfied";
      }
    }
    return std::string();
  };
  if (report.verdict == Verdict::invalid) {
    const std::string own = find("violated is", {report.checker});
    if (!own.empty()) return own;
  }
  const std::string blamed = find("blamed is", blamed_in(report));
  return blamed.empty() ? find("violated is", report.models_violated) : blamed;
}

}  // namespace ordeal::checkers::testing
