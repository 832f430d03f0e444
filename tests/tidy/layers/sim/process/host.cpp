#include "sim/process/net/socket.hpp"
