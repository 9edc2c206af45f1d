// daymark verify usage, for the proof of a statement.
#include "usage/statement.h"

#include <filesystem>

#include "usage/phrases.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/order/errors.h"
#include "daymark/report/statement_page.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/billing/proof_verifier.h"

namespace daymark::cli {

namespace {

Exit print_refused_proof(const Failure& why, const std::string& text, const Session& session) {
  session.print({{"result", "refused"},
                 {"reason", error_json(why.error.code, session.language())},
                 {"entry", why.subject}},
                "refused: " + text);
  return Exit::negative;
}

Outcome<std::optional<Digest>> trusted_fingerprint(const std::string& text) {
  if (text.empty()) return std::nullopt;
  const Result<Digest> out = from_hex_fixed<sizeof(Digest)>(ascii_lower(trim(text)));
  if (out) return *out;
  return refuse(errc::usage_wrong, "--trust",
                "Expected the fleet's fingerprint, which has 64 hexadecimal digits.");
}

Exit print_checked_statement(const billing::Statement& statement, bool is_trusted,
                             const Session& session) {
  const Language language = session.language();
  if (session.json()) {
    nlohmann::ordered_json json{{"result", is_trusted ? "verified" : "consistent"}};
    json.update(printed_json(to_json(statement, language)));
    session.print(json, "");
  } else {
    const Phrase& trusted =
        statement.is_complete() ? usage_phrase::check_verified : usage_phrase::check_incomplete;
    session.print_text(
        "", to_text(statement, language) +
                (is_trusted ? trusted : usage_phrase::check_consistent).format(language));
  }
  return is_trusted && statement.is_complete() ? Exit::success : Exit::not_done;
}

}  // namespace

Outcome<Exit> check_statement(std::istream& input, const StatementCheck& options,
                              const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const std::optional<Digest> trusted, trusted_fingerprint(options.trust));
  DAYMARK_TRY(const std::optional<billing::PriceList> prices, optional_prices(options.prices));
  billing::StatementRequest request{{}, prices ? &*prices : nullptr};
  DAYMARK_TRY(request.tables.emplace_back(), statement_columns(options.by));
  const Outcome<billing::ProvenStatement> proven = verify_proof_items(input, std::move(request));
  if (!proven) {
    const Failure& why = proven.error();
    if (why.error.code == errc::price_list_wrong || why.error.code == errc::file_not_read)
      return std::unexpected(why);
    return print_refused_proof(
        why, usage_phrase::check_damaged.format(language, options.file, describe(why, language)),
        session);
  }
  const billing::Statement& statement = proven->statement();
  if (trusted && std::ranges::count(statement.charters, *trusted) == 0) {
    return print_refused_proof(
        {errc::order_charter, "--trust"},
        usage_phrase::check_other_fleet.format(language, to_hex(statement.charters.back())),
        session);
  }
  if (!options.csv.empty()) DAYMARK_CHECK(write_text(options.csv, to_csv(statement)));
  if (!options.html.empty()) {
    const std::string proof = std::filesystem::path(options.file).filename().string();
    DAYMARK_CHECK(
        write_text(options.html, report::render_statement_page(statement, proof, language)));
  }
  return print_checked_statement(statement, trusted.has_value(), session);
}

}  // namespace daymark::cli
