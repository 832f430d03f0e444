#include "sim/process/platform/vdso.hpp"

#include <elf.h>

#include <cstddef>
#include <cstring>
#include <iterator>

// The code is data here: it is copied into the image and runs only in traced programs. It is
// written in assembly so that it needs no second compiler run and is unaffected by sanitizers. The
// clocks 0, 5, 8 and 11 show the time of day; 2, 3 and negative ids count processor time.
asm(R"(
  .pushsection .rodata
  .macro ordeal_label name
    .globl \name
    .hidden \name
    \name:
  .endm
  ordeal_label ordeal_vdso_clock_gettime
1:
  movabs $0x6f0000000000, %r8
  cmp $11, %edi
  ja 3f
  mov $0x60c, %eax
  bt %edi, %eax
  jc 3f
  decq 16(%r8)
  js 3f
  testb $14, 16(%r8)
  jnz 7f
  addq $9900, (%r8)
7:
  addq $100, (%r8)
  mov (%r8), %rax
  mov $0x921, %ecx
  bt %edi, %ecx
  jnc 2f
  add 8(%r8), %rax
2:
  xor %edx, %edx
  mov $1000000000, %ecx
  div %rcx
  mov %rax, (%rsi)
  mov %rdx, 8(%rsi)
  xor %eax, %eax
  ret
3:
  mov $228, %eax
  syscall
  ret

  ordeal_label ordeal_vdso_gettimeofday
  test %rsi, %rsi
  jz 4f
  movq $0, (%rsi)
4:
  test %rdi, %rdi
  jz 5f
  mov %rdi, %rsi
  xor %edi, %edi
  call 1b
  mov 8(%rsi), %rax
  xor %edx, %edx
  mov $1000, %ecx
  div %rcx
  mov %rax, 8(%rsi)
5:
  xor %eax, %eax
  ret

  ordeal_label ordeal_vdso_time
  push %rdi
  sub $16, %rsp
  mov %rsp, %rsi
  xor %edi, %edi
  call 1b
  pop %rax
  pop %rdx
  pop %rdi
  test %rdi, %rdi
  jz 6f
  mov %rax, (%rdi)
6:
  ret
  ordeal_label ordeal_vdso_end
  .popsection
)");

extern "C" const char ordeal_vdso_clock_gettime[], ordeal_vdso_gettimeofday[], ordeal_vdso_time[],
    ordeal_vdso_end[];

namespace ordeal::sim::process {
namespace {

static_assert(kClockAddress == 0x6f0000000000, "used by the assembly code");

struct VdsoSymbol {
  const char* name;
  const char* code;
};
constexpr VdsoSymbol kVdsoSymbols[] = {{"__vdso_clock_gettime", ordeal_vdso_clock_gettime},
                                       {"__vdso_gettimeofday", ordeal_vdso_gettimeofday},
                                       {"__vdso_time", ordeal_vdso_time}};
constexpr std::uint32_t kSymbolCount = 1 + std::size(kVdsoSymbols);  // Symbol 0 is undefined.

// A minimal shared object with one hash bucket. Go requires the symbol versions.
struct VdsoImage {
  Elf64_Ehdr header;
  Elf64_Phdr segments[2];
  Elf64_Dyn dynamic[10];
  Elf64_Sym symbols[kSymbolCount];
  std::uint32_t bucket_count, chain_count, bucket, chain[kSymbolCount];
  struct {
    Elf64_Verdef definition;
    Elf64_Verdaux name;
  } versions[2];  // The object itself, and LINUX_2.6.
  Elf64_Versym symbol_versions[kSymbolCount];
  char strings[128];
  char code[512];
};
static_assert(sizeof(VdsoImage) <= kPageBytes);

std::size_t code_offset(const char* label) {
  return reinterpret_cast<std::uintptr_t>(label) -
         reinterpret_cast<std::uintptr_t>(ordeal_vdso_clock_gettime);
}

void add_symbols(VdsoImage& image) {
  std::string strings = std::string(1, '\0') + "linux-vdso.so.1" + '\0';
  constexpr Elf64_Word kVersionHash = 0x3ae75f6;  // The ELF hash of "LINUX_2.6".
  image.versions[0] = {{1, VER_FLG_BASE, 1, 1, 0, sizeof(Elf64_Verdef), sizeof image.versions[0]},
                       {1, 0}};
  image.versions[1] = {{1, 0, 2, 1, kVersionHash, sizeof(Elf64_Verdef), 0},
                       {static_cast<Elf64_Word>(strings.size()), 0}};
  strings += std::string("LINUX_2.6") + '\0';
  for (std::uint32_t i = 1; i < kSymbolCount; ++i) {
    const VdsoSymbol& symbol = kVdsoSymbols[i - 1];
    image.symbols[i] = {static_cast<Elf64_Word>(strings.size()),
                        ELF64_ST_INFO(STB_GLOBAL, STT_FUNC),
                        STV_DEFAULT,
                        1,
                        offsetof(VdsoImage, code) + code_offset(symbol.code),
                        1};
    image.symbol_versions[i] = 2;
    image.chain[i] = i - 1;
    strings += std::string(symbol.name) + '\0';
  }
  image.bucket_count = 1;
  image.chain_count = kSymbolCount;
  image.bucket = kSymbolCount - 1;
  strings.copy(image.strings, sizeof image.strings);
  std::memcpy(image.code, ordeal_vdso_clock_gettime, code_offset(ordeal_vdso_end));
}

}  // namespace

std::string clock_file_contents() {
  VdsoImage image{};
  image.header = {{ELFMAG0, ELFMAG1, ELFMAG2, ELFMAG3, ELFCLASS64, ELFDATA2LSB, EV_CURRENT},
                  ET_DYN,
                  EM_X86_64,
                  EV_CURRENT,
                  0,
                  offsetof(VdsoImage, segments),
                  0,
                  0,
                  sizeof(Elf64_Ehdr),
                  sizeof(Elf64_Phdr),
                  2,
                  sizeof(Elf64_Shdr),
                  0,
                  0};
  constexpr std::size_t kDynamic = offsetof(VdsoImage, dynamic);
  constexpr std::size_t kDynamicBytes = sizeof image.dynamic;
  image.segments[0] = {PT_LOAD, PF_R | PF_X, 0, 0, 0, kPageBytes, kPageBytes, kPageBytes};
  image.segments[1] = {PT_DYNAMIC, PF_R,          kDynamic,      kDynamic,
                       kDynamic,   kDynamicBytes, kDynamicBytes, 8};
  image.dynamic[0] = {DT_HASH, {offsetof(VdsoImage, bucket_count)}};
  image.dynamic[1] = {DT_SYMTAB, {offsetof(VdsoImage, symbols)}};
  image.dynamic[2] = {DT_SYMENT, {sizeof(Elf64_Sym)}};
  image.dynamic[3] = {DT_STRTAB, {offsetof(VdsoImage, strings)}};
  image.dynamic[4] = {DT_STRSZ, {sizeof image.strings}};
  image.dynamic[5] = {DT_SONAME, {1}};
  image.dynamic[6] = {DT_VERDEF, {offsetof(VdsoImage, versions)}};
  image.dynamic[7] = {DT_VERDEFNUM, {2}};
  image.dynamic[8] = {DT_VERSYM, {offsetof(VdsoImage, symbol_versions)}};
  add_symbols(image);
  std::string contents(kClockFileBytes, '\0');
  std::memcpy(&contents[kPageBytes], &image, sizeof image);
  contents.replace(kSyscallAddress - kClockAddress, 2, "\x0f\x05");
  return contents;
}

}  // namespace ordeal::sim::process
