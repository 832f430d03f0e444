#include "sim/real/tls.hpp"

#include <openssl/x509v3.h>

#include <algorithm>
#include <boost/asio/ssl/context.hpp>
#include <fstream>

#include "sim/node.hpp"
#include "sim/real/setup_error.hpp"

namespace ordeal::sim::real {
namespace {

namespace ssl = boost::asio::ssl;

std::string text_of(const ASN1_STRING* string) {
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(string)),
          static_cast<std::size_t>(ASN1_STRING_length(string))};
}

// Calls `load`, which reads `path`, and reports its failure as a SetupError.
void load_file(const std::string& path, const std::string& expected, const auto& load) {
  if (!std::ifstream(path)) throw SetupError(kNoCredentials, "cannot read " + path);
  try {
    load();
  } catch (const boost::system::system_error& error) {
    throw SetupError(kBadCredentials,
                     path + ": expected " + expected + "; " + error.code().message());
  }
}

// Verifies the certificate of `context` as a peer would, for an X509_PURPOSE_*. Returns X509_V_OK
// or the reason for refusing it.
int verify_own_certificate(SSL_CTX* context, int purpose) {
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> verifier(
      X509_STORE_CTX_new(), X509_STORE_CTX_free);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_ctrl(context, SSL_CTRL_GET_CHAIN_CERTS, 0, static_cast<void*>(&chain));
  if (!verifier || X509_STORE_CTX_init(verifier.get(), SSL_CTX_get_cert_store(context),
                                       SSL_CTX_get0_certificate(context), chain) != 1) {
    return X509_V_ERR_OUT_OF_MEM;
  }
  X509_STORE_CTX_set_purpose(verifier.get(), purpose);
  X509_VERIFY_PARAM_set_auth_level(X509_STORE_CTX_get0_param(verifier.get()),
                                   SSL_CTX_get_security_level(context));
  if (X509_verify_cert(verifier.get()) == 1) return X509_V_OK;
  const int error = X509_STORE_CTX_get_error(verifier.get());
  return error == X509_V_OK ? X509_V_ERR_UNSPECIFIED : error;
}

}  // namespace

std::vector<std::string> certified_names(const X509* certificate) {
  std::vector<std::string> names;
  if (certificate == nullptr) return names;
  auto* alternatives = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  for (int i = 0; i < sk_GENERAL_NAME_num(alternatives); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(alternatives, i);
    if (name->type == GEN_DNS) names.push_back(text_of(name->d.dNSName));
  }
  GENERAL_NAMES_free(alternatives);
  const X509_NAME* subject = X509_get_subject_name(certificate);
  const int common_name = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
  if (names.empty() && common_name >= 0)
    names.push_back(text_of(X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, common_name))));
  return names;
}

std::string names_text(const std::vector<std::string>& names) {
  constexpr std::size_t kShownMax = 5;
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), kShownMax); ++i) {
    if (i > 0) text += ", ";
    add_quoted(text, names[i], {});
  }
  return names.empty() ? "no name" : text + (names.size() > kShownMax ? " and others" : "");
}

TlsCredentials::TlsCredentials(const TlsFiles& files, bool is_server)
    : path_(files.certificate), context_(std::make_shared<ssl::context>(ssl::context::tlsv13)) {
  SSL_CTX* native = context_->native_handle();
  context_->set_verify_mode(ssl::verify_peer | ssl::verify_fail_if_no_peer_cert);
  context_->set_password_callback([](auto, auto) { return std::string(); });  // Never prompt.
  SSL_CTX_set_num_tickets(native, 0);  // Every connection presents its certificate.
  load_file(files.authority, "certificates in PEM format",
            [&] { context_->load_verify_file(files.authority); });
  load_file(path_, "a certificate in PEM format",
            [&] { context_->use_certificate_chain_file(path_); });
  const std::string own_key = "the unencrypted private key of " + path_ + " in PEM format";
  load_file(files.key, own_key,
            [&] { context_->use_private_key_file(files.key, ssl::context::pem); });
  // OpenSSL loads a key of another algorithm without comparing it with the certificate.
  if (SSL_CTX_check_private_key(native) != 1)
    throw SetupError(kBadCredentials, files.key + ": expected " + own_key);
  if (X509_check_ca(SSL_CTX_get0_certificate(native)) != 0) {
    throw SetupError(kBadCredentials, path_ +
                                          ": its holder could issue certificates for other nodes; "
                                          "expected a certificate with basicConstraints=CA:FALSE");
  }
  int error = verify_own_certificate(native, X509_PURPOSE_SSL_CLIENT);
  if (error == X509_V_OK && is_server)
    error = verify_own_certificate(native, X509_PURPOSE_SSL_SERVER);
  if (error != X509_V_OK) {
    throw SetupError(kBadCredentials,
                     path_ + ": peers that trust " + files.authority +
                         " would refuse this certificate: " + X509_verify_cert_error_string(error));
  }
  names_ = certified_names(SSL_CTX_get0_certificate(native));
}

void TlsCredentials::require_name(const std::string& node) const {
  if (std::ranges::contains(names_, node)) return;
  throw SetupError(kBadCredentials, path_ + " is a certificate for " + names_text(names_) +
                                        "; expected one with the DNS name " + node);
}

}  // namespace ordeal::sim::real
