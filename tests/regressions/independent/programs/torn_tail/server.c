#include "net.h"
struct Record { long value, padding[1]; };
static const long kSeal = -77;
static long values[4096];
static int count, fd;

static void append_record(long value) {
  struct Record record = {value};
  write(fd, &record, sizeof record);
  fdatasync(fd);
  write(fd, &kSeal, 8);
  fdatasync(fd);
  values[count++] = value;
}
static void handle(char* request, char* response) {
  long value;
  if (sscanf(request, "add %*s %ld", &value) == 1) return append_record(value);
  response += sprintf(response, "ok [");
  for (int i = 0; i < count; ++i) response += sprintf(response, " %ld", values[i]);
  strcpy(response, "]\n");
}
int main(void) {
  fd = open("journal", O_RDWR | O_CREAT | O_APPEND, 0644);
  sync_folder();
  struct { struct Record record; long seal; } entry;
  while (read(fd, &entry, sizeof entry) == sizeof entry && entry.seal == kSeal)
    values[count++] = entry.record.value;
  serve(handle);
}
