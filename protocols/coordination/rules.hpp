#pragma once
// Lists the rules that the broken variants of ZooKeeper disable, one rule per variant. The correct
// protocol has every rule enabled.

namespace ordeal::protocols::coordination {

struct Rules {
  // Discovery (Zab phase 1)
  bool promise_is_synced = true;  ///< a promise is durable before it is sent
  bool epoch_comes_first = true;  ///< histories are compared by epoch first

  // Synchronization (phase 2)
  bool tail_is_cut = true;               ///< followers truncate what the leader lacks
  bool history_comes_with_epoch = true;  ///< the new epoch and history are stored atomically

  // Broadcast (phase 3)
  bool ack_is_synced = true;  ///< a transaction is durable before it is acknowledged

  // Reads
  bool sync_takes_its_place = true;  ///< a sync is committed by a quorum, like a write
  bool client_is_not_ahead = true;   ///< a server first catches up to the client's last zxid

  // Sessions and locks
  bool session_ends_everywhere = true;  ///< session expiry is a replicated transaction
  bool waiter_looks_again = true;       ///< a waiter rechecks the queue when its watch fires
  bool writes_are_fenced = true;        ///< storage rejects stale fencing tokens

  // Recipes
  bool reader_minds_all_writers = true;  ///< a reader waits for all earlier writers
  bool barrier_stays_open = true;        ///< a znode records that the barrier has opened
};

}  // namespace ordeal::protocols::coordination
