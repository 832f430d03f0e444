#include "tools/commands/check/check_inputs.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <tuple>
#include <utility>

#include "checkers/formats/log_files.hpp"
#include "checkers/text/utf8.hpp"
#include "tools/commands/check/jepsen_store.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Detects a format with one file per session from the first bytes of a file. Returns an empty
// string for any other format.
std::string_view logger_of(std::string_view beginning) {
  if (checkers::looks_like_cobra(beginning)) return "cobra";
  if (checkers::looks_like_viper(beginning)) return "viper";
  return checkers::looks_like_operations(beginning) ? "operations" : "";
}

bool is_logger(std::string_view format) { return format == "cobra" || format == "viper"; }

std::string_view logger_of_file(const std::string& name) {
  constexpr std::streamsize kBeginningBytes = 4096;
  std::string beginning(kBeginningBytes, '\0');
  std::ifstream stream(name, std::ios::binary);
  stream.read(beginning.data(), kBeginningBytes);
  beginning.resize(static_cast<std::size_t>(stream.gcount()));
  return logger_of(beginning);
}

// Returns the format of the first Cobra or Viper log in `logs`, or an empty string if there is
// none. All the logs then belong to one history.
std::string logger_of_folder(const std::vector<std::string>& logs) {
  for (const std::string& log : logs) {
    const std::string_view logger = logger_of_file(log);
    if (is_logger(logger)) return std::string(logger);
  }
  return "";
}

// Compares names in natural order: T2.log comes before T10.log.
bool is_before(const std::string& a, const std::string& b) {
  const auto parts = [](const std::string& name) {
    const std::string stem = fs::path(name).stem().string();
    const std::size_t letter = stem.find_last_not_of("0123456789");
    const std::size_t digits = letter == std::string::npos ? 0 : letter + 1;
    std::string number = stem.substr(digits);
    number.erase(0, std::min(number.find_first_not_of('0'), number.size()));
    const std::size_t size = number.size();
    return std::tuple(stem.substr(0, digits), size, std::move(number), stem);
  };
  return parts(a) < parts(b);
}

using FilesByFolder = std::map<std::string, std::vector<std::string>>;

// Returns true for a directory named `client-N`, as created by recorders that use one directory per
// client. Its files belong to the history of the parent directory.
bool is_folder_of_client(const fs::path& folder) {
  constexpr std::string_view kPrefix = "client-";
  const std::string name = folder.filename().string();
  return name.starts_with(kPrefix) && name.size() > kPrefix.size() &&
         name.find_first_not_of("0123456789", kPrefix.size()) == std::string::npos;
}

// Returns true if `file` is in the "operations" format, which has one file per client.
bool is_of_operations(const std::string& file, const std::string& format) {
  return format.empty() ? logger_of_file(file) == "operations" : format == "operations";
}

// Appends one input for each directory in `operations`. If a directory has a single file, that file
// becomes an ordinary input.
void add_folders(FilesByFolder& operations, const std::string& named,
                 std::vector<CheckInput>& inputs) {
  std::error_code failure;
  for (auto& [place, files] : operations) {
    std::ranges::sort(files, is_before);
    const bool is_named = fs::equivalent(place, named, failure);
    if (files.size() == 1) {
      inputs.push_back({std::move(files.front()), true});
    } else {
      inputs.push_back({is_named ? named : place, !is_named, std::move(files), "operations"});
    }
  }
}

// Returns the inputs found recursively in `folder`, sorted by name.
std::vector<CheckInput> inputs_below(const std::string& folder, const std::string& format) {
  std::vector<CheckInput> inputs;
  FilesByFolder logs;
  FilesByFolder operations;
  const auto add = [&](std::string name) {
    if (!is_of_operations(name, format)) return void(inputs.push_back({std::move(name), true}));
    const fs::path place = fs::path(name).parent_path();
    const fs::path home = is_folder_of_client(place) ? place.parent_path() : place;
    operations[home.string()].push_back(std::move(name));
  };
  std::error_code failure;
  for (const fs::path& path : files_outside_jepsen_runs(folder, format, inputs)) {
    const bool is_log = path.extension() == ".log" && (format.empty() || is_logger(format));
    if (is_log) {
      logs[path.parent_path().string()].push_back(path.string());
    } else {
      add(path.string());
    }
  }
  for (auto& [place, names] : logs) {
    std::ranges::sort(names, is_before);
    const std::string logger = is_logger(format) ? format : logger_of_folder(names);
    if (!logger.empty()) {
      const bool is_named = fs::equivalent(place, folder, failure);
      inputs.push_back({is_named ? folder : place, !is_named, std::move(names), logger});
    } else {
      for (std::string& name : names) add(std::move(name));
    }
  }
  add_folders(operations, folder, inputs);
  std::ranges::sort(inputs, {}, &CheckInput::name);
  return inputs;
}

}  // namespace

std::vector<CheckInput> check_inputs(const std::vector<std::string>& arguments,
                                     const std::string& format) {
  std::vector<CheckInput> inputs;
  for (const std::string& argument : arguments) {
    std::error_code failure;
    if (argument == "-" || !fs::is_directory(argument, failure)) {
      inputs.push_back({argument});
      continue;
    }
    for (CheckInput& input : inputs_below(argument, format)) inputs.push_back(std::move(input));
  }
  remove_linked_jepsen_runs(inputs);
  return inputs;
}

checkers::HistoryFile read_logs(const CheckInput& folder, std::string& failed_file) {
  const auto all = checkers::LogFiles::of_format(folder.logger);
  checkers::HistoryFile file;
  file.format = folder.logger;
  for (std::size_t i = 0; i < folder.logs.size(); ++i) {
    const std::string& log = folder.logs[i];
    const fs::path place = fs::path(log).parent_path();
    const std::string stem = (is_folder_of_client(place) ? place : fs::path(log)).stem().string();
    const std::string session = checkers::is_utf8(stem) ? stem : "log " + std::to_string(i);
    std::ifstream stream(log, std::ios::binary);
    if (stream) {
      checkers::ByteSource bytes(stream);
      const auto problem = all->add(bytes, session);
      if (!problem) continue;
      file.error = *problem;
    } else {
      file.error.message = "cannot be read";
    }
    failed_file = log;
    if (!is_logger(folder.logger)) return file;
    if (file.error.byte == 0 || (file.error.line == 1 && file.error.column == 1)) {
      file.error.message +=
          "; the *.log files of a folder with a log of Cobra or Viper are one history: pass "
          "unrelated files individually";
    }
    return file;
  }
  return all->finish();
}

}  // namespace ordeal::tools
