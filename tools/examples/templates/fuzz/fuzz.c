/* libFuzzer drives a cluster: it keeps inputs that reach new coverage and mutates them. */
#include <ordeal.h>
#include <stdio.h>
#include <stdlib.h>

__attribute__((section("__libfuzzer_extra_counters"))) static uint8_t counters[4096];

int LLVMFuzzerTestOneInput(const uint8_t* bytes, size_t size) {
  static ordeal_cluster* cluster;
  if (cluster == NULL) {
    cluster = ordeal_open(getenv("SCENARIO"));
    ordeal_count(cluster, counters, sizeof counters);
  }
  if (ordeal_run(cluster, bytes, size) < ORDEAL_BROKEN) return 0;
  ordeal_save(cluster, "found.yaml");
  fputs(ordeal_text(cluster), stderr);
  abort();
}
