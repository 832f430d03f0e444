#include "net.h"
static int timeout_ms = 70;
static int upstream = -1;
static const char* address;

static void disconnect(void) {
  close(upstream);
  upstream = -1;
}
static void handle(char* request, char* response) {
  char line[kLine];
  strcpy(response, "info no response\n");
  if (upstream < 0 && (upstream = dial(address)) < 0) return;
  send_line(upstream, request);
  if (poll(&(struct pollfd){upstream, POLLIN}, 1, timeout_ms) <= 0) return;
  if (!read_line(upstream, line)) return disconnect();
  sprintf(response, "ok%s", request[0] == 'r' ? strchr(line, ' ') : "\n");
}
int main(int argc, char** argv) {
  address = argv[1];
  serve(handle);
}
