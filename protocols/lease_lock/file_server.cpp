#include "protocols/lease_lock/file_server.hpp"

namespace ordeal::protocols::lease_lock {

FileServer::FileServer(sim::Node& node, const Options& options)
    : node_(node), rules_(options.rules), log_(node, "files") {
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

}  // namespace ordeal::protocols::lease_lock
