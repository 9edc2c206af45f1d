#include "daymark/sim/fleet/ranging_session.h"

#include "daymark/ranging/receipt_batch.h"
#include "daymark/ranging/session.h"

namespace daymark::sim {

Outcome<std::vector<Byte>> run_ranging_session(governor::Client& chip, const FleetBeacon& beacon,
                                               const RangingSession& session, Random& random) {
  const std::uint8_t index = session.beacon_index;
  DAYMARK_TRY(const std::vector<Byte> opening, chip.open_ranging(index));
  DAYMARK_TRY(const ranging::Opened opened,
              about(ranging::accept_opening(opening, beacon.key, random), "beacon"));
  DAYMARK_CHECK(chip.accept_welcome(index, ByteView(opened.welcome).first(opened.welcome_size)));
  DAYMARK_CHECK(chip.answer(index, 1, random.draw<sizeof(ranging::Challenge)>()));
  ranging::Receipt receipt;
  receipt.chip = opened.chip;
  receipt.chip_nonce = opened.chip_nonce;
  receipt.beacon_nonce = opened.beacon_nonce;
  receipt.place = beacon.place;
  receipt.least_round_trip = session.round_trip;
  receipt.exchanges = 1;
  receipt.time = session.now + beacon.lie;
  receipt.radius = Millis{10};
  return about(ranging::sign_receipt(receipt, beacon.key), "beacon");
}

}  // namespace daymark::sim
