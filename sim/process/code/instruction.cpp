#include "sim/process/code/instruction.hpp"

#include <Zydis/Zydis.h>
#include <cpuid.h>

#include <algorithm>
#include <cstring>

namespace ordeal::sim::process {
namespace {

using Operands = std::array<ZydisDecodedOperand, ZYDIS_MAX_OPERAND_COUNT>;

const ZydisDecoder& decoder() {
  static const ZydisDecoder instance = [] {
    ZydisDecoder created;
    ZydisDecoderInit(&created, ZYDIS_MACHINE_MODE_LONG_64, ZYDIS_STACK_WIDTH_64);
    return created;
  }();
  return instance;
}

// REQUIRES: `name` is a general-purpose register, or a part of one.
unsigned long long& general_register(user_regs_struct& registers, ZydisRegister name) {
  using R = user_regs_struct;
  constexpr unsigned long long R::*kByNumber[] = {
      &R::rax, &R::rcx, &R::rdx, &R::rbx, &R::rsp, &R::rbp, &R::rsi, &R::rdi,
      &R::r8,  &R::r9,  &R::r10, &R::r11, &R::r12, &R::r13, &R::r14, &R::r15};
  return registers.*kByNumber[ZydisRegisterGetId(
                        ZydisRegisterGetLargestEnclosing(ZYDIS_MACHINE_MODE_LONG_64, name))];
}

// Returns the target of a direct call or jump, or the pointer that an indirect one reads. Returns 0
// if that depends on a register.
Address branch_target(const ZydisDecodedInstruction& decoded, Address address) {
  const Address next = address + decoded.length;
  if (decoded.raw.imm[0].is_relative) return next + decoded.raw.imm[0].value.u;
  const bool is_relative = decoded.raw.modrm.mod == 0 && decoded.raw.modrm.rm == 5;
  return is_relative ? next + static_cast<Address>(decoded.raw.disp.value) : 0;
}

Instruction::Kind classify(const ZydisDecodedInstruction& decoded, Address address,
                           const std::set<Address>& lock_functions) {
  using enum Instruction::Kind;
  switch (decoded.mnemonic) {
    case ZYDIS_MNEMONIC_CPUID:
      return cpuid;
    case ZYDIS_MNEMONIC_RDRAND:
    case ZYDIS_MNEMONIC_RDSEED:
      return hardware_random;
    case ZYDIS_MNEMONIC_RDPID:
      return processor_number;
    case ZYDIS_MNEMONIC_PAUSE:
      return spin_hint;
    case ZYDIS_MNEMONIC_SYSCALL:
      return system_call;
    case ZYDIS_MNEMONIC_XCHG:  // It is atomic even without a prefix if an operand is in memory.
      return (decoded.attributes & ZYDIS_ATTRIB_HAS_MODRM) && decoded.raw.modrm.mod != 3 ? atomic
                                                                                         : other;
    case ZYDIS_MNEMONIC_CALL:
    case ZYDIS_MNEMONIC_JMP:
      return lock_functions.contains(branch_target(decoded, address)) ? lock_call : other;
    default:
      return (decoded.attributes & ZYDIS_ATTRIB_HAS_LOCK) ? atomic : other;
  }
}

Address operand_address(const ZydisDecodedOperandMem& operand, user_regs_struct& registers,
                        const ZydisDecodedInstruction& decoded) {
  const auto value = [&](ZydisRegister name) -> Address {
    if (name == ZYDIS_REGISTER_NONE) return 0;
    const bool is_relative = ZydisRegisterGetClass(name) == ZYDIS_REGCLASS_IP;
    return is_relative ? registers.rip + decoded.length : general_register(registers, name);
  };
  Address address = value(operand.base) + value(operand.index) * operand.scale +
                    static_cast<Address>(operand.disp.value);
  if (decoded.address_width == 32) address &= 0xffffffff;
  if (operand.segment == ZYDIS_REGISTER_FS) address += registers.fs_base;
  if (operand.segment == ZYDIS_REGISTER_GS) address += registers.gs_base;
  return address;
}

ZydisDecodedOperand first_operand(const Instruction& instruction) {
  ZydisDecodedInstruction decoded;
  Operands operands{};
  ZydisDecoderDecodeFull(&decoder(), &instruction.bytes, sizeof instruction.bytes, &decoded,
                         operands.data());
  return operands[0];
}

// In the order eax, ebx, ecx, edx.
using CpuidResult = std::array<std::uint32_t, 4>;

struct CpuidLeaf {
  std::uint32_t number;
  CpuidResult fixed;
  CpuidResult from_host = {};  // The bits that are those of the host.
};

// The vendor is AMD, because glibc needs hundreds of calls to find the caches of an Intel
// processor. Leaf 0xd gives the layout of `xsave`, which the kernel uses in signal frames.
constexpr CpuidLeaf kCpuidLeaves[] = {
    {0x0, {0xd, 0x68747541, 0x444d4163, 0x69746e65}},                 // "AuthenticAMD"
    {0x1, {0x00830f10, 0x00010800}, {0, 0, 0x3ed83203, 0x078bfbff}},  // The model; up to AVX
    {0x7, {}, {0, 0x00000128, 0, 0}},                                 // BMI1, AVX2, BMI2
    {0xd, {}, {~0U, ~0U, ~0U, ~0U}},                                  //
    {0x80000000, {0x80000008, 0x68747541, 0x444d4163, 0x69746e65}},   //
    {0x80000001, {0x00830f10}, {0, 0, 0x00000021, 0x28100800}},       // LAHF, LZCNT, RDTSCP
    {0x80000002, {0x6564724f, 0x76206c61, 0x75747269, 0x70206c61}},   // "Ordeal virtual p"
    {0x80000003, {0x65636f72, 0x726f7373}},                           // "rocessor"
    {0x80000005, {0xff40ff40, 0xff40ff40, 0x20080140, 0x20080140}},   // L1: 32 KiB
    {0x80000006, {0x48006400, 0x68006400, 0x02006140, 0x00406140}},   // L2: 512 KiB; L3: 8 MiB
    {0x80000007, {0, 0, 0, 0x100}},                                   // A constant TSC
    {0x80000008, {0x3030}},                                           // Addresses of 48 bits
};

}  // namespace

std::optional<Instruction> decode(std::string_view code, Address address,
                                  const std::set<Address>& lock_functions) {
  ZydisDecodedInstruction decoded;
  if (ZYAN_FAILED(
          ZydisDecoderDecodeInstruction(&decoder(), nullptr, code.data(), code.size(), &decoded))) {
    return std::nullopt;
  }
  Instruction instruction{address, classify(decoded, address, lock_functions), decoded.length};
  std::memcpy(&instruction.bytes, code.data(), std::min<std::size_t>(decoded.length, 8));
  return instruction;
}

std::optional<std::vector<iovec>> accessed_memory(std::string_view code,
                                                  user_regs_struct registers) {
  constexpr ZydisInstructionCategory kEnteringKernel[] = {
      ZYDIS_CATEGORY_SYSCALL, ZYDIS_CATEGORY_INTERRUPT, ZYDIS_CATEGORY_SYSTEM};
  ZydisDecodedInstruction decoded;
  Operands operands;
  if (ZYAN_FAILED(ZydisDecoderDecodeFull(&decoder(), code.data(), code.size(), &decoded,
                                         operands.data())) ||
      std::ranges::contains(kEnteringKernel, decoded.meta.category) ||
      decoded.mnemonic == ZYDIS_MNEMONIC_PUSHFQ || decoded.mnemonic == ZYDIS_MNEMONIC_POPFQ) {
    return std::nullopt;
  }
  std::vector<iovec> pieces;
  if (decoded.mnemonic == ZYDIS_MNEMONIC_NOP) return pieces;
  for (const ZydisDecodedOperand& operand : std::span(operands).first(decoded.operand_count)) {
    if (operand.type != ZYDIS_OPERAND_TYPE_MEMORY || operand.mem.type == ZYDIS_MEMOP_TYPE_AGEN)
      continue;
    if (operand.mem.type != ZYDIS_MEMOP_TYPE_MEM) return std::nullopt;
    const std::size_t size = operand.size / 8U;
    const bool pushes = operand.visibility == ZYDIS_OPERAND_VISIBILITY_HIDDEN &&
                        operand.mem.base == ZYDIS_REGISTER_RSP &&
                        (operand.actions & ZYDIS_OPERAND_ACTION_MASK_WRITE) != 0;
    const Address address =
        pushes ? registers.rsp - size : operand_address(operand.mem, registers, decoded);
    pieces.push_back({reinterpret_cast<void*>(address), size});
  }
  return pieces;
}

void emulate_cpuid(user_regs_struct& registers) {
  const auto number = static_cast<std::uint32_t>(registers.rax);
  const auto part = static_cast<std::uint32_t>(registers.rcx);
  const CpuidLeaf* leaf = std::ranges::find(kCpuidLeaves, number, &CpuidLeaf::number);
  CpuidResult result{};
  if (leaf != std::end(kCpuidLeaves) && (number != 7 || part == 0)) {
    if (leaf->from_host != CpuidResult{})
      __get_cpuid_count(number, part, &result[0], &result[1], &result[2], &result[3]);
    for (std::size_t i = 0; i < result.size(); ++i)
      result[i] = (result[i] & leaf->from_host[i]) | leaf->fixed[i];
  }
  registers.rax = result[0];
  registers.rbx = result[1];
  registers.rcx = result[2];
  registers.rdx = result[3];
}

void emulate_random(const Instruction& instruction, std::uint64_t bits,
                    user_regs_struct& registers) {
  constexpr std::uint64_t kArithmeticFlags = 0x8d5, kCarryFlag = 1;
  const ZydisDecodedOperand operand = first_operand(instruction);
  unsigned long long& target = general_register(registers, operand.reg.value);
  const std::uint64_t kept = operand.size == 16 ? target & ~0xffffULL : 0;
  target = kept | bits >> (64 - operand.size);
  registers.eflags = (registers.eflags & ~kArithmeticFlags) | kCarryFlag;
}

void emulate_processor_number(const Instruction& instruction, user_regs_struct& registers) {
  general_register(registers, first_operand(instruction).reg.value) = 0;
}

std::optional<user_regs_struct> emulate_time_stamp_counter(std::uint64_t code, Duration now,
                                                           user_regs_struct registers) {
  const bool is_rdtscp = (code & 0xffffff) == 0xf9010f;
  if (!is_rdtscp && (code & 0xffff) != 0x310f) return std::nullopt;
  const auto cycles = 2 * static_cast<std::uint64_t>(now.count());
  registers.rax = cycles & 0xffffffff;
  registers.rdx = cycles >> 32;
  if (is_rdtscp) registers.rcx = 0;
  registers.rip += is_rdtscp ? 3 : 2;
  return registers;
}

}  // namespace ordeal::sim::process
