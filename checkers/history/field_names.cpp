#include "checkers/history/field_names.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::checkers {
namespace {

struct FieldNamesSpec {
  OperationField field_id;
  std::string_view names;  // normalized as by normalized_name()
};

constexpr FieldNamesSpec kNames[] = {
    {OperationField::client,
     " client clientid process processid proc thread threadid tid worker workerid session "
     "sessionid actor goroutine user userid username connection conn connid "},
    {OperationField::call,
     " call called start started begin began invoke invoked invocation inv tstart tcall tinv "},
    {OperationField::return_,
     " return returned end ended complete completed completion finish finished stop stopped tend "
     "treturn tres "},
    {OperationField::duration, " duration latency elapsed took "},
    {OperationField::function,
     " operation op f fn func function method action command cmd optype operationtype "},
    {OperationField::type, " type kind "},
    {OperationField::phase, " event phase stage "},
    {OperationField::time, " time ts timestamp at t "},
    {OperationField::key, " key k register "},
    {OperationField::input,
     " input in argument arg written new newvalue desired update to request req "},
    {OperationField::arguments, " arguments args params parameters "},
    {OperationField::expected, " expected expect old oldvalue from compare "},
    {OperationField::output,
     " output out result res response resp reply answer ret returnvalue returnedvalue "},
    {OperationField::value, " value val v "},
    {OperationField::found, " found exists "},
    {OperationField::outcome, " outcome status ok success succeeded committed "},
    {OperationField::error, " error err exception "}};

// Splits off a unit suffix, as in start_ms, StartNs or end_us.
std::pair<std::string_view, TimeUnit> without_unit(std::string_view name) {
  constexpr std::pair<std::string_view, TimeUnit> kUnits[] = {
      {"nanoseconds", TimeUnit::nanoseconds},
      {"nanos", TimeUnit::nanoseconds},
      {"ns", TimeUnit::nanoseconds},
      {"micros", TimeUnit::microseconds},
      {"us", TimeUnit::microseconds},
      {"millis", TimeUnit::milliseconds},
      {"ms", TimeUnit::milliseconds},
      {"seconds", TimeUnit::seconds},
      {"sec", TimeUnit::seconds},
      {"s", TimeUnit::seconds}};
  for (const auto& [ending, unit] : kUnits) {
    if (name.ends_with(ending)) return {name.substr(0, name.size() - ending.size()), unit};
  }
  return {name, TimeUnit::unspecified};
}

// Strips a time suffix, as in started_at, start_time or start_ts.
std::string_view without_time(std::string_view name) {
  for (const std::string_view ending : {"timestamp", "time", "ts", "at"}) {
    if (name.ends_with(ending)) return name.substr(0, name.size() - ending.size());
  }
  return name;
}

OperationField field_with_normalized_name(std::string_view name) {
  const auto found = std::ranges::find_if(
      kNames, [&](const FieldNamesSpec& names) { return is_one_of(names.names, name); });
  return found == std::end(kNames) ? OperationField::ignored : found->field_id;
}

bool is_time(OperationField field_id) {
  return field_id == OperationField::call || field_id == OperationField::return_ ||
         field_id == OperationField::duration || field_id == OperationField::time;
}

}  // namespace

std::string normalized_name(std::string_view name) {
  std::string plain;
  for (const char c : name) {
    if (c >= 'A' && c <= 'Z') plain += static_cast<char>(c - 'A' + 'a');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) plain += c;
  }
  return plain;
}

bool is_one_of(std::string_view names, std::string_view name) {
  if (name.empty()) return false;
  for (std::size_t at = names.find(name, 1); at != names.npos; at = names.find(name, at + 1)) {
    if (names[at - 1] == ' ' && names.substr(at + name.size()).starts_with(' ')) return true;
  }
  return false;
}

FieldName field_named(std::string_view name, FieldScope side) {
  const std::string plain = normalized_name(name);
  if (plain.empty()) return {};
  const OperationField field_id = field_with_normalized_name(plain);
  if (side == FieldScope::top_level) {
    if (field_id != OperationField::ignored) return {field_id};
    const auto [rest, unit] = without_unit(plain);
    for (const std::string_view name_of_time : {rest, without_time(rest)}) {
      const OperationField time = field_with_normalized_name(name_of_time);
      if (is_time(time)) return {time, unit};
    }
    return {};
  }
  // Fields nested in an input or output are never times or clients.
  if (is_time(field_id) || field_id == OperationField::client) return {};
  if (field_id == OperationField::value)
    return {side == FieldScope::input ? OperationField::input : OperationField::output};
  return {field_id};
}

}  // namespace ordeal::checkers
