#pragma once
// Declares the factory and availability functions of the drivers in the registry; see `DriverSpec`.

#include <memory>
#include <string>

#include "tools/backends/drivers/driver.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

std::unique_ptr<Driver> make_postgres(const DriverContext& context);
Status load_postgres();

std::unique_ptr<Driver> make_mariadb(const DriverContext& context);
Status load_mariadb();

std::unique_ptr<Driver> make_redis(const DriverContext& context);

}  // namespace ordeal::tools
