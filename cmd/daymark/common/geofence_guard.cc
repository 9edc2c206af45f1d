#include "common/geofence_guard.h"

#include <fmt/format.h>

#include "daymark/authority/client/edition_check.h"
#include "daymark/authority/client/geofence_check.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/locate/errors.h"
#include "daymark/node/installation/state_files.h"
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

void add_end_fence_option(CLI::App& command, bool& ends) {
  command.add_flag("--end-fence", ends,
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

}  // namespace daymark::cli
