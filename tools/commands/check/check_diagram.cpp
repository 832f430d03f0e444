#include "tools/commands/check/check_diagram.hpp"

#include <filesystem>

#include "tools/analysis/html/history_report.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

Status validate_diagram_path(const std::string& path, const std::vector<CheckInput>& inputs,
                             bool many) {
  if (many) {
    return usage_error("CLI005", "--diagram draws one history; " +
                                     (inputs.size() == 1 ? std::string("a folder was named")
                                                         : grouped(inputs.size()) + " were named"));
  }
  if (path.empty() || path == "-") {
    return usage_error("CLI006", "--diagram takes the name of a file, such as diagram.html");
  }
  std::error_code ignored;
  std::vector<std::string> read = inputs.front().logs;
  read.push_back(inputs.front().name);
  for (const std::string& name : read) {
    if (!std::filesystem::equivalent(path, name, ignored)) continue;
    return usage_error("CLI006", "--diagram would overwrite the history " + path);
  }
  return {};
}

Result<std::string> write_diagram(const CheckedFile& file, const std::string& path) {
  HistoryDiagramInput diagram{file.name, file.format, {}};
  for (std::size_t i = 0; i < file.reports.size(); ++i) {
    const checkers::Certification* certification = nullptr;
    if (i < file.certifications.size()) {
      certification = &file.certifications[i];
    } else if (i < file.orders.size() && file.orders[i]) {
      certification = &*file.orders[i];
    }
    diagram.verdicts.push_back({*file.history, file.reports[i], certification, file.faults});
  }
  ORDEAL_TRY(write_file_atomically(path, history_report_html(diagram)));
  const std::size_t drawn = select_operations(diagram.verdicts.front()).operations.size();
  const std::size_t all = file.history->operations().size();
  return "  diagram  " + path + "   " + (drawn == all ? "" : grouped(drawn) + " of ") +
         counted(all, "operation") + '\n';
}

}  // namespace ordeal::tools
