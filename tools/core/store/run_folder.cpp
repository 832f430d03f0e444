#include "tools/core/store/run_folder.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <system_error>
#include <utility>

#include "checkers/text/write_jsonl.hpp"
#include "sim/core/hash.hpp"
#include "sim/trace/trace.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// A saved run that is run again keeps its source, whose later edits its regression must follow.
void inherit_source(const RunToSave& run, Json& manifest) {
  const fs::path file = run.scenario_file;
  if (file.filename() != "scenario.yaml" && file.filename() != "minimal.yaml") return;
  const Result<StoredRun> earlier = read_run(file.parent_path());
  if (!earlier.ok()) return;
  manifest["scenario_file"] = earlier->scenario_file;
  manifest["source_text"] = earlier->source_text;
  const fs::path unshrunk =
      file == earlier->scenario_yaml() ? earlier->unshrunk_run : earlier->folder;
  if (!unshrunk.empty()) manifest["unshrunk_run"] = unshrunk.string();
  if (earlier->stated_settings && file == earlier->scenario_yaml() &&
      std::ranges::none_of(run.arguments,
                           [](const std::string& each) { return each.starts_with("--set"); }))
    manifest["stated_settings"] = *earlier->stated_settings;
}

Json manifest_of(const Scenario& scenario, const RunToSave& run, const FolderDraft& draft) {
  Json manifest = {{"argv", run.arguments},
                   {"sim", sim_version()},
                   {"compiler", compiler_text()},
                   {"build", build_text()},
                   {"determinism", "full"},
                   {"scenario_file", run.scenario_file},
                   {"scenario_hash", sim::digest_text(scenario.hash)},
                   {"overrides", Json::object()}};
  for (const auto& [name, value] : scenario.overrides) manifest["overrides"][name] = value;
  for (const auto& [name, hash] : scenario.backend->binary_hashes())
    manifest["binaries"][name] = hash;
  if (!scenario.settings.empty()) manifest["stated_settings"] = scenario.stated_settings;
  if (std::error_code ignored;
      !scenario.guards && fs::is_regular_file(scenario.location.file, ignored))
    manifest["source_text"] = read_file_or_empty(scenario.location.file);
  inherit_source(run, manifest);
  manifest.update(to_json(run.record));
  if (run.before_failure)
    manifest["before_failure_ns"] = run.before_failure->time_since_epoch().count();
  manifest["files"] = Json::array();
  for (const auto& [name, bytes] : draft.files()) {
    manifest["files"].push_back({{"name", name}, {"bytes", bytes}});
  }
  return manifest;
}

void write_history(const RunToSave& run, FolderDraft& draft) {
  std::ofstream out(draft.file("history.jsonl"), std::ios::binary);
  const std::string header =
      compact_json({{"scenario", run.record.scenario}, {"seed", run.record.seed}});
  checkers::write_jsonl(*run.history, out, header.substr(1, header.size() - 2));
  out.close();
  if (!out) draft.fail("cannot write history.jsonl");
}

// Copies into the draft the files of the folder it replaces, except those that describe the
// earlier execution: after a change to the protocol they would be stale.
void preserve_added_files(FolderDraft& draft) {
  constexpr std::array kGenerated = {"scenario.yaml", "run.json",     "report.txt",
                                     "history.jsonl", "events.jsonl", kHtmlReportFile};
  constexpr auto kOptions = fs::copy_options::recursive | fs::copy_options::copy_symlinks;
  std::error_code ignored;  // another process may be replacing the folder
  for (const fs::directory_entry& entry : fs::directory_iterator(draft.destination(), ignored)) {
    const std::string name = entry.path().filename().string();
    const bool is_generated = name.ends_with(".log") || std::ranges::contains(kGenerated, name);
    if (is_generated || fs::exists(draft.file(name), ignored)) continue;
    fs::copy(entry.path(), draft.file(name), kOptions, ignored);
  }
}

}  // namespace

std::string folder_name(const std::string& scenario) {
  std::string name;
  for (const char c : scenario) {
    name += is_word_character(c, name.empty() ? "-" : "-.") ? c : '_';
  }
  return name;
}

Scenario single_run_scenario(const Scenario& scenario, std::uint64_t seed,
                             const sim::Overrides& overrides) {
  Scenario run = scenario;
  run.seeds = {seed, seed};
  for (const auto& [name, value] : overrides) run.overrides[name] = value;
  run.resolved = resolved_text(run);
  run.hash = sim::hash_bytes(run.resolved);
  return run;
}

fs::path scenario_folder(const fs::path& runs, const std::string& name) {
  const std::string lower = lower_case(name);  // some file systems ignore case
  // SQLite keeps campaign.sqlite-wal and other files beside the database.
  const bool is_reserved =
      lower == kLatestLink || lower == kCampaignsFolder || lower.starts_with(kDatabaseFile);
  return runs / (folder_name(name) + (is_reserved ? "+" : ""));
}

fs::path run_folder(const fs::path& runs, const Scenario& run) {
  const fs::path folder = scenario_folder(runs, run.name) / std::to_string(run.seeds.first);
  std::error_code ignored;
  if (!fs::exists(folder, ignored)) return folder;
  const Result<StoredRun> there = read_run(folder);
  if (there.ok() && there->scenario_hash == run.hash) return folder;
  return folder.string() + '-' + short_digest(run.hash);
}

RunFolder::RunFolder(fs::path runs, const Scenario& scenario, std::uint64_t seed,
                     const sim::Overrides& overrides)
    : runs_(std::move(runs)),
      scenario_(single_run_scenario(scenario, seed, overrides)),
      draft_(run_folder(runs_, scenario_)) {}

std::string RunFolder::reference() const {
  return scenario_.name + '@' + path().filename().string();
}

void RunFolder::begin_events() {
  events_file_ = std::ofstream(draft_.file("events.jsonl"), std::ios::binary);
  events_.emplace(events_file_, scenario_.name, scenario_.seeds.first);
}

void RunFolder::add_event(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
  if (events_file_) events_->add(index, event, names);
}

bool RunFolder::finish_events(std::uint64_t digest, bool was_cut_short) {
  events_->finish(digest);
  events_file_.close();
  if (events_file_ && !was_cut_short) return true;
  std::error_code ignored;
  fs::remove(draft_.file("events.jsonl"), ignored);
  return false;
}

// The code that produced the saved failure is gone, so its files cannot be generated again.
Status RunFolder::displace_other_failure(const RunRecord& record) {
  const Result<StoredRun> old = read_run(path());
  if (!old.ok() || old->verdict == run_verdict_text(RunVerdict::pass)) return {};
  if (old->digest == record.digest && old->verdict == run_verdict_text(record.verdict)) return {};
  const fs::path aside = path().string() + '.' + short_digest(old->digest);
  std::error_code error;
  if (!fs::exists(aside, error)) fs::rename(path(), aside, error);
  if (error && error != std::errc::no_such_file_or_directory)
    return Error{ExitCode::output_lost, "cannot move " + path().string() + ": " + error.message()};
  displaced_ = aside;
  return {};
}

Status RunFolder::keep(const RunToSave& run, bool is_newest) {
  Scenario stored = scenario_;
  if (stored.server_traits().has_link_safe_paths) relocate(stored, path());
  draft_.write("scenario.yaml", resolved_text(stored));
  draft_.write("report.txt", Escaper().escape(run.report));
  if (run.history != nullptr) write_history(run, draft_);
  if (run_folder(runs_, scenario_) == path()) preserve_added_files(draft_);
  draft_.write("run.json", json_document("sim-run-folder", manifest_of(scenario_, run, draft_)));
  for (;;) {
    bool is_published = ORDEAL_TRY(draft_.try_publish());
    if (is_published) break;
    // The destination is occupied, either by this same run or by one that another process has
    // stored since the name was chosen.
    const fs::path free = run_folder(runs_, scenario_);
    if (free == path()) {
      ORDEAL_TRY(displace_other_failure(run.record));
      is_published = ORDEAL_TRY(draft_.try_replace());
    }
    if (is_published) break;
    draft_.move_to(free);
  }
  return is_newest ? update_latest_link(runs_, path()) : Status();
}

Status update_latest_link(const fs::path& runs, const fs::path& folder) {
  return replace_symlink(runs / kLatestLink, folder.lexically_relative(runs));
}

Result<StoredRun> read_run(const fs::path& folder) {
  const std::string file = folder / "run.json";
  std::ifstream in(file, std::ios::binary);
  if (!in) return Error{ExitCode::invalid_file, "there is no " + file, "RUN001"};
  const Json json = Json::parse(in, nullptr, false);
  std::string problem = "its digests are not 16 hexadecimal digits";
  StoredRun stored;
  stored.folder = folder;
  try {
    stored.scenario = json.at("scenario");
    stored.scenario_file = json.at("scenario_file");
    stored.source_text = json.value("source_text", std::string());
    stored.unshrunk_run = json.value("unshrunk_run", std::string());
    stored.cause = json.value("/key/cause"_json_pointer, std::string());
    stored.arguments = json.value("argv", std::vector<std::string>());
    if (const auto stated = json.find("stated_settings"); stated != json.end())
      stored.stated_settings = stated->get<std::vector<std::string>>();
    stored.control_overrides = json.value("control_overrides", sim::Overrides());
    stored.seed = json.at("seed");
    stored.events = json.at("events");
    stored.sim = json.at("sim");
    stored.verdict = json.at("verdict");
    stored.code = json.value("code", std::string());
    stored.violated = json.value("violated", std::string());
    if (const auto time = json.find("before_failure_ns"); time != json.end())
      stored.before_failure = sim::Time{sim::Duration(time->get<std::int64_t>())};
    stored.binaries = json.value("binaries", BinaryHashes());
    stored.is_nondeterministic = json.value("determinism", std::string()) ==
                                 determinism_text(protocols::Determinism::nondeterministic);
    if (parse_digest(json.at("digest"), stored.digest) &&
        parse_digest(json.at("scenario_hash"), stored.scenario_hash)) {
      return stored;
    }
  } catch (const Json::exception& error) {
    problem = error.what();
  }
  return Error{ExitCode::invalid_file, file + " is not a run manifest: " + problem, "RUN001"};
}

}  // namespace ordeal::tools
