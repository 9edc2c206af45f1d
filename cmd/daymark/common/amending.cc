#include "common/amending.h"

#include <filesystem>

#include "charter/report.h"
#include "common/order_summary.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/charter_proposal.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/node/installation/production/handover.h"
#include "daymark/node/installation/production/secret_keys.h"
#include "daymark/node/installation/setup.h"
#include "daymark/order/charter/charter_file.h"

namespace daymark::cli {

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
  command
      .add_option("--key", change.signing_keys,
                  std::string("A party's present or spare key to sign with (default: the keys in "
                              "the local installation): ") +
                      signer_help)
      ->allow_extra_args(false);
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
  std::error_code none;
  if (charter.trial || !std::filesystem::exists(home.part(installation::key::authority), none)) {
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

}  // namespace daymark::cli
