#ifndef ORDEAL_H
#define ORDEAL_H
/*
 * Runs a simulated, checked cluster inside the calling process. The caller supplies the random
 * choices as a byte buffer, so a fuzzer or a property-testing library can drive it:
 *
 *   int LLVMFuzzerTestOneInput(const uint8_t* bytes, size_t size) {
 *     static ordeal_cluster* cluster;
 *     if (cluster == NULL) cluster = ordeal_open("scenarios/raft/all_faults.yaml");
 *     if (ordeal_run(cluster, bytes, size) >= ORDEAL_BROKEN) abort();
 *     return 0;
 *   }
 *
 * The first eight bytes are the seed, in little-endian order; missing bytes are 0. Each further
 * byte determines one of the run's decisions, in the order they occur: the time and target of a
 * fault, a message's latency, a client's next operation. A 0 selects the simplest value: the
 * shortest duration, the first choice, or that an unlikely event does not happen. After the last
 * byte, decisions are derived from the seed. The same bytes give the same run on every machine.
 * Exactly eight bytes give the same run as `sim run FILE --seed N`.
 *
 * Only one thread at a time may use a cluster. No function throws.
 */

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef struct ordeal_cluster ordeal_cluster;

/* In increasing order of severity. */
typedef enum {
  ORDEAL_PASS = 0,
  ORDEAL_INCONCLUSIVE = 1, /* a checker gave up, or the run gave no evidence */
  ORDEAL_BROKEN = 2,       /* an exception, a deadlock, or a scenario that failed to load */
  ORDEAL_VIOLATION = 3     /* a check was violated, whether expected or not */
} ordeal_verdict;

/* Loads a scenario, given as a path or as the name of a bundled one such as raft/quiet_cluster.
 * Never returns NULL. If the scenario is missing or invalid, every run returns ORDEAL_BROKEN and
 * ordeal_text() gives the reason. */
ordeal_cluster* ordeal_open(const char* scenario);

/* Executes one complete run and returns its verdict. */
ordeal_verdict ordeal_run(ordeal_cluster* cluster, const uint8_t* bytes, size_t size);

/* Returns the last run's report in UTF-8, as `sim run` prints it. The pointer is valid until the
 * next call on this cluster. */
const char* ordeal_text(ordeal_cluster* cluster);

/* Writes a scenario that reproduces the last run with `sim run FILE`, for use with `sim shrink` and
 * `sim keep`. Decisions for which the bytes differ from the seed are saved as overrides. Returns 0
 * on success, or -1 with the reason in ordeal_text(). */
int ordeal_save(ordeal_cluster* cluster, const char* file);

/* Enables coverage feedback for fuzzers that cannot instrument this library. Later runs increment
 * `counters` for each pair of consecutive events: role changes, failpoints, protocol trace events,
 * and node crashes or pauses. The counters must outlive the cluster and are never reset here. */
void ordeal_count(ordeal_cluster* cluster, uint8_t* counters, size_t size);

void ordeal_close(ordeal_cluster* cluster);

#ifdef __cplusplus
}
#endif
#endif
