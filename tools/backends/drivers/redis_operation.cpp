#include "tools/backends/drivers/redis_operation.hpp"

#include <charconv>
#include <iomanip>
#include <sstream>

#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::Outcome;
using Command = RedisConnection::Command;

protocols::Value reply_value(const RedisReply& reply) {
  if (reply.kind == RedisReply::Kind::nothing) return {};
  if (reply.kind == RedisReply::Kind::number) return reply.number;
  if (reply.kind != RedisReply::Kind::list) return reply.text;
  protocols::Value::List elements;
  for (const RedisReply& element : reply.elements) elements.push_back(reply_value(element));
  return elements;
}

std::vector<std::int64_t> numbers_of(const RedisReply& reply) {
  std::vector<std::int64_t> numbers;
  const auto add = [&](const std::string& text) {
    std::int64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    numbers.push_back(number);
  };
  if (reply.kind == RedisReply::Kind::text) add(reply.text);
  for (const RedisReply& element : reply.elements) add(element.text);
  return numbers;
}

// Splits at spaces, except within double quotes.
Command split_command(const std::string& line) {
  Command command;
  std::istringstream stream(line);
  for (std::string argument; stream >> std::quoted(argument);) command.push_back(argument);
  return command;
}

// In the commands below, the second argument is the only key.
Command part_command(const MicroOperation& part, const std::string& key, bool has_lists) {
  const std::string value = std::to_string(part.value);
  if (part.function == MicroFunction::read) {
    return has_lists ? Command{"LRANGE", key, "0", "-1"} : Command{"GET", key};
  }
  if (part.function == MicroFunction::add) return {"INCRBY", key, value};
  return {has_lists ? "RPUSH" : "SET", key, value};
}

Command single_command(const Operation& operation, bool has_sets) {
  const std::string value = operation.any_value().to_text();
  switch (operation.function) {
    case Function::read:
      return {has_sets ? "SMEMBERS" : "GET", operation.key};
    case Function::add:
      return {"SADD", operation.key, value};
    case Function::generate:
      return {"INCR", operation.key};
    case Function::send:
      return {"RPUSH", operation.key, value};
    case Function::poll:
      return {"LRANGE", operation.key, value,
              std::to_string(operation.value + kPollMessagesMax - 1)};
    default:
      return {"SET", operation.key, value};
  }
}

// A Lua condition on the first key under which the operation is refused; empty if it never is.
// ARGV[1] is the expected value of a cas, or the amount of a transfer.
std::string refusal_condition(const Operation& operation) {
  if (operation.function == Function::cas) return "redis.call('GET', KEYS[1]) ~= ARGV[1]";
  if (!is_bank_transfer(operation)) return "";
  return "tonumber(redis.call('GET', KEYS[1]) or 0) < tonumber(ARGV[1])";
}

// An EVAL that replies as the commands would, or with nil if the operation is refused. Numbers are
// passed as arguments, because the server keeps every distinct script.
Command script_command(const Operation& operation, const std::vector<Command>& commands,
                       const std::string& result_key) {
  const std::string refusal = refusal_condition(operation);
  Command keys;
  Command arguments = {operation.parts.empty() ? operation.any_expected().to_text()
                                               : std::to_string(-operation.parts[0].value)};
  std::string calls;
  for (const Command& command : commands) {
    keys.push_back(command[1]);
    calls += std::string(calls.empty() ? "" : ", ") + "redis.call('" + command[0] + "', KEYS[" +
             std::to_string(keys.size()) + ']';
    for (std::size_t i = 2; i < command.size(); ++i) {
      arguments.push_back(command[i]);
      calls += ", ARGV[" + std::to_string(arguments.size()) + ']';
    }
    calls += ')';
  }
  std::string script = refusal.empty() ? "" : "if " + refusal + " then return false end ";
  script += "local result = " + (operation.parts.empty() ? calls : '{' + calls + '}');
  if (!result_key.empty()) {
    keys.push_back(result_key);
    script =
        "local saved = redis.call('GET', KEYS[#KEYS]) "
        "if saved then return cmsgpack.unpack(saved) end " +
        script + " redis.call('SET', KEYS[#KEYS], cmsgpack.pack(result), 'EX', 3600)";
  }
  Command eval = {"EVAL", script + " return result", std::to_string(keys.size())};
  eval.insert(eval.end(), keys.begin(), keys.end());
  eval.insert(eval.end(), arguments.begin(), arguments.end());
  return eval;
}

}  // namespace

RedisRequest redis_request(const Operation& operation, const std::string& workload,
                           const std::string& id) {
  if (is_user_command(operation)) return {{split_command(operation.key)}, ""};
  const bool is_transaction = operation.function == Function::transaction;
  RedisRequest request{{}, is_transaction ? "sim" : operation.key};
  const std::string prefix = '{' + request.hash_tag + '}';
  for (const MicroOperation& part : operation.parts) {
    request.commands.push_back(part_command(part, prefix + part.key, workload == "list-append"));
  }
  if (!is_transaction) request.commands = {single_command(operation, workload == "set")};
  if (!id.empty() || !refusal_condition(operation).empty()) {
    request.commands = {script_command(operation, request.commands, id.empty() ? "" : prefix + id)};
  } else if (is_transaction) {
    request.commands.insert(request.commands.begin(), Command{"MULTI"});
    request.commands.push_back({"EXEC"});
  }
  return request;
}

Outcome redis_outcome(const Operation& operation, const RedisReply& reply) {
  Outcome outcome = Outcome::ok();
  if (is_user_command(operation)) return Outcome::ok_with(reply_value(reply));
  if (operation.function == Function::read) {
    if (reply.kind == RedisReply::Kind::text) {
      outcome = Outcome::ok_with(protocols::Value::parse(reply.text).value_or(reply.text));
    }
    if (outcome.result.is_nil()) outcome.values = numbers_of(reply);
  } else if (reply.kind == RedisReply::Kind::nothing) {
    return Outcome::refused(operation.parts.empty() ? "not the expected value"
                                                    : "insufficient funds");
  } else if (operation.function == Function::generate) {
    outcome.value = reply.number;
  } else if (operation.function == Function::send) {
    outcome.value = reply.number - 1;  // RPUSH returns the new length
  } else if (operation.function == Function::poll) {
    std::int64_t offset = operation.value;
    for (const std::int64_t value : numbers_of(reply)) outcome.parts.push_back({offset++, value});
  }
  for (std::size_t i = 0; i < operation.parts.size() && i < reply.elements.size(); ++i) {
    if (reply.elements[i].is_error()) return Outcome::in_doubt(reply.elements[i].text);
    const bool is_read = operation.parts[i].function == MicroFunction::read;
    outcome.parts.push_back(is_read ? numbers_of(reply.elements[i]) : std::vector<std::int64_t>());
  }
  return outcome;
}

}  // namespace ordeal::tools
