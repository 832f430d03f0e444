#include "sim/process/code/process_code.hpp"

#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <charconv>
#include <cstring>

#include "sim/core/failure.hpp"
#include "sim/process/code/code_file.hpp"
#include "sim/process/platform/vdso.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint8_t kLockPrefix = 0xf0;
constexpr std::string_view kGeneratedCode = "generated";

// Returns the private executable mappings. Shared ones cannot take breakpoints.
std::vector<MemoryRegion> code_regions(const Tracee& tracee) { return tracee.regions("xp"); }

std::string site_name(const CodeFile* file, Address address) {
  char digits[16];
  return std::string(file != nullptr ? file->name() : kGeneratedCode) + "+0x" +
         std::string(digits, std::to_chars(digits, std::end(digits), address, 16).ptr);
}

// Returns the `lock cmpxchg` at the start of `code`, even if it has a breakpoint, provided that the
// next instruction tests whether it succeeded. Data is very unlikely to look like that.
std::optional<Instruction> compare_and_swap_at(std::string_view code, Address address) {
  constexpr std::string_view kTests[] = {"\x74",     "\x75",     "\x0f\x84",
                                         "\x0f\x85", "\x0f\x94", "\x0f\x95"};
  const auto without_rex = [](std::string_view bytes) {
    return bytes.substr(!bytes.empty() && (bytes[0] & 0xf0) == 0x40 ? 1 : 0);
  };
  if (code.empty() || (code[0] != char(kLockPrefix) && code[0] != char(kBreakpoint)) ||
      !without_rex(code.substr(1)).starts_with("\x0f\xb1")) {
    return std::nullopt;
  }
  const std::optional<Instruction> found =
      decode(char(kLockPrefix) + std::string(code.substr(1, kInstructionBytesMax)), address);
  const auto follows = [&](std::string_view test) {
    return without_rex(code.substr(found->size)).starts_with(test);
  };
  return found && found->size <= 7 && std::ranges::any_of(kTests, follows) ? found : std::nullopt;
}

std::optional<Site> generated_site_at(const Tracee& tracee, Address address) {
  const auto found = compare_and_swap_at(tracee.code_at(address), address);
  return found ? std::optional(Site{nullptr, *found}) : std::nullopt;
}

// Decoding that starts in the middle of an instruction falls into step after a few more.
bool is_instruction_boundary(std::string_view code, std::size_t offset) {
  constexpr std::size_t kLeadBytes = 48;
  std::size_t at = offset - std::min(offset, kLeadBytes);
  while (at < offset) {
    const std::optional<Instruction> next = decode(code.substr(at), 0);
    if (!next && offset - at < kLeadBytes / 2) return false;
    at += next ? next->size : 1U;
  }
  return at == offset;
}

// Returns true if `word` holds the first eight bytes of `code`, apart from breakpoints.
bool holds_code(std::uint64_t word, std::string_view code) {
  for (const char expected : code.substr(0, sizeof word)) {
    const auto found = static_cast<std::uint8_t>(std::exchange(word, word >> 8));
    if (found != static_cast<std::uint8_t>(expected) && found != kBreakpoint) return false;
  }
  return true;
}

}  // namespace

std::string Site::name() const { return site_name(file.get(), instruction.address); }

void ProcessCode::update(const Tracee& tracee, const Sandbox& sandbox, Address begin, Address end) {
  const auto overlaps = [&](const auto& range) { return range.begin < end && begin < range.end; };
  // The rest of a mapping that is replaced in part keeps its breakpoints, so it is read again.
  for (const Mapping& each : mappings_) {
    if (!overlaps(each)) continue;
    begin = std::min(begin, each.begin);
    end = std::max(end, each.end);
  }
  std::erase_if(mappings_, overlaps);
  for (const MemoryRegion& region : code_regions(tracee)) {
    if (!overlaps(region) || !region.path.starts_with('/')) continue;
    const std::string path = sandbox.outside_path(region.path);
    struct stat status {};
    if (::stat(path.c_str(), &status) != 0) continue;
    const std::optional<std::string> original = sandbox.original_of(region.path, status);
    const auto file = CodeFile::open(original.value_or(path), original.has_value());
    const auto first =
        file ? file->address_of(region.offset, region.end - region.begin) : std::nullopt;
    if (!first) continue;
    mappings_.push_back({region.begin, region.end, region.begin - *first, file, path});
    for (const Instruction& each : file->emulated_instructions()) insert(tracee, {file, each});
  }
}

const ProcessCode::Mapping* ProcessCode::mapping_at(Address address) const {
  const auto found = std::ranges::find_if(
      mappings_, [&](const Mapping& each) { return each.begin <= address && address < each.end; });
  return found != mappings_.end() ? &*found : nullptr;
}

// The process may have unmapped or rewritten the code since, so the instruction is compared first.
// Data may equal a short instruction by chance, so a new breakpoint also needs the code after it.
bool ProcessCode::set_first_byte(const Tracee& tracee, const Site& site, std::uint8_t byte) const {
  const Instruction& wanted = site.instruction;
  const std::string_view expected =
      site.file && byte == kBreakpoint ? site.file->code_from(wanted.address) : "";
  const auto set = [&](Address address) {
    const std::optional<std::uint64_t> word = tracee.peek(address);
    const std::uint64_t mask = ~std::uint64_t{0} >> (64 - 8 * std::min<int>(wanted.size, 8));
    const std::uint64_t trapping = (wanted.bytes & ~0xffULL) | kBreakpoint;
    return word && ((*word & mask) == wanted.bytes || (*word & mask) == trapping) &&
           holds_code(*word, expected) &&
           ((*word & 0xff) == byte || tracee.poke(address, (*word & ~0xffULL) | byte));
  };
  if (!site.file) return set(wanted.address);
  bool is_set = false;
  for (const Mapping& each : mappings_) {
    const Address address = wanted.address + each.bias;
    if (each.file == site.file && each.begin <= address && address < each.end)
      is_set |= set(address);
  }
  return is_set;
}

bool ProcessCode::insert(const Tracee& tracee, const Site& site) const {
  if (!site.file && !generated_site_at(tracee, site.instruction.address)) return false;
  return set_first_byte(tracee, site, kBreakpoint);
}

void ProcessCode::remove(const Tracee& tracee, const Site& site) const {
  require(set_first_byte(tracee, site, static_cast<std::uint8_t>(site.instruction.bytes)),
          "a breakpoint that a thread has reached can be removed");
}

// A compiler may copy its code together with our breakpoints, so they are recognized by their form.
// That also covers those that the child of vfork() has inserted into its parent's memory.
std::optional<Site> ProcessCode::breakpoint_at(const Tracee& tracee, Address address) const {
  if (const Mapping* mapping = mapping_at(address)) {
    const Instruction* known = mapping->file->known_instruction_at(address - mapping->bias);
    if (known != nullptr && (known->bytes & 0xff) != kBreakpoint)
      return Site{mapping->file, *known};
  }
  return generated_site_at(tracee, address);
}

bool ProcessCode::remove_copy(Tracee& tracee, Address address) const {
  if (mapping_at(address) != nullptr) return false;
  const std::string code = tracee.code_at(address - CodeFile::kContextBytes);
  for (const Mapping& mapping : mappings_) {
    const Instruction* original = mapping.file->original_of(code);
    if (original == nullptr) continue;
    if (set_first_byte(tracee,
                       {nullptr, {address, original->kind, original->size, original->bytes}},
                       static_cast<std::uint8_t>(original->bytes))) {
      return true;
    }
    // The memory is shared and read-only.
    const Address page = address - address % kPageBytes;
    if (tracee.execute(SYS_mprotect, {page, 1, PROT_READ | PROT_WRITE | PROT_EXEC}) != 0) break;
    tracee.put(address, static_cast<std::uint8_t>(original->bytes));
    return tracee.execute(SYS_mprotect, {page, 1, PROT_READ | PROT_EXEC}) == 0;
  }
  return false;
}

std::vector<Site> ProcessCode::generated_sites(const Tracee& tracee) {
  constexpr std::size_t kRegionBytesMax = 8 << 20;  // Compilers fill a large region from its start.
  std::vector<Site> sites;
  std::string code;
  for (const MemoryRegion& region : code_regions(tracee)) {
    if (!region.path.empty()) continue;
    code.resize(std::min(region.end - region.begin, kRegionBytesMax));
    try {
      tracee.read(region.begin, code.data(), code.size());
    } catch (const BadAddress&) {
      continue;  // The code may be executed, but not read.
    }
    for (std::size_t at = 0; (at = code.find(char(kLockPrefix), at)) != std::string::npos; ++at) {
      const auto found = compare_and_swap_at(std::string_view(code).substr(at), region.begin + at);
      if (found && is_instruction_boundary(code, at)) sites.push_back({nullptr, *found});
    }
  }
  return sites;
}

std::optional<Site> ProcessCode::find(const Tracee& tracee, const std::string& name) const {
  const Address address = address_of(name);
  if (name.starts_with(std::string(kGeneratedCode) + '+'))
    return generated_site_at(tracee, address);
  const Mapping* mapping = mapping_at(address);
  const Instruction* found =
      mapping != nullptr ? mapping->file->instruction_at(address - mapping->bias) : nullptr;
  return found != nullptr ? std::optional(Site{mapping->file, *found}) : std::nullopt;
}

Address ProcessCode::address_of(const std::string& name) const {
  const std::size_t plus = name.rfind("+0x");
  if (plus == std::string::npos) return 0;
  Address address = 0;
  std::from_chars(name.data() + plus + 3, name.data() + name.size(), address, 16);
  const std::string_view file = std::string_view(name).substr(0, plus);
  for (const Mapping& each : mappings_) {
    if (each.file->name() == file && mapping_at(address + each.bias) == &each)
      return address + each.bias;
  }
  return file == kGeneratedCode ? address : 0;
}

std::string ProcessCode::name_of(Address address) const {
  const Mapping* mapping = mapping_at(address);
  return mapping != nullptr ? site_name(mapping->file.get(), address - mapping->bias)
                            : site_name(nullptr, address);
}

std::string ProcessCode::function_at(Address address) const {
  constexpr std::size_t kNameBytesMax = 100;  // The names of templates fill pages.
  const Mapping* mapping = mapping_at(address);
  const std::string name =
      mapping != nullptr ? mapping->file->function_at(address - mapping->bias) : "";
  return name.size() <= kNameBytesMax ? name : name.substr(0, kNameBytesMax) + "...";
}

std::string ProcessCode::location_text(Address address) const {
  const std::string function = function_at(address), site = name_of(address);
  return function.empty() ? "at " + site : "in " + function + " (" + site + ')';
}

}  // namespace ordeal::sim::process
