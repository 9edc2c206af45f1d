// A host with eight GPUs, for load tests. It uses the real client, and makes the calls that agents
// make. Its GPUs sign real statements, but have no governors and verify no proofs.
#pragma once

#include <atomic>

#include "chip_swarm.h"

#include "daymark/authority/client/sync_client.h"
#include "daymark/crypto/random.h"

namespace daymark::bench {

inline constexpr std::size_t gpus_per_host = 8;

[[nodiscard]] std::string host_credential(std::size_t host);

/// What all hosts share.
struct LoadFleet {
  const ChipSwarm& swarm;
  const order::Charter& charter;
  std::string url;
  std::string pin;
  std::vector<crypto::SecretKey> beacons = {};  ///< In the charter's order.
  SystemClock clock = {};
  crypto::SystemRandom random = {};
  /// Whether a GPU attests after each licence, as a real one does.
  std::atomic<bool> attests_licences = false;
  std::atomic<bool> expects_order = false;
  // These count GPUs.
  std::atomic<std::size_t> unlicensed = 0;
  std::atomic<std::size_t> unenrolled = 0;
  std::atomic<std::size_t> ordered = 0;    ///< The order is on their host.
  std::atomic<std::size_t> receipted = 0;  ///< The authority has stored their receipt for it.
};

/// Not thread-safe.
class LoadHost {
 public:
  LoadHost(LoadFleet& fleet, std::size_t number);

  /// Without this, the host sends each request on a new connection, as one of cff2357 does.
  void start_syncing(std::function<void()> on_news);

  // These take effect in the next round.
  void open_requests();
  void sign_attestations();
  void measure_round_trips();

  /// Sends the GPUs' requests for enrolment.
  void apply();
  /// Returns when the authority has responded, or is known to be unreachable.
  void run_round();
  /// The part of a round that renews licences.
  void renew_all();
  /// Each agent of cff2357 does this every five minutes.
  void fetch_helpers();

  [[nodiscard]] const authority::AuthorityClient& direct() const { return direct_; }

 private:
  struct Gpu {
    std::size_t number = 0;
    ChipId id;
    bool is_enrolled = true;
    bool has_order = false;
    bool is_order_counted = false;  ///< Only the client's thread uses this.
    order::StreamHead head;
    std::uint64_t counter = 0;
    std::uint64_t licence = 0;
    std::vector<Byte> request;
    std::vector<Byte> attestation;
    std::vector<Byte> receipt;
    std::vector<std::vector<Byte>> round_trips;
  };

  [[nodiscard]] const authority::ChipServices& services() const;
  [[nodiscard]] bool post_application(const Gpu& gpu);
  void count_arrived_orders();
  void take_enrolment(Gpu& gpu);
  void take_orders(Gpu& gpu);
  void renew(Gpu& gpu);
  void sign_attestation(Gpu& gpu);
  void sign_receipt(Gpu& gpu, const governor::OrderParts& order);
  void check(const Outcome<void>& done) const;

  LoadFleet& fleet_;
  std::array<Gpu, gpus_per_host> gpus_;
  authority::AuthorityClient direct_;
  std::optional<authority::sync::Client> sync_;
};

}  // namespace daymark::bench
