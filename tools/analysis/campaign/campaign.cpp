#include "tools/analysis/campaign/campaign.hpp"

#include <memory>
#include <nlohmann/json.hpp>

#include "tools/core/store/results_db.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/store/sqlite.hpp"

namespace ordeal::tools {
namespace {

// A sweep that has reported nothing for this long is presumed to have been killed.
constexpr std::int64_t kSilenceMaxMs = 60'000;

// Returns null if there is no database, or if it was last written by a version without summaries.
std::unique_ptr<Sqlite> open_campaign(const std::filesystem::path& runs) {
  std::error_code ignored;
  if (!std::filesystem::exists(runs / kDatabaseFile, ignored)) return nullptr;
  auto database = std::make_unique<Sqlite>(runs / kDatabaseFile, Sqlite::Mode::existing);
  if (database->execute("SELECT 1 FROM sqlite_master WHERE name = 'examples'").empty())
    return nullptr;
  return database;
}

Json read_sweeps(Sqlite& database, const std::string& scenario) {
  Json sweeps = database.execute(
      "SELECT id, scenario, command, sim_version, started_ms, updated_ms,"
      " iif(is_finished, 'finished', iif(updated_ms > ?2, 'running', 'stopped')) AS status,"
      " pass, violation, inconclusive, broken, coverage, yaml != '' AS has_all_reports"
      " FROM sweeps WHERE ?1 IN ('', scenario) ORDER BY id DESC LIMIT 500",
      {scenario, unix_time_ms() - kSilenceMaxMs});
  for (Json& sweep : sweeps) sweep["coverage"] = Json::parse(sweep["coverage"].get<std::string>());
  return sweeps;
}

Json read_failures(Sqlite& database, const std::string& scenario) {
  Json failures = database.execute(
      "SELECT scenario, code, cause, verdict, is_expected, title, totals.runs, sweeps, "
      "first_seen_ms,"
      " last_seen_ms, sweep, first_seed FROM failures JOIN ("
      "  SELECT scenario, code, cause, sum(runs) AS runs, count(*) AS sweeps, max(sweep) AS sweep,"
      "   min(first_ms) AS first_seen_ms, max(last_ms) AS last_seen_ms"
      "  FROM failures JOIN sweeps ON id = sweep WHERE ?1 IN ('', scenario) GROUP BY 1, 2, 3"
      " ) AS totals USING (sweep, code, cause) ORDER BY sweep DESC, failures.rowid LIMIT "
      "500",
      {scenario});
  for (Json& failure : failures) {
    Json seeds = Json::array();
    for (const Json& example : database.execute(
             "SELECT seed FROM examples WHERE sweep = ? AND code = ? AND cause = ? ORDER BY rowid",
             {failure["sweep"].get<std::int64_t>(), failure["code"].get<std::string>(),
              failure["cause"].get<std::string>()})) {
      seeds.push_back(example["seed"]);
    }
    if (seeds.empty()) seeds.push_back(failure["first_seed"]);
    failure["seeds"] = std::move(seeds);
  }
  return failures;
}

}  // namespace

Json read_campaign(const std::filesystem::path& runs, const std::string& scenario) {
  const std::unique_ptr<Sqlite> database = open_campaign(runs);
  if (!database) {
    return {{"total", {{"sweeps", 0}, {"runs", 0}}},
            {"sweeps", Json::array()},
            {"failures", Json::array()}};
  }
  const Json total = database->execute(
      "SELECT count(*) AS sweeps, ifnull(sum(pass + violation + inconclusive + broken), 0) AS runs"
      " FROM sweeps WHERE ?1 IN ('', scenario)",
      {scenario});
  return {{"total", total[0]},
          {"sweeps", read_sweeps(*database, scenario)},
          {"failures", read_failures(*database, scenario)}};
}

std::optional<std::string> read_sweep_scenario(const std::filesystem::path& runs,
                                               std::uint64_t sweep, std::uint64_t seed) {
  const std::unique_ptr<Sqlite> database = open_campaign(runs);
  if (!database) return std::nullopt;
  const Json rows = database->execute(
      "SELECT yaml FROM examples WHERE sweep = ?1 AND seed = ?2"
      " UNION ALL SELECT yaml FROM sweeps WHERE id = ?1 AND yaml != ''",
      {sweep, std::to_string(seed)});
  if (rows.empty()) return std::nullopt;
  return rows[0]["yaml"].get<std::string>();
}

}  // namespace ordeal::tools
