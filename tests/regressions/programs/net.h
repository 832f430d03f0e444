// A line protocol over TCP port 7000.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
enum { kLine = 8192 };

static inline long now_ms(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1000 + t.tv_nsec / 1000000;
}
static inline void sync_folder(void) {
  int fd = open(".", O_RDONLY);
  fsync(fd);
  close(fd);
}
// Returns a connection, or -1.
static inline int dial(const char* address) {
  struct sockaddr_in to = {AF_INET, htons(7000), {inet_addr(address)}};
  int fd = socket(AF_INET, SOCK_STREAM, 0);
  if (connect(fd, (void*)&to, sizeof to) == 0) return fd;
  close(fd);
  return -1;
}
static inline void send_line(int fd, const char* line) { send(fd, line, strlen(line), MSG_NOSIGNAL); }
// Reads one line. Returns 0 if the connection has ended.
static inline int read_line(int fd, char* line) {
  for (int size = 0;;) {
    int n = recv(fd, line + size, kLine - 1 - size, MSG_PEEK);
    if (n <= 0) return 0;
    char* end = memchr(line + size, '\n', n);
    n = recv(fd, line + size, end ? end + 1 - line - size : n, 0);
    if (n <= 0) return 0;
    line[size += n] = 0;
    if (line[size - 1] == '\n') return 1;
  }
}
// Handles one request at a time, forever. The default response is "ok".
static inline void serve(void (*handle)(char* request, char* response)) {
  struct sockaddr_in any = {AF_INET, htons(7000)};
  struct pollfd fds[512] = {{socket(AF_INET, SOCK_STREAM, 0), POLLIN}};
  int count = 1;
  setsockopt(fds[0].fd, SOL_SOCKET, SO_REUSEADDR, &count, sizeof count);
  if (bind(fds[0].fd, (void*)&any, sizeof any) || listen(fds[0].fd, 64)) exit(9);
  for (;;) {
    if (poll(fds, count, -1) <= 0) continue;
    for (int i = count - 1; i > 0; --i) {
      if (!fds[i].revents) continue;
      char request[kLine], response[kLine] = "ok\n";
      if (read_line(fds[i].fd, request)) {
        handle(request, response);
        send_line(fds[i].fd, response);
      } else {
        close(fds[i].fd);
        fds[i] = fds[--count];
      }
    }
    if (fds[0].revents && count < 512) fds[count++] = (struct pollfd){accept(fds[0].fd, 0, 0), POLLIN};
  }
}
