#include "daymark/node/installation/production/metering_fleet.h"

#include <fmt/format.h>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/client/charter_proposal.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/join_requests.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/authority/orders/charter_renewal.h"
#include "daymark/base/log.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/node/installation/production/handover.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::installation {

namespace {

Outcome<void> admit_waiting_gpus(const authority::AuthorityClient& server,
                                 std::vector<authority::Admission>& waiting,
                                 const client::Signing& signing) {
  const std::vector<std::string> warnings = client::serial_warnings_of_all(server, waiting);
  const std::vector<Outcome<bool>> results = client::admit_in_groups(server, waiting, signing);
  Outcome<void> out;
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (!results[i]) out = std::unexpected(results[i].error());
    if (!results[i].value_or(false)) continue;
    write_log(
        warnings[i].empty() ? LogLevel::info : LogLevel::warning, "up",
        trim(fmt::format("admitted GPU {} {}", client::chip_id_text(waiting[i]), warnings[i])));
  }
  return out;
}

/// It signs the renewal that it has built itself, and never merely what the authority proposes.
Outcome<void> renew_own_charter(const authority::AuthorityClient& server,
                                const client::Signing& signing) {
  const Millis left = signing.charter.silence.sunset - signing.now;
  if (left > authority::charter_renewal_lead || left.value <= 0) return {};
  DAYMARK_TRY(const auto pending, client::fetch_amendment(server, signing.charter));
  if (pending) return {};
  DAYMARK_TRY(const std::vector<Byte> next,
              authority::renewed_charter(signing.charter, signing.random));
  DAYMARK_TRY(const client::ProposalResult result, client::propose_charter(server, next, signing));
  if (result.submitted) write_log(LogLevel::info, "up", "renewed the charter for two more years");
  return {};
}

}  // namespace

Outcome<void> maintain_metering_fleet(const Directory& directory, const Context& context,
                                      UnixMillis now, Random& random) {
  if (!path_exists(directory.part(key::authority))) return {};
  DAYMARK_TRY(const std::vector<Byte> encoded, read_current_charter(directory));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  if (!order::is_metering_only(charter)) return {};
  std::vector<std::unique_ptr<crypto::Signer>> keys;
  for (const std::string& file : party_key_files(directory, charter)) {
    DAYMARK_TRY(const crypto::KeyPair pair, crypto::read_key_pair(file));
    keys.push_back(std::make_unique<crypto::SecretSigner>(pair.sign));
  }
  if (keys.empty()) return {};
  const auto accept = [](const order::OrderFile&, client::OrderSource) { return Outcome<void>{}; };
  const client::Signing signing{charter, keys, now, random, accept};
  DAYMARK_TRY(std::string credential, authority::read_credential(context.credential));
  const authority::AuthorityClient server(context.authority,
                                          {std::move(credential), trust_of(context)});
  DAYMARK_CHECK(renew_own_charter(server, signing));
  DAYMARK_TRY(std::vector<authority::Admission> waiting, server.admissions());
  return waiting.empty() ? Outcome<void>{}
                         : admit_waiting_gpus(server.keeping_connection(), waiting, signing);
}

}  // namespace daymark::installation
