#include "daymark/node/collection_setting.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/cbor/errors.h"
#include "daymark/order/errors.h"

namespace daymark::node {

CollectionSetting::CollectionSetting(std::string file)
    : file_(std::move(file)),
      message_(read_file(file_, billing::collection_size_max).value_or(std::vector<Byte>{})),
      accepted_(billing::parse_collection(message_).value_or(billing::Collection{})) {}

Outcome<void> CollectionSetting::fetch(const authority::AuthorityClient& server, ByteView charter) {
  DAYMARK_TRY(const std::string body, server.get("/usage/collection"));
  const ByteView message = bytes_of(body);
  DAYMARK_TRY(const order::Charter held, about(order::parse_charter(charter), "charter"));
  if (const Result<void> verified = billing::verify_collection(message, held); !verified) {
    return refuse(
        verified.error().code, "usage collection",
        "the fleet's current owner has not signed it. Run `daymark usage collect` with that key");
  }
  DAYMARK_TRY(const billing::Collection next, billing::parse_collection(message));
  if (next.issued <= accepted_.issued) return {};
  DAYMARK_CHECK(write_file(file_, message));
  message_.assign(message.begin(), message.end());
  accepted_ = next;
  return {};
}

Outcome<void> CollectionSetting::offer(const authority::AuthorityClient& server) const {
  DAYMARK_CHECK(server.post("/usage/collection", message_, "application/cbor"));
  return {};
}

Outcome<void> CollectionSetting::follow(UnixMillis announced,
                                        const authority::AuthorityClient& server,
                                        governor::Client* governor) {
  const bool is_newer = announced > accepted_.issued;
  if (announced == accepted_.issued || (is_newer && governor == nullptr)) return {};
  std::pair<UnixMillis, std::vector<Byte>> attempt{announced, {}};
  if (is_newer) {
    DAYMARK_TRY(attempt.second, governor->charter());
  }
  if (refused_ == attempt) return refusal_;
  refusal_ = is_newer ? fetch(server, attempt.second) : offer(server);
  const Errc code = refusal_ ? Errc{} : refusal_.error().error.code;
  const bool is_final =
      code == errc::cose_signature || code == errc::order_charter ||
      (!is_newer && (code == errc::authority_refused || code == errc::authority_not_found));
  refused_.reset();
  if (is_final) refused_ = std::move(attempt);
  return refusal_;
}

}  // namespace daymark::node
