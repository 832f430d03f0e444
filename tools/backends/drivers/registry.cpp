#include <algorithm>

#include "tools/backends/drivers/drivers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kPostgresSchemes[] = {"postgres", "postgresql"};
constexpr std::string_view kMariadbSchemes[] = {"mysql", "mariadb"};
constexpr std::string_view kRedisSchemes[] = {"redis"};
constexpr std::string_view kIsolations[] = {"read-uncommitted", "read-committed", "repeatable-read",
                                            "serializable"};
constexpr std::string_view kWorkloads[] = {"set", "register",   "list-append", "rw-register",
                                           "log", "unique-ids", "bank"};

constexpr DriverSpec kDrivers[] = {
    {"PostgreSQL", kPostgresSchemes, kIsolations, &load_postgres, &make_postgres},
    {"MariaDB and MySQL", kMariadbSchemes, kIsolations, &load_mariadb, &make_mariadb},
    {"Redis", kRedisSchemes, {}, [] { return Status(); }, &make_redis, true},
};

}  // namespace

std::span<const DriverSpec> driver_table() { return kDrivers; }

const DriverSpec* find_driver(std::string_view address) {
  const std::string_view scheme = address.substr(0, address.find("://"));
  const auto driver = std::ranges::find_if(kDrivers, [&](const DriverSpec& each) {
    return std::ranges::find(each.schemes, scheme) != each.schemes.end();
  });
  return driver == std::end(kDrivers) ? nullptr : driver;
}

std::span<const std::string_view> driver_workloads() { return kWorkloads; }

}  // namespace ordeal::tools
