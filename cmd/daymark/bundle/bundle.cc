// daymark bundle make, daymark verify bundle|tpm: evidence that a third party can verify offline.
#include "audit/egress.h"
#include "bundle/collect.h"
#include "chip/attest.h"
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "pod/subcommands.h"
#include "seal/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/bundle/builder.h"
#include "daymark/bundle/verify.h"
#include "daymark/cbor/reader.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/order/errors.h"
#include "daymark/order/leaf_file.h"

namespace daymark::cli {

namespace {

struct MakeOptions {
  AuthorityAccess authority;
  std::string chip;
  std::string charter;
  std::string report;
  std::string chain;
  std::string out;
  std::vector<Byte> attestation;  ///< empty: the last that the authority has
};

/// Collects parts from an authority; nothing it says is trusted, the verifier checks all.
class Maker {
 public:
  Maker(const MakeOptions& options, authority::AuthorityClient client, bundle::Builder builder)
      : options_(options), client_(std::move(client)), builder_(std::move(builder)) {}

  static Outcome<std::vector<Byte>> make(const MakeOptions& options) {
    DAYMARK_TRY(authority::AuthorityClient client, client_of(options.authority));
    DAYMARK_TRY(std::vector<Byte> charter,
                options.charter.empty() ? client.charter()
                                        : read_file(options.charter, order::charter_size_max));
    DAYMARK_TRY(bundle::Builder builder, bundle::Builder::begin(std::move(charter)));
    Maker maker(options, std::move(client), std::move(builder));
    DAYMARK_CHECK(maker.collect());
    DAYMARK_TRY(const auto parts, std::move(maker.builder_).finish());
    return bundle::print_bundle(parts);
  }

 private:
  Outcome<void> collect() {
    DAYMARK_TRY(const ChipId chip, chip_argument(options_.chip));
    // First: what comes after it is not in the bundle.
    DAYMARK_TRY(const std::vector<Byte> attestation, attestation_of_chip());
    builder_.add_attestation(attestation);
    DAYMARK_TRY(auto receipts, list("/receipts"));
    DAYMARK_CHECK(add_orders(chip, receipts));
    DAYMARK_CHECK(add_charters());
    DAYMARK_CHECK(add_leaf(chip, attestation));
    for (std::vector<Byte>& receipt : receipts)
      builder_.add_receipt(std::move(receipt));
    DAYMARK_TRY(auto rangings, list("/ranging"));
    // An earlier release stored whatever a host sent.
    for (std::vector<Byte>& receipt : rangings) {
      const Outcome<void> added = builder_.add_verified_ranging(std::move(receipt), chip);
      if (!added) {
        write_log(LogLevel::warning, "bundle",
                  "omitted from the bundle: " + describe(added.error()));
      }
    }
    return add_device();
  }

  Outcome<std::vector<Byte>> attestation_of_chip() {
    if (!options_.attestation.empty()) return options_.attestation;
    const Outcome<std::string> answer = client_.get(chip_route() + "/attestation");
    if (answer) return copy(*answer);
    if (answer.error().error.code != errc::authority_not_found)
      return std::unexpected(answer.error());
    return refuse(
        errc::authority_not_found, client_.url(),
        "It has no attestation from this GPU. A new GPU sends its first one within a minute");
  }

  /// The feed has the orders with a position; of the others the chip's receipts tell.
  Outcome<void> add_orders(const ChipId& chip, const std::vector<std::vector<Byte>>& receipts) {
    DAYMARK_TRY(const auto orders, client_.feed(chip, 0, 0));
    for (const governor::OrderParts& order : orders)
      DAYMARK_CHECK(builder_.add_order(order));
    for (const std::vector<Byte>& receipt : receipts) {
      const auto order = bundle::receipted_order(receipt);
      if (!order || builder_.has_order(*order)) continue;
      DAYMARK_TRY(const governor::OrderParts message, client_.message(*order, chip));
      DAYMARK_CHECK(builder_.add_order(message));
    }
    return {};
  }

  /// The first charter stands in no order: the authority was started with it.
  Outcome<void> add_charters() {
    while (const std::optional<Digest> missing = builder_.missing_charter()) {
      DAYMARK_TRY(const std::string charter, client_.get("/charter?hash=" + to_hex(*missing)));
      // An older authority answers with the charter in force, whatever it is asked.
      if (crypto::sha256(bytes_of(charter)) != *missing) {
        return refuse(errc::order_charter, to_hex(*missing), "pass this charter with --charter");
      }
      DAYMARK_CHECK(builder_.add_charter(copy(charter)));
    }
    return {};
  }

  [[nodiscard]] std::string chip_route() const { return "/chips/" + options_.chip; }

  static std::vector<Byte> copy(std::string_view text) {
    const ByteView bytes = bytes_of(text);
    return {bytes.begin(), bytes.end()};
  }

  Outcome<void> add_leaf(const ChipId& chip, ByteView attestation) {
    DAYMARK_TRY(const std::uint64_t licence, bundle::attested_licence(attestation));
    if (licence == 0) return {};
    DAYMARK_TRY(const governor::LeafParts leaf, client_.leaf(chip, licence));
    DAYMARK_TRY(const order::SignedOrder batch,
                about(order::parse_signed_order(leaf.batch.envelope), "batch"));
    return builder_.add_leaf(leaf.batch, {leaf.leaf, leaf.index, {batch.order.count}, leaf.path});
  }

  Outcome<std::vector<std::vector<Byte>>> list(const char* route) {
    DAYMARK_TRY(const std::string body, client_.get(chip_route() + route));
    cbor::Reader reader(bytes_of(body));
    DAYMARK_TRY(const std::size_t count, about(reader.enter_array(body.size()), route));
    std::vector<std::vector<Byte>> out;
    for (std::size_t i = 0; i < count; ++i) {
      DAYMARK_TRY(const ByteView item, about(reader.read_bytes(1, 4096), route));
      out.emplace_back(item.begin(), item.end());
    }
    return out;
  }

  Outcome<void> add_device() {
    if (options_.report.empty()) return {};
    DAYMARK_TRY(const std::vector<Byte> report,
                read_file(options_.report, evidence::evidence_file_max));
    DAYMARK_TRY(const std::vector<Byte> chain,
                read_file(options_.chain, evidence::evidence_file_max));
    return builder_.add_device(report, std::string(text_of(chain)));
  }

  const MakeOptions& options_;
  authority::AuthorityClient client_;
  bundle::Builder builder_;
};

Outcome<Exit> make(const MakeOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, Maker::make(options));
  DAYMARK_CHECK(write_file(options.out, bytes));
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bytes, {});
  session.print({{"bundle", options.out},
                 {"bytes", bytes.size()},
                 {"verdict", bundle::name_of(verdict.result)},
                 {"fingerprint", to_hex(verdict.charter)}},
                fmt::format("{}: {} bytes\n{}", options.out, bytes.size(),
                            bundle::to_text(verdict, session.language())));
  return exit_of(verdict.result != bundle::BundleResult::refused);
}

Outcome<Exit> verify(const std::string& file, const std::string& trust, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file, bundle::bundle_size_max));
  std::optional<Digest> fingerprint;
  if (!trust.empty()) {
    DAYMARK_TRY(fingerprint, hex_argument<32>("--trust", trust));
  }
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bytes, fingerprint);
  session.print_text(bundle::to_json(verdict, session.language()),
                     bundle::to_text(verdict, session.language()));
  switch (verdict.result) {
    case bundle::BundleResult::verified: return Exit::success;
    case bundle::BundleResult::consistent: return Exit::not_done;
    case bundle::BundleResult::refused: break;
  }
  return Exit::negative;
}

/// Where nobody names an authority, its first charter lies in the installation.
Outcome<void> take_home_charter(MakeOptions& options) {
  DAYMARK_TRY(const auto home, home_context());
  const bool at_home = options.authority.url.empty() && options.charter.empty() && home;
  if (at_home) options.charter = home->charter;
  return {};
}

}  // namespace

Outcome<std::vector<Byte>> collect_bundle(const AuthorityAccess& authority, const ChipId& chip,
                                          std::vector<Byte> attestation) {
  MakeOptions options;
  options.authority = authority;
  options.chip = to_hex(chip.view());
  options.attestation = std::move(attestation);
  DAYMARK_CHECK(take_home_charter(options));
  return Maker::make(options);
}

void add_bundle(CLI::App& app, Session& session) {
  CLI::App* family =
      app.add_subcommand("bundle", "Create evidence bundles that third parties can verify offline");
  family->require_subcommand(1);
  auto options = std::make_shared<MakeOptions>();
  CLI::App* command =
      family->add_subcommand("make", "Collect the evidence of one GPU's history into a bundle");
  add_authority_options(*command, options->authority);
  command->add_option("--chip", options->chip, "The GPU's name, its chip ID, or a prefix of the ID")
      ->required();
  command->add_option("--charter", options->charter,
                      "The fleet's first charter file, if the authority does not serve it");
  CLI::Option* report = command->add_option(
      "--report", options->report, "Attestation report from the device, to include in the bundle");
  CLI::Option* chain =
      command->add_option("--chain", options->chain, "Certificate chain for --report (PEM)");
  report->needs(chain);
  command->add_option("--out", options->out, "Bundle file to write")->required();
  command->footer("Example: daymark bundle make --authority URL --chip 5c1f… --out c.bundle");
  session.on_run(*command, [options, &session]() -> Outcome<Exit> {
    DAYMARK_TRY(options->chip, chip_id_of(options->chip));
    DAYMARK_CHECK(take_home_charter(*options));
    return make(*options, session);
  });

  CLI::App* verification = app.add_subcommand("verify", "Verify evidence from others, offline");
  verification->require_subcommand(1);
  auto file = std::make_shared<std::string>();
  auto trust = std::make_shared<std::string>();
  CLI::App* check = verification->add_subcommand("bundle", "Verify a bundle of one GPU's history");
  check->add_option("file", *file, "Bundle")->required();
  check->add_option("--trust", *trust, "Fingerprint of the charter that you trust");
  check->footer("Example: daymark verify bundle chip.bundle --trust 3ba5…");
  session.on_run(*check, [file, trust, &session] { return verify(*file, *trust, session); });
  add_verify_tpm(*verification, session);
  add_verify_egress(*verification, session);
  add_verify_releases(*verification, session);
  add_verify_pods(*verification, session);
}

}  // namespace daymark::cli
