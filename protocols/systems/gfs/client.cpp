#include "protocols/systems/gfs/client.hpp"

#include <set>

namespace ordeal::protocols::gfs {
namespace {

// An HDFS client closes a file after this many appends.
constexpr int kAppendsPerOpen = 4;

Outcome outcome_of(Code code) {
  if (code == Code::ok) return Outcome::ok();
  if (code == Code::retry) return Outcome::failed("timeout");
  return Outcome::in_doubt(code == Code::lease_lost ? "the lease was recovered"
                                                    : "not acknowledged");
}

}  // namespace

Outcome WorkloadClient::perform(const Operation& operation) {
  start_timeout();
  const std::string& path = operation.key;
  fs_.read_through(operation.through);
  if (operation.function == Function::read) return read(path);
  if (!operation.through.empty())
    return Outcome::failed("only a read can go through a chosen node");
  if (operation.function == Function::remove) return outcome_of(fs_.remove(path, time_left()));
  const Cells record(kRecordSize, std::to_string(operation.value));
  if (operation.function == Function::write) {
    if (options_.mode == Mode::hdfs) return Outcome::failed("HDFS files are append-only");
    return outcome_of(fs_.write(path, options_.chunk_size - 1, record, time_left()));
  }
  return outcome_of(options_.mode == Mode::hdfs
                        ? append_as_writer(path, record)
                        : fs_.record_append(path, record, time_left()).code);
}

// Values are unique, so they serve as the records' identifiers.
Outcome WorkloadClient::read(const std::string& path) {
  const ChunkData file = fs_.read(path, time_left());
  if (file.code == Code::retry) return Outcome::failed("timeout");
  Outcome outcome = Outcome::ok();
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < file.cells.size(); ++i) {
    const std::string& cell = file.cells[i];
    if (cell.empty()) continue;
    if (seen.insert(cell).second || !options_.rules.reader_drops_duplicates)
      outcome.values.push_back(std::stoll(cell));
    if (i + 1 < file.cells.size() && file.cells[i + 1] == cell) ++i;  // the record's second cell
  }
  if (outcome.values.size() == 1) outcome.value = outcome.values.front();
  return outcome;
}

// A fenced client opens the file again and repeats the record, which may then occur twice.
Code WorkloadClient::append_as_writer(const std::string& path, const Cells& record) {
  OpenFile& file = open_files_[path];
  Code code = Code::retry;
  do {
    if (!file.writer) file = {take_over(path)};
    if (!file.writer) break;
    code = file.writer->append(record, time_left());
    if (code == Code::ok && ++file.appends < kAppendsPerOpen) break;
    file.writer->close(time_left());
    file = {};
  } while (code == Code::lease_lost && client_.retries);
  return code;
}

// Gives the present writer some time to close the file, and then recovers its lease.
std::shared_ptr<Writer> WorkloadClient::take_over(const std::string& path) {
  for (int attempt = 1; has_time(); ++attempt) {
    if (Opened opened = fs_.open(path, time_left()); opened.writer) return opened.writer;
    if (attempt % 2 == 0) {
      fs_.recover_lease(path, time_left());
    } else {
      machine_.sleep(
          machine_.draw("backoff", sim::Distribution::uniform({}, options_.chain_timeout(3))));
    }
  }
  return nullptr;
}

}  // namespace ordeal::protocols::gfs
