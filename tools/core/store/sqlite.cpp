#include "tools/core/store/sqlite.hpp"

#include <sqlite3.h>

#include <nlohmann/json.hpp>

namespace ordeal::tools {
namespace {

void bind_parameter(sqlite3_stmt* statement, int index, const Sqlite::Parameter& parameter) {
  if (const auto* text = std::get_if<std::string>(&parameter)) {
    sqlite3_bind_text(statement, index, text->data(), static_cast<int>(text->size()),
                      SQLITE_STATIC);
  } else if (const auto* real = std::get_if<double>(&parameter)) {
    sqlite3_bind_double(statement, index, *real);
  } else if (const auto* integer = std::get_if<std::int64_t>(&parameter)) {
    sqlite3_bind_int64(statement, index, *integer);
  } else {
    sqlite3_bind_int64(statement, index,
                       static_cast<sqlite3_int64>(std::get<std::uint64_t>(parameter)));
  }
}

Json column_value(sqlite3_stmt* statement, int column) {
  switch (sqlite3_column_type(statement, column)) {
    case SQLITE_NULL:
      return nullptr;
    case SQLITE_INTEGER:
      return sqlite3_column_int64(statement, column);
    case SQLITE_FLOAT:
      return sqlite3_column_double(statement, column);
    default:
      return reinterpret_cast<const char*>(sqlite3_column_text(statement, column));
  }
}

}  // namespace

Sqlite::Sqlite(const std::filesystem::path& file, Mode mode) {
  // A reader also opens the file for writing if it may, so that it removes the side files of WAL
  // mode.
  const int flags = SQLITE_OPEN_READWRITE | (mode == Mode::create ? SQLITE_OPEN_CREATE : 0);
  if (sqlite3_open_v2(file.c_str(), &handle_, flags, nullptr) != SQLITE_OK) {
    const SqliteError error(sqlite3_errmsg(handle_));
    sqlite3_close(handle_);
    throw error;
  }
  sqlite3_busy_timeout(handle_, 10'000);
}

Sqlite::~Sqlite() {
  for (const auto& [sql, statement] : statements_) sqlite3_finalize(statement);
  sqlite3_close(handle_);
}

Json Sqlite::execute(const std::string& sql, const std::vector<Parameter>& parameters) {
  sqlite3_stmt*& statement = statements_[sql];
  if (statement == nullptr &&
      sqlite3_prepare_v2(handle_, sql.c_str(), -1, &statement, nullptr) != SQLITE_OK)
    throw SqliteError(sqlite3_errmsg(handle_));
  int index = 0;
  for (const Parameter& parameter : parameters) bind_parameter(statement, ++index, parameter);
  Json rows = Json::array();
  while (sqlite3_step(statement) == SQLITE_ROW) {
    Json& row = rows.emplace_back(Json::object());
    for (int column = 0; column < sqlite3_column_count(statement); ++column)
      row[sqlite3_column_name(statement, column)] = column_value(statement, column);
  }
  if (sqlite3_reset(statement) != SQLITE_OK) throw SqliteError(sqlite3_errmsg(handle_));
  return rows;
}

}  // namespace ordeal::tools
