#pragma once
// Includes the declaration of every function that CMakeLists.txt names as an entry point of a
// module.

#include "checkers/classification/model_bounds.hpp"
#include "checkers/sessions/sessions.hpp"
#include "checkers/transactions/check_level.hpp"
#include "checkers/verify/verify.hpp"
#include "checkers/workloads/workloads.hpp"
#include "protocols/built_in.hpp"
#include "sim/log/log.hpp"
#include "tools/analysis/export/service_spans.hpp"
#include "tools/analysis/html/packet_labels.hpp"
#include "tools/backends/drivers/driver.hpp"
#include "tools/backends/drivers/store_address.hpp"
#include "tools/backends/maelstrom/program_properties.hpp"
#include "tools/core/cli/child_modes.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/key_set.hpp"
#include "tools/core/scenario/regression_repair.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/session/run_analysis.hpp"
#include "tools/core/sweep/regression_replay.hpp"
