// daymark evidence bundle and daymark verify bundle: one GPU's history, which a third party can
// verify offline.
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"
#include "common/options.h"
#include "verify/options.h"
#include <fmt/format.h>

#include "daymark/authority/client/bundle_collector.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/bundle/verify.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/locate/gpu/location_text.h"

namespace daymark::cli {

namespace {

struct MakeOptions {
  AuthorityAccess authority;
  std::string chip;
  std::string charter;
  std::string report;
  std::string chain;
  std::string out;
};

Outcome<client::BundleRequest> bundle_request(const MakeOptions& options) {
  client::BundleRequest out;
  DAYMARK_TRY(out.chip, resolve_chip(options.chip, options.authority));
  DAYMARK_TRY(out.charter, options.charter.empty() ? home_charter(options.authority)
                                                   : optional_charter(options.charter));
  if (options.report.empty()) return out;
  client::DeviceReport& device = out.device.emplace();
  DAYMARK_TRY(device.report, read_file(options.report, evidence::evidence_file_max));
  DAYMARK_TRY(device.chain, read_text(options.chain, evidence::evidence_file_max));
  return out;
}

struct PrintedVerdict {
  nlohmann::ordered_json json;
  std::string text;
};

/// The verdict, followed by the location that the bundle's beacon receipts show.
Outcome<PrintedVerdict> print_verdict(const bundle::BundleVerdict& verdict, ByteView bytes,
                                      const Session& session) {
  const Language language = session.language();
  PrintedVerdict out{printed_json(bundle::to_json(verdict, language)),
                     bundle::to_text(verdict, language)};
  out.json["location"] = nullptr;
  if (verdict.result == bundle::BundleResult::refused) return out;
  DAYMARK_TRY(locate::Observation seen, locate::observe_bundle(bytes));
  if (seen.measurements.empty()) return out;
  const geo::PlaceNames names = shipped_place_names();
  DAYMARK_TRY(const locate::Location location, locate::find_location(std::move(seen), {}, names));
  const locate::LocationPrinter printer{&names, language, session.clock()->now()};
  out.json["location"] = printer.json(location);
  // Everybody must get the same output from one bundle.
  out.json["location"].erase("age_s");
  out.json["location"].erase("doubts");
  out.text +=
      fmt::format("  L1 location: {}, as of {} (root on the host could forge this)\n",
                  in_language(location.sentence, language), to_rfc3339(location.observation.as_of));
  return out;
}

Outcome<Exit> make(const MakeOptions& options, const Session& session) {
  DAYMARK_TRY(const client::BundleRequest request, bundle_request(options));
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
  DAYMARK_TRY(const std::vector<Byte> bytes, client::collect_bundle(server, request));
  DAYMARK_CHECK(write_file(options.out, bytes));
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bytes, {});
  DAYMARK_TRY(const PrintedVerdict printed, print_verdict(verdict, bytes, session));
  session.print({{"bundle", options.out},
                 {"bytes", bytes.size()},
                 {"verdict", bundle::name_of(verdict.result)},
                 {"fingerprint", to_hex(verdict.charter)}},
                fmt::format("{}: {} bytes\n{}", options.out, bytes.size(), printed.text));
  return exit_of(verdict.result != bundle::BundleResult::refused);
}

Outcome<Exit> verify(const std::string& file, const std::string& trust, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file, bundle::bundle_size_max));
  DAYMARK_TRY(const std::optional<Digest> fingerprint, trust_argument(trust));
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bytes, fingerprint);
  DAYMARK_TRY(const PrintedVerdict printed, print_verdict(verdict, bytes, session));
  session.print(printed.json, printed.text);
  return exit_of_result(verdict.result);
}

}  // namespace

void define_evidence_bundle(CLI::App& command, Session& session) {
  auto options = std::make_shared<MakeOptions>();
  add_authority_options(command, options->authority);
  add_required(command, "--gpu", options->chip, std::string("The GPU's ") + chip_help);
  command.add_option("--charter", options->charter,
                     "The fleet's first charter file, if the authority does not serve it");
  CLI::Option* report =
      command.add_option("--gpu-report", options->report,
                         "Attestation report from the device, to include in the bundle");
  CLI::Option* chain =
      command.add_option("--chain", options->chain, "Certificate chain for --gpu-report (PEM)");
  report->needs(chain);
  add_required(command, "--out", options->out, "Bundle file to write");
  command.footer("Example: daymark evidence bundle --gpu gpu0 --out c.bundle");
  session.on_run(command, [options, &session] { return make(*options, session); });
}

void define_verify_bundle(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  auto trust = std::make_shared<std::string>();
  add_required(command, "file", *file, "Bundle");
  add_trust_option(command, *trust);
  command.footer("Example: daymark verify bundle gpu0.bundle --trust 3ba5…");
  session.on_run(command, [file, trust, &session] { return verify(*file, *trust, session); });
}

}  // namespace daymark::cli
