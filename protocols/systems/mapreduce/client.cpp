#include "protocols/systems/mapreduce/client.hpp"

#include <array>

#include "protocols/systems/mapreduce/file_system.hpp"

namespace ordeal::protocols::mapreduce {

Files input_files(const Options& options, const std::string& directory) {
  static constexpr std::array kWords = {"ant", "bee", "cat", "dog", "eel", "fox", "gnu", "hen"};
  Files files;
  std::uint64_t state = sim::hash_bytes(directory);
  for (std::uint64_t split = 0; split < options.splits; ++split) {
    Records& records = files[part_directory(directory, split) + "words"];
    while (records.size() < options.words) {
      state = sim::hash_of(state);
      records.push_back({kWords[state % kWords.size()], 1});
    }
  }
  return files;
}

Outcome JobClient::perform(const Operation& operation) {
  if (!operation.through.empty())
    return Outcome::failed("`through` has no effect: every job is submitted to the same node");
  start_timeout();
  const std::string input =
      "input" + std::to_string(process_) + '.' + std::to_string(++inputs_) + '/';
  if (!call_until_deadline(server_of(options_, input), Write{input_files(options_, input)},
                           options_.rpc_timeout))
    return Outcome::failed("the input could not be written");

  while (has_time()) {
    const auto status = machine_.call(options_.master, Submit{input},
                                      std::min(time_left(), 2 * options_.rpc_timeout));
    if (!status && !client_.retries) break;
    if (!status) continue;
    if (status->state == JobState::aborted) return Outcome::refused("the job was aborted");
    if (status->state == JobState::succeeded)
      return Outcome::ok(static_cast<std::int64_t>(status->job));
  }
  return Outcome::in_doubt("timeout");
}

}  // namespace ordeal::protocols::mapreduce
