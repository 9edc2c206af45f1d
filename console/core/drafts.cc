// Drafts orders, and reads appeals that were signed elsewhere.
#include "platform.h"
#include "question.h"

#include "daymark/base/hex.h"
#include "daymark/order/appeal.h"
#include "daymark/order/draft.h"
#include "daymark/order/errors.h"

namespace daymark::console {

Outcome<Json> draft_order(Session& session, Question& question) {
  DAYMARK_TRY(const Digest named, question.digest());
  DAYMARK_TRY(const order::Charter* const charter, session.charter(named));
  DAYMARK_TRY(const std::string_view name, question.text());
  const auto kind = order::kind_named(name);
  if (!kind) return refuse(errc::order_kind, std::string(name));
  order::DraftRequest request;
  request.kind = *kind;
  DAYMARK_TRY(request.content, question.bytes());
  DAYMARK_TRY(request.times.issued, question.time());
  DAYMARK_TRY(request.times.expires, question.time());
  DAYMARK_TRY(request.times.not_before, question.time());
  DAYMARK_TRY(request.times.until, question.time());
  DAYMARK_TRY(request.fleet_head.seq, question.in.read_unsigned());
  DAYMARK_TRY(request.fleet_head.hash, question.digest());
  BrowserRandom random;
  DAYMARK_TRY(const order::OrderFile file, order::draft_order(request, *charter, random));
  return Json(to_hex(order::print_order_file(file)));
}

Outcome<Json> read_appeal_file(Session& session, Question& question) {
  DAYMARK_TRY(const Digest named, question.digest());
  DAYMARK_TRY(const order::Charter* const charter, session.charter(named));
  DAYMARK_TRY(const ByteView envelope, question.bytes());
  DAYMARK_TRY(const order::Appeal appeal, order::verify_appeal(envelope, *charter));
  return Json{{"order", to_hex(appeal.order)}, {"text", appeal.text}};
}

}  // namespace daymark::console
