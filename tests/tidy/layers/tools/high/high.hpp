#include "tools/low/low.hpp"
