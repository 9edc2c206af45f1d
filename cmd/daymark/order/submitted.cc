#include "order/submitted.h"

#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/order_summary.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/authority/client/order_lookup.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/appeal.h"
#include "daymark/order/content_writer.h"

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

}  // namespace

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

void define_order_appeal(CLI::App& command, Session& session) {
  auto options = std::make_shared<AppealOptions>();
  command.add_option("order", options->order, "Hash of the suspension order, or its first digits")
      ->required();
  add_authority_options(command, options->authority);
  command.add_option(
      "--key", options->key,
      std::string("The owner's signing key (default: that of `daymark login`): ") + signer_help);
  command.add_option("--text", options->text, "Text of the appeal, which is public")->required();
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

}  // namespace daymark::cli
