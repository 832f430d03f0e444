#pragma once
// Declares the function that creates each built-in protocol. Including their own headers instead
// would make the core depend on every protocol.

#include "protocols/api/protocol_spec.hpp"

// clang-format off
namespace ordeal::protocols {
namespace abd { ProtocolSpec spec(); }
namespace atomic_commit { ProtocolSpec spec(); }
namespace calvin { ProtocolSpec spec(); }
namespace cassandra { ProtocolSpec spec(); }
namespace chandy_lamport { ProtocolSpec spec(); }
namespace chubby { ProtocolSpec spec(); }
namespace corda { ProtocolSpec spec(); }
namespace data_sync { ProtocolSpec spec(); }
namespace epaxos { ProtocolSpec spec(); }
namespace etcd { ProtocolSpec spec(); }
namespace flink { ProtocolSpec spec(); }
namespace gfs { ProtocolSpec spec(); }
namespace gossip { ProtocolSpec spec(); }
namespace hbase { ProtocolSpec spec(); }
namespace isolation { ProtocolSpec spec(); }
namespace kafka { ProtocolSpec spec(); ProtocolSpec consumer_group_spec(); }
namespace kubernetes { ProtocolSpec spec(); }
namespace lease_lock { ProtocolSpec spec(); }
namespace lww_quorum { ProtocolSpec spec(); }
namespace mapreduce { ProtocolSpec spec(); ProtocolSpec spark_spec(); }
namespace messaging { ProtocolSpec spec(); }
namespace nakamoto { ProtocolSpec spec(); }
namespace partitioning { ProtocolSpec spec(); }
namespace paxos { ProtocolSpec spec(); }
namespace pbft { ProtocolSpec spec(); }
namespace primary_backup { ProtocolSpec spec(); }
namespace raft { ProtocolSpec spec(); }
namespace saga { ProtocolSpec spec(); }
namespace services { ProtocolSpec spec(); }
namespace sharded_store { ProtocolSpec spec(); }
namespace spanner { ProtocolSpec spec(); }
namespace two_phase_commit { ProtocolSpec spec(); }
namespace upgrades { ProtocolSpec spec(); }
namespace viewstamped { ProtocolSpec spec(); }
namespace zookeeper { ProtocolSpec spec(); }
}  // namespace ordeal::protocols
// clang-format on
