// daymark order sign|submit|show|appeal: takes a drafted order to the log, explains it, and appeals
// against it.

#include "common/amending.h"
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "common/phrases.h"
#include "common/signers.h"
#include "order/order_files.h"
#include <fmt/format.h>

#include "daymark/authority/client/order_lookup.h"
#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/order/appeal.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/check_order.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/errors.h"
#include "daymark/order/order_file.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::cli {

namespace {

/// A whole hash needs no authority, so that an appeal can be signed offline.
Outcome<Digest> order_hash_of(const std::string& text, const AuthorityAccess& access) {
  if (text.size() == 64 || !client::is_hash_prefix(text)) return hex_argument<32>("ORDER", text);
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(access));
  return client::find_order(server, text);
}

/// The history of a submitted order, one line per event.
std::string timeline_text(const nlohmann::json& order, const authority::AuthorityClient& server) {
  std::string out = fmt::format("{} order {}\n", order.value("kind", ""), order.value("hash", ""));
  const client::SubmittedOrder stated = client::parse_submitted_order(order);
  if (stated.confirmed_order) {
    out += fmt::format("rejects the appeal against the suspension {}\n",
                       to_hex(*stated.confirmed_order));
  }
  if (order.contains("reason")) out += fmt::format("reason: {}\n", order.value("reason", ""));
  if (!stated.chips.empty() || stated.is_suspension)
    out += fmt::format("GPUs: {}\n", client::targets_text(&server, stated.chips));
  for (const auto& one : order.value("changes", nlohmann::json::array())) {
    out +=
        changes_text({{one.value("member", ""), one.value("before", ""), one.value("after", "")}});
  }
  for (const auto& event : order.value("life", nlohmann::json::array())) {
    const bool dated = event.contains("at") && event["at"].is_string();
    const std::string detail = event.value("detail", "");
    out += fmt::format("{:20}  {:{}}{}\n", dated ? event["at"].get<std::string>() : "",
                       event.value("event", ""), detail.empty() ? 0 : 11, detail);
  }
  return out;
}

struct AppealOptions {
  std::string order;
  AuthorityAccess authority;
  std::string key;
  std::string text;
  std::string charter;
  std::string out;
};

Outcome<Exit> appeal(const AppealOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  Signers signers;
  const std::string key_name = options.key.empty() ? saved_key() : options.key;
  if (key_name.empty()) {
    return refuse(errc::usage_wrong, "--key",
                  "Specify the owner's key, or run `daymark login` with it.");
  }
  DAYMARK_TRY(const auto key, signers.open(key_name));
  order::AppealSource source{charter.fleet, {}, session.clock()->now(), options.text};
  DAYMARK_TRY(source.order, order_hash_of(options.order, options.authority));
  DAYMARK_TRY(const std::vector<Byte> entry, order::make_appeal(source, *key));
  DAYMARK_CHECK(about(order::read_appeal_entry(entry), "--text"));
  if (!charter.party_of(crypto::key_id(key->public_key())))
    return std::unexpected(unknown_key(key_name, charter, session.language()));
  if (!options.out.empty()) {
    DAYMARK_CHECK(about(order::verify_appeal(entry, charter), "--key"));
    DAYMARK_CHECK(write_file(options.out, entry));
    session.print({{"file", options.out}}, options.out + ": signed, but not submitted yet");
    return Exit::success;
  }
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  Outcome<std::string> submitted = client.submit_appeal(entry);
  if (!submitted && submitted.error().error.code == errc::authority_not_found) {
    return refuse(errc::authority_not_found, options.order,
                  "no submitted suspension has this hash; a proposal must pass before you can "
                  "appeal, and to contest a denial, run `daymark gpu restore GPU`");
  }
  DAYMARK_TRY(const std::string answer, std::move(submitted));
  DAYMARK_TRY(const nlohmann::json said, about(parse_json(answer), "authority"));
  const auto stated = client::fetch_submitted_order(client, source.order);
  const UnixMillis logged = from_rfc3339(said.value("logged_at", "")).value_or(UnixMillis{});
  const bool is_over = stated && stated->is_suspension && stated->end != stated->appeal_end &&
                       (!stated->takes_effect || stated->latest_end <= logged);
  const std::string effect =
      is_over
          ? "this suspension has already ended or been replaced; to see what applies now, run "
            "`daymark gpu why GPU`"
          : "unless the suspension is confirmed, it ends no later than " + said.value("term", "");
  session.print_text(answer, fmt::format("appeal {}: {}", said.value("hash", ""), effect));
  return Exit::success;
}

/// Prints what the order does, and its history. `order` is its hash or the first digits of that.
Outcome<Exit> show_timeline(const std::string& order, const AuthorityAccess& access,
                            const Session& session) {
  DAYMARK_TRY(const Digest hash, order_hash_of(order, access));
  const std::string path = "/orders/" + to_hex(hash);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(access));
  Outcome<std::string> answer = client.get(path);
  if (!answer && answer.error().error.code == errc::authority_not_found) {
    return refuse(errc::authority_not_found, order,
                  "no submitted order has this hash; for proposals, run `daymark inbox`");
  }
  DAYMARK_TRY(const std::string body, std::move(answer));
  DAYMARK_TRY(const nlohmann::json view, about(parse_json(body), client.url() + path));
  session.print_text(body, view.is_object() ? timeline_text(view, client) : body);
  return Exit::success;
}

struct SignOptions {
  std::string file;
  std::vector<std::string> keys;
  std::string charter;
  AuthorityAccess authority;
  bool without_leaves = false;
};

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
  DAYMARK_TRY(const order::OrderFile file, about(order::parse_order_file(bytes), path));
  // The authority's answer is printed unchanged, so ended geofences are only logged.
  nlohmann::ordered_json ended;
  DAYMARK_CHECK(guard_order_geofences(client, file, {.ends = ends_fence}, ended, session));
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
  const bool is_file = options.file.size() != 64 && path_exists(options.file);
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

}  // namespace

void define_order_appeal(CLI::App& command, Session& session) {
  auto options = std::make_shared<AppealOptions>();
  add_required(command, "order", options->order,
               "Hash of the suspension order, or its first digits");
  add_authority_options(command, options->authority);
  add_key_option(command, options->key,
                 "The owner's signing key (default: that of `daymark login`)");
  add_required(command, "--text", options->text, "Text of the appeal, which is public");
  command.add_option("--charter", options->charter,
                     "Charter file (default: fetch the charter from the authority)");
  command.add_option("--out", options->out,
                     "Write the appeal to this file instead of submitting it. You can submit the "
                     "file in the console");
  command.footer(
      "Example: daymark order appeal 4f… --authority URL --key owner.key --text 'the finding names "
      "another GPU'");
  session.on_run(command, [options, &session] { return appeal(*options, session); });
}

void define_order_sign(CLI::App& command, Session& session) {
  auto options = std::make_shared<SignOptions>();
  add_required(command, "file", options->file, "Order file");
  add_key_option(command, options->keys, "Signing key (repeatable)")->required();
  add_charter_source(command, options->charter, options->authority);
  command.add_flag("--without-leaves", options->without_leaves,
                   "Sign a licence batch without checking its licences and denials, because "
                   "someone else has reviewed them");
  session.add_yes_option(command);
  command.footer("Example: daymark order sign s.order --key owner.key --charter c.charter");
  session.on_run(command, [options, &session] { return sign(*options, session); });
}

void define_order_submit(CLI::App& command, Session& session) {
  auto path = std::make_shared<std::string>();
  auto access = std::make_shared<AuthorityAccess>();
  add_required(command, "file", *path, "Order file");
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
  add_required(command, "file", options->file, "Order file, or the hash of a submitted order");
  add_charter_source(command, options->charter, options->authority);
  command.footer("Example: daymark order show s.order --charter fleet.charter");
  session.on_run(command, [options, &session] { return show_order(*options, session); });
}

}  // namespace daymark::cli
