#include <utility>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/error_table.h"
#include "daymark/base/log.h"
#include "daymark/net/tls_renewal_internal.h"

namespace daymark::net::internal {

namespace {

/// Changes with the file's content, and where a link leads to another file.
std::string version_of(const std::string& path) {
  struct stat file{};
  if (::stat(path.c_str(), &file) != 0) return "none";
  return fmt::format("{}:{}:{}.{}", file.st_ino, file.st_size, file.st_mtim.tv_sec,
                     file.st_mtim.tv_nsec);
}

std::string version_of(const TlsIdentity& identity) {
  return version_of(identity.certificate_file) + " " + version_of(identity.key_file);
}

}  // namespace

RenewedContext::RenewedContext(TlsIdentity identity, boost::asio::ssl::context context)
    : identity_(std::move(identity)), context_(std::move(context)) {}

Outcome<RenewedContext> RenewedContext::open(const TlsIdentity& identity) {
  // Before reading: what changes meanwhile is read again.
  std::string seen = version_of(identity);
  DAYMARK_TRY(boost::asio::ssl::context context, server_context(identity));
  RenewedContext out(identity, std::move(context));
  out.seen_ = std::move(seen);
  out.looked_ = std::chrono::steady_clock::now();
  return out;
}

boost::asio::ssl::context& RenewedContext::current() {
  const auto now = std::chrono::steady_clock::now();
  if (now - looked_ >= std::chrono::seconds(1)) {
    looked_ = now;
    renew();
  }
  return context_;
}

void RenewedContext::renew() {
  std::string there = version_of(identity_);
  if (there == seen_) return;
  Outcome<boost::asio::ssl::context> renewed = server_context(identity_);
  const std::string trouble = renewed ? "" : describe(renewed.error());
  if (renewed) {
    context_ = *std::move(renewed);
    seen_ = std::move(there);
    write_log(LogLevel::info, "tls", identity_.certificate_file + " was renewed and is in use");
  }
  if (std::exchange(told_, trouble) != trouble && !trouble.empty())
    write_log(LogLevel::warning, "tls", "the renewed certificate is not in use yet: " + trouble);
}

}  // namespace daymark::net::internal
