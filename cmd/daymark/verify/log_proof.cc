// daymark verify log-proof: verifies an inclusion proof offline.
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/order/charter.h"
#include "daymark/tlog/proof.h"

namespace daymark::cli {

namespace {

struct VerifyOptions {
  std::string proof;
  std::string entry;
  std::string charter;
  bool mirrors = false;
};

Outcome<Exit> verify_proof(const VerifyOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string text, read_text(options.proof, tlog::proof_size_max));
  DAYMARK_TRY(const std::vector<Byte> entry, read_file(options.entry, 65'536));
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(options.charter, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), options.charter));
  DAYMARK_TRY(const tlog::Policy witnesses,
              about(tlog::Policy::parse(charter.log_policy), options.charter));
  DAYMARK_TRY(const tlog::Policy mirrors,
              about(tlog::Policy::parse(charter.mirror_policy), options.charter));
  const tlog::LogTrust trust{&witnesses, options.mirrors ? &mirrors : nullptr};
  const Result<tlog::Proof> parsed = tlog::parse_proof(text);
  const Result<tlog::LoggedEntry> logged =
      parsed ? tlog::verify_logged(entry, *parsed, trust) : fail(parsed.error());
  if (!logged) {
    const Errc code = logged.error().code;
    session.print({{"verdict", "refused"}, {"reason", error_json(code, session.language())}},
                  fmt::format("refused: {}", sentence(code, session.language())));
    return Exit::negative;
  }
  session.print({{"verdict", "logged"},
                 {"index", logged->index().value},
                 {"size", logged->head().size.value},
                 {"logged_at", to_rfc3339(logged->logged_at())}},
                fmt::format("entry {} of {} was public at {}", logged->index().value,
                            logged->head().size.value, to_rfc3339(logged->logged_at())));
  return Exit::success;
}

}  // namespace

void define_verify_log_proof(CLI::App& command, Session& session) {
  auto given = std::make_shared<VerifyOptions>();
  add_required(command, "--proof", given->proof, "Proof file (*.tlog-proof)");
  add_required(command, "--entry", given->entry, "Log entry file (*.entry)");
  add_required(command, "--charter", given->charter,
               "Charter file that lists the witnesses you trust");
  command.add_flag("--mirrors", given->mirrors, "Also require the mirrors' signatures");
  command.footer(
      "Example: daymark verify log-proof --proof s.tlog-proof --entry s.entry --charter c");
  session.on_run(command, [given, &session] { return verify_proof(*given, session); });
}

}  // namespace daymark::cli
