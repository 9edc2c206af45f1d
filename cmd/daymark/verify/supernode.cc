// daymark verify supernode: verifies the proof that `daymark simulate supernode` wrote.
#include "common/commands.h"
#include "common/options.h"
#include "verify/options.h"

#include "daymark/base/file.h"
#include "daymark/sim/supernode/proof_verifier.h"

namespace daymark::cli {

namespace {

Outcome<Exit> verify_supernode(const std::string& file, const std::string& trust,
                               const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file, supernode::proof_size_max));
  DAYMARK_TRY(const std::optional<Digest> fingerprint, trust_argument(trust));
  const supernode::ProofVerdict verdict = supernode::judge_proof(bytes, fingerprint);
  session.print_text(to_json(verdict, session.language()), to_text(verdict, session.language()));
  return exit_of_result(verdict.result);
}

}  // namespace

void define_verify_supernode(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  auto trust = std::make_shared<std::string>();
  add_required(command, "file", *file, "Proof file written by `daymark simulate supernode`");
  add_trust_option(command, *trust);
  command.footer("Example: daymark verify supernode supernode/supernode.proof --trust 3ba5…");
  session.on_run(command,
                 [file, trust, &session] { return verify_supernode(*file, *trust, session); });
}

}  // namespace daymark::cli
