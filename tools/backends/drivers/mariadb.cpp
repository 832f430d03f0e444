// Implements the driver for MariaDB and MySQL, using MariaDB's client library.

#include "tools/backends/drivers/drivers.hpp"
#include "tools/backends/drivers/sql.hpp"

#ifdef ORDEAL_MARIADB
#include <mysql.h>
#include <mysqld_error.h>
#include <poll.h>

#include <algorithm>

#include "tools/backends/drivers/shared_library.hpp"
#include "tools/backends/drivers/store_address.hpp"

namespace ordeal::tools {
namespace {

struct Libmariadb {
  SharedLibrary library{"libmariadb.so.3"};
  decltype(::mysql_init)* init = library["mysql_init"];
  decltype(::mysql_options)* options = library["mysql_options"];
  decltype(::mysql_real_connect_start)* connect_start = library["mysql_real_connect_start"];
  decltype(::mysql_real_connect_cont)* connect_cont = library["mysql_real_connect_cont"];
  decltype(::mysql_real_query_start)* query_start = library["mysql_real_query_start"];
  decltype(::mysql_real_query_cont)* query_cont = library["mysql_real_query_cont"];
  decltype(::mysql_store_result_start)* result_start = library["mysql_store_result_start"];
  decltype(::mysql_store_result_cont)* result_cont = library["mysql_store_result_cont"];
  decltype(::mysql_fetch_row)* fetch_row = library["mysql_fetch_row"];
  decltype(::mysql_free_result)* free_result = library["mysql_free_result"];
  decltype(::mysql_affected_rows)* affected_rows = library["mysql_affected_rows"];
  decltype(::mysql_errno)* error_number = library["mysql_errno"];
  decltype(::mysql_error)* error_text = library["mysql_error"];
  decltype(::mysql_get_socket)* socket = library["mysql_get_socket"];
  decltype(::mariadb_cancel)* cancel = library["mariadb_cancel"];
  decltype(::mysql_close)* close = library["mysql_close"];
};

const Libmariadb& libmariadb() {
  static const Libmariadb functions;
  return functions;
}

bool is_sql_data_error(unsigned error) {
  constexpr unsigned kErrors[] = {ER_DUP_ENTRY,           ER_BAD_NULL_ERROR,
                                  ER_NO_REFERENCED_ROW_2, ER_ROW_IS_REFERENCED_2,
                                  ER_TABLE_EXISTS_ERROR,  ER_CONSTRAINT_FAILED,
                                  ER_DUP_FIELDNAME,       ER_DUP_KEYNAME,
                                  ER_BAD_TABLE_ERROR,     ER_CANT_DROP_FIELD_OR_KEY,
                                  ER_SIGNAL_EXCEPTION,    ER_DATA_OUT_OF_RANGE};
  return std::ranges::find(kErrors, error) != std::end(kErrors);
}

// Returns true if `error` guarantees that the statement, even a commit, had no effect.
bool is_sql_refusal(unsigned error) {
  constexpr unsigned kKnown[] = {ER_LOCK_DEADLOCK,  // also a conflict between Galera nodes
                                 ER_LOCK_WAIT_TIMEOUT,
                                 ER_UNKNOWN_COM_ERROR,  // Galera: the node is not ready
                                 ER_OPTION_PREVENTS_STATEMENT,
                                 ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION,
                                 ER_PARSE_ERROR,
                                 ER_NO_SUCH_TABLE,
                                 ER_NO_DB_ERROR};
  return is_sql_data_error(error) || std::ranges::find(kKnown, error) != std::end(kKnown);
}

class MariadbConnection final : public SqlConnection {
 public:
  MariadbConnection(const std::string& address, SocketWait& waiting)
      : waiting_(waiting),
        address_(read_store_address(address)),
        link_(libmariadb().init(nullptr)) {
    libmariadb().options(link_, MYSQL_OPT_NONBLOCK, nullptr);
    libmariadb().options(link_, MYSQL_READ_DEFAULT_GROUP, "client");
  }
  MariadbConnection(const MariadbConnection&) = delete;
  MariadbConnection& operator=(const MariadbConnection&) = delete;
  ~MariadbConnection() override {
    // Cancel a pending call instead of waiting for it.
    if (is_waiting_) libmariadb().cancel(link_);
    libmariadb().close(link_);
  }

  SqlResult execute(const std::string& statement) override {
    if (!is_connected_ && !connect()) {
      return {SqlResult::End::refused, {}, libmariadb().error_text(link_)};
    }
    int failed = 0;
    finish(libmariadb().query_start(&failed, link_, statement.data(), statement.size()),
           [&](int events) { return libmariadb().query_cont(&failed, link_, events); });
    MYSQL_RES* result = nullptr;
    if (failed == 0) {
      finish(libmariadb().result_start(&result, link_),
             [&](int events) { return libmariadb().result_cont(&result, link_, events); });
    }
    SqlResult response{SqlResult::End::done};
    if (const unsigned error = libmariadb().error_number(link_); error != 0) {
      response.end = is_sql_refusal(error) ? SqlResult::End::refused : SqlResult::End::unknown;
      response.error = libmariadb().error_text(link_);
      response.is_data_error = is_sql_data_error(error);
      is_usable_ = response.end == SqlResult::End::refused &&
                   error != ER_OPTION_PREVENTS_STATEMENT && error != ER_UNKNOWN_COM_ERROR;
    }
    response.has_changed_rows = failed == 0 && libmariadb().affected_rows(link_) > 0;
    if (result == nullptr) return response;
    while (const MYSQL_ROW row = libmariadb().fetch_row(result)) {
      response.values.emplace_back(row[0] == nullptr ? "" : row[0]);
    }
    libmariadb().free_result(result);
    return response;
  }

  bool is_usable() const override { return is_connected_ && is_usable_; }
  std::string node() const override {
    return (address_.host.empty() ? "localhost" : address_.host) + ':' +
           std::to_string(address_.port == 0 ? MYSQL_PORT : address_.port);
  }

 private:
  bool connect() {
    const auto text_or_null = [](const std::string& word) {
      return word.empty() ? nullptr : word.c_str();
    };
    MYSQL* connected = nullptr;
    finish(libmariadb().connect_start(&connected, link_, text_or_null(address_.host),
                                      text_or_null(address_.user), text_or_null(address_.password),
                                      text_or_null(address_.name),
                                      static_cast<unsigned>(address_.port), nullptr, 0),
           [&](int events) { return libmariadb().connect_cont(&connected, link_, events); });
    is_connected_ = connected != nullptr;
    return is_connected_;
  }

  // Completes a nonblocking library call: waits for the events in `wants` and calls `go_on` until
  // it returns 0.
  template <class Continue>
  void finish(int wants, Continue go_on) {
    while (wants != 0) {
      const int events =
          (wants & MYSQL_WAIT_READ ? POLLIN : 0) | (wants & MYSQL_WAIT_WRITE ? POLLOUT : 0);
      is_waiting_ = true;
      waiting_.for_socket(libmariadb().socket(link_), static_cast<short>(events));
      is_waiting_ = false;
      wants = go_on(wants & (MYSQL_WAIT_READ | MYSQL_WAIT_WRITE));
    }
  }

  SocketWait& waiting_;
  StoreAddress address_;
  MYSQL* link_;
  bool is_connected_ = false;
  bool is_usable_ = true;
  bool is_waiting_ = false;
};

constexpr SqlDialect kMariadb = {
    .connect = [](const std::string& address,
                  SocketWait& waiting) -> std::unique_ptr<SqlConnection> {
      return std::make_unique<MariadbConnection>(address, waiting);
    },
    .read_only_query = "select @@global.read_only",
    .begin_takes_isolation = false,
    .always_autocommits = false,
    .on_conflict = "on duplicate key update",
    .inserted_value = "values(v)",
    .short_deadlock_timeout = nullptr,
    .standby_isolation = nullptr,
};

}  // namespace

std::unique_ptr<Driver> make_mariadb(const DriverContext& context) {
  return make_sql_driver(context, kMariadb);
}

Status load_mariadb() {
  if (libmariadb().library.is_loaded()) return {};
  return usage_error("CLI006", "MariaDB's client library is missing: apt install libmariadb3");
}

}  // namespace ordeal::tools

#else

namespace ordeal::tools {

std::unique_ptr<Driver> make_mariadb(const DriverContext& /*place*/) { return nullptr; }

Status load_mariadb() {
  return usage_error("CLI006",
                     "this sim was built without MariaDB's client library: apt install "
                     "libmariadb-dev, and build again");
}

}  // namespace ordeal::tools

#endif
