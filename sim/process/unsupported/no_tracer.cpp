// Implements the interface of sim/process/ for builds without the tracer. No Host can be created,
// so callers take the same path as on a machine that forbids tracing.

#include <stdexcept>

#include "sim/process/host.hpp"
#include "sim/process/inspection.hpp"
#include "sim/process/snapshot.hpp"

namespace ordeal::sim::process {
namespace {

[[noreturn]] void refuse_tracing() { throw std::runtime_error(tracing_obstacle()); }

}  // namespace

const std::string& tracing_obstacle() {
  static const std::string obstacle = "this build has no tracer, which needs x86-64 Linux";
  return obstacle;
}

Host& Host::create(Node&, const HostOptions&) { refuse_tracing(); }
SharedVolume::SharedVolume(std::size_t) { refuse_tracing(); }

std::vector<ListedProcess> list_processes(Host&) { refuse_tracing(); }
void hold_process(const ProcessEnd&) { refuse_tracing(); }
bool awaits_input(Host&, JobId) { refuse_tracing(); }
std::string root_folder(Host&) { refuse_tracing(); }
std::vector<std::string> copy_disk(Host&, const std::string&) { refuse_tracing(); }
void write_core_file(Host&, const ListedProcess&, const std::string&) { refuse_tracing(); }

class Snapshot::SavedHost {};
Snapshot::Snapshot(World&) { refuse_tracing(); }
Snapshot::~Snapshot() = default;
void Snapshot::restore_files() { refuse_tracing(); }
void Snapshot::restore_processes() { refuse_tracing(); }

}  // namespace ordeal::sim::process
