#pragma once
// Lists the rules that the broken variants of ZooKeeper disable, one rule per variant. The correct
// protocol has every rule enabled.

namespace ordeal::protocols::zookeeper {

struct Rules {
  // Discovery (Zab phase 1)
  bool promise_is_synced = true;    ///< a promise is durable before it is sent
  bool compare_epoch_first = true;  ///< histories are compared by epoch first

  // Synchronization (phase 2)
  bool truncate_divergent_tail = true;   ///< followers truncate what the leader lacks
  bool store_epoch_with_history = true;  ///< the new epoch and history are stored atomically

  // Broadcast (phase 3)
  bool ack_is_synced = true;  ///< a transaction is durable before it is acknowledged

  // Reads
  bool sync_needs_quorum = true;   ///< a sync is committed by a quorum, like a write
  bool catch_up_to_client = true;  ///< a server first catches up to the client's last zxid

  // Sessions and locks
  bool replicate_session_expiry = true;  ///< session expiry is a replicated transaction
  bool recheck_lock_queue = true;        ///< a waiter rechecks the queue when its watch fires
  bool writes_are_fenced = true;         ///< storage rejects stale fencing tokens

  // Recipes
  bool reader_waits_for_all_writers = true;  ///< a reader waits for all earlier writers
  bool barrier_stays_open = true;            ///< a znode records that the barrier has opened
};

}  // namespace ordeal::protocols::zookeeper
