// daymark evidence log-proof: fetches an order's log entry and its inclusion proof.
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"

namespace daymark::cli {

namespace {

struct ProofOptions {
  std::string order;
  AuthorityAccess authority;
  std::string out;
};

Outcome<Exit> proof(const ProofOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const governor::OrderParts message, client.message(options.order));
  DAYMARK_CHECK(write_text(options.out + ".tlog-proof", message.proof));
  DAYMARK_CHECK(write_file(options.out + ".entry", message.envelope));
  session.print({{"proof", options.out + ".tlog-proof"}, {"entry", options.out + ".entry"}},
                fmt::format("{0}.tlog-proof and {0}.entry written", options.out));
  return Exit::success;
}

}  // namespace

void define_evidence_log_proof(CLI::App& command, Session& session) {
  auto wanted = std::make_shared<ProofOptions>();
  add_required(command, "order", wanted->order, "Hash of the order");
  add_authority_options(command, wanted->authority);
  add_required(command, "--out", wanted->out,
               "Prefix of the files to write: PREFIX.entry and PREFIX.tlog-proof");
  command.footer("Example: daymark evidence log-proof 5c1f… --authority URL --out suspend");
  session.on_run(command, [wanted, &session] { return proof(*wanted, session); });
}

}  // namespace daymark::cli
