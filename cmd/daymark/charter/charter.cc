// daymark charter new|show|check|amend: who may do what to a fleet.
#include "charter/report.h"
#include "common/amending.h"
#include "common/commands.h"
#include "common/profile_option.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/order/charter/charter_file.h"
#include "daymark/order/charter/charter_text.h"
#include "daymark/order/charter/explain.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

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

}  // namespace

void define_charter_new(CLI::App& command, Session& session) {
  auto spec = std::make_shared<std::string>();
  auto out = std::make_shared<std::string>("fleet.charter");
  command.add_option("spec", *spec, "JSON description of the charter (see docs/spec/charter.md)")
      ->required();
  command
      .add_option("--out", *out,
                  "Charter file to write. An existing file is kept as a numbered copy")
      ->capture_default_str();
  auto owner_controlled = std::make_shared<bool>();
  add_profile_option(command, *owner_controlled);
  command.footer("Example: daymark charter new fleet.json --out fleet.charter");
  session.on_run(command, [spec, out, owner_controlled, &session] {
    return make_charter(*spec, *out, *owner_controlled, session);
  });
}

}  // namespace daymark::cli
