#include "tools/analysis/export/formats.hpp"

#include <array>

namespace ordeal::tools {
namespace {

constexpr std::array kFormats = {
    ExportFormat{"perfetto", &write_perfetto},
    ExportFormat{"shiviz", &write_shiviz},
    ExportFormat{"otlp-json", &write_otlp, true},
    ExportFormat{"jepsen-edn", &write_jepsen, true},
    ExportFormat{"porcupine-json", &write_porcupine, true},
    ExportFormat{"pcapng", &write_pcapng, false, true},
};

}  // namespace

std::span<const ExportFormat> export_formats() { return kFormats; }

}  // namespace ordeal::tools
