#include "tools/high/high.hpp"
