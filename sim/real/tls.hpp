#pragma once
// Provides mutual TLS 1.3 for the connections of a cluster, with OpenSSL. A certificate is issued
// for node names: its DNS names or, if it has none, its common name. Names are compared exactly, so
// there are no wildcards. Revocation lists are not supported.

#include <memory>
#include <string>
#include <vector>

struct x509_st;
namespace boost::asio::ssl {
class context;
}

namespace ordeal::sim::real {

/// The paths of one process's credentials, all in PEM format.
struct TlsFiles {
  std::string certificate;  ///< May be followed by intermediate certificates.
  std::string key;          ///< Must not be encrypted.
  std::string authority;    ///< The trusted certificate authorities. The system's are not trusted.
};

/// Returns the node names in `certificate`, which may be null.
std::vector<std::string> certified_names(const x509_st* certificate);

/// Returns a list of names for a message. Escapes them, because they come from outside.
std::string names_text(const std::vector<std::string>& names);

/// The credentials with which this process authenticates itself and its peers.
class TlsCredentials {
 public:
  /// Loads `files`. Throws SetupError if a file is unreadable, if the key does not match, or if
  /// peers would refuse the certificate. A server needs one that is valid for both sides of a
  /// connection.
  TlsCredentials(const TlsFiles& files, bool is_server);

  /// Returns the node names in this process's certificate.
  const std::vector<std::string>& names() const { return names_; }
  /// Throws SetupError unless `node` is one of names().
  void require_name(const std::string& node) const;
  boost::asio::ssl::context& context() const { return *context_; }

 private:
  std::string path_;  // of the certificate
  std::shared_ptr<boost::asio::ssl::context> context_;
  std::vector<std::string> names_;
};

}  // namespace ordeal::sim::real
