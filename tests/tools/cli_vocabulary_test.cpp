// Tests the table of subcommands, the vocabulary of flags, the table of codes and completion.

#include <doctest/doctest.h>

#include <algorithm>
#include <cctype>
#include <set>
#include <sstream>

#include "checkers/formats/read_history.hpp"
#include "protocols/registry.hpp"
#include "tests/tools/cli_fixtures.hpp"
#include "tools/analysis/export/formats.hpp"
#include "tools/backends/maelstrom/requests.hpp"
#include "tools/core/cli/cli.hpp"
#include "tools/core/cli/codes.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace cli_test {
namespace {

namespace cli = ordeal::tools;

TEST_CASE("commands that share the name of a flag share its declaration") {
  std::map<std::string_view, const cli::Flag*> declarations;
  for (const cli::Subcommand* command : cli::commands()) {
    std::set<std::string_view> own;
    for (const cli::FlagUse& use : cli::flags_of(*command)) {
      for (const std::string_view name : {use.flag->name, use.flag->short_name}) {
        if (name.empty()) continue;
        CAPTURE(std::string(command->name) + ' ' + std::string(name));
        CHECK(own.insert(name).second);
        CHECK(declarations.emplace(name, use.flag).first->second == use.flag);
      }
    }
  }
}

TEST_CASE("every command with a result has --json, and every parallel search has -j") {
  std::string without_json, with_jobs;
  for (const cli::Subcommand* command : cli::commands()) {
    const auto has = [&](const cli::Flag& flag) {
      return std::ranges::count(command->flags, &flag, &cli::FlagUse::flag) != 0;
    };
    if (!has(cli::flag::kJson)) without_json += std::string(command->name) + ' ';
    if (has(cli::flag::kJobs)) with_jobs += std::string(command->name) + ' ';
  }
  CHECK(without_json == "shell export ui serve init new schema completion ");
  CHECK(with_jobs == "run fuzz maelstrom shrink explain open compare keep check teach ");
}

TEST_CASE("reading a flag that the command does not declare is a bug") {
  std::stringstream stream;
  cli::Environment env{stream, stream, stream, false, false, nullptr};
  const ordeal::protocols::ProtocolCatalog catalog;
  const cli::Invocation call(*cli::find_command("version"), catalog, env);
  CHECK(!call.has(cli::flag::kJson));
  CHECK_THROWS_AS(call.has(cli::flag::kSeed), std::logic_error);
}

TEST_CASE("a renamed flag is rejected with its new name") {
  const TestDirectory directory;
  for (const char* line :
       {"export --to --format", "keep --to --output", "trace --from --since", "trace --to --until",
        "learn --from --reuse", "check --format --input-format", "record --rate --client-rate"}) {
    const cli::Args words = cli::words_of(line);
    const Result result = directory.sim({words[0], words[1] + "=x"});
    CHECK(result.exit == 64);
    CHECK_MESSAGE(contains(result.err, "did you mean \"" + words[2] + "\"?"), result.err);
  }
}

TEST_CASE("help, usage errors and lists of names load no protocol") {
  using ordeal::protocols::ProtocolEntry;
  const auto load = [](const ProtocolEntry&) -> const ordeal::protocols::ProtocolSpec& {
    throw std::logic_error("a protocol was loaded");
  };
  const ordeal::protocols::ProtocolCatalog catalog(
      std::vector{ProtocolEntry{"shelf", "a register", nullptr, load}});
  TestDirectory directory;
  const std::string file = directory.scenario("plain", "");
  std::stringstream stream;
  cli::Environment env{stream, stream, stream,
                       false,  false,  [](const std::string&) { return std::nullopt; }};
  for (const char* line : {"help", "help fuzz", "help LIN001", "version", "list protocols",
                           "list scenarios .", "--complete fuzz s"}) {
    CHECK_MESSAGE(cli::run_cli(cli::words_of(line), catalog, env) == 0, line);
  }
  CHECK(contains(stream.str(), "plain.yaml  A shelf.\n"));
  CHECK(cli::run_cli({"run", file, "--sed"}, catalog, env) == 64);
  CHECK(cli::run_cli({"list", "protocols", "shelf"}, catalog, env) == 70);
}

TEST_CASE("the list of protocols has one line for each, and a hint") {
  const auto& specs = ordeal::protocols::registry();
  const TestDirectory directory(specs);
  const std::string list = directory.sim({"list", "protocols"}).out;
  for (const auto& spec : specs) CHECK_MESSAGE(contains(list, "  " + spec.about + '\n'), spec.name);
  CHECK(last_line(list).ends_with("sim list protocols NAME"));
}

// Adds the words of `text` that consist of three or four capital letters and three digits.
void add_codes_in(const std::string& text, std::set<std::string>& codes) {
  std::string word;
  for (const char c : text) {
    if (std::isalnum(static_cast<unsigned char>(c)) || c == '_') {
      word += c;
      continue;
    }
    const std::size_t letters = word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
    if ((letters == 3 || letters == 4) && word.size() == letters + 3 &&
        word.find_first_not_of("0123456789", letters) == std::string::npos) {
      codes.insert(word);
    }
    word.clear();
  }
}

TEST_CASE("every code in the sources is in the table of codes") {
  std::set<std::string> unlisted;
  for (const char* folder : {"sim", "checkers", "protocols", "tools"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder)) {
      const std::string ending = entry.path().extension();
      if (ending == ".cpp" || ending == ".hpp")
        add_codes_in(cli::read_file_or_empty(entry), unlisted);
    }
  }
  REQUIRE(unlisted.contains("SIM003"));
  for (const cli::CodeText& code : cli::all_codes()) {
    unlisted.erase(std::string(code.code));
    CHECK(std::filesystem::exists("docs/" + std::string(cli::family_of(code.code).page)));
  }
  for (const std::string& code : unlisted) FAIL_CHECK(code);
}

TEST_CASE("help explains a code in any case, and suggests one for a typo") {
  const TestDirectory directory;
  const Result result = directory.sim({"help", "LIN001"});
  CHECK(result.out.starts_with("LIN001  stale read"));
  CHECK(contains(result.out, "docs/how_to/checking_histories.md"));
  CHECK(directory.sim({"help", "lin001"}).out == result.out);
  CHECK(contains(directory.sim({"help", "YAML104"}).out, "docs/reference/scenario.md"));
  const Result typo = directory.sim({"help", "YML104"});
  CHECK(typo.exit == 64);
  CHECK(
      contains(typo.err, "error[CLI006]: there is no code \"YML104\"; did you mean \"YAML104\"?"));
}

TEST_CASE("commands, flags, choices, names and paths are completed") {
  TestDirectory directory;
  std::filesystem::create_directory("my_folder");
  directory.write("my_folder/a.yaml", "");
  const std::pair<cli::Args, std::string> completions[] = {
      {{"re"}, "record\nreplay\n"},
      {{"help", "LIN001"}, "LIN001\n"},
      {{"run", "--see"}, "--seed\n--seeds\n"},
      {{"run", "--keep", ""}, "all\nfail\nnone\n"},
      {{"run", "--color", "=", "n"}, "never\n"},
      {{"run", "--seed", "my"}, ""},
      {{"run", "--seed", "1", "my"}, "my_folder/\n"},
      {{"run", "my_folder/"}, "my_folder/a.yaml\n"},
      {{"replay", "@"}, "@last\n"},
      {{"replay", "@last", "@"}, ""},
      {{"fuzz", "she"}, "shelf\n"},
      {{"check", "--fail", "in"}, "in-doubt\n"},
      {{"list", "mod"}, "models\n"},
      {{"list", "protocols", "she"}, "shelf\n"},
      {{"nonsense", ""}, ""}};
  for (auto [words, expected] : completions) {
    words.insert(words.begin(), "--complete");
    CHECK(directory.sim(words).out == expected);
  }
}

// The core cannot read these two tables, because they are in modules.
TEST_CASE("the declared names of formats are those of the readers and writers") {
  const TestDirectory directory;
  const auto lines_of_names = [](const auto& formats) {
    std::set<std::string> names;
    for (const auto& format : formats) names.emplace(format.name);
    std::string lines;
    for (const std::string& name : names) lines += name + '\n';
    return lines;
  };
  CHECK(directory.sim({"--complete", "check", "--input-format", ""}).out ==
        lines_of_names(ordeal::checkers::history_formats()));
  // The formats that export a node's state are not in export_formats().
  std::vector<cli::ExportFormat> exports = {{"core", nullptr}, {"files", nullptr}};
  exports.insert(exports.end(), cli::export_formats().begin(), cli::export_formats().end());
  CHECK(directory.sim({"--complete", "export", "--format", ""}).out == lines_of_names(exports));
}

TEST_CASE("completion offers the workloads of sim maelstrom") {
  std::set<std::string_view> names;
  for (const cli::ExecWorkload& workload : cli::exec_workloads()) names.insert(workload.maelstrom);
  std::string lines;
  for (const std::string_view name : names) lines.append(name) += '\n';
  const TestDirectory directory;
  CHECK(directory.sim({"--complete", "maelstrom", "test", "-w", ""}).out == lines);
}

}  // namespace
}  // namespace cli_test
