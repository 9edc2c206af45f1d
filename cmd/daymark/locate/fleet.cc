#include "locate/fleet.h"

#include "common/home.h"

#include "daymark/authority/client/beacon_receipts.h"
#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/net/errors.h"

namespace daymark::cli {

Outcome<FleetReader> FleetReader::open(const AuthorityAccess& access,
                                       const std::string& charter_file, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(access));
  FleetReader out(server.keeping_connection());
  std::vector<Byte>& encoded = out.charter_->encoded;
  Outcome<std::vector<Byte>> loaded = load_charter(charter_file, access);
  if (!loaded && access.url.empty() && loaded.error().error.code == errc::net_unreachable)
    loaded.error().detail = "If Daymark is not running, start it with `daymark up`";
  DAYMARK_TRY(encoded, std::move(loaded));
  if (!charter_file.empty()) {
    DAYMARK_TRY(client::CharterHistory history,
                client::fetch_charter_history(out.server_, encoded, session.clock()->now()));
    encoded = std::move(history.in_force);
  }
  DAYMARK_TRY(out.charter_->parsed, about(order::parse_charter(encoded), "charter"));
  return out;
}

Outcome<locate::Observation> FleetReader::observe(const std::string& chip) const {
  DAYMARK_TRY(const ChipId id, resolve_chip(chip, server_));
  DAYMARK_TRY(const client::ReceiptList receipts, client::fetch_beacon_receipts(server_, id));
  return locate::observe_receipts(charter(), {id, client::chip_label(server_, id)}, receipts);
}

Outcome<std::vector<locate::Observation>> FleetReader::observe_all() const {
  std::vector<locate::Observation> out;
  const auto take = [&](const ChipId& id, const std::string& name, const auto& receipts) {
    out.push_back(locate::observe_receipts(charter(), {id, name}, receipts));
  };
  Outcome<void> read = client::each_gpu_receipts(server_, take);
  if (!read && read.error().detail.contains(sentence(errc::authority_role_denied)))
    read.error().detail += " A joined host can locate its own GPUs with `daymark locate --gpu`.";
  DAYMARK_CHECK(read);
  return out;
}

}  // namespace daymark::cli
