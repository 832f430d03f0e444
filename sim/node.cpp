#include "sim/node.hpp"

#include <algorithm>

#include "sim/inbox.hpp"
#include "sim/net/transport.hpp"
#include "sim/world.hpp"

namespace ordeal::sim {
namespace {

std::uint64_t timer_rank(Kernel& kernel, const Event& event) {
  if (event.release_order != 0) return Kernel::kHeldRanks + event.release_order;
  const Machine& machine = kernel.machine(NodeId{event.node});
  return kernel.rank(machine.root / NamePart("timer") / event.number,
                     [&] { return machine.name + "/timer/" + std::to_string(event.number); });
}

using SmallAction = void (*)(const std::uint64_t* words);

const EventType kSmallTimer = {
    [](Kernel& kernel, Event& event) {
      kernel.begin_step(EventKind::timer, event, kNoNode, event.number);
      kernel.run_fiber(NodeId{event.node}, "timer", [words = event.words] {
        reinterpret_cast<SmallAction>(static_cast<std::uintptr_t>(words[0]))(words.data() + 1);
      });
    },
    [](Event&) {}, timer_rank, true};

Task* timer_task_of(const Event& event) {
  return reinterpret_cast<Task*>(static_cast<std::uintptr_t>(event.words[0]));
}
const EventType kTaskTimer = {[](Kernel& kernel, Event& event) {
                                const std::unique_ptr<Task> task(timer_task_of(event));
                                kernel.begin_step(EventKind::timer, event, kNoNode, event.number);
                                kernel.run_fiber(NodeId{event.node}, "timer", std::move(*task));
                              },
                              [](Event& event) { delete timer_task_of(event); }, timer_rank, true};

// Closes an RPC slot however the wait ends, including when the fiber is killed.
class OpenCall {
 public:
  OpenCall(World& world, Waiter caller) : world_(world), slot_(world.open_call(caller)) {}
  OpenCall(const OpenCall&) = delete;
  OpenCall& operator=(const OpenCall&) = delete;
  ~OpenCall() {
    if (open_) world_.close_call(slot_);
  }
  CallTag tag() const { return world_.call_tag(slot_); }
  Payload close() {
    open_ = false;
    return world_.close_call(slot_);
  }

 private:
  World& world_;
  std::uint32_t slot_;
  bool open_ = true;
};

}  // namespace

Attachment::Attachment(Node& node, void* part, const char* type,
                       std::span<const HandlerSpec> handlers)
    : node_(node), part_(part), type_(type), handlers_(handlers) {
  node_.parts_.push_back(this);
}

Attachment::~Attachment() { std::erase(node_.parts_, this); }

Node::Node(World& world, NodeId id, std::shared_ptr<const ProgramFactory> factory)
    : world_(world),
      kernel_(world.kernel()),
      id_(id),
      clock_(world.kernel().now_reference()),
      factory_(std::move(factory)) {}

Node::~Node() = default;

void Node::destroy_program() {
  program_attachment_.reset();
  if (program_) kernel_.destroy_program(id_, [this] { program_.reset(); });
}

Node* Node::current() {
  Kernel* kernel = Kernel::current();
  if (kernel == nullptr || kernel->world == nullptr) return nullptr;
  const NodeId id = kernel->executing_node();
  return id == kNoNode ? nullptr : &kernel->world->node(id);
}

const std::string& Node::name() const { return kernel_.name_of(id_); }

Node& Node::component(std::string_view name) {
  if (name.empty()) return *this;
  if (const Node* known = find_component(name)) return const_cast<Node&>(*known);
  require(name.find_first_of("/> \t\n") == std::string_view::npos,
          "a component's name must not contain '/', '>' or spaces");
  Node& added = *machine_->components_.emplace_back(std::make_unique<Node>(world_, id_, nullptr));
  added.machine_ = machine_;
  added.component_ = qualified(name);
  return added;
}

const Node* Node::find_component(std::string_view name) const {
  if (name.empty()) return this;
  if (machine_ != this) return machine_->find_component(qualified(name));
  for (const std::unique_ptr<Node>& component : components_) {
    if (component->component_ == name) return component.get();
  }
  return nullptr;
}

std::string Node::qualified(std::string_view name) const {
  return component_.empty() ? std::string(name) : component_ + '.' + std::string(name);
}

const PayloadType& Node::qualified_type_of(const PayloadType& type) {
  for (const auto& [plain, own] : qualified_types_) {
    if (plain == &type) return *own;
  }
  require(type.component.empty(), "a message of one component cannot be sent by another");
  return *qualified_types_.emplace_back(&type, &qualified_type(type, component_)).second;
}

const void* Node::find_part(const char* type) const {
  if (is_constructing()) return nullptr;
  for (const Attachment* attachment : parts_) {
    if (attachment->type_ == type) return attachment->part_;
  }
  return nullptr;
}

// Gives `message` the name that it has in the component `sender`.
static void qualify(Node& sender, Payload& message) {
  if (sender.component_name() == message.type().component) return;
  message.rename(sender.own_type(message.type()));
}

void Node::send_payload(NodeId to, Payload&& message) {
  qualify(*this, message);
  world_.network().send(id_, to, std::move(message), CallTag{});
}

Payload Node::call_payload(NodeId to, Payload&& message, Duration timeout) {
  if (kernel_.is_ending()) {
    kernel_.abort_wait();
    return {};
  }
  const Waiter self = kernel_.waiter();
  OpenCall call(world_, self);
  qualify(*this, message);
  world_.network().send(id_, to, std::move(message), call.tag());
  const EventHandle deadline = kernel_.wake_at(kernel_.now() + clock().world_span(timeout), self);
  if (kernel_.block() == WakeReason::notified) kernel_.cancel(deadline);
  return call.close();
}

void send_reply(Node& node, NodeId to, Payload&& reply, CallTag call) {
  qualify(node, reply);
  node.world().network().send(node.id(), to, std::move(reply),
                              CallTag{call.id | CallTag::kReplyBit});
}

void Node::sleep(Duration span) {
  if (kernel_.is_ending()) return kernel_.abort_wait();
  kernel_.wake_at(kernel_.now() + clock().world_span(span), kernel_.waiter());
  kernel_.block();
}

void Node::work(Duration span) {
  Machine::WorkFactor& factor = kernel_.machine(id_).work;
  factor.was_applied |= span > Duration::zero();
  constexpr int128 kLongestNs = int128{1} << 61;  // Can be added to any time of a run.
  const int128 stretched_ns = int128{span.count()} * factor.hundredths / 100;
  sleep(Duration{static_cast<std::int64_t>(std::min(stretched_ns, kLongestNs))});
}

Timer Node::after_small(Duration span, SmallAction action, std::uint64_t first,
                        std::uint64_t second) {
  Machine& machine = kernel_.machine(id_);
  if (kernel_.is_ending() || !machine.up) return {};
  Event event;
  event.type = &kSmallTimer;
  event.node = id_.value;
  event.incarnation = machine.incarnation;
  event.number = ++machine.timers;
  event.words = {reinterpret_cast<std::uintptr_t>(action), first, second};
  return kernel_.schedule(kernel_.now() + clock().world_span(span), event);
}

Timer Node::after_task(Duration span, Task task) {
  Machine& machine = kernel_.machine(id_);
  if (kernel_.is_ending() || !machine.up) return {};
  Event event;
  event.type = &kTaskTimer;
  event.node = id_.value;
  event.incarnation = machine.incarnation;
  event.number = ++machine.timers;
  event.words[0] = reinterpret_cast<std::uintptr_t>(new Task(std::move(task)));
  return kernel_.schedule(kernel_.now() + clock().world_span(span), event);
}

void Node::add_inbox(AnyInbox& inbox) {
  if (std::find(collected_.begin(), collected_.end(), &inbox.type()) == collected_.end()) {
    collected_.push_back(&inbox.type());
  }
  AnyInbox** end = &inboxes_;
  while (*end != nullptr) end = &(*end)->next;
  *end = &inbox;
}

void Node::remove_inbox(AnyInbox& inbox) {
  AnyInbox** link = &inboxes_;
  while (*link != nullptr && *link != &inbox) link = &(*link)->next;
  if (*link != nullptr) *link = inbox.next;
}

Transport& Node::transport() {
  if (machine_ != this) return machine_->transport();
  if (!transport_) transport_ = std::make_unique<Transport>(kernel_, id_);
  return *transport_;
}

Disk& Node::disk() {
  if (!disk_) {
    disk_ = machine_ == this ? std::make_unique<Disk>(kernel_, id_, world_.disk_options())
                             : std::make_unique<Disk>(machine_->disk(), component_ + '.');
  }
  return *disk_;
}

void Node::report_damage(const std::string& file, Damage damage, DamageResponse response) {
  if (kernel_.is_ending()) return;
  world_.report_damage(id_, {qualified(file), std::move(damage), response});
  if (response == DamageResponse::stop) world_.kill(id_);
}

std::uint64_t Node::next(std::uint64_t purpose) {
  for (Counter& counter : counters_) {
    if (counter.purpose == purpose) return ++counter.count;
  }
  counters_.push_back({purpose, 1});
  return 1;
}

// Calls decide(name, text) with the name of the next decision for `purpose`.
template <class Decide>
auto Node::draw_decision(NamePart purpose, const Decide& decide) {
  const std::uint64_t k = next(purpose.hash);
  const Name random = kernel_.machine(id_).root / NamePart("random");
  const Name own =
      component_.empty() ? random / purpose : random / std::string_view(qualified(purpose.text));
  return decide(own / k, [&] {
    return name() + "/random/" + qualified(purpose.text) + "/" + std::to_string(k);
  });
}

Duration Node::draw(NamePart purpose, const Distribution& distribution) {
  return draw_decision(purpose, [&](Name decision, const auto& text) {
    return kernel_.decisions().duration(decision, distribution, text);
  });
}

std::uint64_t Node::draw_below(NamePart purpose, std::uint64_t count) {
  require(count > 0, "draw_below needs something to choose from");
  return draw_decision(purpose, [&](Name decision, const auto& text) {
    return kernel_.decisions().index(decision, count, text);
  });
}

void Node::reached(NamePart failpoint) {
  if (kernel_.is_ending()) return;
  if (machine_ != this) return machine_->reached_named(qualified(failpoint.text));
  kernel_.record(EventKind::failpoint, id_, kNoNode, failpoint.hash);
  kernel_.trace().label_last(failpoint.text);
  world_.notify_failpoint_watchers(failpoint.text, id_);
}

void Node::reached_named(std::string_view failpoint) {
  reached(NamePart(world_.intern(failpoint)));
}

bool Node::buggify(std::string_view site) {
  constexpr Probability kQuarter{std::uint64_t{1} << 30};
  if (kernel_.is_ending() || !world_.allows_buggify()) return false;
  Decisions& decisions = kernel_.decisions();
  const auto text = [&] { return "buggify/" + std::string(site); };
  const Name enabled = Name("buggify") / site / NamePart("enabled");
  if (!decisions.chance(enabled, kQuarter, [&] { return text() + "/enabled"; })) return false;
  const std::uint64_t k = machine_->next(enabled.key());
  const Name call = kernel_.machine(id_).root / NamePart("buggify") / site / k;
  const auto call_text = [&] { return name() + '/' + text() + '/' + std::to_string(k); };
  if (!decisions.chance(call, kQuarter, call_text)) return false;
  reached_named(site);
  return true;
}

void Node::take_role(std::string_view role, std::uint64_t number) {
  if (kernel_.is_ending()) return;
  role_ = qualified(role);
  role_number_ = number;
  has_taken_role_ = true;
  kernel_.record(EventKind::role, id_, kNoNode, number, std::string_view(role_));
  world_.notify_role_watchers(*this);
}

void Node::start_incarnation() {
  if (!factory_) return;
  // Start in a separate event, so that 100,000 nodes starting at once can share a few stacks.
  kernel_.spawn(id_, "start", [this] {
    program_ = factory_->make(*this);
    program_attachment_.reset(
        new Attachment(*this, program_->object(), program_->type(), program_->handlers()));
    program_->start();
  });
}

void Node::end_incarnation(UnsyncedWrites rule) {
  kernel_.end_incarnation(id_, [this] {
    program_attachment_.reset();
    program_.reset();
  });
  const auto reset = [](Node& handle) {
    handle.inboxes_ = nullptr;
    handle.role_.clear();
    handle.role_number_ = 0;
  };
  reset(*this);
  for (const std::unique_ptr<Node>& component : components_) reset(*component);
  on_shutdown_ = nullptr;
  if (transport_) transport_->crash();
  if (disk_) disk_->crash(rule);
}

void Node::receive(NodeId from, Payload&& message, CallTag call) {
  const PayloadType* const type = message.type().dispatch_type;
  for (AnyInbox* inbox = inboxes_; inbox != nullptr; inbox = inbox->next) {
    if (&inbox->type() == type) return inbox->put(std::move(message), from);
  }
  // Drop messages while the program is being constructed, e.g. during recovery from disk.
  if (is_constructing()) return;
  for (const Attachment* part : parts_) {
    for (const HandlerSpec& handler : part->handlers_) {
      if (handler.type != type) continue;
      const std::string_view label = message.type().name;
      kernel_.run_fiber(id_, label, [part, &handler, from, call, message = std::move(message)] {
        handler.handle(part->part_, part->node_, message, from, call);
      });
      return;
    }
  }
  if (!machine_->program_) return;  // A client has no obligation to handle a message.
  // A late message for a destroyed inbox is expected. Any other message indicates a missing
  // handler.
  const bool is_late = std::find(collected_.begin(), collected_.end(), type) != collected_.end();
  if (!is_late) world_.report_unhandled(*this, message.type());
}

std::string Node::state_text(NodeNames names) const {
  std::string text;
  if (program_) program_->add_state(text, names);
  return text;
}

}  // namespace ordeal::sim
