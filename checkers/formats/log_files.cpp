#include "checkers/formats/log_files.hpp"

namespace ordeal::checkers {
namespace {

HistoryFile read_one_file(LogFiles& files, ByteSource& bytes) {
  files.read(bytes, {});
  return files.make_history();
}

}  // namespace

std::unique_ptr<LogFiles> LogFiles::of_format(std::string_view format) {
  auto files = format == "cobra"   ? cobra_logs()
               : format == "viper" ? viper_logs()
                                   : operation_files();
  files->format_ = format;
  return files;
}

std::optional<ReadError> LogFiles::add(ByteSource& bytes, std::string_view session) try {
  read(bytes, session);
  return std::nullopt;
} catch (const ReadError& error) {
  return error;
}

HistoryFile LogFiles::finish() {
  HistoryFile file;
  try {
    file = make_history();
  } catch (const ReadError& error) {
    file.error = error;
  }
  file.format = format_;
  return file;
}

HistoryFile read_cobra(ByteSource& bytes) { return read_one_file(*cobra_logs(), bytes); }
HistoryFile read_viper(ByteSource& bytes) { return read_one_file(*viper_logs(), bytes); }
HistoryFile read_operations(ByteSource& bytes) { return read_one_file(*operation_files(), bytes); }

}  // namespace ordeal::checkers
