#include "tools/record/program_client.hpp"

#include <utility>

#include "tools/record/line_protocol.hpp"

namespace ordeal::tools {

using protocols::Outcome;

void MalformedResponses::note(const std::string& line) {
  constexpr std::size_t kMost = 3;
  if (lines_.contains(line) || lines_.size() < kMost) ++lines_[line];
}

void ProgramClient::invoke(const PendingOperation& asked) {
  // If the program has exited, answer() reports that.
  program_.send_line(asked.request + (sends_ids_ ? " id=" + asked.id : "") + '\n');
}

std::optional<Outcome> ProgramClient::answer(const PendingOperation* asked) {
  const std::optional<std::string> line = program_.heard();
  if (!line) {
    if (!program_.has_ended()) return std::nullopt;
    return Outcome::in_doubt("the client ended");
  }
  if (asked == nullptr) return Outcome::in_doubt("not asked: " + *line);
  Outcome outcome = read_answer(asked->operation, asked->function, *line);
  // A second line would be mistaken for the response to the next request.
  if (program_.has_said_more()) outcome = Outcome::in_doubt("more than a line: " + *line);
  if (outcome.ending == protocols::Ending::info) oddities_.note(*line);
  return outcome;
}

StartClient start_programs(std::vector<std::string> command, bool sends_ids, int stderr_fd,
                           MalformedResponses& oddities) {
  return [command = std::move(command), sends_ids, stderr_fd, &oddities](
             std::size_t client, std::size_t /*life*/,
             std::string& error) -> std::unique_ptr<SystemClient> {
    constexpr std::string_view kNumber = "{client}";
    std::vector<std::string> words = command;
    for (std::string& word : words) {
      for (std::size_t at = 0; (at = word.find(kNumber, at)) != std::string::npos;) {
        word.replace(at, kNumber.size(), std::to_string(client + 1));
      }
    }
    auto started = std::make_unique<ProgramClient>(words, sends_ids, stderr_fd, oddities, error);
    if (!error.empty()) return nullptr;
    return started;
  };
}

}  // namespace ordeal::tools
