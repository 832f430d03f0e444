// Implements libvoidstar.so, the library through which the SDKs of Antithesis report assertions
// and coverage. It needs no C library and no relocations, so that any image can load it. Its system
// calls are the simulator's own; see sdk.cpp.

#define SYS_SDK_RECORD 509
#define SYS_SDK_RANDOM 510
#define SYS_SDK_STOP_FAULTS 511
#define SYS_EXIT_GROUP 231
#define EDGE_SITES 1024

.macro function name
  .globl \name
  .type \name, @function
\name:
  .cfi_startproc
.endm

.macro end name
  .cfi_endproc
  .size \name, . - \name
.endm

.text

// void fuzz_json_data(const char* record, size_t size)
function fuzz_json_data
  mov $SYS_SDK_RECORD, %eax
  syscall
  ret
end fuzz_json_data

function fuzz_json_data_unfilterable
  mov $SYS_SDK_RECORD, %eax
  syscall
  ret
end fuzz_json_data_unfilterable

function fuzz_flush
  ret
end fuzz_flush

// uint64_t fuzz_get_random(void)
function fuzz_get_random
  lea -8(%rsp), %rdi
  mov $SYS_SDK_RANDOM, %eax
  syscall
  mov -8(%rsp), %rax
  ret
end fuzz_get_random

// size_t init_coverage_module(size_t edges, const char* symbols): returns the first edge's number.
function init_coverage_module
  mov .Ledge_count(%rip), %rax
  add %rdi, .Ledge_count(%rip)
  ret
end init_coverage_module

// void __sanitizer_cov_trace_pc_guard_init(uint32_t* begin, uint32_t* end): numbers the guards.
function __sanitizer_cov_trace_pc_guard_init
1:
  cmp %rsi, %rdi
  jae 2f
  incq .Ledge_count(%rip)
  mov .Ledge_count(%rip), %eax
  mov %eax, (%rdi)
  add $4, %rdi
  jmp 1b
2:
  ret
end __sanitizer_cov_trace_pc_guard_init

function __sanitizer_cov_pcs_init
  ret
end __sanitizer_cov_pcs_init

// void __sanitizer_cov_trace_pc_guard(uint32_t* guard)
function __sanitizer_cov_trace_pc_guard
  mov (%rdi), %edi
  jmp .Lnotify
end __sanitizer_cov_trace_pc_guard

function __sanitizer_cov_trace_pc_guard_internal
  mov (%rdi), %edi
  jmp .Lnotify
end __sanitizer_cov_trace_pc_guard_internal

// bool notify_coverage(size_t edge): returns true, so that the edge is reported again.
// Threads are paused at atomic instructions, which are sampled by their address. Each edge
// therefore jumps to one of many such instructions, and needs no system call.
function notify_coverage
.Lnotify:
  and $EDGE_SITES - 1, %edi
  lea .Lsites(%rip), %rax
  lea (%rax,%rdi,8), %rdi
  mov $1, %eax
  jmp *%rdi
.Lsites:
.rept EDGE_SITES
  xchg %rdi, -8(%rsp)
  ret
  nop
  nop
.endr
end notify_coverage

// The library is also the program $ANTITHESIS_STOP_FAULTS, whose argument is a number of seconds.
function stop_faults_main
  mov 16(%rsp), %rdi
  mov $SYS_SDK_STOP_FAULTS, %eax
  syscall
  mov %eax, %edi
  neg %edi
  mov $SYS_EXIT_GROUP, %eax
  syscall
end stop_faults_main

.bss
.balign 8
.Ledge_count:
  .zero 8

.section .note.GNU-stack, "", @progbits
