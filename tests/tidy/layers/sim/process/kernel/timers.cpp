#include "sim/process/host.hpp"
#include "sim/process/net/socket.hpp"
