#include "sim/process/file.hpp"

#include <sys/epoll.h>

#include <algorithm>

#include "sim/process/signal_driven_io.hpp"

namespace ordeal::sim::process {

File::~File() {
  for (Epoll* watcher : watchers_) watcher->on_close(*this);
}

void File::changed(std::uint32_t events) {
  for (const auto& action : std::exchange(actions_, {})) action();
  system_.wake_waiters_of(*this);
  if (flags & O_ASYNC) send_sigio(system_, *this, events);
  for (Epoll* watcher : watchers_) watcher->on_change(*this, events);
}

Epoll::~Epoll() {
  for (const Interest& interest : interests_) std::erase(interest.file->watchers_, this);
}

Result Epoll::control(Thread& thread, int operation, int descriptor, File& file, Event event) {
  require(&file != this, "an epoll instance does not watch itself");
  auto interest = std::ranges::find_if(interests_, [&](const Interest& each) {
    return each.descriptor == descriptor && each.file == &file;
  });
  const bool is_known = interest != interests_.end();
  if (is_known == (operation == EPOLL_CTL_ADD)) return is_known ? -EEXIST : -ENOENT;
  if (operation == EPOLL_CTL_DEL) {
    const auto watcher = std::ranges::find(file.watchers_, this);
    require(watcher != file.watchers_.end(), "a watched file knows its epoll instance");
    file.watchers_.erase(watcher);
    std::erase(ready_, &*interest);
    interests_.erase(interest);
    return 0;
  }
  if (!is_known) {
    if (is_watched_by(file)) return -ELOOP;
    interest = interests_.insert(interests_.end(), {descriptor, &file, {}});
    file.watchers_.push_back(this);
  }
  interest->event = {event.events | EPOLLERR | EPOLLHUP, event.user_value};
  if (with_aliases(file.poll(thread)) & interest->event.events) enqueue(*interest);
  return 0;
}

bool Epoll::is_watched_by(const File& file) const {
  return std::ranges::any_of(watchers_, [&](const Epoll* watcher) {
    return watcher == &file || watcher->is_watched_by(file);
  });
}

void Epoll::enqueue(Interest& interest) {
  if (std::ranges::count(ready_, &interest) == 0) ready_.push_back(&interest);
  changed(POLLIN);
}

void Epoll::on_change(const File& file, std::uint32_t events) {
  for (Interest& interest : interests_) {
    if (interest.file == &file && (interest.event.events & with_aliases(events)) != 0)
      enqueue(interest);
  }
}

void Epoll::on_close(const File& file) {
  std::erase_if(ready_, [&](const Interest* interest) { return interest->file == &file; });
  interests_.remove_if([&](const Interest& interest) { return interest.file == &file; });
}

std::vector<Epoll::Event> Epoll::collect(Thread& thread, std::size_t limit) {
  require(ready_.size() <= interests_.size(), "each interest is queued at most once");
  std::vector<Event> events;
  for (std::size_t left = ready_.size(); left > 0 && events.size() < limit; --left) {
    Interest& interest = *ready_.front();
    ready_.pop_front();
    const std::uint32_t present = with_aliases(interest.file->poll(thread)) & interest.event.events;
    if (present == 0) continue;
    events.push_back({present, interest.event.user_value});
    if (interest.event.events & EPOLLONESHOT) {
      interest.event.events = 0;
    } else if ((interest.event.events & EPOLLET) == 0) {
      ready_.push_back(&interest);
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
