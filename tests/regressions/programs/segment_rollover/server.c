#include "net.h"
static int segment_records = 24;
static long values[4096];
static int count, segment, used, fd;

static int open_segment(int number, int flags) {
  char name[32];
  sprintf(name, "wal-%d", number);
  return open(name, O_RDWR | flags, 0644);
}
static void roll_over(void) {
  close(fd);
  fd = open_segment(++segment, O_CREAT);
  used = 0;
  sync_folder();
}
static void handle(char* request, char* response) {
  long value;
  if (sscanf(request, "add %*s %ld", &value) == 1) {
    values[count++] = ++value;  // zero marks an unwritten record
    write(fd, &value, sizeof value);
    if (++used == segment_records) roll_over();
    fdatasync(fd);
    return;
  }
  response += sprintf(response, "ok [");
  for (int i = 0; i < count; ++i) response += sprintf(response, " %ld", values[i] - 1);
  strcpy(response, "]\n");
}
int main(void) {
  for (; (fd = open_segment(segment, 0)) >= 0; ++segment) {
    while (read(fd, values + count, 8) == 8 && values[count]) ++count;
    fsync(fd);
    close(fd);
  }
  fd = open_segment(segment, O_CREAT);
  sync_folder();
  serve(handle);
}
