#pragma once
// Keeps track of the code that a process has mapped, and inserts breakpoints into it.
//
// A breakpoint replaces the first byte of an instruction by `int3`. Nothing records which
// breakpoints a process has, because the files hold the original bytes, so fork() costs nothing.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/process/code/instruction.hpp"
#include "sim/process/command.hpp"
#include "sim/process/platform/sandbox.hpp"

namespace ordeal::sim::process {

class CodeFile;

/// An instruction, independent of where a process has mapped it.
struct Site {
  /// Returns e.g. "libc.so.6+0x8a3b1"; see ThreadPause::site.
  std::string name() const;

  std::shared_ptr<CodeFile> file;  ///< Null for generated code, whose addresses are absolute.
  Instruction instruction;
};

/// In all methods, `tracee` is any thread of the process.
class ProcessCode {
 public:
  struct Mapping {
    Address begin;
    Address end;
    Address bias;  ///< An address in the process minus the address in the file.
    std::shared_ptr<CodeFile> file;
    std::string path;              ///< As the tracer reaches the file.
    bool has_pause_sites = false;  ///< See ThreadPauses.
  };

  /// Reads the mappings between `begin` and `end`, which are new, and inserts breakpoints at their
  /// emulated instructions.
  void update(const Tracee& tracee, const Sandbox& sandbox, Address begin, Address end);
  std::vector<Mapping>& mappings() { return mappings_; }
  /// Returns the mapping of a file that contains `address`, or null.
  const Mapping* mapping_at(Address address) const;

  /// Inserts a breakpoint. Returns false if the process does not have that instruction.
  bool insert(const Tracee& tracee, const Site& site) const;
  void remove(const Tracee& tracee, const Site& site) const;
  /// Returns the site of the breakpoint at `address`, or nullopt if the `int3` is the program's.
  std::optional<Site> breakpoint_at(const Tracee& tracee, Address address) const;
  /// Removes the `int3` at `address` if it is a breakpoint that the program has copied along with
  /// the code around it, as .NET does with its write barrier. Returns true if so. The caller then
  /// stores the registers.
  bool remove_copy(Tracee& tracee, Address address) const;
  /// Returns the compare-and-swap instructions in the code that the process has generated.
  static std::vector<Site> generated_sites(const Tracee& tracee);

  /// Returns the site with this name, or nullopt if the process has no instruction there.
  std::optional<Site> find(const Tracee& tracee, const std::string& name) const;
  /// Converts between the name of a site and its address in the process, which is 0 if unmapped.
  Address address_of(const std::string& name) const;
  std::string name_of(Address address) const;
  /// Returns the name of the function at `address`, or an empty string.
  std::string function_at(Address address) const;
  /// Returns e.g. "in main (server+0x1a2b)", or "at server+0x1a2b" without a symbol.
  std::string location_text(Address address) const;
  /// Returns the innermost `count` frames of a thread, up to the first of generated code.
  std::vector<Frame> stack_of(Tracee& thread, std::size_t count = 6) const;

 private:
  bool set_first_byte(const Tracee& tracee, const Site& site, std::uint8_t byte) const;

  std::vector<Mapping> mappings_;
};

}  // namespace ordeal::sim::process
