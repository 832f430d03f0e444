// Declares the subcommands for projects and courses.

#include "tools/core/cli/commands.hpp"

namespace ordeal::tools {
namespace {

constexpr CommandExample kInitExamples[] = {
    {"init", "find the compose file and the test command"},
    {"init --compose deploy/compose.yaml", "with another compose file"},
    {"init -- node --test test/", "with this test command"}};
constexpr FlagUse kInitFlags[] = {flag::kCompose};
constexpr Subcommand kInitCommand{
    .name = "init",
    .run = &cmd_init,
    .summary = "add a scenario and a CI workflow to an existing application",
    .about =
        "writes the scenario ordeal.yaml and a CI workflow for the application in this folder, "
        "from its compose file and its test command. It overwrites no file.",
    .usage = "[flags] [-- TEST_COMMAND...]",
    .examples = kInitExamples,
    .flags = kInitFlags,
    .takes_program = true};

constexpr CommandExample kNewExamples[] = {
    {"new mailbox", "in the new folder mailbox/"},
    {"new store --template service", "a key-value store that our Raft replicates"},
    {"new my_raft --from raft", "a copy of Raft, to modify"},
    {"new rumour --language python", "nodes in Python, and a scenario for them"}};
constexpr FlagUse kNewFlags[] = {
    flag::kFrom, flag::kTemplate,
    FlagUse(flag::kLanguage, "cpp (default) or python").suggesting("cpp python")};
constexpr Subcommand kNewCommand{
    .name = "new",
    .run = &cmd_new,
    .summary = "create a project for your own protocol",
    .about =
        "creates a project for your own protocol: a program with all of sim's commands, a "
        "twenty-line protocol with a bug, and scenarios that find the bug.",
    .usage = "NAME [flags]",
    .positionals = {"NAME", 1, 1},
    .examples = kNewExamples,
    .flags = kNewFlags};

constexpr CommandExample kLearnExamples[] = {
    {"learn", "list the exercises and your progress"},
    {"learn 3", "start exercise 3; run again to check it"},
    {"learn 3 --hint", "show the next hint"},
    {"learn 3 --grade gradescope --folder HANDED_IN", "grade a submission"}};
constexpr FlagUse kLearnFlags[] = {
    FlagUse(flag::kLanguage, "language of the program: python (default), cpp or go")
        .suggesting("python cpp go"),
    flag::kFolder,
    FlagUse(flag::kReuse).formerly("--from"),
    flag::kStarter,
    flag::kHint,
    flag::kGrade,
    FlagUse(flag::kSeeds, "grade with these seeds instead of the public seeds"),
    flag::kSalt,
    flag::kJson};
constexpr Subcommand kLearnCommand{.name = "learn",
                                   .run = &cmd_learn,
                                   .summary = "work through automatically graded exercises",
                                   .about =
                                       "lists the exercises. With N, creates a folder for exercise "
                                       "N, or checks the solution in it.",
                                   .usage = "[N] [flags]",
                                   .positionals = {"N", 0, 1},
                                   .examples = kLearnExamples,
                                   .flags = kLearnFlags};

constexpr CommandExample kTeachExamples[] = {
    {"teach spring --due 2027-01-18", "handouts, points, due dates and a salt"},
    {"teach spring --release today", "publish the held handouts whose date has come"},
    {"teach 3 handed_in --salt spring/staff/salt",
     "each folder in handed_in/ is one submission; the grades go to handed_in-grades/"}};
constexpr FlagUse kTeachFlags[] = {
    flag::kDue, flag::kRelease, flag::kSalt,
    FlagUse(flag::kJobs, "number of submissions to grade at a time; default: one per processor"),
    flag::kJson};
constexpr Subcommand kTeachCommand{
    .name = "teach",
    .run = &cmd_teach,
    .summary = "create a course from the exercises and grade submissions",
    .about =
        "creates a course in a new folder. With N, grades the submissions for exercise N and "
        "reports how common each misconception is.",
    .usage = "[N] FOLDER [flags]",
    .positionals = {"FOLDER", 1, 2, "<files>"},
    .examples = kTeachExamples,
    .flags = kTeachFlags};

}  // namespace

CommandGroup project_commands() {
  static constexpr Subcommand kAll[] = {kInitCommand, kNewCommand, kLearnCommand, kTeachCommand};
  return {"Build and learn", kAll};
}

}  // namespace ordeal::tools
