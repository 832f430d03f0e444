#pragma once
// Declares the export of a service graph's spans. It is a module of its own, so that other exports
// do not need the protocol `services`.

#include <iosfwd>

namespace ordeal::tools {

struct ExportedRun;

/// Writes the spans that the nodes emit as `otlp-json`. REQUIRES: BackendTraits::emits_spans.
void write_service_spans(const ExportedRun& run, std::ostream& output);

}  // namespace ordeal::tools
