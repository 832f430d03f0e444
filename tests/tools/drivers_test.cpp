// Tests the configuration of database drivers and their choice of server.
// tests/tools/store_driver.sh tests their requests against real servers.

#include <doctest/doctest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <thread>

#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/drivers/store_address.hpp"
#include "tools/backends/record/local_server.hpp"

using namespace ordeal;

TEST_CASE("an address is parsed into its parts") {
  const tools::StoreAddress all = tools::read_store_address("redis://me:p%40ss@db:7000/main?x=1");
  CHECK(all.user == "me");
  CHECK(all.password == "p@ss");
  CHECK(all.host == "db");
  CHECK(all.port == 7000);
  CHECK(all.name == "main");
  const tools::StoreAddress six = tools::read_store_address("mysql://[::1]:3307");
  CHECK(six.host == "::1");
  CHECK(six.port == 3307);
  CHECK(tools::read_store_address("mysql://[::1]").host == "::1");
  CHECK(tools::read_store_address("redis://").port == 0);
  CHECK(tools::read_store_address("redis://:secret@").password == "secret");
  CHECK(tools::read_store_address("redis://100%/5%").name == "5%");
}

TEST_CASE("a driver is selected by the address prefix") {
  REQUIRE(tools::find_driver("postgresql://localhost") != nullptr);
  CHECK(tools::find_driver("postgresql://localhost") == tools::find_driver("postgres://"));
  CHECK(tools::find_driver("localhost:5432") == nullptr);
}

TEST_CASE("pause returns only when the server has stopped") {
  const int listener = ::socket(AF_INET, SOCK_STREAM, 0);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof address;
  REQUIRE(::bind(listener, reinterpret_cast<sockaddr*>(&address), size) == 0);
  REQUIRE(::listen(listener, 1) == 0);
  REQUIRE(::getsockname(listener, reinterpret_cast<sockaddr*>(&address), &size) == 0);
  const pid_t server = ::fork();
  REQUIRE(server >= 0);
  if (server == 0) {
    ::alarm(120);
    while (true) std::this_thread::yield();
  }
  ::close(listener);
  auto result = tools::LocalServer::find(ntohs(address.sin_port));
  REQUIRE(result.ok());
  tools::LocalServer found = *std::move(result);
  for (int round = 0; round < 20; ++round) {
    found.pause();
    CHECK(tools::all_threads_are(server, "T"));
    found.resume();
  }
  ::kill(server, SIGKILL);
  ::waitpid(server, nullptr, 0);
}
