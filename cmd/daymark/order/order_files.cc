#include "order/order_files.h"

#include <filesystem>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"

namespace daymark::cli {

namespace {

Outcome<void> save_signed_order(const std::string& path, const authority::AuthorityClient* server,
                                const Session& session) {
  std::error_code unreadable;
  if (!std::filesystem::is_regular_file(path, unreadable)) return {};
  const Outcome<order::OrderFile> earlier = read_order(path);
  if (!earlier || earlier->signatures.empty()) return {};
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(earlier->payload), path));
  const std::string hash = to_hex(parsed.hash);
  if (server != nullptr && server->get("/orders/" + hash)) {
    session.log(fmt::format("{}: replacing order {}, which has been submitted.", path, hash));
    return {};
  }
  const std::string copy = fmt::format("{}.{}", path, hash.substr(0, 12));
  DAYMARK_CHECK(write_file(copy, order::print_order_file(*earlier)));
  session.log(
      fmt::format("Warning: {} held an order that has signatures. It is now in {}.", path, copy));
  return {};
}

}  // namespace

Outcome<order::OrderFile> read_order(const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(path, order::order_file_size_max));
  return about(order::parse_order_file(bytes), path);
}

Outcome<void> write_draft(const std::string& path, ByteView draft,
                          const authority::AuthorityClient* server, const Session& session) {
  DAYMARK_CHECK(save_signed_order(path, server, session));
  return write_file(path, draft);
}

}  // namespace daymark::cli
