// daymark order draft|batch|propose|leaves|sign|submit|apply|show|appeal: from a draft to the log.
#include <filesystem>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/forecast_text.h"
#include "common/geofence_guard.h"
#include "common/home.h"
#include "common/order_summary.h"
#include "common/phrases.h"
#include "common/signers.h"
#include "order/apply.h"
#include "order/drafting.h"
#include "order/leaf_printer.h"
#include "order/order_files.h"
#include "order/propose.h"
#include "order/submitted.h"
#include <fmt/format.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/order_lookup.h"
#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/protocol/leaf_list.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/check_order.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/errors.h"
#include "daymark/order/leaf.h"
#include "daymark/order/order_file.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::cli {

namespace {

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

struct BatchOptions {
  AuthorityAccess authority;
  std::string terms;
  std::string out;
};

Outcome<Exit> draft_batch(const AuthorityAccess& access, const std::string& terms,
                          const std::string& out, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(access));
  DAYMARK_TRY(const authority::DraftedBatch drafted, client.draft_batch(terms));
  DAYMARK_CHECK(write_draft(out, drafted.order_file, &client, session));
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter), "charter"));
  LeafPrinter printer(out, client, parsed, session);
  DAYMARK_CHECK(client::visit_leaves(client, drafted.content,
                                     [&](const order::Leaf& leaf) { return printer.print(leaf); }));
  printer.finish(fmt::format(
      "{}: review every leaf (one licence or denial per GPU), then sign with `daymark order sign`",
      out));
  return Exit::success;
}

Outcome<Exit> batch(const BatchOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string terms, read_text(options.terms, 1UL << 20));
  return draft_batch(options.authority, terms, options.out, session);
}

/// Builds licence terms from the options. Other terms are unrestricted.
Outcome<std::string> plain_terms(const DraftOptions& options) {
  if (options.lasting.empty()) {
    return refuse(
        errc::usage_wrong, "--for",
        "Specify how long the licences last, for example --for 30d, or give a terms file.");
  }
  DAYMARK_TRY(const Millis validity, duration_argument("--for", options.lasting));
  const nlohmann::json terms{{"validity_s", validity.value / 1000},
                             {"allowance_teraops", options.allowance},
                             {"cluster_max", options.cluster}};
  return print_json(terms);
}

Outcome<std::string> licence_terms(const DraftOptions& options) {
  return options.terms.empty() ? plain_terms(options) : read_text(options.terms, 1UL << 20);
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

struct SignOptions {
  std::string file;
  std::vector<std::string> keys;
  std::string charter;
  AuthorityAccess authority;
  bool without_leaves = false;
};

Outcome<Exit> leaves(const SignOptions& options, const Session& session) {
  DAYMARK_TRY(const order::OrderFile file, read_order(options.file));
  DAYMARK_TRY(const order::Order batch, about(order::parse_order(file.payload), "order"));
  if (batch.kind != order::OrderKind::license) return refuse(errc::order_kind, options.file);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter), "charter"));
  LeafPrinter printer(options.file, client, parsed, session);
  DAYMARK_CHECK(client::check_leaves(client, batch,
                                     [&](const order::Leaf& leaf) { return printer.print(leaf); }));
  printer.finish(
      fmt::format("{}: {} leaves, one for each GPU in custody", options.file, batch.count));
  return Exit::success;
}

/// Says which file an error is about.
Outcome<OrderSummary> summarise_file(const order::OrderFile& file, const order::Charter& charter,
                                     const std::string& path, const Session& session) {
  Outcome<OrderSummary> out =
      summarise_order(file, charter, session.clock()->now(), session.language());
  if (!out) out.error().subject = path;
  return out;
}

/// Returns the lines that add_review has for the signer. Only a licence batch needs the authority;
/// anything else can be signed offline.
Outcome<OrderSummary> review_for_signing(const order::OrderFile& file,
                                         const order::Charter& charter, const SignOptions& options,
                                         crypto::Signer& key, const Session& session) {
  OrderSummary out{nlohmann::ordered_json::object(), {}};
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), options.file));
  const bool is_batch = parsed.kind == order::OrderKind::license && !options.without_leaves;
  if (!is_batch && !options.charter.empty()) {
    add_consequences(out, no_authority(session.language()), file, session.language());
    return out;
  }
  DAYMARK_TRY(authority::AuthorityClient server, client_of(options.authority));
  if (server.access().bearer.empty()) {
    DAYMARK_TRY(server, client::log_in(server, charter, key, session.clock()->now()));
  }
  if (is_batch || parsed.kind != order::OrderKind::license) {
    DAYMARK_CHECK(add_review(out, file, charter, server, session.language()));
  }
  return out;
}

Outcome<Exit> sign(const SignOptions& options, const Session& session) {
  DAYMARK_TRY(order::OrderFile file, read_order(options.file));
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_CHECK(order::check_order(file, charter, session.clock()->now()));
  Signers signers;
  DAYMARK_TRY(const auto keys, signers.open_all(options.keys));
  OrderSummary review;
  const auto show = [&](const order::OrderFile& shown) -> Outcome<void> {
    DAYMARK_TRY(review, review_for_signing(shown, charter, options, *keys.front(), session));
    DAYMARK_TRY(const OrderSummary summary, summarise_file(shown, charter, options.file, session));
    session.show(summary.text + review.text);
    return session.confirm(common_phrase::sign_question.format(session.language()));
  };
  std::vector<crypto::Signer*> pointers(keys.size());
  std::ranges::transform(keys, pointers.begin(), [](const auto& key) { return key.get(); });
  DAYMARK_CHECK(order::sign_after_review(file, charter, pointers, show));
  DAYMARK_CHECK(write_file(options.file, order::print_order_file(file)));
  DAYMARK_TRY(OrderSummary summary, summarise_file(file, charter, options.file, session));
  summary.json.update(review.json);
  DAYMARK_TRY(const auto signed_by, about(order::verify_signatures(file, charter), options.file));
  session.print(
      {{"file", options.file}, {"signatures", file.signatures.size()}, {"order", summary.json}},
      fmt::format("Now signed by {}\n{}: {} signature{}", order::names_of(charter, signed_by),
                  options.file, file.signatures.size(), file.signatures.size() == 1 ? "" : "s"));
  return Exit::success;
}

/// The timing of a suspension that was logged. Errors: errc::order_kind for any other order.
Outcome<order::Timing> logged_suspension(ByteView file, const nlohmann::json& answer,
                                         const authority::AuthorityClient& server) {
  DAYMARK_TRY(const auto parsed, authority::parse_file(file));
  if (parsed->order.kind != order::OrderKind::suspend) return refuse(errc::order_kind, "order");
  DAYMARK_TRY(const std::string text, about(required_text_field(answer, "logged_at"), "answer"));
  DAYMARK_TRY(const UnixMillis logged_at, about(from_rfc3339(text), "answer"));
  DAYMARK_TRY(const std::string encoded,
              server.get("/charter?hash=" + to_hex(parsed->order.charter)));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(bytes_of(encoded)), "charter"));
  return order::timing_of(parsed->order, charter, logged_at);
}

std::string acceptance_text(const nlohmann::json& answer) {
  const auto member = [&](const char* name) {
    const auto value = answer.value(name, nlohmann::json());
    return value.is_string() ? value.get<std::string>() : print_json(value);
  };
  std::string out = answer.value("logged_at", nlohmann::json()).is_string()
                        ? fmt::format("logged as entry {} at {}; takes effect at {}",
                                      member("index"), member("logged_at"), member("binds_at"))
                        : "accepted; it takes effect on the quorum's signatures alone and will be "
                          "logged when the log is available again";
  if (!answer.value("follows", true)) {
    out +=
        "\nChips with a first-edition firmware image will not accept this order. If the fleet has "
        "any, draft the order again.";
  }
  return out;
}

Outcome<Exit> submit(const std::string& path, const AuthorityAccess& access, bool ends_fence,
                     const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(path, order::order_file_size_max));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(access));
  if (const auto file = order::parse_order_file(bytes)) {
    // The authority's answer is printed unchanged, so ended geofences are only logged.
    nlohmann::ordered_json ended;
    DAYMARK_CHECK(guard_order_geofences(client, *file, {.ends = ends_fence}, ended, session));
  }
  DAYMARK_TRY(const std::string answer, client.submit(bytes));
  DAYMARK_TRY(const nlohmann::json document, about(parse_json(answer), client.url()));
  if (!document.is_object()) return refuse(errc::json_malformed, client.url());
  const Outcome<order::Timing> timing = logged_suspension(bytes, document, client);
  if (!timing) {
    session.print_text(answer, acceptance_text(document));
    return Exit::success;
  }
  nlohmann::ordered_json out = document;
  out["timing"] = order_timing_json(*timing);
  session.print(out, acceptance_text(document) + "\n" +
                         order::describe_shortening(*timing, session.language()));
  return Exit::success;
}

Outcome<Exit> show_order(const SignOptions& options, const Session& session) {
  std::error_code none;
  const bool is_file = options.file.size() != 64 && std::filesystem::exists(options.file, none);
  if (client::is_hash_prefix(options.file) && !is_file)
    return show_timeline(options.file, options.authority, session);
  DAYMARK_TRY(const order::OrderFile file, read_order(options.file));
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(OrderSummary summary, summarise_file(file, charter, options.file, session));
  if (options.charter.empty()) {
    // The charter is public, but the leaves of a batch are not, so this part may be missing.
    DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
    const Outcome<void> reviewed = add_review(summary, file, charter, server, session.language());
    if (!reviewed) session.log(describe(reviewed.error(), session.language()));
  } else {
    add_consequences(summary, no_authority(session.language()), file, session.language());
  }
  session.print(summary.json, summary.text);
  return Exit::success;
}

void add_firmware_options(CLI::App& command, DraftOptions& options) {
  command.add_option("--image", options.image, "Image file to approve (firmware orders)");
  command.add_option("--digest", options.digest,
                     "SHA-256 of the image, instead of --image (firmware orders)");
  command.add_option("--version", options.version,
                     "Version number, which must increase with every image (firmware orders)");
  command.add_option("--commit", options.commit,
                     "Source commit that the image was built from (firmware orders)");
  command.add_option(
      "--attestation", options.attestations,
      "Build attestation from `daymark gpu firmware attest`. Give two, from different "
      "parties (firmware orders)");
}

/// Adds --out and its alternative, and runs the command.
void add_draft_destination(CLI::App& command, const std::shared_ptr<DraftOptions>& options,
                           Session& session) {
  CLI::Option* out =
      command.add_option("--out", options->out, "Order file to write (required without --propose)");
  CLI::Option* propose =
      command
          .add_flag(
              "--propose", options->propose,
              "Post the order for the parties to sign with `daymark inbox`, or submit it if the "
              "keys are a quorum. A proposed suspension starts one notice period after --expires")
          ->excludes(out);
  command
      .add_option("--key", options->keys,
                  std::string("Sign the proposal with this key (repeatable; default: the keys in "
                              "the local installation): ") +
                      signer_help)
      ->allow_extra_args(false)
      ->needs(propose);
  command
      .add_option("--charter", options->charter,
                  "File of the charter in force, to draft without the authority (resume orders)")
      ->excludes(propose, "--authority");
  command.callback([options, out, &session] {
    if (!options->propose && out->count() == 0) throw CLI::RequiredError("--out");
    session.run([&] { return draft(*options, session); });
  });
}

void add_charter_source(CLI::App& command, SignOptions& options) {
  CLI::Option* file = command.add_option("--charter", options.charter, "Charter file");
  CLI::Option* url =
      add_authority_options(command, options.authority,
                            "URL of the authority to fetch the charter from, instead of --charter");
  file->excludes(url);
  command.callback([file, url] {
    if (file->count() + url->count() == 0) throw CLI::RequiredError("--charter or --authority");
  });
}

}  // namespace

void define_order_draft(CLI::App& command, Session& session) {
  auto options = std::make_shared<DraftOptions>();
  command.add_option("kind", options->kind, "Kind of order")
      ->required()
      ->check(CLI::IsMember(
          {"suspend", "resume", "release", "policy", "firmware", "amend", "transfer", "license"}));
  command.add_option("terms", options->terms,
                     "JSON file of licence terms, instead of --for (license orders; see "
                     "docs/reference/settings.md)");
  add_authority_options(command, options->authority,
                        "URL of the authority, which provides the charter and sequence numbers "
                        "(default: the local installation's)");
  command.add_option(
      "--gpu", options->chips,
      "GPUs that the order applies to, each by name, host/name, serial number or chip ID prefix "
      "(default: the whole fleet; required for release and transfer)");
  command.add_option("--reason", options->reason, "Reason, visible to all who may read it");
  CLI::Option* lasting = command.add_option("--for", options->lasting,
                                            "Duration of the suspension or licences, e.g. 12h");
  command
      .add_option("--cluster", options->cluster,
                  "Maximum number of GPUs that may work together (license orders)")
      ->capture_default_str();
  command
      .add_option("--allowance", options->allowance,
                  "Compute allowance per GPU, in units of 10^12 operations (license orders)")
      ->capture_default_str();
  command
      .add_option(
          "--confirms", options->confirms,
          "Hash of an appeal. The order confirms the suspension that was appealed (suspend orders)")
      ->excludes(lasting);
  command.add_flag("--denials", options->ends_denials,
                   "End denials instead of suspensions (resume orders)");
  command.add_option("--expires", options->expires,
                     "How long the order may take to reach the log, at most 14d (default: 2h; "
                     "with --propose 7d, or 1d for a suspension)");
  command.add_option(
      "--not-before", options->not_before,
      "Earliest time at which the order takes effect, for example 2027-01-31T12:00:00Z");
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
  add_draft_destination(command, options, session);
  command.footer(
      "Example: daymark order draft suspend --authority http://127.0.0.1:7100 --gpu 5c… "
      "--for 12h --reason 'export review' --out s.order");
}

void define_order_batch(CLI::App& command, Session& session) {
  auto options = std::make_shared<BatchOptions>();
  command
      .add_option("terms", options->terms,
                  "JSON file of licence terms (see docs/reference/http-api.md)")
      ->required();
  add_authority_options(command, options->authority);
  command.add_option("--out", options->out, "Order file to write")->required();
  command.footer("Example: daymark order batch terms.json --authority URL --out batch.order");
  session.on_run(command, [options, &session] { return batch(*options, session); });
}

void define_order_leaves(CLI::App& command, Session& session) {
  auto options = std::make_shared<SignOptions>();
  command.add_option("file", options->file, "Order file of the batch")->required();
  add_authority_options(command, options->authority);
  command.footer("Example: daymark order leaves batch.order --authority URL --credential s.cred");
  session.on_run(command, [options, &session] { return leaves(*options, session); });
}

void define_order_sign(CLI::App& command, Session& session) {
  auto options = std::make_shared<SignOptions>();
  command.add_option("file", options->file, "Order file")->required();
  command
      .add_option("--key", options->keys, std::string("Signing key (repeatable): ") + signer_help)
      ->required();
  add_charter_source(command, *options);
  command.add_flag("--without-leaves", options->without_leaves,
                   "Sign a licence batch without checking its licences and denials, because "
                   "someone else has reviewed them");
  session.add_yes_option(command);
  command.footer("Example: daymark order sign s.order --key owner.key --charter c.charter");
  command.final_callback(
      [options, &session] { session.run([&] { return sign(*options, session); }); });
}

void define_order_submit(CLI::App& command, Session& session) {
  auto path = std::make_shared<std::string>();
  auto access = std::make_shared<AuthorityAccess>();
  command.add_option("file", *path, "Order file")->required();
  auto ends_fence = std::make_shared<bool>();
  add_end_fence_option(command, *ends_fence);
  add_authority_options(command, *access);
  command.footer("Example: daymark order submit s.order --authority URL");
  session.on_run(command, [path, access, ends_fence, &session] {
    return submit(*path, *access, *ends_fence, session);
  });
}

void define_order_show(CLI::App& command, Session& session) {
  auto options = std::make_shared<SignOptions>();
  command.add_option("file", options->file, "Order file, or the hash of a submitted order")
      ->required();
  add_charter_source(command, *options);
  command.footer("Example: daymark order show s.order --charter fleet.charter");
  command.final_callback(
      [options, &session] { session.run([&] { return show_order(*options, session); }); });
}

}  // namespace daymark::cli
