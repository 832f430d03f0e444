#include "tools/record/server_fault.hpp"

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

ServerFault::ServerFault(std::string_view text, std::string& error, int signal)
    : kind_(*kind_in(text)), signal_(signal) {
  std::istringstream list(std::string(text.substr(kind_.name.size() + 1)) + ',');
  const bool is_cut = kind_.action == Action::cut;
  for (std::string place; std::getline(list, place, ',');) {
    const std::size_t equals = is_cut ? std::min(place.find('='), place.size()) : 0;
    const Link link{is_cut ? port_in(place.substr(0, equals)) : 1,
                    port_in(place.substr(is_cut ? std::min(equals + 1, place.size()) : 0))};
    if (link.from == 0 || link.to == 0) {
      error = std::string(kind_.name) + ": takes " +
              (is_cut ? "ports such as 7000=6379" : "ports such as 6379") + ", not \"" + place +
              '"';
      return;
    }
    places_.push_back(link);
  }
  if (!is_cut) {  // it is enough that one of the servers is up
    for (const Link& place : places_) {
      error.clear();
      const LocalServer server(place.to, error);
      if (error.empty()) return;
    }
    return;
  }
  for (const Link& link : places_) {
    proxies_.push_back(std::make_unique<LoopbackProxy>(link.from, link.to, error));
    if (!error.empty()) return;
  }
}

bool ServerFault::stops_server() const {
  return kind_.action == Action::kill || kind_.action == Action::shut_down;
}

bool ServerFault::needs_heal() const {
  return stops_server() && std::ranges::any_of(places_, [&](const Link& place) {
           std::string error;
           const LocalServer server(place.to, error);
           return error.empty() && !server.can_start();
         });
}

std::string ServerFault::begin(std::string_view writer) {
  beginning_ = {};
  target_process_.reset();
  if (!proxies_.empty()) {
    for (const auto& proxy : proxies_) proxy->cut();
    return "cut " + std::to_string(proxies_.size()) + (proxies_.size() == 1 ? " link" : " links");
  }
  const auto wrote = std::ranges::find_if(places_, [&](const Link& place) {
    return writer.substr(writer.rfind(':') + 1) == std::to_string(place.to);
  });
  if (wrote != places_.end()) std::rotate(places_.begin(), wrote, wrote + 1);
  for (auto place = places_.begin(); place != places_.end(); ++place) {
    std::string error;
    LocalServer server(place->to, error);
    beginning_ = {StepState::Kind::failed, error};
    if (!error.empty()) continue;
    std::rotate(places_.begin(), place, place + 1);
    if (kind_.action == Action::shut_down) {
      server.shut_down(signal_);
      beginning_ = {StepState::Kind::running};
    } else {
      beginning_ = kind_.action == Action::pause ? server.pause() : server.kill();
    }
    target_process_ = std::move(server);
    return std::string(kind_.name) + ' ' + target_process_->name();
  }
  return std::string(kind_.name);
}

StepState ServerFault::poll_begin() {
  if (beginning_.kind == StepState::Kind::running) beginning_ = target_process_->poll_shutdown();
  return beginning_;
}

std::string ServerFault::why_ineffective() const {
  std::string ports;
  for (std::size_t i = 0; i < proxies_.size(); ++i) {
    if (proxies_[i]->is_in_use()) return "";
    ports += (i == 0 ? "" : " or ") + std::to_string(places_[i].from);
  }
  if (ports.empty()) return "";
  return "nothing was connected to port " + ports +
         " during the cut; point clients or replicas there";
}

std::string ServerFault::end(const std::optional<std::string>& log_folder) {
  for (const auto& proxy : proxies_) proxy->heal_fault();
  if (!proxies_.empty()) return "mended";
  if (!target_process_) return "";
  if (!stops_server()) {
    target_process_->wake();
    return "wake " + target_process_->name();
  }
  if (beginning_.kind != StepState::Kind::done) return "";
  if (log_folder) {
    target_process_->start(*log_folder + "/server-" + std::to_string(places_.front().to) + ".log");
  } else {
    target_process_->await_start();
  }
  return "start " + target_process_->name();
}

StepState ServerFault::poll_end() { return target_process_->poll_start(); }

}  // namespace ordeal::tools
