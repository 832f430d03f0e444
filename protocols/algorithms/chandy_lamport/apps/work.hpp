#pragma once
// Defines an example application for termination detection: a diffusing computation (Dijkstra,
// Scholten 1980). An active process does some of its work and passes some on. An idle process
// becomes active again when it receives work. The computation has terminated when all processes are
// idle and all channels are empty. Observing each process idle at a different time does not prove
// that.

#include "protocols/algorithms/chandy_lamport/app.hpp"

namespace ordeal::protocols::chandy_lamport {

struct Worker {
  std::int64_t left = 0;
  std::int64_t done = 0;
};
BOOST_DESCRIBE_STRUCT(Worker, (), (left, done))

struct Work {
  std::int64_t units = 0;
};
BOOST_DESCRIBE_STRUCT(Work, (), (units))

struct Diffusion {
  using State = Worker;
  using Message = Work;
  static constexpr bool is_ring = false;
  static constexpr std::int64_t kTotalUnits = 60;

  static State initial(ProcessContext context) { return {context.self == 1 ? kTotalUnits : 0, 0}; }
  static void act(ProcessContext context, State& worker, std::uint64_t choice,
                  Outbox<Message>& outbox) {
    if (worker.left == 0) return;
    --worker.left;
    ++worker.done;
    const auto units = (worker.left + 1) / 2;
    if (units == 0 || choice / context.count % 3 == 0) return;
    worker.left -= units;
    outbox.send(context.other(choice), Work{units});
  }
  static void on(ProcessContext, State& worker, const Work& work, ProcessId, Outbox<Message>&) {
    worker.left += work.units;
  }
  static std::int64_t amount(const State& worker) { return worker.left + worker.done; }
  static std::int64_t amount(const Work& work) { return work.units; }
  static std::string stable_property(const GlobalView<Diffusion>& global) {
    if (!global.are_channels_empty()) return "";
    for (ProcessId process = 1; process <= global.count(); ++process) {
      if (global.of(process).left > 0) return "";
    }
    return "terminated";
  }
};

}  // namespace ordeal::protocols::chandy_lamport
