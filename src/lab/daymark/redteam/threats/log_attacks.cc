#include "daymark/redteam/threats/log_attacks.h"

#include <optional>

#include <fmt/format.h>

#include "daymark/base/manual_clock.h"
#include "daymark/crypto/random.h"
#include "daymark/ranging/receipt_batch.h"
#include "daymark/redteam/threats/tally.h"
#include "daymark/sim/fleet/fleet_witness.h"
#include "daymark/tlog/tree.h"
#include "daymark/tlog/witness.h"

namespace daymark::threats {

namespace {

constexpr UnixMillis log_day{1'803'859'200'000};  // 2027-03-01
constexpr std::uint64_t entries_most = 1000;

/// The archive of a mirror from which the log withheld its entries.
class EmptyArchive final : public tlog::MirrorArchive {
 public:
  bool stored_through(std::string_view /*origin*/, const tlog::TreeHead& /*head*/) override {
    return false;
  }
};

/// A log whose key the attacker has, and the witnesses that cosign its checkpoints.
class HostileLog {
 public:
  explicit HostileLog(Random& random) : random_(random), log_{"log.example", {random.draw<32>()}} {}

  [[nodiscard]] std::uint64_t draw_size() {
    const auto drawn = random_.draw<2>();
    return 1 + (drawn[0] * 256U + drawn[1]) % entries_most;
  }

  /// Appends `count` entries of the history called `name`.
  static void extend(tlog::Tree& tree, std::string_view name, std::uint64_t count) {
    for (std::uint64_t i = 0; i < count; ++i)
      tree.append(bytes_of(fmt::format("{} {}", name, i)));
  }

  [[nodiscard]] std::unique_ptr<tlog::Witness> witness(tlog::MirrorArchive* archive = nullptr) {
    store_ = {};
    auto out =
        std::make_unique<tlog::Witness>(tlog::NoteSigner{"witness.example", {random_.draw<32>()}},
                                        store_, clock_, tlog::MirrorRole{archive, std::nullopt});
    (void)out->add_log(tlog::format_vkey(log_, tlog::type_ed25519));
    return out;
  }

  /// Requests a cosignature for `tree`, claiming that the witness knows its first `known` entries.
  Outcome<void> ask(tlog::Witness& witness, const tlog::Tree& tree, std::uint64_t known) const {
    std::vector<Digest> path;
    if (known > 0 && known < tree.size().value) {
      DAYMARK_TRY(path, about(tree.consistency_path({known}, tree.size()), "log"));
    }
    const std::string body = tlog::checkpoint_body(log_.name, tree.head());
    const tlog::WitnessAnswer answer = witness.add_checkpoint(tlog::make_add_checkpoint(
        {known}, path, tlog::make_note(body, tlog::sign_body(log_, body))));
    if (answer.why) return std::unexpected(*answer.why);
    return {};
  }

 private:
  Random& random_;
  tlog::NoteSigner log_;
  sim::MemoryWitnessStore store_;
  ManualClock clock_{log_day};
};

/// The witness knows one history, and the log signs a different one that is at least as long.
Outcome<void> split_history(HostileLog& hostile) {
  tlog::Tree shown;
  tlog::Tree hidden;
  const std::uint64_t size = hostile.draw_size();
  HostileLog::extend(shown, "shown", size);
  HostileLog::extend(hidden, "hidden", size + hostile.draw_size() - 1);
  const auto witness = hostile.witness();
  DAYMARK_CHECK(hostile.ask(*witness, shown, 0));
  return hostile.ask(*witness, hidden, size);
}

/// The log is restored from an older backup and continues from there.
Outcome<void> set_log_back(HostileLog& hostile) {
  tlog::Tree log;
  const std::uint64_t older = hostile.draw_size();
  HostileLog::extend(log, "first", older);
  tlog::Tree restored = log;
  const auto witness = hostile.witness();
  DAYMARK_CHECK(hostile.ask(*witness, log, 0));
  HostileLog::extend(log, "second", hostile.draw_size());
  DAYMARK_CHECK(hostile.ask(*witness, log, older));
  HostileLog::extend(restored, "other", hostile.draw_size());
  return hostile.ask(*witness, restored, older);
}

/// An order is in the log, but no mirror can fetch it.
Outcome<void> withhold_entry(HostileLog& hostile) {
  tlog::Tree log;
  HostileLog::extend(log, "order", hostile.draw_size());
  EmptyArchive archive;
  const auto mirror = hostile.witness(&archive);
  return hostile.ask(*mirror, log, 0);
}

ranging::ReceiptLeaf session_of(const crypto::PublicKey& chip, Random& random) {
  ranging::ReceiptLeaf out;
  out.chip = chip;
  out.chip_nonce = random.draw<32>();
  out.beacon_nonce = random.draw<32>();
  out.least_round_trip = {1'000'000};
  out.exchanges = 1;
  return out;
}

/// Presents a beacon's receipt under the signed root of a later batch.
Outcome<void> move_receipt(Random& random) {
  const crypto::SecretKey beacon{random.draw<32>()};
  const crypto::PublicKey chip = crypto::ed25519_public({random.draw<32>()});
  const order::BeaconEntry entry{"beacon", "operator", crypto::ed25519_public(beacon), {}};
  const std::array old_batch{session_of(chip, random), session_of(chip, random)};
  const std::array new_batch{session_of(chip, random), session_of(chip, random)};
  DAYMARK_TRY(const auto old_receipts,
              about(ranging::sign_batch(old_batch, {{}, log_day, seconds(1)}, beacon), "beacon"));
  DAYMARK_TRY(
      const auto new_receipts,
      about(ranging::sign_batch(new_batch, {{}, log_day + days(1), seconds(1)}, beacon), "beacon"));
  DAYMARK_TRY(ranging::ReceiptParts parts,
              about(ranging::split_receipt(old_receipts.front()), "receipt"));
  DAYMARK_TRY(const ranging::ReceiptParts newer,
              about(ranging::split_receipt(new_receipts.front()), "receipt"));
  parts.root = newer.root;
  std::vector<Byte> forged(ranging::receipt_size_max);
  DAYMARK_TRY(const ByteView message, about(ranging::write_receipt(parts, forged), "receipt"));
  DAYMARK_CHECK(about(
      ranging::verify_receipt(message, {&entry, chip, old_batch.front().chip_nonce}), "receipt"));
  return {};
}

AttackResult log_row(std::string threat, std::string attack, std::string passes,
                     std::string seen_by) {
  AttackResult out;
  out.threat = std::move(threat);
  out.attack = std::move(attack);
  out.ground = "log";
  out.passes = std::move(passes);
  out.seen_by = std::move(seen_by);
  return out;
}

}  // namespace

std::vector<AttackResult> attack_log(std::uint64_t seed, std::uint64_t tries) {
  crypto::SeededRandom random(seed);
  HostileLog hostile(random);
  Tally back(log_row("log", "a log that was put back to an older day signs on",
                     "a witness cosigns it", "witness"));
  Tally split(log_row("split-view", "the log's own key signs a second history",
                      "a witness cosigns it", "witness"));
  Tally withheld(log_row("entry-withheld", "the log keeps an order's entry from its mirrors",
                         "a mirror cosigns it", "mirror"));
  Tally moved(log_row("receipt-moved", "a beacon's receipt is shown under a newer root",
                      "it verifies", "chip, verifier"));
  for (std::uint64_t i = 0; i < tries; ++i) {
    back.count(set_log_back(hostile));
    split.count(split_history(hostile));
    withheld.count(withhold_entry(hostile));
    moved.count(move_receipt(random));
  }
  return {back.finish(), split.finish(), withheld.finish(), moved.finish()};
}

}  // namespace daymark::threats
