#pragma once
// Defines the trace events that ABD replicas and client processes emit. Properties and reports
// consume them.

#include <string>

#include "protocols/abd/messages.hpp"

namespace ordeal::protocols::abd {

/// A replica is about to acknowledge that it durably stores `tag`.
struct Acknowledged {
  std::string key;
  Tag tag;
};
BOOST_DESCRIBE_STRUCT(Acknowledged, (), (key, tag))

/// A replica is about to reply to a query with `tag`.
struct Answered {
  std::string key;
  Tag tag;
};
BOOST_DESCRIBE_STRUCT(Answered, (), (key, tag))

/// A replica ignored an update with an older tag than its own.
struct KeptNewer {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(KeptNewer, (), (key))

/// A process started a read or a write.
struct Began {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Began, (), (key))

/// A process received different tags from the replicas in its quorum.
struct Disagreed {
  std::string key;
};
BOOST_DESCRIBE_STRUCT(Disagreed, (), (key))

/// A writer chose its tag and has not sent it yet.
struct Chose {
  std::string key;
  Tagged tagged;
};
BOOST_DESCRIBE_STRUCT(Chose, (), (key, tagged))

/// A process completed an operation. `tagged` is the value written or returned.
struct Finished {
  std::string key;
  Tagged tagged;
  bool is_read = false;
};
BOOST_DESCRIBE_STRUCT(Finished, (), (key, tagged, is_read))

}  // namespace ordeal::protocols::abd
