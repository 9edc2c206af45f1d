#include "daymark/authority/client/disclosures.h"

#include <filesystem>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/order/errors.h"
#include "daymark/order/order_file.h"

namespace daymark::client {

namespace {

/// Each file is named after a commitment, and has the salt followed by the content.
std::string disclosure_file(const std::string& directory, const Digest& commitment) {
  return directory + "/" + to_hex(commitment);
}

std::optional<order::OpenedContent> read_disclosure(const std::string& directory,
                                                    const Digest& commitment) {
  const auto bytes = read_file(disclosure_file(directory, commitment), order::order_file_size_max);
  if (!bytes || bytes->size() < sizeof(Digest)) return std::nullopt;
  const ByteView all = *bytes;
  const ByteView content = all.subspan(sizeof(Digest));
  order::OpenedContent out{array_of<sizeof(Digest)>(all.first(sizeof(Digest))),
                           {content.begin(), content.end()}};
  if (order::commit(out.salt, out.content) != commitment) return std::nullopt;
  return out;
}

Outcome<void> save_disclosure(const std::string& directory, const governor::OrderParts& parts) {
  std::vector<Byte> bytes(parts.salt.begin(), parts.salt.end());
  bytes.insert(bytes.end(), parts.content.begin(), parts.content.end());
  DAYMARK_CHECK(make_folder(directory));
  return write_file(disclosure_file(directory, order::commit(parts.salt, parts.content)), bytes,
                    FileMode::secret);
}

Outcome<governor::OrderParts> amendment_parts(const authority::AuthorityClient& server,
                                              const Digest& charter) {
  DAYMARK_TRY(const std::string body, server.get("/amendments/" + to_hex(charter)));
  DAYMARK_TRY(authority::FeedAnswer answer,
              about(authority::parse_feed_answer(bytes_of(body)), server.url()));
  if (answer.orders.size() != 1) return refuse(errc::order_malformed, server.url());
  return std::move(answer.orders.front());
}

}  // namespace

std::optional<order::OpenedContent> find_disclosure(const order::Order& order,
                                                    const authority::AuthorityClient* server,
                                                    const std::string& directory) {
  if (auto saved = read_disclosure(directory, order.commitment); saved || server == nullptr)
    return saved;
  // A party that only the next charter names may read amendments, but no other order.
  const Outcome<governor::OrderParts> parts = order.kind == order::OrderKind::amend
                                                  ? amendment_parts(*server, order.charter)
                                                  : server->message(to_hex(order.hash));
  if (!parts || order::commit(parts->salt, parts->content) != order.commitment) return std::nullopt;
  static_cast<void>(save_disclosure(directory, *parts));
  return order::OpenedContent{parts->salt, parts->content};
}

Outcome<void> save_amendments(const authority::AuthorityClient& server, ByteView first,
                              const std::string& directory) {
  constexpr int amendments_max = 10'000;
  Digest charter = crypto::sha256(first);
  for (int i = 0; i < amendments_max; ++i) {
    const Outcome<governor::OrderParts> parts = amendment_parts(server, charter);
    if (!parts && parts.error().error.code == errc::authority_not_found) return {};
    if (!parts) return std::unexpected(parts.error());
    DAYMARK_CHECK(save_disclosure(directory, *parts));
    charter = crypto::sha256(parts->content);
  }
  return refuse(errc::authority_list_endless, server.url());
}

std::vector<Byte> newest_saved_charter(ByteView first, const std::string& directory) {
  std::vector<Byte> out(first.begin(), first.end());
  const Result<order::Charter> known = order::parse_charter(first);
  if (!known) return out;
  std::uint32_t revision = known->revision;
  std::error_code none;
  for (const auto& entry : std::filesystem::directory_iterator(directory, none)) {
    const auto name = from_hex_fixed<sizeof(Digest)>(entry.path().filename().string());
    const auto saved = name ? read_disclosure(directory, *name) : std::nullopt;
    if (!saved) continue;
    const Result<order::Charter> next = order::parse_charter(saved->content);
    if (!next || next->fleet != known->fleet || next->revision <= revision) continue;
    revision = next->revision;
    out = saved->content;
  }
  return out;
}

}  // namespace daymark::client
