// tickets: a ticket office that sells each seat once, with a custom operation, "reserve". It uses
// chain replication: n1 sells a seat, the sale is copied to n2 and then to n3, and only then does
// the customer get a response. n3 serves reads of a seat's owner.
#include <array>
#include <map>
#include <set>

#include "ordeal/ordeal.hpp"

namespace {

using namespace ordeal;
using namespace std::chrono_literals;
using protocols::Function;
using protocols::Outcome;

struct Owner {
  std::optional<std::int64_t> customer;  // empty if the seat is free
};
BOOST_DESCRIBE_STRUCT(Owner, (), (customer))

struct Reserve {
  using Reply = Owner;  // the seat's owner: this customer or an earlier buyer
  std::string seat;
  std::int64_t customer = 0;
};
BOOST_DESCRIBE_STRUCT(Reserve, (), (seat, customer))

struct WhoHas {
  using Reply = Owner;
  std::string seat;
};
BOOST_DESCRIBE_STRUCT(WhoHas, (), (seat))

struct Copied {};
BOOST_DESCRIBE_STRUCT(Copied, (), ())

struct Sale {
  using Reply = Copied;
  std::string seat;
  std::int64_t customer = 0;
};
BOOST_DESCRIBE_STRUCT(Sale, (), (seat, customer))

class Office {
 public:
  using Handles = sim::Handles<Reserve, WhoHas, Sale>;
  Office(sim::Node& node, const protocols::ClusterInfo& cluster)
      : node_(node), marks_late_(cluster.variant == "mark_after_copy"), file_(node, "sales") {
    for (std::size_t at = 0; at + 1 < cluster.nodes.size(); ++at) {
      if (cluster.nodes[at] == node.id()) next_ = cluster.nodes[at + 1];
    }
    file_.recover([this](const Sale& sale) { sold_[sale.seat] = sale.customer; });
  }

  Owner on(const Reserve& request, sim::NodeId /*from*/) {
    const auto known = sold_.find(request.seat);
    const Sale sale{request.seat, known == sold_.end() ? request.customer : known->second};
    if (!marks_late_) store(sale);
    // Even "already sold" must wait until n3 has the sale, or a read at n3 could contradict it.
    if (!replicated_.contains(sale.seat)) {
      file_.sync();  // n1 must not lose a sale that n3 has
      while (!forward(sale)) node_.sleep(20ms);
      if (marks_late_) store(sale);  // bug: the seat may have been sold during the wait
      replicated_.insert(sale.seat);
    }
    file_.sync();
    return {sale.customer};
  }

  std::optional<Copied> on(const Sale& sale, sim::NodeId /*from*/) {
    store(sale);
    file_.sync();
    if (!forward(sale)) return std::nullopt;
    return Copied{};
  }

  Owner on(const WhoHas& request, sim::NodeId /*from*/) {
    const auto found = sold_.find(request.seat);
    const Owner seen = found == sold_.end() ? Owner{} : Owner{found->second};
    file_.sync();
    return seen;
  }

 private:
  void store(const Sale& sale) {
    const auto known = sold_.find(sale.seat);
    if (known != sold_.end() && known->second == sale.customer) return;
    sold_[sale.seat] = sale.customer;
    file_.append(sale);
  }
  bool forward(const Sale& sale) { return !next_ || node_.call(*next_, sale, 50ms).has_value(); }

  sim::Node& node_;
  bool marks_late_;
  std::optional<sim::NodeId> next_;
  protocols::RecordFile<Sale> file_;
  std::map<std::string, std::int64_t> sold_;
  std::set<std::string> replicated_;  // seats whose sale has reached n3
};

Outcome perform(const protocols::Request& request) {
  const protocols::Operation& operation = request.operation;
  if (operation.function == Function::read) {
    const auto response =
        request.machine.call(request.nodes.back(), WhoHas{operation.key}, request.timeout);
    return response ? Outcome::ok(response->customer) : Outcome::failed("timeout");
  }
  const auto response = request.call(Reserve{operation.key, operation.value});
  if (!response) return Outcome::in_doubt("timeout");
  return Outcome::ok(response->customer);
}

// The workload: customers reserve seats for the show on sale, or read a seat's owner.
class Customers final : public tools::Generator {
 public:
  Customers(const tools::Workload& workload, std::size_t clients)
      : workload_(workload), clients_(clients) {}

  protocols::Operation next(const tools::RequestContext& context) override {
    const auto seats = static_cast<std::uint64_t>(workload_.number("seats"));
    const std::uint64_t show = context.issued / (2 * seats);
    protocols::Operation operation;
    operation.key = "show" + std::to_string(show) + "_" +
                    std::to_string(context.machine.draw_below("seat", seats));
    seats_.insert(operation.key);
    const auto share = static_cast<std::uint64_t>(workload_.percent("reserve"));
    if (context.machine.draw_below("function", 100) < share) {
      operation.function = Function::other;
      operation.name = "reserve";
      operation.value = tools::unique_value(context.issued + 1, context.index, clients_);
    }
    return operation;
  }
  std::vector<protocols::Operation> final_reads() const override {
    std::vector<protocols::Operation> reads;
    for (const std::string& seat : seats_) reads.push_back({Function::read, seat});
    return reads;
  }

 private:
  tools::Workload workload_;
  std::size_t clients_;
  std::set<std::string> seats_;
};

// The sequential specification of one seat.
struct Seat {
  using State = checkers::Value;  // the seat's owner
  State initial() const { return {}; }
  bool step(State& owner, const checkers::Operation& operation) const {
    if (operation.function == checkers::Function::read) {
      return !operation.is_ok() || operation.output == owner;
    }
    if (owner.is_nil()) owner = operation.input;
    return !operation.is_ok() || operation.output == owner;
  }
  // Links a response to the reservation it observed, which keeps witnesses small.
  std::optional<checkers::Value> observed(const checkers::Operation& operation) const {
    if (!operation.is_ok() || operation.output.is_nil()) return std::nullopt;
    if (operation.output == operation.input) return std::nullopt;
    return operation.output;
  }
  std::optional<checkers::Value> produced(const checkers::Operation& operation) const {
    if (operation.function == checkers::Function::read) return std::nullopt;
    return operation.input;
  }
  std::string text(const State& owner, const checkers::ValuePool& pool) const {
    return owner.is_nil() ? "free" : "sold to " + pool.text(owner);
  }
};
// The first custom function is kOther; further custom functions are numbered in mix order.
constexpr std::array kModelFunctions = {checkers::Function::read, checkers::Function::other};

}  // namespace

int main(int argc, char** argv) {
  checkers::add_model(
      checkers::make_model_spec<Seat>("seat", "sold once: read, reserve", kModelFunctions));
  tools::add_workload({.name = "seats",
                       .about = "reserves seats, and reads their owners",
                       .records = "read, reserve",
                       .functions = {Function::read, Function::other},
                       .checkers = {"linearizable"},
                       .numbers = {{"seats", 4, 1, 1000, "the seats of a show"}},
                       .mix = {{"read", 40}, {"reserve", 60}},
                       .make = &tools::make_generator<Customers>});
  protocols::ProtocolSpec spec = protocols::simple_protocol<Office>(
      "tickets", "an office that sells every seat once", {"seats"}, &perform);
  spec.variants = {{"mark_after_copy", "a seat is marked as sold when its sale has been copied"}};
  return tools::run_cli(argc, argv, {spec});
}
