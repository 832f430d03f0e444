#pragma once
// Finds instructions and function names in a program or a shared library. All addresses are those
// of the ELF file, as `objdump -d` shows them.
//
// A breakpoint in the middle of an instruction, or in a table among the code, would corrupt the
// program. Code is therefore decoded only between two addresses that are known to be boundaries of
// instructions, from the call frame information (.eh_frame) or from Go's table of functions, and
// only if all of it is valid. Neither needs symbols.

#include <elfutils/libdw.h>
#include <gelf.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/process/code/go_functions.hpp"
#include "sim/process/code/instruction.hpp"

namespace ordeal::sim::process {

class CodeFile {
 public:
  /// The unit in which synchronizing instructions are searched for.
  static constexpr Address kChunkBytes = 64 * 1024;
  static constexpr std::size_t kContextBytes = 4;  ///< See original_of().

  /// Returns the file at `path`, or null if it is not an x86-64 ELF file. A file that `is_stable`,
  /// which means that it is never changed in place, is analyzed once for all runs of this thread.
  static std::shared_ptr<CodeFile> open(const std::string& path, bool is_stable);
  /// Takes ownership of `elf`.
  CodeFile(std::string name, Elf* elf, bool is_stable);
  CodeFile(const CodeFile&) = delete;
  CodeFile& operator=(const CodeFile&) = delete;
  ~CodeFile();

  /// Returns the name of the file, without its folder.
  const std::string& name() const { return name_; }
  bool is_stable() const { return is_stable_; }
  /// Returns the address of the first byte of code, and the address after the last.
  std::pair<Address, Address> code_range() const;
  /// Returns the code from `address` to the end of its segment.
  std::string_view code_from(Address address) const;
  /// Returns the address that `offset` in the file has, if code is among the `size` bytes there.
  std::optional<Address> address_of(std::uint64_t offset, std::uint64_t size) const;

  /// Returns all instructions for which is_emulated() holds.
  const std::vector<Instruction>& emulated_instructions();
  /// Returns the instructions for which is_synchronizing() holds, in the chunk with this number.
  const std::vector<Instruction>& synchronizing_instructions(Address chunk);
  /// Returns the first address of each function, in ascending order. Leaves out the functions that
  /// begin with an instruction which may have a breakpoint for another purpose.
  std::vector<Address> function_entries();
  /// Returns the `ret` instructions of `function` if `callee` is empty, and otherwise its direct
  /// calls of `callee`. Both are symbols or names of Go. Returns nothing if either is undefined.
  const std::vector<Instruction>& exits_of(const std::string& function, const std::string& callee);
  /// Returns the instruction that begins at `address`, or null if none is known to.
  const Instruction* instruction_at(Address address);
  /// Returns the instruction at `address` if emulated_instructions(),
  /// synchronizing_instructions() or instruction_at() has returned it.
  const Instruction* known_instruction_at(Address address) const;
  /// Returns a known instruction of which `code` may be a copy: it has the same four bytes before
  /// the instruction, and then the same instruction apart from its first byte. Null if there is
  /// none.
  const Instruction* original_of(std::string_view code) const;
  /// Returns the demangled name of the function that contains `address`, or an empty string.
  std::string function_at(Address address) const;

 private:
  struct Section {
    GElf_Shdr header;
    std::string_view name;
    std::string_view bytes;
  };

  struct FunctionSymbol {
    std::string_view name;  // Mangled.
    Address begin;
    Address end;
  };

  const std::vector<FunctionSymbol>& function_symbols() const;
  void read_sections();
  void find_lock_functions();
  const GoFunction* go_function_at(Address address) const;
  std::pair<Address, Address> range_of(std::string_view function) const;
  std::vector<Instruction> decode_range(Address begin, Address end) const;
  std::vector<Instruction> decode_around(Address address) const;
  std::vector<Instruction> search(Address begin, Address end, bool wants_emulated);

  std::string name_;
  bool is_stable_;
  Elf* elf_;
  Dwarf_CFI* frames_;
  std::string_view contents_;
  std::vector<GElf_Phdr> segments_;  // Those with code.
  std::vector<Section> sections_;
  std::vector<GoFunction> go_functions_;
  mutable std::optional<std::vector<FunctionSymbol>> function_symbols_;
  std::optional<std::set<Address>> lock_functions_;  // See decode().
  std::optional<std::vector<Instruction>> emulated_;
  std::map<Address, std::vector<Instruction>> chunks_;
  std::map<std::pair<std::string, std::string>, std::vector<Instruction>> exits_;
  std::map<Address, Instruction> known_;
};

}  // namespace ordeal::sim::process
