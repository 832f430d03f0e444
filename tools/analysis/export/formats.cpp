#include "tools/analysis/export/formats.hpp"

#include <array>

namespace ordeal::tools {
namespace {

constexpr std::array kFormats = {
    ExportFormat{"perfetto", "all events on a timeline, for ui.perfetto.dev and chrome://tracing",
                 &write_perfetto},
    ExportFormat{"shiviz", "an event log with vector clocks, for ShiViz", &write_shiviz},
    ExportFormat{
        "otlp-json",
        "one trace per client operation and line, for Jaeger and the OpenTelemetry Collector",
        &write_otlp, true},
    ExportFormat{"jepsen-edn", "the history, with faults, for Jepsen and Elle", &write_jepsen,
                 true},
    ExportFormat{"porcupine-json",
                 "the history, with faults, as JSON for Porcupine's Operation and Annotation types",
                 &write_porcupine, true},
};

}  // namespace

std::span<const ExportFormat> export_formats() { return kFormats; }

}  // namespace ordeal::tools
