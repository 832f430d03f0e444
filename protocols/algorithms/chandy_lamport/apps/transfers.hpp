#pragma once
// Defines an example application in which processes send each other money. The sum of all balances
// and all transfers in flight is constant, so every consistent snapshot must show the same total.

#include "protocols/algorithms/chandy_lamport/app.hpp"

namespace ordeal::protocols::chandy_lamport {

struct Account {
  std::int64_t balance = 0;
};
BOOST_DESCRIBE_STRUCT(Account, (), (balance))

struct Transfer {
  std::int64_t amount = 0;
};
BOOST_DESCRIBE_STRUCT(Transfer, (), (amount))

struct Transfers {
  using State = Account;
  using Message = Transfer;
  static constexpr bool is_ring = false;
  static constexpr std::uint64_t kMaxAmount = 40;

  static State initial(ProcessContext) { return {100}; }
  static void act(ProcessContext context, State& account, std::uint64_t choice,
                  Outbox<Message>& outbox) {
    const auto amount = static_cast<std::int64_t>(1 + choice / context.count % kMaxAmount);
    if (amount > account.balance) return;
    account.balance -= amount;
    outbox.send(context.other(choice), Transfer{amount});
  }
  static void on(ProcessContext, State& account, const Transfer& transfer, ProcessId,
                 Outbox<Message>&) {
    account.balance += transfer.amount;
  }
  static std::int64_t amount(const State& account) { return account.balance; }
  static std::int64_t amount(const Transfer& transfer) { return transfer.amount; }
};

}  // namespace ordeal::protocols::chandy_lamport
