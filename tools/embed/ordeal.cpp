#include "tools/embed/ordeal.h"

#include <exception>
#include <new>
#include <string>

#include "protocols/registry.hpp"
#include "tools/embed/driven_cluster.hpp"

struct ordeal_cluster {
  explicit ordeal_cluster(const char* scenario) : driven(scenario, ordeal::protocols::registry()) {}

  ordeal::tools::DrivenCluster driven;
  std::string problem;  // error from the last call
  std::string text;     // backs the pointer returned by ordeal_text()
};

namespace {

using ordeal::tools::RunVerdict;

static_assert(static_cast<int>(RunVerdict::pass) == ORDEAL_PASS);
static_assert(static_cast<int>(RunVerdict::inconclusive) == ORDEAL_INCONCLUSIVE);
static_assert(static_cast<int>(RunVerdict::broken) == ORDEAL_BROKEN);
static_assert(static_cast<int>(RunVerdict::violation) == ORDEAL_VIOLATION);

}  // namespace

ordeal_cluster* ordeal_open(const char* scenario) { return new ordeal_cluster(scenario); }

ordeal_verdict ordeal_run(ordeal_cluster* cluster, const uint8_t* bytes, size_t size) {
  cluster->problem.clear();
  try {
    return static_cast<ordeal_verdict>(cluster->driven.run({bytes, size}));
  } catch (const std::exception& error) {
    cluster->problem = error.what();
    return ORDEAL_BROKEN;
  }
}

const char* ordeal_text(ordeal_cluster* cluster) {
  cluster->text = cluster->problem.empty() ? cluster->driven.text() : cluster->problem + '\n';
  return cluster->text.c_str();
}

int ordeal_save(ordeal_cluster* cluster, const char* file) {
  const ordeal::tools::Status saved = cluster->driven.save(file);
  cluster->problem = saved.ok() ? "" : saved.error().message;
  return saved.ok() ? 0 : -1;
}

void ordeal_count(ordeal_cluster* cluster, uint8_t* counters, size_t size) {
  cluster->driven.set_coverage_counters({counters, size});
}

void ordeal_close(ordeal_cluster* cluster) { delete cluster; }
