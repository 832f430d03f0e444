// Tests that after `kill -9` during a sweep, all finished runs are stored intact.

#include <doctest/doctest.h>
#include <poll.h>
#include <sqlite3.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <cmath>
#include <csignal>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "tests/scale.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/core/cli/cli.hpp"
#include "tools/core/support/environment.hpp"

namespace cli_test {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;
using Clock = std::chrono::steady_clock;
using Seconds = std::chrono::duration<double>;
using Words = std::vector<std::string>;

// Runs `sim` in its own process group, like a CI job, until it is killed.
class Sweep {
 public:
  explicit Sweep(const Words& words) {
    int ends[2];
    if (::pipe(ends) != 0) throw std::runtime_error("no pipe");
    std::cout << std::flush;  // otherwise both processes would print the buffer
    process_ = ::fork();
    if (process_ == 0) {
      ::setpgid(0, 0);
      ::dup2(ends[1], STDOUT_FILENO);
      ::close(ends[0]);
      ::close(ends[1]);
      ordeal::tools::Environment env = ordeal::tools::process_environment();
      ::_exit(ordeal::tools::run_cli(words, specs(), env));
    }
    ::setpgid(process_, process_);
    ::close(ends[1]);
    output_ = ends[0];
  }
  Sweep(const Sweep&) = delete;
  Sweep& operator=(const Sweep&) = delete;
  // Kills any remaining workers.
  ~Sweep() { ::kill(-process_, SIGKILL); }

  // Kills the sweep after `wait`. Returns the seeds that it had reported at least `while_before`
  // earlier.
  std::set<std::uint64_t> kill_after(Seconds wait, Seconds while_before, bool with_workers) {
    pollfd first_output = {output_, POLLIN, 0};
    if (wait > while_before) ::poll(&first_output, 1, 60'000);  // a busy machine starts slowly
    const Clock::time_point end = Clock::now() + std::chrono::duration_cast<Clock::duration>(wait);
    std::set<std::uint64_t> printed;
    while (Clock::now() < end) {
      pollfd output = {output_, POLLIN, 0};
      ::poll(&output, 1, 10);
      char chunk[65536];
      const ssize_t got = output.revents == 0 ? 0 : ::read(output_, chunk, sizeof chunk);
      if (got > 0) text_.append(chunk, static_cast<std::size_t>(got));
      if (end - Clock::now() > while_before) take_lines(printed);
    }
    ::kill(with_workers ? -process_ : process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
    ::close(output_);
    return printed;
  }

 private:
  void take_lines(std::set<std::uint64_t>& printed) {
    const std::size_t end = text_.rfind('\n') + 1;
    std::istringstream lines(text_.substr(0, end));
    text_.erase(0, end);
    for (std::string line; std::getline(lines, line);) {
      printed.insert(Json::parse(line)["seed"].get<std::uint64_t>());
    }
  }

  pid_t process_ = -1;
  int output_ = -1;
  std::string text_;
};

// Returns the seeds stored in the database `file`, which must be intact.
std::set<std::uint64_t> seeds_in(const std::string& file) {
  sqlite3* database = nullptr;
  REQUIRE(sqlite3_open(file.c_str(), &database) == SQLITE_OK);
  const auto numbers = [&](const char* query) {
    std::set<std::string> found;
    sqlite3_stmt* rows = nullptr;
    REQUIRE(sqlite3_prepare_v2(database, query, -1, &rows, nullptr) == SQLITE_OK);
    while (sqlite3_step(rows) == SQLITE_ROW) {
      found.insert(reinterpret_cast<const char*>(sqlite3_column_text(rows, 0)));
    }
    sqlite3_finalize(rows);
    return found;
  };
  CHECK(numbers("PRAGMA integrity_check") == std::set<std::string>{"ok"});
  std::set<std::uint64_t> seeds;
  for (const std::string& seed : numbers("SELECT seed FROM runs")) seeds.insert(std::stoull(seed));
  sqlite3_close(database);
  return seeds;
}

// Checks that every run directory contains all its files at their full size.
void check_folders(const fs::path& runs) {
  for (const fs::directory_entry& run : fs::directory_iterator(runs)) {
    const std::string name = run.path().filename().string();
    if (name.starts_with('.')) continue;  // still being written
    std::ifstream manifest(run.path() / "run.json");
    const Json json = Json::parse(manifest, nullptr, false);
    CHECK_MESSAGE(json.is_object(), name);
    for (const Json& file : json["files"]) {
      CHECK(fs::file_size(run.path() / file["name"]) == file["bytes"].get<std::uintmax_t>());
    }
  }
}

TEST_CASE("a killed sweep loses at most its last second and leaves no partial run") {
  const int moments = 4 * static_cast<int>(ordeal::test_scale());
  for (int i = 1; i <= moments; ++i) {
    TestDirectory place;
    const std::string file = place.scenario("swept", "stale");
    Words words = {"run", file, "--for", "1m", "--format", "jsonl", "--set", "time.run=20s"};
    if (i % 2 == 0) words.insert(words.end(), {"-j", "2", "--keep", "all"});
    const double golden = std::fmod(i * 0.618, 1.0);  // spreads the kill times evenly
    CAPTURE(golden);
    // Allow one second, plus another in case a busy machine delays the process.
    Sweep sweep(words);
    const std::set<std::uint64_t> printed =
        sweep.kill_after(Seconds(0.2 + 3 * golden), Seconds(2), i % 3 != 0);
    if (!place.has("runs/campaign.sqlite")) continue;  // killed before it started
    const std::set<std::uint64_t> stored = seeds_in("runs/campaign.sqlite");
    CHECK(std::ranges::includes(stored, printed));
    if (golden > 0.8) CHECK(!printed.empty());
    if (place.has("runs/swept")) check_folders("runs/swept");
    CHECK(place.sim({"run", file, "--seeds", "3", "--set", "workload.rate=1/s"}).err.empty());
  }
}

TEST_CASE("a saved run is replaced atomically") {
  TestDirectory place;
  const std::string file = place.scenario("again");
  place.sim({"run", file});
  const pid_t writer = ::fork();
  if (writer == 0) {
    for (int i = 0; i < 30; ++i) place.sim({"run", file});
    ::_exit(0);
  }
  int missed = 0;
  while (::waitpid(writer, nullptr, WNOHANG) == 0) missed += place.has("runs/again/1") ? 0 : 1;
  CHECK(missed == 0);
}

}  // namespace
}  // namespace cli_test
