// daymark charter new|show|check|export and daymark verify charter. A charter says who may do what
// to a fleet.
#include "charter/report.h"
#include "common/amending.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/proposing.h"
#include "verify/options.h"
#include "verify/phrases.h"
#include <fmt/format.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/phrase.h"
#include "daymark/crypto/random.h"
#include "daymark/order/charter/charter_file.h"
#include "daymark/order/charter/charter_text.h"
#include "daymark/order/charter/explain.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace export_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "charter/export_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace export_phrase

namespace {

Exit print_report(const CharterReport& report, const Session& session) {
  nlohmann::ordered_json document = report_json(report, session.language());
  const std::string warning = independence_warning(report.charter, document);
  session.print(document, warning + report_text(report, session.language()));
  return exit_of(!report.refused);
}

Outcome<Exit> make_charter(const std::string& spec, const std::string& out, bool owner_controlled,
                           const Session& session) {
  crypto::SystemRandom random;
  DAYMARK_TRY(const std::vector<Byte> encoded,
              order::compile_charter_file(spec, random, owner_controlled));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), spec));
  const UnixMillis now = session.clock()->now();
  CharterReport report(charter, now);
  report.check_as_new(nullptr);
  // An unfair charter is never written.
  if (report.refused) return print_report(report, session);
  // A charter that has already ended would govern none of the chips that enrol under it.
  if (charter.silence.sunset <= now) {
    return refuse(errc::charter_sunset, spec, to_rfc3339(charter.silence.sunset));
  }
  DAYMARK_TRY(const std::string kept, order::save_charter(out, encoded));
  nlohmann::ordered_json document = {
      {"charter", out}, {"fingerprint", to_hex(charter.hash)}, {"bytes", encoded.size()}};
  if (!kept.empty()) document["kept"] = kept;
  if (charter.trial) document["report"] = report_json(report, session.language());
  session.print(document, kept_text(out, kept) + findings_text(report, session.language()) +
                              fmt::format("{}: {} bytes, fingerprint {}", out, encoded.size(),
                                          to_hex(charter.hash)));
  return Exit::success;
}

Outcome<Exit> show_charter(const std::string& file, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(file, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), file));
  session.print_text(order::charter_to_json(charter),
                     fmt::format("fingerprint {}\n{}", to_hex(charter.hash),
                                 order::explain_charter(charter, session.language())));
  return Exit::success;
}

Outcome<Exit> check_charter(const std::string& file, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(file, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), file));
  return print_report(CharterReport(charter, session.clock()->now()), session);
}

Outcome<Exit> verify_charter_file(const std::string& file, const std::string& trust,
                                  const Session& session) {
  using enum bundle::BundleResult;
  DAYMARK_TRY(const std::optional<Digest> trusted, trust_argument(trust));
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(file, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), file));
  const CharterReport report(charter, session.clock()->now());
  auto result = trusted ? verified : consistent;
  Phrase reason = trusted ? verify_phrase::charter_trusted : verify_phrase::charter_unconfirmed;
  if (const bool is_other = trusted && *trusted != charter.hash; is_other || report.refused) {
    result = refused;
    reason = is_other ? verify_phrase::charter_other : verify_phrase::charter_unfair;
  }
  const Language language = session.language();
  const std::string fingerprint = to_hex(charter.hash);
  session.print({{"verdict", name_of(result)},
                 {"fingerprint", fingerprint},
                 {"report", report_json(report, language)}},
                findings_text(report, language) + reason.format(language, fingerprint));
  return exit_of_result(result);
}

struct CharterExportOptions {
  std::string out;
  std::string from;
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

Outcome<std::vector<Byte>> charter_to_prove_from(const CharterExportOptions& options) {
  if (!options.from.empty()) return read_file(options.from, order::charter_size_max);
  DAYMARK_TRY(const auto home, home_context());
  if (home) return read_file(home->charter, order::charter_size_max);
  return refuse(errc::usage_wrong, "--charter",
                "Specify an earlier charter of this fleet that you trust. There is no installation "
                "in " +
                    home_folder());
}

/// Says whose keys these are according to the verified charter. Returns the text to print.
Outcome<std::string> name_key_holders(const order::Charter& charter, const client::Signing& signing,
                                      nlohmann::ordered_json& document) {
  std::string text;
  for (const auto& key : signing.keys) {
    const auto id = crypto::key_id(key->public_key());
    const auto index = charter.party_of(id);
    if (!index) {
      return refuse(errc::order_signer_unknown, "--key",
                    "The verified charter does not list this key.");
    }
    const order::Party& party = charter.parties.at(*index);
    const bool is_spare = party.key != key->public_key();
    document["keys"].push_back(
        {{"id", to_hex(id.bytes)}, {"party", party.name}, {"spare", is_spare}});
    text += fmt::format("Your key {} is the {}'s {}key.\n", to_hex(id.bytes), party.name,
                        is_spare ? "spare " : "");
  }
  return text;
}

Outcome<Exit> export_charter(const CharterExportOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> trusted, charter_to_prove_from(options));
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  DAYMARK_TRY(const client::CharterHistory history,
              client::fetch_charter_history(party->client(), trusted, session.clock()->now()));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(history.in_force), "charter"));
  const std::string origin = to_hex(crypto::sha256(trusted));
  nlohmann::ordered_json document{{"charter", options.out},
                                  {"revision", charter.revision},
                                  {"fingerprint", to_hex(charter.hash)},
                                  {"trial", charter.trial},
                                  {"proved_from", origin},
                                  {"next_binds_at", nullptr}};
  DAYMARK_TRY(const std::string holders,
              options.keys.empty() && saved_key().empty()
                  ? Outcome<std::string>()
                  : name_key_holders(charter, party->signing(), document));
  DAYMARK_TRY(const std::string kept, order::save_charter(options.out, history.in_force));
  if (!kept.empty()) document["kept"] = kept;
  std::string text =
      kept_text(options.out, kept) +
      export_phrase::exported.format(session.language(), options.out, charter.revision,
                                     to_hex(charter.hash), origin) +
      holders;
  if (history.pending) {
    const std::string binds = to_rfc3339(history.pending->binds_at);
    document["next_binds_at"] = binds;
    text += export_phrase::export_again.format(session.language(), binds);
  }
  session.print(document, text);
  return Exit::success;
}

}  // namespace

void define_charter_new(CLI::App& command, Session& session) {
  auto spec = std::make_shared<std::string>();
  auto out = std::make_shared<std::string>("fleet.charter");
  add_required(command, "spec", *spec,
               "JSON description of the charter (see docs/spec/charter.md)");
  add_with_default(command, "--out", *out,
                   "Charter file to write. An existing file is kept as a numbered copy");
  auto owner_controlled = std::make_shared<bool>();
  add_profile_option(command, *owner_controlled);
  command.footer("Example: daymark charter new fleet.json --out fleet.charter");
  session.on_run(command, [spec, out, owner_controlled, &session] {
    return make_charter(*spec, *out, *owner_controlled, session);
  });
}

void define_charter_show(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  add_required(command, "charter", *file, "Charter file");
  command.footer("Example: daymark charter show fleet.charter");
  session.on_run(command, [file, &session] { return show_charter(*file, session); });
}

void define_charter_check(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  add_required(command, "charter", *file, "Charter file");
  command.footer("Example: daymark charter check fleet.charter");
  session.on_run(command, [file, &session] { return check_charter(*file, session); });
}

void define_verify_charter(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  auto trust = std::make_shared<std::string>();
  add_required(command, "file", *file, "Charter file");
  add_trust_option(command, *trust);
  command.footer("Example: daymark verify fleet.charter --trust 3ba5…");
  session.on_run(command,
                 [file, trust, &session] { return verify_charter_file(*file, *trust, session); });
}

void define_charter_export(CLI::App& command, Session& session) {
  auto options = std::make_shared<CharterExportOptions>();
  add_required(command, "file", options->out,
               "Charter file to write. An existing file is kept as a numbered copy");
  command.add_option("--charter", options->from,
                     "An earlier charter that you trust (default: the local installation's)");
  add_key_option(command, options->keys,
                 "A party's key to log in with, on a machine that has no credential")
      ->allow_extra_args(false);
  add_authority_options(command, options->authority);
  command.footer("Example: daymark charter export fleet.charter");
  session.on_run(command, [options, &session] { return export_charter(*options, session); });
}

}  // namespace daymark::cli
