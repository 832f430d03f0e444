#include "tools/report/export/formats.hpp"

#include <array>

namespace ordeal::tools {
namespace {

constexpr std::array kFormats = {
    ExportFormat{"perfetto", "every event on a time line, for ui.perfetto.dev and chrome://tracing",
                 &write_perfetto},
    ExportFormat{"shiviz", "who knew of what, as a log with vector clocks, for ShiViz",
                 &write_shiviz},
    ExportFormat{"otlp-json",
                 "a trace for each operation of a client, a line each, for Jaeger and "
                 "OpenTelemetry's Collector",
                 &write_otlp, true},
    ExportFormat{"jepsen-edn", "the history, with faults, as Jepsen and Elle read it",
                 &write_jepsen, true},
    ExportFormat{"porcupine-json",
                 "the history, with faults, as Go reads it into Porcupine's Operation and "
                 "Annotation",
                 &write_porcupine, true},
};

}  // namespace

std::span<const ExportFormat> export_formats() { return kFormats; }

}  // namespace ordeal::tools
