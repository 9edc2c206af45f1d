#include "order/propose.h"

#include "common/commands.h"
#include "common/geofence_guard.h"
#include "common/order_summary.h"
#include "order/order_files.h"

#include "daymark/order/check_order.h"

namespace daymark::cli {

namespace {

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

}  // namespace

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

void define_order_propose(CLI::App& command, Session& session) {
  auto options = std::make_shared<ProposeOptions>();
  command.add_option("file", options->file, "Order file")->required();
  command
      .add_option("--key", options->keys,
                  std::string("Sign with this key first (repeatable; default: the keys in the "
                              "local installation): ") +
                      signer_help)
      ->allow_extra_args(false);
  add_end_fence_option(command, options->ends_fence);
  session.add_yes_option(command);
  add_authority_options(command, options->authority);
  command.footer(
      "If the signatures already meet the quorum, the order is submitted.\n"
      "Example: daymark order propose s.order --key regulator.key --authority URL --tls-pin PIN");
  session.on_run(command, [options, &session] { return propose_file(*options, session); });
}

}  // namespace daymark::cli
