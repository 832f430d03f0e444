#include "sim/core/fiber.hpp"

#include <cxxabi.h>

#include <boost/context/preallocated.hpp>
#include <cstring>
#include <memory>
#include <typeinfo>
#include <utility>

namespace ordeal::sim {
namespace {

constexpr std::uint64_t kCanary = 0x0fda1ca9a2ef1be5ULL;

thread_local constinit Backtrace uncaught_throw;

// A no-op stack allocator. boost::context requires an allocator even for a preallocated stack.
struct BorrowedStack {
  boost::context::stack_context allocate() { return {}; }
  void deallocate(boost::context::stack_context&) {}
};

}  // namespace

// The C++ runtime searches for a handler before it unwinds the stack, and asks the type_info of
// each catch clause whether it matches. ThrowSite is never thrown. Its type_info is replaced by an
// object that records the stack of the throw, which is still intact, and then declines. Unlike a
// wrapper of
// __cxa_throw, this costs nothing for exceptions that the task catches itself.
struct ThrowSite {
  virtual ~ThrowSite();  // Not defined, so that the compiler does not generate the type_info.
};
struct ThrowSiteTypeInfo final : std::type_info {
  ThrowSiteTypeInfo() : std::type_info("ThrowSite") {}
  bool __do_catch(const std::type_info*, void**, unsigned) const override {
    uncaught_throw = Backtrace::capture();
    return false;
  }
};
ThrowSiteTypeInfo throw_site_type_info asm("_ZTIN6ordeal3sim9ThrowSiteE");

const Backtrace& FiberPool::last_uncaught_throw() { return uncaught_throw; }

FiberPool::FiberPool(StackPool& stacks)
    : stacks_(stacks), exceptions_(reinterpret_cast<ExceptionState*>(abi::__cxa_get_globals())) {}

FiberPool::~FiberPool() {
  closing_ = true;
  for (Fiber* fiber : all_) {
    if (fiber->context_) switch_to(*fiber);
    stacks_.give_back(fiber->stack_);
    delete fiber;
  }
}

void FiberPool::add_idle() {
  auto fresh = std::make_unique<Fiber>();
  fresh->stack_ = stacks_.take();
  Fiber* fiber = fresh.get();
  if (!fiber->stack_.guarded) std::memcpy(fiber->stack_.bottom, &kCanary, sizeof kCanary);
  boost::context::stack_context context;
  context.size = fiber->stack_.size;
  context.sp = fiber->stack_.bottom + fiber->stack_.size;
  fiber->context_ = boost::context::fiber(
      std::allocator_arg, boost::context::preallocated(context.sp, context.size, context),
      BorrowedStack{}, [this, fiber](boost::context::fiber&& hub) {
        loop(*fiber, std::move(hub));
        return std::move(hub_);
      });
  all_.push_back(fresh.release());
  idle_.push_back(fiber);
}

// The main loop of a fiber: runs one task after another and parks between them.
void FiberPool::loop(Fiber& fiber, boost::context::fiber&& hub) {
  has_switched(nullptr, &hub_stack_bottom_, &hub_stack_size_);
  hub_ = std::move(hub);
  while (!closing_) {
    try {
      if (!fiber.killed_) fiber.task_();
    } catch (const FiberKilled&) {
      // The fiber was killed and its stack is now unwound. Nothing else needs doing.
    } catch (const ThrowSite&) {
      // Never matches; see ThrowSiteTypeInfo.
    } catch (...) {
      failure_ = std::current_exception();
    }
    if (!fiber.killed_)
      // Otherwise kill() resets the task, because destructors of its captures may no longer block
      // on this fiber.
      fiber.task_.reset();
    fiber.exceptions_ = {};
    ended_ = true;
    about_to_switch(&fiber.fake_stack_, hub_stack_bottom_, hub_stack_size_);
    hub_ = std::move(hub_).resume();
    has_switched(fiber.fake_stack_, &hub_stack_bottom_, &hub_stack_size_);
  }
  about_to_switch(nullptr, hub_stack_bottom_, hub_stack_size_);
}

void FiberPool::kill(Fiber& fiber) {
  fiber.killed_ = true;
  ended_ = false;
  switch_to(fiber);
  fiber.task_.reset();
  failure_ = nullptr;  // Ignore exceptions thrown while the fiber was being killed.
  idle_.push_back(&fiber);
}

void FiberPool::check_canary(const Fiber& fiber, std::exception_ptr& failure) {
  std::uint64_t found = 0;
  std::memcpy(&found, fiber.stack_.bottom, sizeof found);
  if (found != kCanary) failure = std::make_exception_ptr(StackOverflowed{});
}

bool FiberPool::in_running_guard(const void* address) const {
  if (running_ == nullptr || !running_->stack_.guarded) return false;
  const auto* byte = static_cast<const std::byte*>(address);
  return byte < running_->stack_.bottom && byte >= running_->stack_.bottom - StackPool::kGuardSize;
}

}  // namespace ordeal::sim
