// relay ADDRESS: forwards each line of standard input, and repeats it if the response is "retry".
#include "net.h"
int main(int argc, char** argv) {
  char request[kLine], response[kLine];
  int fd = -1;
  setlinebuf(stdout);
  while (fgets(request, kLine, stdin)) {
    if (fd < 0 && (fd = dial(argv[1])) < 0) {
      puts("fail no connection");
      continue;
    }
    for (;;) {
      send_line(fd, request);
      if (!read_line(fd, response)) return 1;
      if (strcmp(response, "retry\n")) break;
      usleep(20000);
    }
    fputs(response, stdout);
  }
}
