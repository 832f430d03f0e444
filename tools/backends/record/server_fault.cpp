#include "tools/backends/record/server_fault.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

namespace ordeal::tools {
namespace {

constexpr ServerFaultKind kKinds[] = {
    {"pause", ServerFaultKind::Action::pause, "resume_after"},
    {"crash", ServerFaultKind::Action::kill, "restart_after"},
    {"kill", ServerFaultKind::Action::kill, "restart_after"},
    {"restart", ServerFaultKind::Action::shut_down, "restart_after"},
    {"cut", ServerFaultKind::Action::cut, "heal_after"},
};

// The kind that the text names before its colon, or the end of kKinds.
const ServerFaultKind* kind_in(std::string_view text) {
  return std::ranges::find(kKinds, text.substr(0, text.find(':')), &ServerFaultKind::name);
}

// Parses a port number. Returns 0 if it is invalid.
int port_in(std::string_view text) {
  int port = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
  const bool is_one = error == std::errc() && end == text.data() + text.size();
  return is_one && port > 0 && port < 65536 ? port : 0;
}

}  // namespace

std::span<const ServerFaultKind> server_fault_kinds() { return kKinds; }

bool ServerFault::is_named_by(std::string_view text) {
  return text.find(':') != std::string_view::npos && kind_in(text) != std::end(kKinds);
}

Result<std::shared_ptr<ServerFault>> ServerFault::create(std::string_view text, int signal) {
  std::shared_ptr<ServerFault> fault(new ServerFault(*kind_in(text), signal));
  ORDEAL_TRY(fault->connect(text.substr(text.find(':') + 1)));
  return fault;
}

Status ServerFault::connect(std::string_view ports) {
  std::istringstream list(std::string(ports) + ',');
  const bool is_cut = kind_.action == Action::cut;
  for (std::string endpoint; std::getline(list, endpoint, ',');) {
    const std::size_t equals = is_cut ? std::min(endpoint.find('='), endpoint.size()) : 0;
    const Link link{is_cut ? port_in(endpoint.substr(0, equals)) : 1,
                    port_in(endpoint.substr(is_cut ? std::min(equals + 1, endpoint.size()) : 0))};
    if (link.from == 0 || link.to == 0) {
      return usage_error("CLI006", std::string(kind_.name) + ": takes " +
                                       (is_cut ? "ports such as 7000=6379" : "ports such as 6379") +
                                       ", not \"" + endpoint + '"');
    }
    links_.push_back(link);
  }
  for (const Link& link : links_) {
    if (is_cut) {
      ORDEAL_TRY(
          proxies_.emplace_back(std::make_unique<LoopbackProxy>())->start(link.from, link.to));
      continue;
    }
    const Result<LocalServer> server = LocalServer::find(link.to);
    if (server.ok()) break;  // it is enough that one of the servers is up
    if (&link == &links_.back()) return server.error();
  }
  return {};
}

bool ServerFault::stops_server() const {
  return kind_.action == Action::kill || kind_.action == Action::shut_down;
}

bool ServerFault::needs_heal() const {
  return stops_server() && std::ranges::any_of(links_, [&](const Link& endpoint) {
           const Result<LocalServer> server = LocalServer::find(endpoint.to);
           return server.ok() && !server->can_start();
         });
}

std::string ServerFault::begin(std::string_view writer) {
  begin_state_ = {};
  target_process_.reset();
  if (!proxies_.empty()) {
    for (const auto& proxy : proxies_) proxy->cut();
    return "cut " + std::to_string(proxies_.size()) + (proxies_.size() == 1 ? " link" : " links");
  }
  const auto wrote = std::ranges::find_if(links_, [&](const Link& endpoint) {
    return writer.substr(writer.rfind(':') + 1) == std::to_string(endpoint.to);
  });
  if (wrote != links_.end()) std::rotate(links_.begin(), wrote, wrote + 1);
  for (auto endpoint = links_.begin(); endpoint != links_.end(); ++endpoint) {
    Result<LocalServer> found = LocalServer::find(endpoint->to);
    if (!found.ok()) {
      begin_state_ = {StepState::Kind::failed, found.error().message};
      continue;
    }
    LocalServer& server = target_process_.emplace(*std::move(found));
    std::rotate(links_.begin(), endpoint, endpoint + 1);
    if (kind_.action == Action::shut_down) {
      server.shut_down(signal_);
      begin_state_ = {StepState::Kind::running};
    } else {
      begin_state_ = kind_.action == Action::pause ? server.pause() : server.kill();
    }
    return std::string(kind_.name) + ' ' + target_process_->name();
  }
  return std::string(kind_.name);
}

StepState ServerFault::poll_begin() {
  if (begin_state_.kind == StepState::Kind::running)
    begin_state_ = target_process_->poll_shutdown();
  return begin_state_;
}

std::string ServerFault::why_ineffective() const {
  std::string ports;
  for (std::size_t i = 0; i < proxies_.size(); ++i) {
    if (proxies_[i]->is_in_use()) return "";
    ports += (i == 0 ? "" : " or ") + std::to_string(links_[i].from);
  }
  if (ports.empty()) return "";
  return "nothing was connected to port " + ports +
         " during the cut; point clients or replicas there";
}

std::string ServerFault::end(const std::optional<std::string>& log_folder) {
  for (const auto& proxy : proxies_) proxy->heal_fault();
  if (!proxies_.empty()) return "links restored";
  if (!target_process_) return "";
  if (!stops_server()) {
    target_process_->resume();
    return "wake " + target_process_->name();
  }
  if (begin_state_.kind != StepState::Kind::done) return "";
  if (log_folder) {
    target_process_->start(*log_folder + "/server-" + std::to_string(links_.front().to) + ".log");
  } else {
    target_process_->await_start();
  }
  return "start " + target_process_->name();
}

StepState ServerFault::poll_end() { return target_process_->poll_start(); }

}  // namespace ordeal::tools
