#include "common/amending.h"

#include <string>

#include "charter/report.h"
#include "common/order_summary.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/charter_proposal.h"
#include "daymark/authority/client/edition_check.h"
#include "daymark/authority/client/geofence_check.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/locate/errors.h"
#include "daymark/node/installation/production/handover.h"
#include "daymark/node/installation/production/secret_keys.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/order/charter/charter_file.h"
#include "daymark/order/charter/owner_profile.h"
#include "daymark/order/signing_rules.h"

namespace daymark::cli {

namespace {

bool requires_geofence(const std::string& rules_file) {
  const auto rules = order::parse_signing_rules(read_text(rules_file).value_or(""));
  return rules && rules->needs_fence;
}

/// A charter may withhold the GPUs' attestations from a party.
Outcome<void> guard_edition(const authority::AuthorityClient& server, order::Edition edition,
                            const GeofenceChoice& choice, const Session& session) {
  const Outcome<void> known = client::check_governors_know(server, edition);
  if (known || known.error().error.code == errc::usage_wrong) return known;
  const bool is_withheld = known.error().detail.contains(sentence(errc::authority_role_denied));
  if (!choice.is_draft && !is_withheld) return known;
  session.log("warning: the authority did not say whether every governor knows the new edition: " +
              describe(known.error()));
  return {};
}

}  // namespace

CLI::Option* add_end_fence_option(CLI::App& command, bool& ends) {
  return command.add_flag(
      "--end-fence", ends,
      "End any geofence that the amendment would break, instead of refusing the "
      "amendment");
}

Outcome<void> guard_geofences(const authority::AuthorityClient& server, ByteView next,
                              const GeofenceChoice& choice, nlohmann::ordered_json& document,
                              const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
  DAYMARK_TRY(const order::Charter current, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(next), "new charter"));
  const bool upgrades = std::max(current.edition, order::Edition::second) < parsed.edition;
  if (upgrades) DAYMARK_CHECK(guard_edition(server, parsed.edition, choice, session));
  const installation::Directory home(choice.home);
  const auto context = installation::read_context(home);
  const bool is_local = context && *context && (*context)->authority == server.url();
  const bool is_required = is_local && requires_geofence(home.rules());
  const auto ended =
      client::check_geofences(server, {current, parsed, choice.ends && !is_required,
                                       is_local ? read_text(home.terms()).value_or("") : ""});
  const Errc code = ended ? Errc{} : ended.error().error.code;
  if (code == errc::locate_fence_amendment && choice.ends) {
    return refuse(errc::usage_wrong, "--end-fence",
                  fmt::format("The signer would refuse every licence without a geofence. Change "
                              "\"fence\" in {} to \"any\", and restart the signer.",
                              home.rules()));
  }
  if (!ended) {
    // An authority of an earlier release has no such check, and a charter may withhold licences,
    // and so geofences, from a party.
    const bool is_old = code == errc::authority_not_found;
    const bool is_withheld = ended.error().detail.contains(sentence(errc::authority_role_denied));
    const bool may_continue = choice.is_draft || ((is_old || is_withheld) && !choice.ends);
    if (code == errc::locate_fence_amendment || !may_continue)
      return std::unexpected(ended.error());
    session.log("warning: the authority did not say whether the amendment breaks a geofence: " +
                (is_old ? "it is of an earlier release." : describe(ended.error())));
    return {};
  }
  for (const client::GeofenceConflict& one : *ended) {
    document["ended_geofences"].push_back(
        {{"id", to_hex(one.id)}, {"name", one.name}, {"reason", one.reason}});
    session.log(fmt::format(
        "warning: the {} ends with the first licences after the amendment is logged, because {}. A "
        "signer whose rules require a geofence will refuse them.",
        one.name, one.reason));
  }
  return {};
}

Outcome<void> guard_order_geofences(const authority::AuthorityClient& server,
                                    const order::OrderFile& file, const GeofenceChoice& choice,
                                    nlohmann::ordered_json& document, const Session& session) {
  const Result<order::Order> parsed = order::parse_order(file.payload);
  if (!parsed || parsed->kind != order::OrderKind::amend) return {};
  return guard_geofences(server, file.content, choice, document, session);
}

Outcome<std::string> amend_charter(PartyConnection& party, ByteView next,
                                   nlohmann::ordered_json& document, const Session& session,
                                   const GeofenceChoice& choice) {
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(next), "new charter"));
  DAYMARK_CHECK(guard_geofences(party.client(), next, choice, document, session));
  DAYMARK_TRY(const client::ProposalResult result,
              client::propose_charter(party.client(), next, party.signing()));
  const OrderSummary consequences = party.consequences_of(result.id);
  document["binds_at"] = nullptr;
  document["proposal"] = nullptr;
  document["consequences"] = consequences.json;
  if (result.submitted) {
    document["binds_at"] = to_rfc3339(result.timing.starts);
  } else {
    document["proposal"] = to_hex(result.id);
  }
  DAYMARK_TRY(const std::size_t old_keys,
              installation::record_handover(installation::Directory(choice.home), party.charter(),
                                            parsed, result.timing.starts));
  std::string text = consequences.text + proposal_text(result, party.client(), session.language());
  if (old_keys > 0) {
    text +=
        "`daymark up` deletes the replaced keys from this machine after the amendment takes "
        "effect.\n";
  }
  return text;
}

void add_geofence_options(CLI::App& command, std::string& charter_file, bool& ends) {
  add_end_fence_option(command, ends);
  command
      .add_option("--save-charter", charter_file,
                  "Only write the amended charter to this file, for `daymark order fence compile "
                  "--next-charter`")
      ->excludes("--end-fence");
}

Outcome<std::string> save_next_charter(const std::string& file, ByteView next,
                                       nlohmann::ordered_json& document) {
  DAYMARK_TRY(const std::string kept, order::save_charter(file, next));
  document["charter"] = file;
  if (!kept.empty()) document["kept"] = kept;
  return fmt::format("{}Wrote the amended charter to {}. Nothing was signed or proposed.\n",
                     kept_text(file, kept), file);
}

void add_key_change_options(CLI::App& command, KeyChange& change) {
  add_party_keys_option(command, change.signing_keys)->allow_extra_args(false);
  add_authority_options(command, change.authority);
}

Outcome<Exit> change_party_keys(const KeyChange& change, const Session& session) {
  DAYMARK_TRY(const auto party,
              PartyConnection::open(change.authority, change.signing_keys, session));
  const auto names = client::party_names(party->charter(), ~tlog::MemberSet{0});
  client::PartyKeys keys{change.party, {}, {}, change.keeps_spare};
  DAYMARK_TRY(keys.key, installation::read_party_key(change.key, change.party, names));
  if (!change.spare.empty()) {
    DAYMARK_TRY(keys.spare, installation::read_party_key(change.spare, change.party, names));
  }
  DAYMARK_TRY(const std::vector<Byte> next,
              client::charter_with_party_keys(party->charter(), keys, party->signing().random));
  const auto changes = changes_of(party->charter(), next);
  nlohmann::ordered_json document{{"party", change.party}, {"changes", changes_json(changes)}};
  DAYMARK_TRY(const std::string text, amend_charter(*party, next, document, session));
  session.print(document, changes_text(changes) + text);
  return Exit::success;
}

std::string independence_warning(const order::Charter& charter, nlohmann::ordered_json& document) {
  const installation::Directory home(home_folder());
  if (charter.trial || !path_exists(home.part(installation::key::authority))) {
    return {};
  }
  const auto names =
      installation::local_services(charter, installation::find_secret_keys(home.root()));
  if (names.empty()) return {};
  document["not_independent"] = names;
  return fmt::format(
      "Warning: these witnesses, mirrors and beacons are not independent, because their keys are "
      "on the authority's machine: {}. `daymark fleet production` replaces them.\n",
      sanitise(fmt::to_string(fmt::join(names, ", "))));
}

CLI::Option* add_profile_option(CLI::App& command, bool& owner_controlled,
                                const std::string& remark) {
  return command
      .add_option_function<std::string>(
          "--profile", [&owner_controlled](const std::string&) { owner_controlled = true; },
          "Charter profile. With owner-controlled, every suspension, policy, firmware order and "
          "amendment needs the owner, and GPUs return to observe-only mode if licences stop "
          "arriving" +
              remark)
      ->check(CLI::IsMember({order::owner_profile_name}));
}

}  // namespace daymark::cli
