#include "sim/process/kernel/file.hpp"

#include <sys/epoll.h>

#include <algorithm>

#include "sim/process/kernel/signals.hpp"

namespace ordeal::sim::process {

File::~File() {
  for (Epoll* watcher : watchers_) watcher->on_close(*this);
}

void File::changed(std::uint32_t events) {
  for (const auto& action : std::exchange(actions_, {})) action();
  kernel_.scheduler.wake_waiters_of(*this);
  if (flags & O_ASYNC) send_sigio(kernel_, *this, events);
  for (Epoll* watcher : watchers_) watcher->on_change(*this, events);
}

Epoll::~Epoll() {
  for (const auto& [key, of_file] : interests_) {
    std::erase(of_file.begin()->second.file->watchers_, this);
  }
}

Result Epoll::control(Thread& thread, int operation, int descriptor, File& file, Event event) {
  require(&file != this, "an epoll instance does not watch itself");
  if (file.epoll_key_ == 0) file.epoll_key_ = kernel().sequence.next();
  const auto watched = interests_.find(file.epoll_key_);
  const bool is_watched = watched != interests_.end();
  const bool is_known = is_watched && watched->second.contains(descriptor);
  if (is_known == (operation == EPOLL_CTL_ADD)) return is_known ? -EEXIST : -ENOENT;
  if (operation == EPOLL_CTL_DEL) {
    dequeue(watched->second.extract(descriptor).mapped());
    if (!watched->second.empty()) return 0;
    interests_.erase(watched);
    std::erase(file.watchers_, this);
    return 0;
  }
  if (!is_watched) {
    if (is_watched_by(file)) return -ELOOP;
    file.watchers_.push_back(this);
  }
  Interest& interest =
      interests_[file.epoll_key_].try_emplace(descriptor, Interest{&file}).first->second;
  interest.event = {event.events | EPOLLERR | EPOLLHUP, event.user_value};
  if (with_aliases(file.poll(thread)) & interest.event.events) enqueue(interest);
  return 0;
}

bool Epoll::is_watched_by(const File& file) const {
  return std::ranges::any_of(watchers_, [&](const Epoll* watcher) {
    return watcher == &file || watcher->is_watched_by(file);
  });
}

void Epoll::enqueue(Interest& interest) {
  if (!interest.position) interest.position = ready_.insert(ready_.end(), &interest);
  changed(POLLIN);
}

void Epoll::dequeue(Interest& interest) {
  if (interest.position) ready_.erase(*interest.position);
  interest.position.reset();
}

void Epoll::on_change(const File& file, std::uint32_t events) {
  const auto watched = interests_.find(file.epoll_key_);
  require(watched != interests_.end(), "an epoll instance knows the files that notify it");
  for (auto& [descriptor, interest] : watched->second) {
    if (interest.event.events & with_aliases(events)) enqueue(interest);
  }
}

void Epoll::on_close(const File& file) {
  const auto watched = interests_.find(file.epoll_key_);
  require(watched != interests_.end(), "an epoll instance knows the files that notify it");
  for (auto& [descriptor, interest] : watched->second) dequeue(interest);
  interests_.erase(watched);
}

std::vector<Epoll::Event> Epoll::collect(Thread& thread, std::size_t limit) {
  std::vector<Event> events;
  for (std::size_t left = ready_.size(); left > 0 && events.size() < limit; --left) {
    Interest& interest = *ready_.front();
    dequeue(interest);
    const std::uint32_t present = with_aliases(interest.file->poll(thread)) & interest.event.events;
    if (present == 0) continue;
    events.push_back({present, interest.event.user_value});
    if (interest.event.events & EPOLLONESHOT) {
      interest.event.events = 0;
    } else if ((interest.event.events & EPOLLET) == 0) {
      interest.position = ready_.insert(ready_.end(), &interest);
    }
  }
  return events;
}

std::uint32_t Epoll::poll(Thread& thread) {
  const auto has_event = [&](const Interest* interest) {
    return (with_aliases(interest->file->poll(thread)) & interest->event.events) != 0;
  };
  return std::ranges::any_of(ready_, has_event) ? POLLIN : 0;
}

}  // namespace ordeal::sim::process
