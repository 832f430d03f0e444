#include "tools/core/store/results_db.hpp"

#include <array>
#include <chrono>
#include <nlohmann/json.hpp>
#include <system_error>

#include "sim/trace/trace.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kRowsPerCommit = 1000;  // the most that a killed process can lose
constexpr std::chrono::seconds kCommitInterval(1);
constexpr std::uint64_t kExamplesPerCause = 10;

constexpr std::array kSchema = {
    "CREATE TABLE IF NOT EXISTS runs("
    "scenario TEXT NOT NULL, scenario_hash TEXT NOT NULL, seed INTEGER NOT NULL,"
    "overrides TEXT NOT NULL, verdict TEXT NOT NULL, code TEXT NOT NULL, digest TEXT NOT NULL,"
    "events INTEGER NOT NULL, operations INTEGER NOT NULL, ok INTEGER NOT NULL,"
    "simulated_ms INTEGER NOT NULL, wall_ms REAL NOT NULL, sim_version TEXT NOT NULL,"
    "PRIMARY KEY(scenario, scenario_hash, seed, overrides)) WITHOUT ROWID",
    "CREATE TABLE IF NOT EXISTS sweeps(id INTEGER PRIMARY KEY, scenario TEXT, command TEXT,"
    "sim_version TEXT, started_ms INTEGER, updated_ms INTEGER, is_finished INTEGER, pass INTEGER,"
    "violation INTEGER, inconclusive INTEGER, broken INTEGER, coverage TEXT, yaml TEXT)",
    "CREATE TABLE IF NOT EXISTS failures(sweep INTEGER, code TEXT, cause TEXT, verdict TEXT,"
    "is_expected INTEGER, title TEXT, runs INTEGER, first_seed TEXT, first_ms INTEGER,"
    "last_ms INTEGER, PRIMARY KEY(sweep, code, cause))",
    "CREATE TABLE IF NOT EXISTS examples(sweep INTEGER, seed TEXT, code TEXT, cause TEXT, yaml "
    "TEXT,"
    "PRIMARY KEY(sweep, seed))"};

}  // namespace

ResultsDatabase::ResultsDatabase(const std::filesystem::path& file) {
  log_info("opening the campaign database ", file.string());
  std::error_code ignored;  // SQLite gives a better error
  std::filesystem::create_directories(file.parent_path(), ignored);
  try {
    database_.emplace(file, Sqlite::Mode::create);
  } catch (const SqliteError& error) {
    status_ = Error{ExitCode::output_lost, "cannot open " + file.string() + ": " + error.what()};
    return;
  }
  attempt([&] { database_->execute("PRAGMA journal_mode=WAL"); });
  status_ = {};  // Another process may be enabling WAL mode concurrently, with the same effect.
  attempt([&] {
    database_->execute("PRAGMA synchronous=NORMAL");
    for (const char* table : kSchema) database_->execute(table);
  });
}

ResultsDatabase::~ResultsDatabase() { commit(); }

void ResultsDatabase::attempt(const std::function<void()>& work) {
  try {
    if (status_.ok()) work();
  } catch (const SqliteError& error) {
    status_ = Error{ExitCode::output_lost, std::string("campaign.sqlite: ") + error.what()};
  }
}

void ResultsDatabase::begin_sweep(SweepOrigin origin) {
  origin_ = std::move(origin);
  totals_ = {};
  totals_.started_ms = unix_time_ms();
  committed_at_ = std::chrono::steady_clock::now();
}

void ResultsDatabase::add_failures(const RunRecord& record, const ScenarioText& yaml) {
  const std::vector<std::size_t> indices = totals_.groups.add(record);
  const std::vector<FailureGroup>& groups = totals_.groups.all();
  std::vector<GroupRow>& rows = totals_.rows;
  const std::int64_t now = unix_time_ms();
  while (rows.size() < groups.size()) {
    // The site changes with the build, so it is left out unless this sweep needs it.
    const FailureGroup& group = groups[rows.size()];
    std::string cause = group.key.name();
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (groups[i].key.code != group.key.code || rows[i].cause != cause) continue;
      const std::string qualified = group.key.located_name() + group.needs_text();
      cause = qualified != cause ? qualified : cause + " #" + std::to_string(rows.size() + 1);
    }
    rows.push_back({cause, 0, now, now});
  }
  for (const std::size_t index : indices) rows[index].last_ms = now;
  // A seed is the example of only one of its failures.
  const std::size_t index =
      std::ranges::min(indices, {}, [&](std::size_t i) { return rows[i].examples; });
  if (++rows[index].examples > kExamplesPerCause) return;
  const FailureKey& key = groups[index].key;
  examples_.push_back({std::to_string(record.seed), key.code, rows[index].cause,
                       yaml(record.has(key) ? focus_for(record, key) : std::nullopt)});
}

void ResultsDatabase::add(const RunRecord& record, const ScenarioText& yaml) {
  runs_.push_back({record.scenario, sim::digest_text(origin_->scenario_hash), record.seed,
                   origin_->overrides,
                   record.is_known_failure() ? "known" : run_verdict_text(record.verdict),
                   record.key.code, sim::digest_text(record.digest), record.events,
                   record.operations, record.ok, record.simulated_ns / 1'000'000,
                   static_cast<double>(record.wall_ns / 1000) / 1000.0, sim_version()});
  ++totals_.verdicts[record.is_known_failure() ? record.failures.front().verdict : record.verdict];
  merge_coverage(record.coverage, totals_.coverage);
  for (const std::string& name : record.failpoints) totals_.coverage["failpoints"][name] = true;
  for (const RunRecord::FaultSummary& fault : record.faults)
    totals_.coverage["faults that took effect"][fault.kind] |= fault.has_acted;
  if (record.verdict != RunVerdict::pass || record.is_known_failure()) add_failures(record, yaml);
  if (runs_.size() >= kRowsPerCommit ||
      std::chrono::steady_clock::now() - committed_at_ >= kCommitInterval)
    commit();
}

void ResultsDatabase::write_sweep() {
  if (totals_.id == 0) {
    totals_.id = database_->execute(
        "INSERT INTO sweeps(scenario, command, sim_version, started_ms, yaml) VALUES(?,?,?,?,?) "
        "RETURNING id",
        {origin_->scenario, origin_->command, sim_version(), totals_.started_ms,
         origin_->yaml})[0]["id"];
  }
  auto& verdicts = totals_.verdicts;
  database_->execute(
      "UPDATE sweeps SET updated_ms=?, is_finished=?, pass=?, violation=?, inconclusive=?, "
      "broken=?,"
      "coverage=? WHERE id=?",
      {unix_time_ms(), std::int64_t{totals_.is_finished}, verdicts[RunVerdict::pass],
       verdicts[RunVerdict::violation], verdicts[RunVerdict::inconclusive],
       verdicts[RunVerdict::broken], compact_json(totals_.coverage), totals_.id});
  for (std::size_t i = 0; i < totals_.rows.size(); ++i) {
    const FailureGroup& group = totals_.groups.all()[i];
    const GroupRow& row = totals_.rows[i];
    database_->execute("INSERT OR REPLACE INTO failures VALUES(?,?,?,?,?,?,?,?,?,?)",
                       {totals_.id, group.key.code, row.cause, run_verdict_text(group.verdict),
                        std::int64_t{group.expected}, group.title + group.needs_text(), group.seeds,
                        std::to_string(group.first_seed), row.first_ms, row.last_ms});
  }
  for (Row& example : examples_) {
    example.insert(example.begin(), totals_.id);
    database_->execute("INSERT OR REPLACE INTO examples VALUES(?,?,?,?,?)", example);
  }
}

void ResultsDatabase::commit() {
  if (!origin_ || (runs_.empty() && !totals_.is_finished)) return;
  attempt([&] {
    database_->execute("BEGIN IMMEDIATE");
    const std::string insert = "INSERT OR REPLACE INTO runs VALUES(?,?,?,?,?,?,?,?,?,?,?,?,?)";
    for (const Row& run : runs_) database_->execute(insert, run);
    write_sweep();
    database_->execute("COMMIT");
    if (!runs_.empty()) log_debug("committed ", runs_.size(), " runs to the campaign database");
  });
  runs_.clear();
  examples_.clear();
  committed_at_ = std::chrono::steady_clock::now();
}

void ResultsDatabase::end_sweep() {
  totals_.is_finished = true;
  commit();
  origin_.reset();
}

std::int64_t unix_time_ms() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
}

}  // namespace ordeal::tools
