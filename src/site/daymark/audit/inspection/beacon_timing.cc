#include "daymark/audit/inspection/beacon_timing.h"

#include <chrono>
#include <thread>

#include "daymark/audit/inspection/nonce_first.h"
#include "daymark/base/errors.h"
#include "daymark/beacon/errors.h"
#include "daymark/locate/options.h"

namespace daymark::inspection {

namespace {

/// Runs the host's side of a session with one beacon, using the answer's key.
class StatementPort final : public agent::GovernorPort {
 public:
  StatementPort(const SignedStatement& statement, const stocktake::ListeningBeacon& beacon,
                Random& random)
      : statement_(statement),
        name_(beacon.name),
        entry_{name_, "", beacon.key, beacon.place},
        random_(random) {}

  StatementPort(const StatementPort&) = delete;
  StatementPort& operator=(const StatementPort&) = delete;
  StatementPort(StatementPort&&) = delete;
  StatementPort& operator=(StatementPort&&) = delete;
  ~StatementPort() override = default;

  [[nodiscard]] Outcome<std::vector<Byte>> open(std::size_t /*beacon*/) override {
    NonceFirst random(statement_.digest, random_);
    ByteArray<ranging::opening_size_max> space{};
    DAYMARK_TRY(const ByteView opening, session_.open(statement_.key, entry_.key, random, space));
    // If the session drew its values in another order, the public digest could become its secret
    // key.
    if (session_.nonce() != statement_.digest) return refuse(errc::internal, "ranging nonce");
    return std::vector<Byte>(opening.begin(), opening.end());
  }

  [[nodiscard]] Outcome<void> accept(std::size_t /*beacon*/, ByteView welcome) override {
    return about(session_.accept(welcome), name_);
  }

  [[nodiscard]] Outcome<ranging::AnswerTag> answer(std::size_t /*beacon*/, std::uint32_t number,
                                                   const ranging::Challenge& challenge) override {
    return about(session_.answer(number, challenge), name_);
  }

  [[nodiscard]] Outcome<void> deliver(std::size_t /*beacon*/, ByteView receipt) override {
    const ranging::ReceiptExpectation expected{&entry_, crypto::ed25519_public(statement_.key),
                                               statement_.digest};
    DAYMARK_TRY(const ranging::VerifiedReceipt verified,
                about(ranging::verify_receipt(receipt, expected), name_));
    said = verified.receipt();
    return {};
  }

  ranging::Receipt said;

 private:
  const SignedStatement& statement_;
  const std::string name_;
  order::BeaconEntry entry_;
  Random& random_;
  ranging::ChipSession session_;
};

Outcome<TimedStatement> time_once(const SignedStatement& statement,
                                  const stocktake::ListeningBeacon& beacon, Random& random,
                                  const agent::RangingPatience& patience) {
  StatementPort port(statement, beacon, random);
  DAYMARK_TRY(std::vector<Byte> receipt, agent::carry_session({0, beacon.address}, port, patience));
  return TimedStatement{std::move(receipt), port.said};
}

bool is_beacon_busy(const Outcome<TimedStatement>& outcome) {
  if (outcome) return false;
  const Errc code = outcome.error().error.code;
  return code == errc::beacon_rate || code == errc::beacon_busy;
}

/// Returns a random delay of one to four seconds, so that rejected hosts don't retry together.
Millis retry_jitter(Random& random) {
  const Byte drawn = random.draw<1>()[0];
  return seconds(1) + Millis{drawn * 3000 / 255};
}

}  // namespace

void sleep_for(Millis span) {
  std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
}

std::vector<BeaconTiming> time_statement(const SignedStatement& statement,
                                         const std::vector<stocktake::ListeningBeacon>& beacons,
                                         Random& random, const TimingOptions& patience) {
  std::vector<BeaconTiming> out;
  for (const stocktake::ListeningBeacon& beacon : beacons) {
    auto outcome = time_once(statement, beacon, random, patience.session);
    for (unsigned i = 1; i < patience.attempts && is_beacon_busy(outcome); ++i) {
      patience.pause(retry_jitter(random));
      outcome = time_once(statement, beacon, random, patience.session);
    }
    out.push_back({beacon.name, beacon.key, std::move(outcome)});
  }
  return out;
}

double km_most(RoundTripNanos round_trip) {
  constexpr double nanos_per_milli = 1e6;
  return static_cast<double>(round_trip.value) / nanos_per_milli / 2 * locate::light.km_per_ms;
}

}  // namespace daymark::inspection
