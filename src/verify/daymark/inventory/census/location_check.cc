#include "daymark/inventory/census/location_check.h"

#include <algorithm>
#include <optional>

#include "daymark/cbor/reader.h"
#include "daymark/geo/region.h"
#include "daymark/locate/verdict.h"
#include "daymark/ranging/receipt.h"

namespace daymark::census {

namespace {

constexpr std::size_t receipts_of_chip_max = 256;
constexpr double metres_of_km = 1000;
constexpr double degrees_of_e7 = 1e-7;

/// A valid receipt, with the index of its beacon's operator.
struct TimedReceipt {
  ranging::Receipt receipt;
  std::uint32_t operator_id = 0;
};

/// An operator is identified by the index of its first beacon.
std::uint32_t operator_number(const order::Charter& charter, const order::BeaconEntry& beacon) {
  const auto found = std::ranges::find(charter.beacon_list(), beacon.operator_name,
                                       &order::BeaconEntry::operator_name);
  return static_cast<std::uint32_t>(found - charter.beacon_list().begin());
}

/// Any session is acceptable here, so the receipt is verified against its own nonce.
std::optional<TimedReceipt> verified(ByteView message, const ChipId& chip,
                                     const order::Charter& charter) {
  const auto claimed = ranging::parse_receipt(message);
  if (!claimed || crypto::chip_id(claimed->chip) != chip) return std::nullopt;
  const auto beacon =
      std::ranges::find_if(charter.beacon_list(), [&](const order::BeaconEntry& entry) {
        return crypto::key_id(entry.key) == claimed->beacon;
      });
  if (beacon == charter.beacon_list().end()) return std::nullopt;
  const auto held =
      ranging::verify_receipt(message, {&*beacon, claimed->chip, claimed->chip_nonce});
  if (!held) return std::nullopt;
  return TimedReceipt{held->receipt(), operator_number(charter, *beacon)};
}

/// Returns the area in which one receipt allows the key to be at `as_of`.
Result<geo::Disc> disc_of(const TimedReceipt& timed, UnixMillis as_of) {
  const ranging::Receipt& receipt = timed.receipt;
  DAYMARK_TRY(const geo::LatLon place, geo::LatLon::of(receipt.place.latitude * degrees_of_e7,
                                                       receipt.place.longitude * degrees_of_e7));
  const double seconds = static_cast<double>((as_of - receipt.time).value) / 1000;
  const double km = locate::to_ms(receipt.least_round_trip) * locate::light.km_per_ms / 2 +
                    seconds * locate::moving_km_per_s;
  return geo::Disc{place, km * metres_of_km, timed.operator_id};
}

}  // namespace

Result<bool> is_in_two_places(ByteView list, const ChipId& chip, const order::Charter& charter) {
  cbor::Reader in(list);
  DAYMARK_TRY(const std::size_t count, in.enter_array(receipts_of_chip_max));
  std::vector<TimedReceipt> receipts;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const ByteView message, in.read_bytes(1, ranging::receipt_size_max));
    if (auto timed = verified(message, chip, charter)) receipts.push_back(*timed);
  }
  DAYMARK_CHECK(in.expect_end());
  if (receipts.size() < 2) return false;
  const UnixMillis as_of = std::ranges::max(receipts, {}, [](const TimedReceipt& one) {
                             return one.receipt.time;
                           }).receipt.time;
  std::vector<geo::Disc> discs;
  for (const TimedReceipt& one : receipts) {
    DAYMARK_TRY(const geo::Disc disc, disc_of(one, as_of));
    discs.push_back(disc);
  }
  DAYMARK_TRY(const geo::Region region, geo::Region::of(discs, charter.faults));
  return !region.measure();
}

}  // namespace daymark::census
