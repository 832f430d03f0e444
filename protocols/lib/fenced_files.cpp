#include "protocols/lib/fenced_files.hpp"

#include <algorithm>

namespace ordeal::protocols::fenced_files {

FileServer::FileServer(sim::Node& node, const Rules& rules)
    : node_(node), rules_(rules), log_(node, "files") {
  log_.recover([this](const WriteFile& written) { files_[written.file] = written; });
}

Content FileServer::on(const ReadFile& request, sim::NodeId /*from*/) {
  return {files_[request.file].value};
}

Written FileServer::on(const WriteFile& request, sim::NodeId /*from*/) {
  const Token greatest = files_[request.file].token;
  if (rules_.writes_are_fenced && request.token < greatest) {
    node_.emit(FencedOff{request.file, request.token, greatest});
    return {false};
  }
  files_[request.file] = request;
  node_.emit(WriteAccepted{request.file, request.token});
  log_.append(request);
  if (rules_.fence_is_synced) log_.sync();
  node_.emit(WriteSynced{request.file, request.token});
  return {true};
}

sim::NodeId server_of(const std::string& file, const std::vector<sim::NodeId>& servers) {
  return servers[sim::hash_bytes(file) % servers.size()];
}

Outcome write(sim::Node& machine, const std::vector<sim::NodeId>& servers, const WriteFile& request,
              sim::Duration timeout) {
  const auto written = machine.call(server_of(request.file, servers), request, timeout);
  if (!written) return Outcome::in_doubt("timeout");
  return written->is_accepted ? Outcome::ok() : Outcome::refused("fenced off");
}

FileProperties::FileProperties(sim::World& world) : WorldProperties(world) {
  watch<WriteAccepted>([this](const WriteAccepted& event, sim::Node& file_server) {
    const Token greatest = greatest_synced_token_[event.file];
    expect(files_are_fenced_, event.token >= greatest, [&] {
      return file_server.name() + " let token " + std::to_string(event.token) + " write " +
             event.file + " after token " + std::to_string(greatest);
    });
  });
  watch<WriteSynced>([this](const WriteSynced& event) {
    Token& greatest = greatest_synced_token_[event.file];
    greatest = std::max(greatest, event.token);
  });
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<WriteAccepted>([report_state](const WriteAccepted&, sim::Node& node) {
    const FileServer* file_server = node.program<FileServer>();
    if (file_server == nullptr) return;
    std::vector<StateRow> rows;
    for (const auto& [file, last] : file_server->files()) {
      rows.push_back({file, {std::to_string(last.value)}});
      rows.push_back({file + " token", {std::to_string(last.token)}});
    }
    report_state(node, rows);
  });
}

}  // namespace ordeal::protocols::fenced_files
