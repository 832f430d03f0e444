#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/formats/read_history.hpp"

namespace ordeal::checkers {

// One history in several files, one for each session or client.
//
// Use: add() each file, then finish(), once. After an error nothing more may be called.
class LogFiles {
 public:
  // The files of the format "cobra", "viper" or "operations".
  static std::unique_ptr<LogFiles> of_format(std::string_view format);
  virtual ~LogFiles() = default;

  // Adds the file of the session that people know by this name, such as "T3"; the name may be
  // empty.
  std::optional<ReadError> add(ByteSource& bytes, std::string_view session);
  HistoryFile finish();

  // The same for readers, which let a ReadError pass.
  virtual void read(ByteSource& bytes, std::string_view session) = 0;
  virtual HistoryFile make_history() = 0;

 private:
  std::string format_;
};

std::unique_ptr<LogFiles> cobra_logs();
std::unique_ptr<LogFiles> viper_logs();
std::unique_ptr<LogFiles> operation_files();

}  // namespace ordeal::checkers
