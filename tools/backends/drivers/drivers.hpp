#pragma once
// Declares the factory and availability functions of the drivers in the registry; see `DriverSpec`.

#include <memory>
#include <string>

#include "tools/backends/drivers/driver.hpp"

namespace ordeal::tools {

std::unique_ptr<Driver> make_postgres(const DriverContext& context);
std::string postgres_unavailable_reason();

std::unique_ptr<Driver> make_mariadb(const DriverContext& context);
std::string mariadb_unavailable_reason();

std::unique_ptr<Driver> make_redis(const DriverContext& context);

}  // namespace ordeal::tools
