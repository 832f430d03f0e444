#pragma once
// Declares the factory and availability functions of the drivers in the registry; see `DriverSpec`.

#include <memory>
#include <string>

#include "tools/record/drivers/driver.hpp"

namespace ordeal::tools {

std::unique_ptr<Driver> make_postgres(const DriverContext& place);
std::string absence_of_postgres();

std::unique_ptr<Driver> make_mariadb(const DriverContext& place);
std::string absence_of_mariadb();

std::unique_ptr<Driver> make_redis(const DriverContext& place);

}  // namespace ordeal::tools
