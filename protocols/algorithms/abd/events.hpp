#pragma once
// Defines the trace events that ABD replicas and client processes emit. Properties and reports
// consume them.

#include <string>

#include "protocols/algorithms/abd/messages.hpp"

namespace ordeal::protocols::abd {

/// A replica is about to acknowledge that it durably stores `tag`.
struct UpdateAcknowledged {
  std::string key;
  Tag tag;
};
BOOST_DESCRIBE_STRUCT(UpdateAcknowledged, (), (key, tag))

/// A replica is about to reply to a query with `tag`.
struct QueryAnswered {
  std::string key;
  Tag tag;
};
BOOST_DESCRIBE_STRUCT(QueryAnswered, (), (key, tag))

/// A replica ignored an update with an older tag than its own.
struct StaleUpdateIgnored {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(StaleUpdateIgnored, (), (key))

/// A process started a read or a write.
struct OperationStarted {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(OperationStarted, (), (key))

/// A process received different tags from the replicas in its quorum.
struct QuorumDisagreed {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(QuorumDisagreed, (), (key))

/// A writer chose its tag and has not sent it yet.
struct TagChosen {
  std::string key;
  Tagged tagged;
};
BOOST_DESCRIBE_STRUCT(TagChosen, (), (key, tagged))

/// A process completed an operation. `tagged` is the value written or returned.
struct OperationFinished {
  std::string key;
  Tagged tagged;
  bool is_read = false;
};
BOOST_DESCRIBE_STRUCT(OperationFinished, (), (key, tagged, is_read))

}  // namespace ordeal::protocols::abd
