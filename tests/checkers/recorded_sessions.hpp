#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/formats/read_history.hpp"

namespace ordeal::checkers::testing {

/// A read or write recorded by a database client, independent of any file format. Every key
/// initially holds 0.
struct RecordedEvent {
  bool is_write = false;
  std::uint64_t key = 0;
  std::uint64_t value = 0;
  bool has_succeeded = true;
};
struct RecordedTransaction {
  std::vector<RecordedEvent> events;
  bool is_committed = true;
};
using RecordedSession = std::vector<RecordedTransaction>;
using Recorded = std::vector<RecordedSession>;

/// Sample recordings. `kRecordedSample` has a write, a failed write, a failed read, an aborted
/// transaction, and reads of those writes and of the initial value. `kMinimalRecordedSample` is
/// similar but has no failed event.
extern const Recorded kRecordedSample;
extern const Recorded kMinimalRecordedSample;

/// Serialize a recording in the formats of other projects. The Plume, PolySI and newer dbcop
/// formats cannot represent a failed event. The first two cannot represent an aborted transaction
/// either.
std::string plume_text(const Recorded& recorded);
std::string polysi_text(const Recorded& recorded);
std::string dbcop_bincode(const Recorded& recorded, std::uint64_t id = 0,
                          std::string_view info = "converted");
std::string dbcop_json(const Recorded& recorded);
std::string dbcop_short_json(const Recorded& recorded);
std::string dbcop_text(const Recorded& recorded);

/// Returns one Cobra log per session. Transaction ids start at 0x100, and values are write ids.
/// REQUIRES: no event failed.
std::vector<std::string> cobra_logs(const Recorded& recorded, bool has_times = false);

/// The notations of Viper logs: EDN, JSON, and JSON with objects.
enum class ViperNotation : std::uint8_t { edn, json, objects };
/// Returns one Viper log per session.
/// REQUIRES: every event and transaction succeeded.
std::vector<std::string> viper_logs(const Recorded& recorded, ViperNotation notation);

/// Encodes one record of a Cobra log from its type letter and its numbers.
std::string cobra_record(char letter, const std::vector<std::uint64_t>& numbers);

/// Parse all Cobra or Viper logs of one history. The sessions are named T0, T1, ...
HistoryFile read_logs(const std::vector<std::string>& logs);
HistoryFile read_viper_logs(const std::vector<std::string>& logs);

/// Parses `text` from a stream that, like a pipe, cannot report its remaining size.
HistoryFile read_pipe(const std::string& text, std::string_view format = {});

}  // namespace ordeal::checkers::testing
