#include "charter/amending.h"

#include "order/drafting.h"
#include "common/temporary_directory.h"
#include "common/signers.h"

#include "daymark/base/file.h"
#include "daymark/base/json_internal.h"

namespace daymark::cli {

Outcome<std::string> submit_amendment(const AuthorityAccess& authority,
                                      const order::Charter& current, ByteView next, KeyNames keys,
                                      Clock& clock) {
  DAYMARK_TRY(const ScratchFolder scratch, ScratchFolder::make());
  DraftOptions draft;
  draft.kind = "amend";
  draft.authority = authority;
  draft.new_charter = scratch.path() + "/next.charter";
  DAYMARK_CHECK(write_file(draft.new_charter, next));
  DAYMARK_TRY(order::OrderFile file, draft_from(draft, clock));
  Signers signers;
  for (const std::string& name : keys) {
    DAYMARK_TRY(const auto signer, signers.open(name));
    DAYMARK_CHECK(order::sign_order(file, current, *signer));
  }
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(authority));
  DAYMARK_TRY(const std::string answer, client.submit(order::print_order_file(file)));
  DAYMARK_TRY(const auto said, about(internal::parse_json(answer), client.url()));
  return about(internal::text_member(said, "binds_at"), client.url());
}

}  // namespace daymark::cli
