#include "daymark/locate/gpu/observation.h"

#include <algorithm>
#include <map>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/bundle/charters.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/format.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/gpu/phrases_internal.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"
#include "daymark/ranging/errors.h"
#include "daymark/ranging/receipt.h"

namespace daymark::locate {

namespace {

Translated invalid_because(Errc code) {
  return {std::string(sentence(code, Language::english)),
          std::string(sentence(code, Language::simplified_chinese)),
          std::string(sentence(code, Language::traditional_chinese))};
}

class ReceiptObserver {
 public:
  ReceiptObserver(const order::Charter& charter, const NamedGpu& gpu)
      : beacons_(charter.beacon_list()), chip_(gpu.chip) {
    out_.target = gpu.name.empty() ? to_hex(gpu.chip.view()) : gpu.name;
    out_.gpus = {gpu};
    out_.faults = charter.faults;
    out_.trial = charter.trial;
    out_.metering_only = order::is_metering_only(charter);
  }

  void add(ByteView bytes) {
    const Result<ranging::Receipt> claimed = ranging::parse_receipt(bytes);
    if (!claimed) return out_.left_out.push_back({"?", invalid_because(claimed.error().code)});
    const auto beacon = std::ranges::find(
        beacons_, claimed->beacon, [](const auto& entry) { return crypto::key_id(entry.key); });
    if (beacon == beacons_.end())
      return out_.left_out.push_back({to_hex(claimed->beacon.view()), phrase::former_beacon});
    const auto verified =
        crypto::chip_id(claimed->chip) == chip_
            ? ranging::verify_receipt(bytes, {&*beacon, claimed->chip, claimed->chip_nonce})
            : fail(errc::receipt_chip);
    if (!verified) {
      return out_.left_out.push_back(
          {sanitise(beacon->name), invalid_because(verified.error().code)});
    }
    ranging::Receipt& newest = newest_.try_emplace(&*beacon, verified->receipt()).first->second;
    if (newest.time < verified->receipt().time) newest = verified->receipt();
  }

  Observation finish() && {
    for (const auto& [beacon, receipt] : newest_) {
      if (has_place(*beacon)) out_.as_of = std::max(out_.as_of, receipt.time);
    }
    for (const auto& [beacon, receipt] : newest_)
      measure(*beacon, receipt);
    return std::move(out_);
  }

 private:
  /// `daymark up` puts its beacon at 0°, 0° if it is given no location.
  static bool has_place(const order::BeaconEntry& beacon) {
    return beacon.place.latitude != 0 || beacon.place.longitude != 0;
  }

  void measure(const order::BeaconEntry& beacon, const ranging::Receipt& receipt) {
    const auto place = geo::LatLon::of(beacon.place.latitude * 1e-7, beacon.place.longitude * 1e-7);
    if (!place || !has_place(beacon)) {
      out_.has_placeless_beacon = true;
      return out_.left_out.push_back({sanitise(beacon.name), phrase::placeless_beacon});
    }
    out_.measurements.push_back({sanitise(beacon.name), *place, sanitise(beacon.operator_name),
                                 to_ms(receipt.least_round_trip),
                                 out_.as_of - receipt.time + receipt.radius + signing_delay_max});
  }

  std::span<const order::BeaconEntry> beacons_;
  ChipId chip_;
  std::map<const order::BeaconEntry*, ranging::Receipt> newest_;  ///< In the charter's order.
  Observation out_;
};

/// Returns the charter that a part contains or introduces. It is empty if there is none.
Result<std::vector<Byte>> charter_of(const bundle::Part& part) {
  if (part.kind == bundle::PartKind::charter) return part.content;
  if (part.kind != bundle::PartKind::order) return {};
  DAYMARK_TRY(const governor::OrderParts parts, bundle::parse_order_part(part.content));
  DAYMARK_TRY(const order::SignedOrder order, order::parse_signed_order(parts.envelope));
  DAYMARK_TRY(const ByteView charter, bundle::charter_in(order.order.kind, parts.content));
  return std::vector<Byte>(charter.begin(), charter.end());
}

}  // namespace

bool fits_no_location(const Observation& seen) {
  const auto earth = geo::Zone::within({}, {geo::half_equator_m});
  if (seen.measurements.size() < 2 || !earth) return false;
  const auto found =
      judge({}, seen.measurements,
            {.zone = *earth, .faults = seen.faults, .widening_km_per_s = moving_km_per_s});
  return found && found->reason == errc::locate_assumption_refuted;
}

Observation observe_receipts(const order::Charter& charter, const NamedGpu& gpu,
                             std::span<const std::vector<Byte>> receipts) {
  ReceiptObserver observer(charter, gpu);
  for (const std::vector<Byte>& receipt : receipts)
    observer.add(receipt);
  return std::move(observer).finish();
}

Outcome<Observation> observe_bundle(ByteView bundle) {
  DAYMARK_TRY(const std::vector<bundle::Part> parts, bundle::parse_bundle(bundle));
  bundle::Charters charters;
  governor::Attestation claims;
  std::vector<std::vector<Byte>> receipts;
  for (const bundle::Part& part : parts) {
    DAYMARK_TRY(std::vector<Byte> charter, about(charter_of(part), part.name));
    if (!charter.empty()) DAYMARK_CHECK(about(charters.add(std::move(charter)), part.name));
    if (part.kind == bundle::PartKind::ranging) receipts.push_back(part.content);
    if (part.kind != bundle::PartKind::attestation) continue;
    DAYMARK_TRY(const cbor::Sign1 message, about(cbor::parse_sign1(part.content), part.name));
    DAYMARK_TRY(claims, about(governor::parse_attestation(message.payload), part.name));
  }
  const order::Charter* const held = charters.find(claims.charter);
  if (held == nullptr) return refuse(errc::order_charter, "attestation");
  Observation out = observe_receipts(*held, {crypto::chip_id(claims.chip), {}}, receipts);
  out.trial = std::ranges::any_of(charters.all(), &order::Charter::trial);
  out.metering_only = std::ranges::any_of(
      charters.all(), [](const auto* one) { return order::is_metering_only(*one); });
  return out;
}

}  // namespace daymark::locate
