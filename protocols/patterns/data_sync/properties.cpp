#include "protocols/patterns/data_sync/properties.hpp"

#include "protocols/patterns/data_sync/view.hpp"

namespace ordeal::protocols::data_sync {
namespace {

// Rounds up to whole milliseconds.
std::string lag_text(sim::Duration lag) {
  return sim::duration_text(std::chrono::ceil<std::chrono::milliseconds>(lag));
}

// Formats a row, e.g. "x = 7 (version 2)" or "no x (version 3)".
std::string row_text(const Row& row) {
  return (row.value ? row.key + " = " + std::to_string(*row.value) : "no " + row.key) +
         " (version " + std::to_string(row.version) + ')';
}

}  // namespace

SyncProperties::SyncProperties(sim::World& world, Options options)
    : WorldProperties(world), options_(std::move(options)) {
  if (options_.has_log() && options_.sync != Sync::event_sourcing)
    published_ = declare("changes-are-published", PropertyKind::eventually);
  if (options_.reads == Reads::cache && options_.cache_ttl == sim::Duration::zero())
    fresh_fill_ = declare("no-stale-fill", PropertyKind::always);
  if (options_.reads == Reads::search)
    results_exist_ = declare("search-results-exist", PropertyKind::always);
  if (options_.staleness_max > sim::Duration::zero())
    bounded_ = declare("staleness-is-bounded", PropertyKind::always);

  watch<Logged>([this](const Logged& record, sim::Node& node) {
    Log& log = logs_[node.id()];
    log.records.resize(record.position - 1);  // a crash may have cut the log
    log.flushed = std::min(log.flushed, log.records.size());
    log.records.push_back(record);
  });
  watch<Flushed>([this](const Flushed& event, sim::Node& node) {
    Log& log = logs_[node.id()];
    while (log.flushed < std::min<std::size_t>(event.position, log.records.size()))
      on_durable(log.records[log.flushed++], node.id());
  });
  watch<Applied>([this](const Applied& event, sim::Node& node) { on_applied(event.row, node); });
  watch<Restored>([this](const Restored& event, sim::Node& node) {
    progress_[node.id()].current.clear();
    if (event.offset > 0) held(restored_);
  });
  watch(&SyncProperties::on_fill);
  watch<WriteReturned>([this](const WriteReturned& event, sim::Node& node) {
    check_committed(event.row, node, " gets an acknowledgment for ");
  });
  held_on<DanglingHit>(dangling_);
  watch<ReadStarted>(
      [this](const ReadStarted&, sim::Node& node) { read_started_at_[node.id()] = world_.now(); });
  watch<ReadReturned>(
      [this](const ReadReturned& event, sim::Node& node) { on_read(event.row, node); });
}

void SyncProperties::on_durable(const Logged& record, sim::NodeId node) {
  if (record.write) {
    const auto first = results_.emplace(record.write->id, record.row);
    expect(once_, first.second, [&] {
      const auto text = [](const auto& row) { return row ? row_text(*row) : "a refusal"; };
      return "one write resulted in " + text(first.first->second) + ", and its retry in " +
             text(record.row);
    });
  }
  if (!record.row) return;
  progress_at_ = world_.now();
  if (record.write) return on_commit(*record.write, *record.row);
  const bool is_first = unpublished_.erase({record.row->key, record.row->version}) != 0;
  if (check_committed(*record.row, world_.node(node), " publishes ") && !is_first)
    held(duplicated_);
}

void SyncProperties::on_commit(const Write& write, const Row& row) {
  std::vector<Commit>& commits = commits_[row.key];
  const Row previous = commits.empty() ? Row{row.key} : commits.back().row;
  if (write.expected) {
    expect(condition_, previous.value.value_or(0) == *write.expected, [&] {
      return "cas " + row.key + ' ' + std::to_string(*write.expected) + " -> " +
             std::to_string(*write.value) + " was committed after " + row_text(previous);
    });
  }
  commits.push_back({row, world_.now()});
  if (published_) unpublished_.emplace(row.key, row.version);
}

void SyncProperties::on_applied(const Row& row, const sim::Node& node) {
  progress_at_ = world_.now();
  if (!check_committed(row, node, " applies ")) return;
  Progress& progress = progress_[node.id()];
  const Version previous = std::exchange(progress.current[row.key], row.version);
  if (node.id() != options_.cache) {
    expect(no_regress_, row.version >= previous, [&] {
      return node.name() + " applies " + row_text(row) + " after " +
             row_text(find_commit(row.key, previous)->row);
    });
  }
  Version& highest = progress.highest[row.key];
  if (row.version <= highest) return;
  highest = row.version;
  const sim::Duration lag = world_.now() - find_commit(row.key, row.version)->at;
  progress.lag_max = std::max(progress.lag_max, lag);
}

void SyncProperties::on_fill(const Filled& fill) {
  if (!fill.is_accepted) return held(rejected_);
  if (!fresh_fill_) return;
  const Version applied = progress_[options_.cache].current[fill.row.key];
  expect(*fresh_fill_, fill.row.version >= applied, [&] {
    return "the cache is filled with " + row_text(fill.row) +
           " after it has applied the change to " +
           row_text(find_commit(fill.row.key, applied)->row);
  });
}

void SyncProperties::on_read(const Row& row, const sim::Node& client) {
  check_committed(row, client, " reads ");
  if (results_exist_ && row.value) {
    expect(*results_exist_, row.version <= progress_[options_.database].highest[row.key], [&] {
      return "a search by " + client.name() + " returns " + row_text(row) +
             ", which the database does not have yet";
    });
  }
  const Commit* next = find_commit(row.key, row.version + 1);
  const sim::Duration staleness = next ? read_started_at_[client.id()] - next->at : sim::Duration();
  staleness_ = std::max(staleness_, staleness);
  ++reads_;
  if (staleness > sim::Duration::zero()) {
    ++stale_reads_;
    held(stale_);
  }
  if (!bounded_) return;
  expect(*bounded_, staleness <= options_.staleness_max, [&] {
    return client.name() + " reads " + row_text(row) + ", although " + row_text(next->row) +
           " was committed " + lag_text(staleness) + " earlier";
  });
}

const SyncProperties::Commit* SyncProperties::find_commit(const std::string& key,
                                                          Version version) const {
  const auto found = commits_.find(key);
  if (found == commits_.end() || version == 0 || version > found->second.size()) return nullptr;
  return &found->second[version - 1];
}

// Checks `only-committed-changes`, and returns whether it holds for `row`.
bool SyncProperties::check_committed(const Row& row, const sim::Node& node, const char* verb) {
  const Commit* commit = find_commit(row.key, row.version);
  const bool holds = commit ? commit->row.value == row.value : row.version == 0 && !row.value;
  expect(committed_, holds,
         [&] { return node.name() + verb + row_text(row) + ", which is not committed"; });
  return holds;
}

std::vector<sim::NodeId> SyncProperties::views() const {
  std::vector<sim::NodeId> nodes = {options_.index, options_.cache};
  if (options_.sync == Sync::event_sourcing) nodes.push_back(options_.database);
  return nodes;
}

std::string SyncProperties::find_unpublished() const {
  if (unpublished_.empty()) return "";
  const auto& [key, version] = *unpublished_.begin();
  const Commit* commit = find_commit(key, version);
  return (commit ? row_text(commit->row) : key) + " is committed, but never reached the broker";
}

std::string SyncProperties::find_divergence() const {
  for (const sim::NodeId id : views()) {
    if (id == options_.cache && options_.cache_ttl > sim::Duration::zero()) continue;
    const sim::Node& node = world_.node(id);
    const View* view = node.program<View>();
    if (view == nullptr) return node.name() + " is not running";
    for (const auto& [key, commits] : commits_) {
      const std::optional<Row> row = view->lookup(key);
      if (!row || row->value == commits.back().row.value) continue;
      return node.name() + " has " + row_text(*row) + ", but the latest commit is " +
             row_text(commits.back().row);
    }
  }
  return "";
}

sim::Duration SyncProperties::extend_run() {
  using namespace std::chrono_literals;
  if (!recovered_at_) recovered_at_ = world_.now();
  if (find_unpublished().empty() && find_divergence().empty()) return {};
  const sim::Duration quiet_max = 2s + 10 * options_.request_timeout + options_.poll_interval +
                                  options_.transaction_time.high + options_.standby_delay.high;
  const bool has_stalled = world_.now() - progress_at_ >= quiet_max;
  // The limit ends a run in which the same changes are published forever.
  return has_stalled || world_.now() - *recovered_at_ >= 200 * quiet_max ? 0ms : 100ms;
}

void SyncProperties::check_liveness() {
  const bool is_overdue = recovered_at_.has_value();
  if (published_) expect_eventually(*published_, find_unpublished(), is_overdue);
  expect_eventually(converge_, find_divergence(), is_overdue);
}

bool SyncProperties::had_time_to_converge() const {
  return progress_at_ + options_.cache_ttl <= final_reads_at_.value_or(world_.now());
}

std::vector<Diagnostic> SyncProperties::diagnostics() const {
  Diagnostic lag{"Lag behind the source of truth", {}};
  for (const sim::NodeId id : views()) {
    const auto found = progress_.find(id);
    if (found == progress_.end() || found->second.highest.empty()) continue;
    lag.lines.push_back(world_.node(id).name() + " applied changes up to " +
                        lag_text(found->second.lag_max) + " after their commit");
  }
  if (reads_ > 0) {
    lag.lines.push_back(std::to_string(stale_reads_) + " of " + std::to_string(reads_) +
                        " reads were stale" +
                        (stale_reads_ > 0 ? ", by up to " + lag_text(staleness_) : ""));
  }
  if (lag.lines.empty()) return {};
  return {lag};
}

std::vector<Warning> SyncProperties::warnings() const {
  std::vector<Warning> warnings;
  if (!recovered_at_ && healed_at_ == world_.now() && !commits_.empty())
    warnings.push_back({"EVD012", "views-converge was not checked, because time.recover is 0s"});
  // Each of the following depends on several settings, which a Prerequisite cannot express.
  if (options_.session_tokens && options_.reads == Reads::database &&
      options_.sync != Sync::event_sourcing)
    warnings.push_back(
        {"SEM420", "session_tokens has no effect on reads from the source of truth"});
  if (options_.has_log()) return warnings;
  if (options_.batch_max != Options().batch_max ||
      options_.snapshot_every != Options().snapshot_every)
    warnings.push_back(
        {"SEM420", "batch_max and snapshot_every have no effect without the broker"});
  const Rules& rules = options_.rules;
  if (!rules.ack_awaits_flush || !rules.offset_stored_with_rows ||
      (!rules.view_checks_version && options_.second_write == SecondWrite::unversioned))
    warnings.push_back({"SEM420", "the variant has no effect with this value of second_write"});
  return warnings;
}

}  // namespace ordeal::protocols::data_sync
