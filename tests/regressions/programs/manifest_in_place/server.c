#include "net.h"
enum { kManifestEvery = 3 };
static long values[4096];
static int count, data;

static void save_manifest(void) {
  int fd = open("manifest", O_WRONLY | O_CREAT | O_TRUNC, 0644);
  fsync(data);
  dprintf(fd, "records %d\n", count);
  fsync(fd);
  close(fd);
  sync_folder();
}
static void handle(char* request, char* response) {
  if (sscanf(request, "add %*s %ld", values + count) == 1) {
    write(data, values + count++, 8);
    if (count % kManifestEvery == 0) save_manifest();
    else fdatasync(data);
    return;
  }
  response += sprintf(response, "ok [");
  for (int i = 0; i < count; ++i) response += sprintf(response, " %ld", values[i]);
  strcpy(response, "]\n");
}
int main(void) {
  data = open("records", O_RDWR | O_CREAT, 0644);
  sync_folder();
  count = read(data, values, sizeof values) / 8;
  FILE* file = fopen("manifest", "r");
  int expected;
  if (file && (fscanf(file, "records %d", &expected) != 1 || expected > count)) {
    fprintf(stderr, "fatal: invalid manifest beside %d records\n", count);
    return 65;
  }
  serve(handle);
}
