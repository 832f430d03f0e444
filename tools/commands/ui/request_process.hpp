#pragma once
// Answers requests in a child process, because the code under test may crash or hang.

#include <functional>
#include <string>

#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/forked_task.hpp"

namespace ordeal::tools {

class RequestProcess {
 public:
  using Handler = std::function<std::string(const std::string& request)>;

  /// The child's copy of `handler` keeps its state between requests.
  explicit RequestProcess(Handler handler) : handler_(std::move(handler)) {}
  /// Waits until the child has destroyed its handler, which may own processes and temporary files.
  ~RequestProcess();

  /// Returns the handler's response, starting a child if there is none. Throws std::runtime_error
  /// if the handler throws, dies or exceeds the time limit.
  std::string call(const std::string& request);

 private:
  void start();
  int serve(const Descriptor& socket);

  Handler handler_;
  Descriptor buffer_;  // a file that holds the request, and then the response
  Descriptor socket_;  // carries one byte whenever the buffer has been written
  ForkedTask child_;
};

}  // namespace ordeal::tools
