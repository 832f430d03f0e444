#include "sim/process/code/code_file.hpp"

#include <cxxabi.h>
#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstring>

namespace ordeal::sim::process {
namespace {

constexpr std::string_view kLockFunctions[] = {"mtx_lock",
                                               "pthread_cond_broadcast",
                                               "pthread_cond_signal",
                                               "pthread_mutex_clocklock",
                                               "pthread_mutex_lock",
                                               "pthread_mutex_timedlock",
                                               "pthread_mutex_trylock",
                                               "pthread_rwlock_rdlock",
                                               "pthread_rwlock_tryrdlock",
                                               "pthread_rwlock_trywrlock",
                                               "pthread_rwlock_wrlock",
                                               "pthread_spin_lock",
                                               "sem_post",
                                               "sem_trywait",
                                               "sem_wait"};

// Indexed by two bytes of code, the first in the low bits.
using OpcodeSet = std::array<bool, 1 << 16>;

// Returns the opcodes, and the lock prefix, of the instructions that are searched for.
// Without its prefix, `rdpid` reads as `rdseed`, and so is found too.
const OpcodeSet& opcodes_of(bool wants_emulated) {
  static const auto sets = [] {
    std::array<OpcodeSet, 2> made{};
    for (const std::size_t opcode : {0xa20fU, 0xc70fU, 0x90f3U}) made[1][opcode] = true;
    for (const std::size_t opcode : {0x050fU, 0x15ffU, 0x25ffU}) made[0][opcode] = true;
    for (const std::size_t first : {0x86U, 0x87U, 0xe8U, 0xe9U, 0xf0U}) {
      for (std::size_t second = 0; second < 256; ++second) made[0][second << 8 | first] = true;
    }
    return made;
  }();
  return sets[wants_emulated];
}

// Returns the entries of a section, which are unaligned in a malformed file.
template <class T>
std::span<const T> entries_of(std::string_view bytes) {
  if (reinterpret_cast<std::uintptr_t>(bytes.data()) % alignof(T) != 0) return {};
  return {reinterpret_cast<const T*>(bytes.data()), bytes.size() / sizeof(T)};
}

std::string_view part_of(std::string_view bytes, std::uint64_t offset, std::uint64_t size) {
  return bytes.substr(std::min(offset, bytes.size()), size);
}

std::string_view symbol_name(Elf* elf, const GElf_Shdr& table, const Elf64_Sym& symbol) {
  const char* name = ::elf_strptr(elf, table.sh_link, symbol.st_name);
  return name != nullptr ? name : "";
}

std::string demangled(const std::string& name) {
  const std::unique_ptr<char, void (*)(void*)> text(
      name.starts_with("_Z") ? abi::__cxa_demangle(name.c_str(), nullptr, nullptr, nullptr)
                             : nullptr,
      std::free);
  return text ? text.get() : name;
}

}  // namespace

std::shared_ptr<CodeFile> CodeFile::open(const std::string& path, bool is_stable) {
  using Identity = std::tuple<std::string, dev_t, ino_t, off_t, time_t, long>;
  thread_local std::map<Identity, std::shared_ptr<CodeFile>> stable_files;
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK));
  struct stat status {};
  if (::fstat(file.number(), &status) != 0 || !S_ISREG(status.st_mode)) return nullptr;
  const std::string name = path.substr(path.rfind('/') + 1);
  const Identity identity{name,           status.st_dev,         status.st_ino,
                          status.st_size, status.st_ctim.tv_sec, status.st_ctim.tv_nsec};
  if (is_stable && stable_files.contains(identity)) return stable_files.at(identity);
  ::elf_version(EV_CURRENT);
  Elf* elf = ::elf_begin(file.number(), is_stable ? ELF_C_READ_MMAP : ELF_C_READ, nullptr);
  const Elf64_Ehdr* header = ::elf64_getehdr(elf);
  if (header == nullptr || header->e_machine != EM_X86_64 || ::elf_cntl(elf, ELF_C_FDREAD) != 0) {
    ::elf_end(elf);
    return nullptr;
  }
  const auto opened = std::make_shared<CodeFile>(name, elf, is_stable);
  return is_stable ? stable_files[identity] = opened : opened;
}

CodeFile::CodeFile(std::string name, Elf* elf, bool is_stable)
    : name_(std::move(name)), is_stable_(is_stable), elf_(elf), frames_(::dwarf_getcfi_elf(elf)) {
  std::size_t size = 0;
  const char* bytes = ::elf_rawfile(elf, &size);
  contents_ = {bytes, size};
  GElf_Phdr segment;
  for (int i = 0; ::gelf_getphdr(elf, i, &segment) != nullptr; ++i) {
    if (segment.p_type == PT_LOAD && (segment.p_flags & PF_X)) segments_.push_back(segment);
  }
  read_sections();
  const auto text = std::ranges::find(sections_, ".text", &Section::name);
  const bool is_go = std::ranges::contains(sections_, ".go.buildinfo", &Section::name);
  for (const Section& section : sections_) {
    if (!is_go || text == sections_.end() || !go_functions_.empty()) break;
    if (section.name.ends_with(".gopclntab") || section.name == ".data.rel.ro")
      go_functions_ = read_go_functions(section.bytes, text->bytes, text->header.sh_addr);
  }
}

CodeFile::~CodeFile() {
  ::dwarf_cfi_end(frames_);
  ::elf_end(elf_);
}

void CodeFile::read_sections() {
  std::size_t names = 0;
  ::elf_getshdrstrndx(elf_, &names);
  GElf_Shdr header;
  for (std::size_t i = 0; ::gelf_getshdr(::elf_getscn(elf_, i), &header) != nullptr; ++i) {
    const char* section_name = ::elf_strptr(elf_, names, header.sh_name);
    const std::uint64_t size = header.sh_type == SHT_NOBITS ? 0 : header.sh_size;
    sections_.push_back({header, section_name != nullptr ? section_name : "",
                         part_of(contents_, header.sh_offset, size)});
  }
}

// Finds the pointers to these functions in the global offset table, and then the entries of the
// procedure linkage table that jump through them.
void CodeFile::find_lock_functions() {
  std::set<Address>& found = lock_functions_.emplace();
  for (const Section& section : sections_) {
    if (section.header.sh_type != SHT_RELA || section.header.sh_link >= sections_.size()) continue;
    const Section& table = sections_[section.header.sh_link];
    const auto symbols = entries_of<Elf64_Sym>(table.bytes);
    for (const Elf64_Rela& relocation : entries_of<Elf64_Rela>(section.bytes)) {
      const std::size_t index = ELF64_R_SYM(relocation.r_info);
      if (index == 0 || index >= symbols.size()) continue;
      if (std::ranges::binary_search(kLockFunctions,
                                     symbol_name(elf_, table.header, symbols[index]))) {
        found.insert(relocation.r_offset);
      }
    }
  }
  for (const Section& section : sections_) {
    if (!section.name.starts_with(".plt")) continue;
    const std::size_t entry_size = section.header.sh_entsize == 8 ? 8 : 16;
    for (std::size_t at = 0; (at = section.bytes.find("\xff\x25", at)) != std::string::npos; ++at) {
      const auto jump = decode(section.bytes.substr(at), section.header.sh_addr + at, found);
      if (jump && jump->kind == Instruction::Kind::lock_call)
        found.insert(jump->address - at % entry_size);
    }
  }
}

std::pair<Address, Address> CodeFile::code_range() const {
  if (segments_.empty()) return {};
  return {segments_.front().p_vaddr, segments_.back().p_vaddr + segments_.back().p_filesz};
}

std::optional<Address> CodeFile::address_of(std::uint64_t offset, std::uint64_t size) const {
  for (const GElf_Phdr& segment : segments_) {
    if (offset < segment.p_offset + segment.p_filesz && segment.p_offset < offset + size)
      return offset + segment.p_vaddr - segment.p_offset;
  }
  return std::nullopt;
}

std::string_view CodeFile::code_from(Address address) const {
  for (const GElf_Phdr& segment : segments_) {
    const std::uint64_t offset = address - segment.p_vaddr;
    if (offset < segment.p_filesz)
      return part_of(contents_, segment.p_offset + offset, segment.p_filesz - offset);
  }
  return {};
}

const GoFunction* CodeFile::go_function_at(Address address) const {
  const auto found = std::ranges::upper_bound(go_functions_, address, {}, &GoFunction::end);
  return found != go_functions_.end() && found->begin <= address ? &*found : nullptr;
}

// Decodes the code between the known boundaries around `address`. Returns nothing if there are
// none, or if the code is invalid.
std::vector<Instruction> CodeFile::decode_around(Address address) const {
  Dwarf_Addr begin = 0, end = 0;
  Dwarf_Frame* frame = nullptr;
  if (const GoFunction* function = go_function_at(address)) {
    begin = function->begin;
    end = function->end;
  } else if (frames_ != nullptr && ::dwarf_cfi_addrframe(frames_, address, &frame) == 0) {
    ::dwarf_frame_info(frame, &begin, &end, nullptr);
    std::free(frame);
  }
  return decode_range(begin, end);
}

std::vector<Instruction> CodeFile::decode_range(Address begin, Address end) const {
  const std::string_view code = code_from(begin).substr(0, end - begin);
  const std::set<Address> none;
  std::vector<Instruction> instructions;
  for (std::size_t at = 0; at < code.size(); at += instructions.back().size) {
    const auto next =
        decode(code.substr(at), begin + at, lock_functions_ ? *lock_functions_ : none);
    if (!next) return {};
    instructions.push_back(*next);
  }
  return instructions;
}

// Decoding everything would take a second for a large program, so this looks for opcodes first.
std::vector<Instruction> CodeFile::search(Address begin, Address end, bool wants_emulated) {
  const OpcodeSet& opcodes = opcodes_of(wants_emulated);
  const std::set<Address> none;
  const auto is_wanted = [&](const Instruction& each) {
    return wants_emulated ? each.is_emulated() : each.is_synchronizing();
  };
  const std::string_view code = code_from(begin);
  const std::size_t size = code.empty() ? 0 : std::min(end - begin, code.size() - 1);
  std::vector<Instruction> found;
  for (std::size_t at = 0; at < size; ++at) {
    std::uint16_t opcode = 0;
    std::memcpy(&opcode, code.data() + at, sizeof opcode);
    if (!opcodes[opcode]) continue;
    const auto guess =
        decode(code.substr(at), begin + at, wants_emulated ? none : *lock_functions_);
    if (!guess || !is_wanted(*guess)) continue;
    for (const Instruction& each : decode_around(begin + at)) {
      if (each.address < begin || each.address >= end) continue;
      at = std::max(at, each.address + each.size - 1 - begin);
      if (is_wanted(each)) found.push_back(known_[each.address] = each);
    }
  }
  return found;
}

const std::vector<Instruction>& CodeFile::emulated_instructions() {
  if (emulated_) return *emulated_;
  emulated_.emplace();
  for (const GElf_Phdr& segment : segments_) {
    std::ranges::copy(search(segment.p_vaddr, segment.p_vaddr + segment.p_filesz, true),
                      std::back_inserter(*emulated_));
  }
  return *emulated_;
}

const std::vector<Instruction>& CodeFile::synchronizing_instructions(Address chunk) {
  if (!lock_functions_) find_lock_functions();
  const auto [entry, is_new] = chunks_.try_emplace(chunk);
  const Address begin = std::max(chunk * kChunkBytes, code_range().first);
  if (is_new) entry->second = search(begin, (chunk + 1) * kChunkBytes, false);
  return entry->second;
}

// Source: Linux Standard Base Core Specification 5.0. All linkers use this
// encoding.
std::vector<Address> CodeFile::function_entries() {
  constexpr std::string_view kTableEncoding = "\x01\x1b\x03\x3b";
  std::set<Address> entries;
  for (const GoFunction& function : go_functions_) entries.insert(function.begin);
  for (const Section& section : sections_) {
    if (section.name != ".eh_frame_hdr" || !section.bytes.starts_with(kTableEncoding)) continue;
    const auto words = entries_of<std::int32_t>(section.bytes);
    for (std::size_t i = 3; i < words.size(); i += 2)
      entries.insert(section.header.sh_addr + static_cast<Address>(words[i]));
  }
  if (!lock_functions_) find_lock_functions();
  std::erase_if(entries, [this](Address entry) {
    const std::optional<Instruction> first = decode(code_from(entry), entry, *lock_functions_);
    return !first || first->kind != Instruction::Kind::other ||
           (first->bytes & 0xff) == kBreakpoint;
  });
  return {entries.begin(), entries.end()};
}

std::pair<Address, Address> CodeFile::range_of(std::string_view function) const {
  const auto found = std::ranges::find(go_functions_, function, &GoFunction::name);
  if (found != go_functions_.end()) return {found->begin, found->end};
  // A program of Go without that table is too old to pass its values in registers.
  if (std::ranges::contains(sections_, ".go.buildinfo", &Section::name)) return {};
  const auto symbol = std::ranges::find(function_symbols(), function, &FunctionSymbol::name);
  if (symbol == function_symbols().end()) return {};
  return {symbol->begin, symbol->end};
}

const std::vector<CodeFile::FunctionSymbol>& CodeFile::function_symbols() const {
  if (function_symbols_) return *function_symbols_;
  function_symbols_.emplace();
  for (const Section& section : sections_) {
    if (section.header.sh_type != SHT_SYMTAB && section.header.sh_type != SHT_DYNSYM) continue;
    for (const Elf64_Sym& symbol : entries_of<Elf64_Sym>(section.bytes)) {
      if (symbol.st_size == 0 || ELF64_ST_TYPE(symbol.st_info) != STT_FUNC) continue;
      function_symbols_->push_back({symbol_name(elf_, section.header, symbol), symbol.st_value,
                                    symbol.st_value + symbol.st_size});
    }
  }
  return *function_symbols_;
}

const std::vector<Instruction>& CodeFile::exits_of(const std::string& function,
                                                   const std::string& callee) {
  const auto [entry, is_new] = exits_.try_emplace({function, callee});
  if (!is_new) return entry->second;
  const auto [begin, end] = range_of(function);
  const Address target = callee.empty() || begin == end ? 0 : range_of(callee).first;
  for (const Instruction& each : decode_range(begin, end)) {
    if (callee.empty() ? each.is_return() : each.call_target() == target)
      entry->second.push_back(each);
  }
  return entry->second;
}

const Instruction* CodeFile::instruction_at(Address address) {
  if (const Instruction* known = known_instruction_at(address)) return known;
  for (const Instruction& each : decode_around(address)) {
    if (each.address == address) return &(known_[address] = each);
  }
  return nullptr;
}

const Instruction* CodeFile::known_instruction_at(Address address) const {
  const auto found = known_.find(address);
  return found != known_.end() ? &found->second : nullptr;
}

const Instruction* CodeFile::original_of(std::string_view code) const {
  for (const auto& [address, each] : known_) {
    std::string own(code_from(address - kContextBytes).substr(0, kContextBytes + each.size));
    if (own.size() <= kContextBytes + 1 || code.size() < own.size()) continue;
    own[kContextBytes] = code[kContextBytes];
    if (code.starts_with(own)) return &each;
  }
  return nullptr;
}

std::string CodeFile::function_at(Address address) const {
  if (const GoFunction* function = go_function_at(address)) return std::string(function->name);
  for (const FunctionSymbol& symbol : function_symbols()) {
    if (symbol.begin <= address && address < symbol.end) return demangled(std::string(symbol.name));
  }
  return "";
}

}  // namespace ordeal::sim::process
