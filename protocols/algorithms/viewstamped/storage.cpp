#include "protocols/algorithms/viewstamped/storage.hpp"

namespace ordeal::protocols::viewstamped {

Storage::Storage(sim::Node& node, const Options& options, const rsm::CommandCodec& codec)
    : options_(options), codec_(codec), file_(node, "replica") {
  file_.recover([this](StorageRecord record) {
    view_ = record.view;
    normal_view_ = record.normal_view;
    if (record.checkpoint) log_ = {*record.checkpoint, {}, std::move(record.snapshot)};
    for (std::string_view rest = record.commands; !rest.empty();) {
      log_.commands.push_back(codec_.decode(rest));
      sim::require(static_cast<bool>(log_.commands.back()), "a logged command must be decodable");
    }
  });
}

// The first record is always written: it distinguishes a restart from the first start.
void Storage::set_view(View view) {
  if (options_.rules.view_is_durable || view_ == 0)
    file_.append({view, options_.is_log_in_memory ? 0 : normal_view_});
  view_ = view;
}

void Storage::append(std::span<const sim::Payload> commands) {
  log_.commands.insert(log_.commands.end(), commands.begin(), commands.end());
  write({view_, normal_view_}, commands);
}

void Storage::replace(View normal_view, Log log) {
  normal_view_ = normal_view;
  log_ = std::move(log);
  write({view_, normal_view_, log_.checkpoint, log_.snapshot}, log_.commands);
}

void Storage::discard_through(OpNumber op, std::string snapshot) {
  const auto later = std::span(log_.commands).subspan(op - log_.checkpoint);
  log_ = {op, {later.begin(), later.end()}, std::move(snapshot)};
}

void Storage::write(StorageRecord record, std::span<const sim::Payload> commands) {
  if (options_.is_log_in_memory) return;
  for (const sim::Payload& command : commands) codec_.encode(record.commands, command);
  file_.append(record);
}

}  // namespace ordeal::protocols::viewstamped
