// Defines the C library's functions in the executable, where they take precedence over those of all
// shared libraries. This file alone forms the target ordeal::redirect.
//
// Every block comes from the real allocator and is only listed in a table, so AddressSanitizer
// still checks it, and any code may free it.

#include "sim/library/libc_redirect.hpp"

#include <dlfcn.h>
#include <link.h>
#include <malloc.h>
#include <sys/random.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <boost/unordered/unordered_flat_map.hpp>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <new>

// The real allocator: that of a sanitizer if one is linked, and otherwise that of glibc. dlsym()
// cannot be used to find it, because dlsym() allocates.
// NOLINTBEGIN(bugprone-reserved-identifier)
extern "C" {
void* __libc_malloc(std::size_t);
void* __libc_calloc(std::size_t, std::size_t);
void* __libc_realloc(void*, std::size_t);
void* __libc_memalign(std::size_t, std::size_t);
void __libc_free(void*);
[[gnu::weak]] void* __interceptor_malloc(std::size_t);
[[gnu::weak]] void* __interceptor_calloc(std::size_t, std::size_t);
[[gnu::weak]] void* __interceptor_realloc(void*, std::size_t);
[[gnu::weak]] void* __interceptor_memalign(std::size_t, std::size_t);
[[gnu::weak]] void __interceptor_free(void*);
}
// NOLINTEND(bugprone-reserved-identifier)
#define ORDEAL_REAL(name) (__interceptor_##name != nullptr ? __interceptor_##name : __libc_##name)
#define ORDEAL_NEXT(name) next_definition<name>(#name)
#define ORDEAL_CALLER reinterpret_cast<std::uintptr_t>(__builtin_return_address(0))

namespace ordeal::sim {
namespace {

constexpr int kFillByte = 0xbe;
constexpr std::size_t kFilledMax = 64 << 10;

struct Block {
  const Node* owner = nullptr;
  std::size_t size = 0;
};

// The redirections of one thread. The order of the tables affects only the order of calls to free.
struct Redirections {
  boost::unordered_flat_map<const Node*, RedirectOptions> nodes;  // tidy-ok: never iterated
  boost::unordered_flat_map<void*, Block> blocks;                 // tidy-ok: see above
};

// Null while no node is redirected, and while a table is being changed, which itself allocates.
thread_local constinit Redirections* redirections = nullptr;
// While not null, receives the caller of the next allocation.
thread_local constinit std::uintptr_t* probed_caller = nullptr;

// Gives access to the tables and suspends all redirection meanwhile.
class TableAccess {
 public:
  TableAccess() : tables_(std::exchange(redirections, nullptr)) {}
  TableAccess(const TableAccess&) = delete;
  TableAccess& operator=(const TableAccess&) = delete;
  ~TableAccess() { redirections = tables_; }
  Redirections* operator->() const { return tables_; }

 private:
  Redirections* tables_;
};

// The code of the C and C++ runtimes. Its allocations may belong to the simulator, which also runs
// on the node's fibers, or to the whole process, as the buffer of stdout does.
class RuntimeCode {
 public:
  RuntimeCode() {
    dl_iterate_phdr(&add_if_runtime, this);
    // `operator new` is part of the executable if it was replaced or linked statically.
    constexpr std::size_t kUncached = 1 << 16;
    constexpr std::align_val_t kAlignment{64};
    add_call_site([] { ::operator delete(escape(::operator new(kUncached))); });
    add_call_site([] { ::operator delete[](escape(::operator new[](kUncached))); });
    add_call_site(
        [] { ::operator delete(escape(::operator new(kUncached, kAlignment)), kAlignment); });
  }

  bool contains(std::uintptr_t address) const {
    return std::ranges::any_of(
        ranges_, [&](const Range& range) { return address - range.begin < range.size; });
  }

 private:
  struct Range {
    std::uintptr_t begin;
    std::size_t size;
  };

  // Keeps the compiler from removing an unused allocation.
  static void* escape(void* block) {
    void* volatile copy = block;
    return copy;
  }

  static int add_if_runtime(dl_phdr_info* object, std::size_t, void* self) {
    const std::string_view path = object->dlpi_name;
    const std::string_view name = path.substr(path.rfind('/') + 1);
    for (const char* prefix : {"libc.so", "ld-", "libstdc++", "libc++", "libgcc_s", "libasan",
                               "libubsan", "libclang_rt"}) {
      if (!name.starts_with(prefix)) continue;
      for (const auto& segment : std::span(object->dlpi_phdr, object->dlpi_phnum)) {
        if (segment.p_type != PT_LOAD || (segment.p_flags & PF_X) == 0) continue;
        static_cast<RuntimeCode*>(self)->ranges_.push_back(
            {object->dlpi_addr + segment.p_vaddr, segment.p_memsz});
      }
    }
    return 0;
  }

  void add_call_site(void (*allocate)()) {
    std::uintptr_t caller = 0;
    probed_caller = &caller;
    allocate();
    probed_caller = nullptr;
    if (!contains(caller)) ranges_.push_back({caller, 1});
  }

  std::vector<Range> ranges_;
};

// REQUIRES: first called while `redirections` is null.
const RuntimeCode& runtime_code() {
  static const RuntimeCode code;
  return code;
}

// Returns the executing node if it redirects this group of functions, and null otherwise.
Node* redirecting_node(bool RedirectOptions::*group) {
  if (redirections == nullptr) return nullptr;
  Node* node = Node::current();
  const auto found = redirections->nodes.find(node);
  return found != redirections->nodes.end() && found->second.*group ? node : nullptr;
}

// Returns the node that owns a block allocated by the code at `caller`, or null.
const Node* owner_for(std::uintptr_t caller) {
  if (probed_caller != nullptr && *probed_caller == 0) *probed_caller = caller;
  if (redirections == nullptr || runtime_code().contains(caller)) return nullptr;
  return redirecting_node(&RedirectOptions::heap);
}

// Lists `block` in the heap of `owner`, if both exist, and fills it from `initialized` bytes on.
void* adopt(const Node* owner, void* block, std::size_t size, std::size_t initialized = 0) {
  if (owner == nullptr || block == nullptr) return block;
  if (initialized < size) {
    std::memset(static_cast<char*>(block) + initialized, kFillByte,
                std::min(size - initialized, kFilledMax));
  }
  TableAccess()->blocks[block] = {owner, size};
  return block;
}

// Removes `block` from the table. Returns its entry, which has no owner if it was not listed.
Block release(void* block) {
  if (redirections == nullptr) return {};
  const auto found = redirections->blocks.find(block);
  if (found == redirections->blocks.end()) return {};
  const Block entry = found->second;
  redirections->blocks.erase(found);
  return entry;
}

// A block keeps its owner, so a node can grow a global table without taking it over.
void* reallocate(std::uintptr_t caller, void* block, std::size_t size) {
  if (block == nullptr) return adopt(owner_for(caller), ORDEAL_REAL(malloc)(size), size);
  const Block old = release(block);
  void* moved = ORDEAL_REAL(realloc)(block, size);
  if (moved == nullptr && size != 0) adopt(old.owner, block, old.size, old.size);
  return adopt(old.owner, moved, size, old.size);
}

char* duplicate(std::uintptr_t caller, const char* text, std::size_t length) {
  auto* copy = static_cast<char*>(ORDEAL_REAL(malloc)(length + 1));
  if (copy == nullptr) return nullptr;
  std::memcpy(copy, text, length);
  copy[length] = '\0';
  return static_cast<char*>(adopt(owner_for(caller), copy, length + 1, length + 1));
}

// Returns the real definition of a function other than the allocator's.
template <auto function>
auto next_definition(const char* name) {
  static const auto next = reinterpret_cast<decltype(function)>(dlsym(RTLD_NEXT, name));
  return next;
}

int draw_int(Node& node) { return static_cast<int>(node.draw_below("libc", RAND_MAX + 1ULL)); }

void draw_bytes(Node& node, void* buffer, std::size_t size) {
  const std::uint64_t key = node.draw_below("libc", std::uint64_t{1} << 62);
  for (std::size_t i = 0; i < size; ++i) {
    static_cast<unsigned char*>(buffer)[i] = static_cast<unsigned char>(mix(fold(key, i)));
  }
}

timespec read_clock(const Node& node, clockid_t id) {
  const bool is_wall = id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE ||
                       id == CLOCK_REALTIME_ALARM || id == CLOCK_TAI;
  const Duration now = is_wall ? node.clock().wall().time_since_epoch() : node.clock().monotonic();
  const auto seconds = std::chrono::floor<std::chrono::seconds>(now);
  return {seconds.count(), (now - seconds).count()};
}

}  // namespace

LibcRedirect::LibcRedirect(Node& node, RedirectOptions options) : node_(node) {
  runtime_code();
  if (redirections == nullptr) redirections = new Redirections;
  const bool is_first = TableAccess()->nodes.emplace(&node, options).second;
  require(is_first, "a node may have only one LibcRedirect");
}

LibcRedirect::~LibcRedirect() {
  boost::unordered::erase_if(redirections->blocks, [this](const auto& entry) {
    if (entry.second.owner != &node_) return false;
    ORDEAL_REAL(free)(entry.first);
    return true;
  });
  redirections->nodes.erase(&node_);
  if (redirections->nodes.empty()) delete std::exchange(redirections, nullptr);
}

std::size_t LibcRedirect::heap_size() const {
  std::size_t size = 0;
  for (const auto& [address, block] : redirections->blocks) {  // tidy-ok: a sum has no order
    if (block.owner == &node_) size += block.size;
  }
  return size;
}

// With C linkage, these are the global functions of the same names.
extern "C" {

void* malloc(std::size_t size) noexcept { return reallocate(ORDEAL_CALLER, nullptr, size); }

void* calloc(std::size_t count, std::size_t size) noexcept {
  void* block = ORDEAL_REAL(calloc)(count, size);
  return adopt(owner_for(ORDEAL_CALLER), block, count * size, count * size);
}

void* realloc(void* block, std::size_t size) noexcept {
  return reallocate(ORDEAL_CALLER, block, size);
}

void* reallocarray(void* block, std::size_t count, std::size_t size) noexcept {
  std::size_t total = 0;
  if (!__builtin_mul_overflow(count, size, &total)) return reallocate(ORDEAL_CALLER, block, total);
  errno = ENOMEM;
  return nullptr;
}

void* memalign(std::size_t alignment, std::size_t size) noexcept {
  return adopt(owner_for(ORDEAL_CALLER), ORDEAL_REAL(memalign)(alignment, size), size);
}

void* aligned_alloc(std::size_t alignment, std::size_t size) noexcept {
  return adopt(owner_for(ORDEAL_CALLER), ORDEAL_REAL(memalign)(alignment, size), size);
}

int posix_memalign(void** result, std::size_t alignment, std::size_t size) noexcept {
  if (alignment < sizeof(void*) || (alignment & (alignment - 1)) != 0) return EINVAL;
  void* block = ORDEAL_REAL(memalign)(alignment, size);
  if (block == nullptr) return ENOMEM;
  *result = adopt(owner_for(ORDEAL_CALLER), block, size);
  return 0;
}

char* strdup(const char* text) noexcept { return duplicate(ORDEAL_CALLER, text, strlen(text)); }

char* strndup(const char* text, std::size_t length_max) noexcept {
  return duplicate(ORDEAL_CALLER, text, strnlen(text, length_max));
}

void free(void* block) noexcept {
  release(block);
  ORDEAL_REAL(free)(block);
}

int rand() noexcept {  // tidy-ok: replaces it
  Node* node = redirecting_node(&RedirectOptions::random);
  return node != nullptr ? draw_int(*node) : ORDEAL_NEXT(rand)();
}

long random() noexcept {
  Node* node = redirecting_node(&RedirectOptions::random);
  return node != nullptr ? draw_int(*node) : ORDEAL_NEXT(random)();
}

ssize_t getrandom(void* buffer, std::size_t size, unsigned flags) {
  Node* node = redirecting_node(&RedirectOptions::random);
  if (node == nullptr) return ORDEAL_NEXT(getrandom)(buffer, size, flags);
  draw_bytes(*node, buffer, size);
  return static_cast<ssize_t>(size);
}

int getentropy(void* buffer, std::size_t size) {
  Node* node = redirecting_node(&RedirectOptions::random);
  if (node == nullptr) return ORDEAL_NEXT(getentropy)(buffer, size);
  draw_bytes(*node, buffer, size);
  return 0;
}

int clock_gettime(clockid_t id, timespec* result) noexcept {  // tidy-ok: replaces it
  const Node* node = redirecting_node(&RedirectOptions::clocks);
  if (node == nullptr) return ORDEAL_NEXT(clock_gettime)(id, result);  // tidy-ok: not on a node
  *result = read_clock(*node, id);
  return 0;
}

int gettimeofday(timeval* result, void* zone) noexcept {  // tidy-ok: replaces it
  const Node* node = redirecting_node(&RedirectOptions::clocks);
  if (node == nullptr) return ORDEAL_NEXT(gettimeofday)(result, zone);  // tidy-ok: not on a node
  const timespec now = read_clock(*node, CLOCK_REALTIME);
  *result = {now.tv_sec, now.tv_nsec / 1000};
  if (zone != nullptr) *static_cast<struct timezone*>(zone) = {};
  return 0;
}

time_t time(time_t* result) noexcept {
  const Node* node = redirecting_node(&RedirectOptions::clocks);
  if (node == nullptr) return ORDEAL_NEXT(time)(result);
  const time_t now = read_clock(*node, CLOCK_REALTIME).tv_sec;
  if (result != nullptr) *result = now;
  return now;
}

}  // extern "C"

}  // namespace ordeal::sim
