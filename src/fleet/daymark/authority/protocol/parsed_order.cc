#include "daymark/authority/protocol/parsed_order.h"

#include "daymark/cbor/cose.h"

namespace daymark::authority {

Outcome<std::unique_ptr<ParsedFile>> parse_file(ByteView bytes) {
  auto out = std::make_unique<ParsedFile>();
  DAYMARK_TRY(out->file, about(order::parse_order_file(bytes), "order file"));
  DAYMARK_TRY(out->order, about(order::parse_order(out->file.payload), "order file"));
  return out;
}

Outcome<std::unique_ptr<ParsedFile>> reopen(const governor::OrderParts& logged) {
  DAYMARK_TRY(const cbor::Sign envelope, about(cbor::parse_sign(logged.envelope), "order"));
  order::OrderFile file;
  file.payload.assign(envelope.payload.begin(), envelope.payload.end());
  for (const cbor::SignerEntry& signer : envelope.signer_list())
    file.signatures.push_back({signer.key, signer.signature});
  file.salt = logged.salt;
  file.content = logged.content;
  return parse_file(order::print_order_file(file));
}

}  // namespace daymark::authority
