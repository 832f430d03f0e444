#include "protocols/systems/hbase/client.hpp"

namespace ordeal::protocols::hbase {

Outcome WorkloadClient::perform(const Operation& operation) {
  start_timeout();
  if (!operation.through.empty()) return Outcome::failed("META chooses the server, not `through`");
  if (operation.function == Function::transaction) return batch(operation.parts);
  const std::string& key = operation.key;
  const RegionId region = region_of(options_, key);
  if (operation.function == Function::read) {
    const Result row = table_.get(region, {key}, deadline_);
    return row.code == Code::ok ? Outcome::ok(row.cells.at(key)) : Outcome::failed("timeout");
  }
  Cells cells = {{key, operation.value}};
  Cells expected;
  if (operation.function == Function::remove) cells[key].reset();
  if (operation.function == Function::cas) expected[key] = operation.expected;
  const Code code = table_.mutate(region, cells, expected, deadline_);
  if (code == Code::mismatch) return Outcome::refused("not the expected value");
  return code == Code::ok ? Outcome::ok() : Outcome::in_doubt("timeout");
}

Outcome WorkloadClient::batch(const std::vector<MicroOperation>& parts) {
  Outcome outcome = Outcome::ok();
  outcome.parts.resize(parts.size());
  for (std::size_t begin = 0, end = 0; begin < parts.size(); begin = end) {
    const MicroOperation& first = parts[begin];
    std::vector<std::string> keys;
    Cells cells;
    for (; end < parts.size() && parts[end].function == first.function &&
           row_of(parts[end].key) == row_of(first.key);
         ++end) {
      keys.push_back(parts[end].key);
      cells[parts[end].key] = parts[end].value;
    }
    const RegionId region = region_of(options_, first.key);
    const bool is_read = first.function == MicroFunction::read;
    const Result result = is_read ? table_.get(region, keys, deadline_)
                                  : Result{table_.mutate(region, cells, {}, deadline_)};
    if (result.code != Code::ok) return Outcome::in_doubt("timeout at row " + row_of(first.key));
    for (std::size_t i = begin; is_read && i < end; ++i) {
      if (const auto value = result.cells.at(parts[i].key)) outcome.parts[i] = {*value};
    }
  }
  return outcome;
}

}  // namespace ordeal::protocols::hbase
