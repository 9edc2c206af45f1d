// daymark order draft|propose and daymark gpu suspend|resume: builds an order from the arguments,
// and writes it to a file or proposes it to the parties.
#include <functional>
#include <string>
#include <vector>

#include "common/amending.h"
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "common/proposing.h"
#include "common/signers.h"
#include "order/order_files.h"
#include <fmt/format.h>

#include "daymark/authority/client/drafting.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/random.h"
#include "daymark/order/check_order.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace {

struct DraftOptions {
  std::string kind;
  AuthorityAccess authority;
  std::string charter;  ///< A charter file, to draft without the authority.
  std::vector<std::string> chips;
  bool is_for_all = false;  ///< --all
  std::string reason;
  std::string lasting;
  std::string confirms;
  bool ends_denials = false;
  std::string expires;
  std::string not_before;
  std::string programs;
  std::string new_charter;
  std::string new_owner_key;
  std::string out;
  bool propose = false;
  bool ends_fence = false;
  std::vector<std::string> keys;  ///< The keys that sign a proposal.
  std::string until;
  std::string image;   ///< The governor's image file.
  std::string digest;  ///< Its SHA-256, instead of the file.
  std::uint64_t version = 0;
  std::string commit;
  std::vector<std::string> attestations;
  // For licences: a terms file, or the two limits below together with `lasting`.
  std::string terms;
  std::uint32_t cluster = 1;
  std::uint64_t allowance = 1'000'000'000'000'000;
};

using DraftOrder = std::function<Outcome<order::OrderFile>(const client::OrderRequest& request)>;

using order::OrderKind;

OrderKind order_kind_named(const std::string& name) {
  for (std::size_t i = 1; i <= order::order_kind_count; ++i) {
    const auto kind = static_cast<OrderKind>(i);
    if (order::name_of(kind) == name) return kind;
  }
  return OrderKind::suspend;
}

Outcome<client::OrderRequest> parse_common_options(const DraftOptions& options) {
  client::OrderRequest out;
  out.kind = order_kind_named(options.kind);
  out.reason = options.reason;
  out.ends_denials = options.ends_denials;
  for (const std::string& chip : options.chips) {
    DAYMARK_TRY(out.chips.emplace_back(), chip_argument(chip));
  }
  if (!options.confirms.empty()) {
    DAYMARK_TRY(out.appeal, hex_argument<32>("--confirms", options.confirms));
  }
  if (!options.expires.empty()) {
    DAYMARK_TRY(out.expires, duration_argument("--expires", options.expires));
  }
  if (!options.not_before.empty()) {
    DAYMARK_TRY(out.not_before, time_argument("--not-before", options.not_before));
  }
  if (!options.until.empty()) {
    DAYMARK_TRY(out.until, time_argument("--until", options.until));
  }
  if (out.kind == OrderKind::suspend && !options.lasting.empty()) {
    DAYMARK_TRY(out.duration, duration_argument("--for", options.lasting));
  }
  return out;
}

Outcome<Digest> image_digest(const DraftOptions& options) {
  if (options.image.empty() == options.digest.empty()) {
    return refuse(errc::usage_wrong, "--image",
                  "A firmware order needs exactly one of --image and --digest.");
  }
  if (options.image.empty()) return hex_argument<32>("--digest", options.digest);
  DAYMARK_TRY(const std::vector<Byte> image, read_file(options.image, std::size_t{1} << 20U));
  return crypto::sha256(image);
}

Outcome<client::FirmwareRelease> parse_firmware_options(const DraftOptions& options) {
  constexpr std::size_t attestation_size_max = 1024;
  if (options.attestations.size() != 2) {
    return refuse(errc::usage_wrong, "--build-attestation",
                  "A firmware order needs two attestations from different parties that built the "
                  "image. Create them with `daymark gpu firmware attest`.");
  }
  client::FirmwareRelease out{{}, options.version, options.commit, {}};
  DAYMARK_TRY(out.image, image_digest(options));
  DAYMARK_TRY(out.attestations[0], read_file(options.attestations[0], attestation_size_max));
  DAYMARK_TRY(out.attestations[1], read_file(options.attestations[1], attestation_size_max));
  return out;
}

/// Reads the files that the options name, and passes the request to `draft`.
Outcome<order::OrderFile> draft_from(const DraftOptions& options, const DraftOrder& draft) {
  DAYMARK_TRY(client::OrderRequest request, parse_common_options(options));
  // The request points into these.
  std::vector<Byte> programs;
  Signers signers;
  std::unique_ptr<crypto::Signer> new_owner;
  if (request.kind == OrderKind::policy) {
    DAYMARK_TRY(programs, read_file(options.programs, 65'536));
    DAYMARK_TRY(const order::ProgramList list,
                about(order::parse_programs(programs), options.programs));
    request.programs.assign(list.entries.begin(), list.entries.begin() + list.count);
  } else if (request.kind == OrderKind::firmware) {
    DAYMARK_TRY(request.firmware, parse_firmware_options(options));
  } else if (request.kind == OrderKind::amend) {
    DAYMARK_TRY(request.new_charter, read_file(options.new_charter, order::charter_size_max));
  } else if (request.kind == OrderKind::transfer && request.chips.size() == 1) {
    DAYMARK_TRY(request.new_charter, read_file(options.new_charter, 4096));
    DAYMARK_TRY(new_owner, signers.open(options.new_owner_key));
    request.new_owner = new_owner.get();
  }
  return draft(request);
}

/// Prints what the order does, signs it with the party's keys, and submits or proposes it. A person
/// at a terminal must confirm an order that was not built from the arguments.
Outcome<Exit> propose_order(const order::OrderFile& file, PartyConnection& party,
                            client::OrderSource source, bool ends_fence, const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  DAYMARK_CHECK(order::check_order(file, party.charter(), party.signing().now));
  DAYMARK_TRY(OrderSummary summary, summarise_order(file, party.charter(), std::nullopt, language));
  DAYMARK_CHECK(add_review(summary, file, party.charter(), party.client(), language));
  DAYMARK_CHECK(
      guard_order_geofences(party.client(), file, {.ends = ends_fence}, summary.json, session));
  party.show(parsed.hash, summary);
  if (source == client::OrderSource::elsewhere) DAYMARK_CHECK(party.confirm());
  DAYMARK_TRY(const client::ProposalResult result,
              client::sign_and_propose(party.client(), file, party.signing()));
  nlohmann::ordered_json out = proposal_json(result, party.client());
  out["order"] = summary.json;
  session.print(out, proposal_text(result, party.client(), language));
  return Exit::success;
}

struct ProposeOptions {
  std::string file;
  std::vector<std::string> keys;
  bool ends_fence = false;
  AuthorityAccess authority;
};

Outcome<Exit> propose_file(const ProposeOptions& options, const Session& session) {
  DAYMARK_TRY(const order::OrderFile file, read_order(options.file));
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  return propose_order(file, *party, client::OrderSource::elsewhere, options.ends_fence, session);
}

Outcome<Exit> draft_order(const DraftOptions& options, const Session& session) {
  std::optional<authority::AuthorityClient> server;
  if (options.charter.empty()) {
    DAYMARK_TRY(server, client_of(options.authority));
  }
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(encoded), server ? "charter" : options.charter));
  const UnixMillis now = session.clock()->now();
  crypto::SystemRandom random;
  DAYMARK_TRY(const order::OrderFile file, draft_from(options, [&](const auto& request) {
                return server ? client::draft_order(*server, request, now, random)
                              : client::draft_offline(charter, request, now, random);
              }));
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), options.out));
  auto ended = nlohmann::ordered_json::object();
  if (server) {
    DAYMARK_CHECK(guard_order_geofences(
        *server, file, {.ends = options.ends_fence, .is_draft = true}, ended, session));
  }
  DAYMARK_CHECK(write_draft(options.out, order::print_order_file(file), server ? &*server : nullptr,
                            session));
  const order::Timing timing = order::timing_of(parsed, charter, parsed.issued);
  nlohmann::ordered_json out{
      {"order", to_hex(parsed.hash)}, {"file", options.out}, {"timing", order_timing_json(timing)}};
  out.update(ended);
  std::string text =
      fmt::format("{}: unsigned {} order {}{}\n", options.out, options.kind, to_hex(parsed.hash),
                  options.chips.empty() ? ", for the whole fleet" : "");
  if (timing.drafted_length.value != 0) text += order::describe_timing(timing, session.language());
  if (parsed.kind == order::OrderKind::amend) text += amendment_warning(file, out);
  session.print(out, text);
  return Exit::success;
}

/// Reads the terms file, or builds terms from the options, which leave everything else
/// unrestricted.
Outcome<std::string> licence_terms(const DraftOptions& options) {
  if (!options.terms.empty()) return read_text(options.terms, 1UL << 20);
  if (options.lasting.empty()) {
    return refuse(
        errc::usage_wrong, "--for",
        "Specify how long the licences last, for example --for 7d, or give a terms file.");
  }
  DAYMARK_TRY(const Millis validity, duration_argument("--for", options.lasting));
  const nlohmann::json terms{{"validity_s", validity.value / 1000},
                             {"allowance_teraops", options.allowance},
                             {"cluster_max", options.cluster}};
  return print_json(terms);
}

Outcome<Exit> draft_proposed(DraftOptions options, const Session& session) {
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  for (std::string& name : options.chips) {
    DAYMARK_TRY(const ChipId chip, resolve_chip(name, party->client()));
    name = to_hex(chip.view());
  }
  order::OrderFile file;
  if (options.kind == "license") {
    DAYMARK_TRY(const std::string terms, licence_terms(options));
    DAYMARK_TRY(const authority::DraftedBatch drafted, party->client().draft_batch(terms));
    DAYMARK_TRY(file, about(order::parse_order_file(drafted.order_file), "draft"));
    DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "draft"));
    if (parsed.kind != order::OrderKind::license) return refuse(errc::order_kind, "draft");
  } else {
    DAYMARK_TRY(file, draft_from(options, [&](const auto& request) {
                  return client::draft_proposal(party->client(), request, party->signing());
                }));
  }
  return propose_order(file, *party, client::OrderSource::arguments, options.ends_fence, session);
}

/// Licences are drafted by the authority, because it knows which GPUs requested one.
Outcome<Exit> draft(DraftOptions options, const Session& session) {
  if (options.kind != "license" && !options.terms.empty()) {
    return refuse(errc::usage_wrong, "terms",
                  "A terms file can only be used with `daymark order draft license`.");
  }
  if (options.propose) return draft_proposed(std::move(options), session);
  for (std::string& chip : options.chips) {
    DAYMARK_TRY(chip, chip_id_of(chip, options.authority));
  }
  if (options.kind != "license" || !options.charter.empty()) return draft_order(options, session);
  DAYMARK_TRY(const std::string terms, licence_terms(options));
  return draft_batch(options.authority, terms, options.out, session);
}

void add_firmware_options(CLI::App& command, DraftOptions& options) {
  command.add_option("--image", options.image, "Image file to approve (firmware orders)");
  command.add_option("--digest", options.digest,
                     "SHA-256 of the image, instead of --image (firmware orders)");
  command.add_option("--image-version", options.version,
                     "Version number, which must increase with every image (firmware orders)");
  command.add_option("--commit", options.commit,
                     "Source commit that the image was built from (firmware orders)");
  command.add_option(
      "--build-attestation", options.attestations,
      "Build attestation from `daymark gpu firmware attest`. Give two, from different "
      "parties (firmware orders)");
}

void add_common_order_options(CLI::App& command, DraftOptions& options) {
  add_authority_options(command, options.authority);
  command.add_option("--reason", options.reason, "Reason, visible to all who may read the order");
  command.add_option("--expires", options.expires,
                     "How long the order may take to reach the log, at most 14d (default: 2h for a "
                     "file, 7d for a proposal, and 1d for a proposed suspension)");
  command.add_option(
      "--not-before", options.not_before,
      "Earliest time at which the order takes effect, for example 2027-01-31T12:00:00Z");
}

/// `what` says what --for applies to.
void add_suspend_options(CLI::App& command, DraftOptions& options, const std::string& what) {
  command.add_option("--for", options.lasting, "Duration of " + what + ", such as 12h");
  command
      .add_option(
          "--confirms", options.confirms,
          "Hash of an appeal. The order confirms the suspension that was appealed (suspend orders)")
      ->excludes("--for");
}

/// Returns --charter.
CLI::Option* add_resume_options(CLI::App& command, DraftOptions& options) {
  command.add_flag("--denials", options.ends_denials,
                   "End denials instead of suspensions (resume orders)");
  return command
      .add_option("--charter", options.charter,
                  "File of the charter in force, to draft without the authority (resume orders)")
      ->excludes("--authority");
}

void add_licence_options(CLI::App& command, DraftOptions& options) {
  command.add_option("terms", options.terms,
                     "JSON file of licence terms, instead of --for (license orders; see "
                     "docs/reference/settings.md)");
  add_with_default(command, "--cluster", options.cluster,
                   "Maximum number of GPUs that may work together (license orders)");
  add_with_default(command, "--allowance", options.allowance,
                   "Compute allowance per GPU, in units of 10^12 operations (license orders)");
}

/// Adds the action and the options that `gpu suspend` and `gpu resume` share. Returns the options
/// that the action reads.
DraftOptions& add_gpu_order(CLI::App& command, const char* kind, Session& session) {
  auto options = std::make_shared<DraftOptions>();
  options->kind = kind;
  CLI::Option* gpus =
      command.add_option("gpus", options->chips, std::string("Each GPU's ") + chip_help);
  command.add_flag("--all", options->is_for_all, "Apply the order to the whole fleet")
      ->excludes(gpus);
  add_common_order_options(command, *options);
  CLI::Option* out = command.add_option(
      "--out", options->out, "Write the unsigned order to this file instead of proposing it");
  add_party_keys_option(command, options->keys)->allow_extra_args(false)->excludes(out);
  command.callback([options, out, &session] {
    // An order that names no GPU applies to the whole fleet.
    if (options->chips.empty() && !options->is_for_all)
      throw CLI::RequiredError("one of gpus, --all");
    options->propose = out->count() == 0;
    session.run([&] { return draft(*options, session); });
  });
  return *options;
}

}  // namespace

void define_order_draft(CLI::App& command, Session& session) {
  auto options = std::make_shared<DraftOptions>();
  add_required(command, "kind", options->kind,
               "Kind of order. A license order sets limits, such as the size of a cluster")
      ->check(CLI::IsMember(
          {"suspend", "resume", "release", "policy", "firmware", "amend", "transfer", "license"}));
  CLI::Option* out =
      command.add_option("--out", options->out, "Order file to write (required without --propose)");
  CLI::Option* propose =
      command
          .add_flag(
              "--propose", options->propose,
              "Post the order for the parties to sign with `daymark inbox`, or submit it if the "
              "keys are a quorum. A proposed suspension starts one notice period after --expires")
          ->excludes(out);
  add_party_keys_option(command, options->keys)->allow_extra_args(false)->needs(propose);
  command.add_option(
      "--gpu", options->chips,
      "GPUs that the order applies to, each by name, host/name, serial number or chip ID prefix "
      "(default: the whole fleet; required for release and transfer)");
  add_suspend_options(command, *options, "the licences or the suspension");
  add_licence_options(command, *options);
  add_common_order_options(command, *options);
  add_resume_options(command, *options)->excludes(propose);
  command.add_option("--programs", options->programs,
                     "List from `daymark gate approve` (policy orders)");
  command.add_option(
      "--until", options->until,
      "Time at which a policy ends, in RFC 3339 format (default: 90 days after it takes effect)");
  add_firmware_options(command, *options);
  command.add_option("--new-charter", options->new_charter, "New charter (amend, transfer)");
  command.add_option(
      "--new-owner-key", options->new_owner_key,
      "The new owner's signing key, which consents to the transfer (transfer orders)");
  add_end_fence_option(command, options->ends_fence);
  command.footer(
      "Example: daymark order draft license --for 7d --cluster 64 --propose\n"
      "This proposes that at most 64 GPUs may work together. The limit takes effect only after "
      "enough parties have signed it with `daymark inbox`.\n"
      "To stop GPUs for a time, use `daymark gpu suspend`.");
  command.callback([options, out, &session] {
    if (!options->propose && out->count() == 0) throw CLI::RequiredError("--out");
    session.run([&] { return draft(*options, session); });
  });
}

void define_gpu_suspend(CLI::App& command, Session& session) {
  add_suspend_options(command, add_gpu_order(command, "suspend", session), "the suspension");
  command.footer(
      "Example: daymark gpu suspend node7/gpu0 --for 12h --reason 'export review'\n"
      "The other parties sign with `daymark inbox`. If your keys are a quorum, the order is "
      "submitted. A proposed suspension starts one notice period after --expires.");
}

void define_gpu_resume(CLI::App& command, Session& session) {
  add_resume_options(command, add_gpu_order(command, "resume", session))->needs("--out");
  command.footer(
      "Example: daymark gpu resume node7/gpu0 --reason 'review complete'\n"
      "The other parties sign with `daymark inbox`. If your keys are a quorum, the order is "
      "submitted.");
}

void define_order_propose(CLI::App& command, Session& session) {
  auto options = std::make_shared<ProposeOptions>();
  add_required(command, "file", options->file, "Order file");
  add_party_keys_option(command, options->keys)->allow_extra_args(false);
  add_end_fence_option(command, options->ends_fence);
  session.add_yes_option(command);
  add_authority_options(command, options->authority);
  command.footer(
      "If the signatures already meet the quorum, the order is submitted.\n"
      "Example: daymark order propose s.order --key regulator.key --authority URL --tls-pin PIN");
  session.on_run(command, [options, &session] { return propose_file(*options, session); });
}

}  // namespace daymark::cli
