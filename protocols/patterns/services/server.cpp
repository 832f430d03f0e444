#include "protocols/patterns/services/server.hpp"

#include <deque>

#include "protocols/patterns/services/cache.hpp"
#include "protocols/patterns/services/channel.hpp"
#include "protocols/patterns/services/limiter.hpp"
#include "protocols/patterns/services/request_queue.hpp"

namespace ordeal::protocols::services {
namespace {

// Implements sim::Program itself, because an ordinary handler must block until it replies. A queued
// request would then keep a fiber and its stack, and an overloaded replica queues very many.
class Server final : public sim::Program {
 public:
  Server(sim::Node& node, Model& model, const Service& service)
      : node_(node), model_(model), service_(service), quotas_(model.graph.requests.size()) {
    for (const Edge& call : service.calls) channels_.emplace_back(node, model, call);
    for (const Edge& request : model.graph.requests) {
      const auto quota = std::ranges::find(service.quotas, request.name, &LimitOptions::name);
      if (quota != service.quotas.end()) quotas_[request.id].emplace(*quota);
    }
  }

  const char* type() const override { return &sim::program_type<Server>; }
  void start() override {}
  void* object() override { return this; }
  void add_state(std::string&, sim::NodeNames) const override {}
  std::span<const sim::HandlerSpec> handlers() const override {
    static constexpr sim::HandlerSpec kHandlers[] = {
        {&sim::payload_type<Call>,
         [](void* self, sim::Node&, const sim::Payload& call, sim::NodeId from, sim::CallTag tag) {
           static_cast<Server*>(self)->accept(call.get<Call>(), from, tag);
         }},
        {&sim::payload_type<Probe>,
         [](void*, sim::Node& node, const sim::Payload&, sim::NodeId from, sim::CallTag tag) {
           sim::send_reply(node, from, sim::Payload::of(Healthy{}), tag);
         }}};
    return kHandlers;
  }

 private:
  // The state of the calls of one request.
  struct PendingCalls {
    sim::Condition ended;
    std::int64_t running = 0;
    Status status = Status::ok;
  };

  void accept(const Call& call, sim::NodeId from, sim::CallTag tag) {
    if (call.request_class >= quotas_.size()) return;  // A fault has corrupted it.
    Job job{{call.trace, ++model_.last_span, call.request_class, call.key},
            call.span,
            from,
            tag,
            now(),
            node_.kernel().now()};
    if (call.time_left) {
      const sim::Duration time_left = std::clamp(*call.time_left, {}, kForever);
      job.context.deadline = job.arrived + time_left;
      node_.emit(DeadlineReceived{job.context.span, time_left});
    }
    if (!admit(job)) return respond(job, Status::throttled);
    if (busy_ < service_.workers) return work(job);
    const auto priority = static_cast<std::size_t>(request_of(job.context).priority);
    if (std::optional<Job> shed = queue_.push(std::move(job), priority)) {
      shed->queued = now() - shed->arrived;
      return finish(*shed, Status::shed);
    }
    report_load();
  }

  bool admit(const Job& job) {
    std::optional<Limiter>& quota = quotas_[job.context.request_class];
    if (quota && !quota->try_acquire(job.arrived)) return false;
    if (limit_.try_acquire(job.arrived)) return true;
    if (quota) quota->release();
    return false;
  }

  // Turns the calling fiber into a worker until the queue is empty.
  void work(Job& job) {
    ++busy_;
    report_load();
    process(job);
    while (queue_.size() > 0) {
      job = queue_.pop();
      report_load();
      job.queued = now() - job.arrived;
      if (!model_.rules.deadline_starts_on_arrival) job.context.deadline += job.queued;
      if (now() + service_.queue.min_time_left >= job.context.deadline) {
        finish(job, Status::expired);
      } else if (job.queued > service_.queue.max_wait) {
        finish(job, Status::shed);
      } else {
        process(job);
      }
    }
    --busy_;
    report_load();
  }

  void process(Job& job) {
    node_.work(node_.draw("service_time", service_.service_time));
    if (happens("error", service_.errors_ppm)) return finish(job, Status::error);
    if (!service_.is_nonblocking) return finish(job, build_response(job));
    node_.spawn("calls", [this, job]() mutable { finish(job, build_response(job)); });
  }

  Status build_response(Job& job) {
    const Context& context = job.context;
    if (!service_.cache.is_on || !selects(service_.cache.classes, request_of(context))) {
      return make_calls(context);
    }
    const Cache::Key key{context.request_class, context.key};
    job.is_cache_hit = cache_.lookup(key);
    return job.is_cache_hit ? Status::ok : cache_.load(key, [&] { return make_calls(context); });
  }

  // Starts the calls in order until one has failed. Returns the worst of their results.
  Status make_calls(const Context& context) {
    PendingCalls calls{sim::Condition(node_)};
    for (std::size_t index = 0; index < service_.calls.size(); ++index) {
      const Edge& edge = service_.calls[index];
      if (!selects(edge.classes, request_of(context))) continue;
      if (!happens("call", edge.probability_ppm)) continue;
      for (std::int64_t i = 0; i < edge.times && is_success(calls.status); ++i) {
        start_call(index, context, calls);
      }
    }
    calls.ended.wait([&] { return calls.running == 0; });
    return calls.status;
  }

  void start_call(std::size_t index, const Context& context, PendingCalls& calls) {
    const Edge& edge = service_.calls[index];
    Channel& channel = channels_[index];
    const auto call = [&edge, &channel, &context, &calls] {
      const Status status = channel.call(context);
      const Status failure = edge.has_fallback ? Status::degraded : Status::error;
      calls.status = std::max(calls.status, is_success(status) ? status : failure);
    };
    if (edge.mode == Edge::Mode::sequential) return call();
    if (edge.mode == Edge::Mode::async) {
      Context detached = context;
      detached.deadline = kForever;
      return node_.spawn("async call", [&channel, detached] { channel.call(detached); });
    }
    ++calls.running;
    node_.spawn("parallel call", [call, &calls] {
      call();
      if (--calls.running == 0) calls.ended.notify_all();
    });
  }

  // Ends a request that was admitted.
  void finish(const Job& job, Status status) {
    limit_.release();
    if (auto& quota = quotas_[job.context.request_class]) quota->release();
    respond(job, status);
  }

  void respond(const Job& job, Status status) {
    const sim::Duration elapsed = node_.kernel().now() - job.span_began;
    node_.emit(Responded{{job.context.trace, job.context.span, job.parent, elapsed, status},
                         job.queued,
                         job.is_cache_hit});
    sim::send_reply(node_, job.from, sim::Payload::of(Response{status}), job.tag);
  }

  bool happens(sim::NamePart purpose, std::int64_t ppm) {
    if (ppm == 0 || ppm == kMillion) return ppm != 0;
    // Without randomness the draw is 0, and the event does not happen.
    return static_cast<std::int64_t>(node_.draw_below(purpose, kMillion)) >= kMillion - ppm;
  }
  void report_load() { node_.emit(LoadChanged{busy_, queue_.size()}); }
  sim::Duration now() const { return node_.clock().monotonic(); }
  const Edge& request_of(const Context& context) const {
    return model_.graph.requests[context.request_class];
  }

  sim::Node& node_;
  Model& model_;
  const Service& service_;
  std::vector<std::optional<Limiter>> quotas_;  // By request class.
  Limiter limit_{service_.limit};
  RequestQueue queue_{service_.queue};
  std::int64_t busy_ = 0;  // The queue is empty unless all workers are busy.
  Cache cache_{node_, service_.cache};
  std::deque<Channel> channels_;  // One for each of the service's calls.
};

class ServerFactory final : public sim::ProgramFactory {
 public:
  ServerFactory(std::shared_ptr<Model> model, const Service& service)
      : model_(std::move(model)), service_(service) {}
  std::unique_ptr<sim::Program> make(sim::Node& node) const override {
    return std::make_unique<Server>(node, *model_, service_);
  }

 private:
  std::shared_ptr<Model> model_;
  const Service& service_;
};

}  // namespace

std::shared_ptr<const sim::ProgramFactory> server_program(std::shared_ptr<Model> model,
                                                          const Service& service) {
  return std::make_shared<ServerFactory>(std::move(model), service);
}

}  // namespace ordeal::protocols::services
