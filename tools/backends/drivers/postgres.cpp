// Implements the PostgreSQL driver, using libpq.

#include "tools/backends/drivers/drivers.hpp"
#include "tools/backends/drivers/sql.hpp"

#ifdef ORDEAL_POSTGRES
#include <libpq-fe.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "tools/backends/drivers/shared_library.hpp"

namespace ordeal::tools {
namespace {

struct Libpq {
  SharedLibrary library{"libpq.so.5"};
  decltype(::PQconnectStart)* connect_start = library["PQconnectStart"];
  decltype(::PQconnectPoll)* connect_poll = library["PQconnectPoll"];
  decltype(::PQstatus)* status = library["PQstatus"];
  decltype(::PQfinish)* finish = library["PQfinish"];
  decltype(::PQsocket)* socket = library["PQsocket"];
  decltype(::PQhost)* host = library["PQhost"];
  decltype(::PQport)* port = library["PQport"];
  decltype(::PQerrorMessage)* error_message = library["PQerrorMessage"];
  decltype(::PQsetnonblocking)* set_nonblocking = library["PQsetnonblocking"];
  decltype(::PQsetNoticeProcessor)* set_notice_processor = library["PQsetNoticeProcessor"];
  decltype(::PQsendQuery)* send_query = library["PQsendQuery"];
  decltype(::PQflush)* flush = library["PQflush"];
  decltype(::PQconsumeInput)* consume_input = library["PQconsumeInput"];
  decltype(::PQisBusy)* is_busy = library["PQisBusy"];
  decltype(::PQgetResult)* get_result = library["PQgetResult"];
  decltype(::PQclear)* clear = library["PQclear"];
  decltype(::PQresultStatus)* result_status = library["PQresultStatus"];
  decltype(::PQresultErrorField)* result_error_field = library["PQresultErrorField"];
  decltype(::PQntuples)* ntuples = library["PQntuples"];
  decltype(::PQcmdTuples)* cmd_tuples = library["PQcmdTuples"];
  decltype(::PQgetvalue)* getvalue = library["PQgetvalue"];
};

const Libpq& libpq() {
  static const Libpq functions;
  return functions;
}

// Returns the first line of a message such as "ERROR:  deadlock detected\nDETAIL: ...".
std::string first_line(const char* text) { return {text, std::strcspn(text, "\n")}; }

// Returns true if the SQLSTATE guarantees that the statement, even a commit, had no effect. Other
// errors, such as a shutdown or an internal error, can occur after it took effect.
bool is_refusal(std::string_view state) {
  constexpr std::string_view kCompletionUnknown = "40003";
  for (const std::string_view known :
       {"0A", "21", "22", "23", "25", "28", "40", "42", "55", "P0"}) {
    if (state.starts_with(known)) return state != kCompletionUnknown;
  }
  return false;
}

// Invalid data, a violated constraint, an exception of a procedure, or an object that exists.
bool is_data_error(std::string_view state) {
  constexpr std::array kPrefixes = {"21",    "22",    "23",    "P0",   "42701",
                                    "42710", "42723", "42P06", "42P07"};
  return std::ranges::any_of(kPrefixes,
                             [state](const char* each) { return state.starts_with(each); });
}

class PostgresConnection final : public SqlConnection {
 public:
  PostgresConnection(const std::string& address, SocketWait& waiting)
      : waiting_(waiting), link_(libpq().connect_start(address.c_str())) {
    libpq().set_notice_processor(
        link_, [](void*, const char*) {}, nullptr);
  }
  PostgresConnection(const PostgresConnection&) = delete;
  PostgresConnection& operator=(const PostgresConnection&) = delete;
  ~PostgresConnection() override { libpq().finish(link_); }

  SqlResult execute(const std::string& statement) override {
    if (!is_connected_ && !connect()) return {SqlResult::End::refused, {}, error()};
    SqlResult response{SqlResult::End::done};
    if (libpq().send_query(link_, statement.c_str()) == 0 || !receive_result(response)) {
      is_usable_ = false;
      return {SqlResult::End::unknown, {}, error()};
    }
    return response;
  }

  bool is_usable() const override { return is_connected_ && is_usable_; }
  std::string node() const override {
    return std::string(libpq().host(link_)) + ':' + libpq().port(link_);
  }

 private:
  bool connect() {
    PostgresPollingStatusType wants = PGRES_POLLING_WRITING;
    while (libpq().status(link_) != CONNECTION_BAD && wants != PGRES_POLLING_OK &&
           wants != PGRES_POLLING_FAILED) {
      waiting_.for_socket(libpq().socket(link_), wants == PGRES_POLLING_READING ? POLLIN : POLLOUT);
      wants = libpq().connect_poll(link_);
    }
    is_connected_ = wants == PGRES_POLLING_OK;
    libpq().set_nonblocking(link_, 1);
    return is_connected_;
  }

  std::string error() const { return first_line(libpq().error_message(link_)); }

  // Flushes the query and collects its results in `response`. Returns false if the connection is
  // lost.
  bool receive_result(SqlResult& response) {
    for (int left = 1; left > 0;) {
      left = libpq().flush(link_);
      if (left < 0) return false;
      if (left > 0) waiting_.for_socket(libpq().socket(link_), POLLIN | POLLOUT);
    }
    while (true) {
      while (libpq().is_busy(link_) != 0) {
        waiting_.for_socket(libpq().socket(link_), POLLIN);
        if (libpq().consume_input(link_) == 0) return false;
      }
      PGresult* result = libpq().get_result(link_);
      if (result == nullptr) return libpq().status(link_) == CONNECTION_OK;
      take(*result, response);
      libpq().clear(result);
    }
  }

  void take(PGresult& result, SqlResult& response) {
    const std::string_view rows = libpq().cmd_tuples(&result);
    response.has_changed_rows = !rows.empty() && rows != "0";
    const char* state = libpq().result_error_field(&result, PG_DIAG_SQLSTATE);
    if (state != nullptr) {
      constexpr std::string_view kReadOnly = "25006";
      response.end = is_refusal(state) ? SqlResult::End::refused : SqlResult::End::unknown;
      response.error = libpq().result_error_field(&result, PG_DIAG_MESSAGE_PRIMARY);
      response.is_data_error = is_data_error(state);
      constexpr std::string_view kUndefined[] = {"42P01", "42703", "42704", "42883", "3F000"};
      response.is_object_missing = std::ranges::contains(kUndefined, std::string_view(state));
      if (state == kReadOnly) is_usable_ = false;
    }
    for (int row = 0; row < libpq().ntuples(&result); ++row) {
      response.values.emplace_back(libpq().getvalue(&result, row, 0));
    }
  }

  SocketWait& waiting_;
  PGconn* link_;
  bool is_connected_ = false;
  bool is_usable_ = true;
};

constexpr SqlDialect kPostgres = {
    .connect = [](const std::string& address,
                  SocketWait& waiting) -> std::unique_ptr<SqlConnection> {
      return std::make_unique<PostgresConnection>(address, waiting);
    },
    .read_only_query = "select case current_setting('transaction_read_only') when 'on' then 1 end",
    .begin_takes_isolation = true,
    .always_autocommits = true,
    .on_conflict = "on conflict (k) do update set",
    .inserted_value = "excluded.v",
    .short_deadlock_timeout = "set local deadlock_timeout = '10ms'",
    .standby_isolation = "repeatable read",
};

}  // namespace

std::unique_ptr<Driver> make_postgres(const DriverContext& context) {
  return make_sql_driver(context, kPostgres);
}

Status load_postgres() {
  if (libpq().library.is_loaded()) return {};
  return usage_error("CLI006", "PostgreSQL's client library is missing: apt install libpq5");
}

}  // namespace ordeal::tools

#else

namespace ordeal::tools {

std::unique_ptr<Driver> make_postgres(const DriverContext& /*place*/) { return nullptr; }

Status load_postgres() {
  return usage_error("CLI006",
                     "this sim was built without PostgreSQL's client library: apt install "
                     "libpq-dev, and build again");
}

}  // namespace ordeal::tools

#endif
