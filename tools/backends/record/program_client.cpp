#include "tools/backends/record/program_client.hpp"

#include <utility>

#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {

using protocols::Outcome;

void MalformedResponses::add(const std::string& line) {
  constexpr std::size_t kMost = 3;
  if (lines_.contains(line) || lines_.size() < kMost) ++lines_[line];
}

void ProgramClient::invoke(const PendingOperation& pending) {
  // If the program has exited, poll_outcome() reports that.
  program_.send_line(pending.request + (sends_ids_ ? " id=" + pending.id : "") + '\n');
}

std::optional<Outcome> ProgramClient::poll_outcome(const PendingOperation* pending) {
  const std::optional<std::string> line = program_.read_line();
  if (!line) {
    if (!program_.has_ended()) return std::nullopt;
    return Outcome::in_doubt("the client exited");
  }
  if (pending == nullptr) return Outcome::in_doubt("not asked: " + *line);
  Outcome outcome = parse_response(pending->operation, pending->function, *line);
  // A second line would be mistaken for the response to the next request.
  if (program_.has_buffered_output()) outcome = Outcome::in_doubt("more than one line: " + *line);
  if (outcome.type == protocols::OutcomeType::info) malformed_responses_.add(*line);
  return outcome;
}

ClientFactory program_client_factory(std::vector<std::string> command, bool sends_ids,
                                     int stderr_fd, MalformedResponses& malformed_responses) {
  return [command = std::move(command), sends_ids, stderr_fd, &malformed_responses](
             std::size_t client,
             std::size_t /*incarnation*/) -> Result<std::unique_ptr<SystemClient>> {
    constexpr std::string_view kNumber = "{client}";
    std::vector<std::string> words = command;
    for (std::string& word : words) {
      for (std::size_t at = 0; (at = word.find(kNumber, at)) != std::string::npos;) {
        word.replace(at, kNumber.size(), std::to_string(client + 1));
      }
    }
    auto started = std::make_unique<ProgramClient>(sends_ids, malformed_responses);
    ORDEAL_TRY(started->program().start(words, stderr_fd));
    return {std::move(started)};
  };
}

}  // namespace ordeal::tools
