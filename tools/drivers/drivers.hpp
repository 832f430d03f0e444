#pragma once
// Declares the factory and availability functions of the drivers in the registry; see `DriverRow`.

#include <memory>
#include <string>

#include "tools/drivers/driver.hpp"

namespace ordeal::tools {

std::unique_ptr<Driver> make_postgres(const DriverPlace& place);
std::string absence_of_postgres();

std::unique_ptr<Driver> make_mariadb(const DriverPlace& place);
std::string absence_of_mariadb();

std::unique_ptr<Driver> make_redis(const DriverPlace& place);

}  // namespace ordeal::tools
