// Usage records, summaries and a fleet for the tests of statements.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "daymark/order/order_testing.h"
#include "daymark/usage/billing/host_proofs.h"
#include "daymark/usage/billing/proof_verifier.h"
#include "daymark/usage/billing/summary_builder.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::billing::testing {

/// The midnight after the test world begins: 2026-03-02 in UTC.
inline constexpr UnixMillis first_midnight{1'772'409'600'000};

/// What a GPU's host has recorded. The GPU draws 600 W at a utilisation of 50 %.
struct Recording {
  order::testing::Chip chip = order::testing::World::chip(1);
  std::vector<ledger::UsageRecord> records = {};
  std::vector<usage::ActivityInterval> activity = {};
  usage::JobLabels labels = {};

  /// Records minutes in which these accounts share the GPU equally, each with one job. An empty
  /// name stands for a free share.
  void run(UnixMillis start, Millis length, const std::vector<std::string>& accounts);

  [[nodiscard]] SummaryInput input() const { return {chip.id, records, activity, &labels, false}; }

  /// The file of `daymark usage export` at the time `now`, with the records that begin in `shown`.
  [[nodiscard]] std::vector<Byte> exported(const TimeRange& shown, UnixMillis now) const;
};

/// Signs and encrypts a summary as a host does.
[[nodiscard]] std::vector<Byte> upload_of(const Summary& summary, const order::testing::Chip& chip,
                                          const crypto::ExchangePublicKey& reader, Random& random);

/// A fleet whose authority has the summaries of its GPUs.
class CollectedFleet {
 public:
  struct Gpu {
    Member member;
    std::vector<Summary> days;
    order::testing::Chip chip;
  };

  /// Enrols the GPU at the world's time.
  Gpu& add(const Recording& recording);
  /// Releases the GPU at the world's time.
  void retire(Gpu& gpu);
  void amend();

  /// The whole file, for these days in a zone that is `offset` ahead of UTC.
  [[nodiscard]] std::string proof(const DateRange& dates,
                                  const std::optional<std::string>& account = {},
                                  Millis offset = {});

  order::testing::World world{1, order::Edition::third};
  CharterLine charters{world.encoded_charter(), {}};
  std::deque<Gpu> gpus;
  HostProofs included;

 private:
  crypto::KeyPair key_ = crypto::generate_keys("usage", world.random());
};

[[nodiscard]] Outcome<ProvenStatement> verified(const std::string& proof,
                                                StatementRequest request = {{{}}});

/// The minutes of each line of the first table, by its state and names.
[[nodiscard]] std::map<std::string, std::int64_t> minutes_of(const Statement& statement);

}  // namespace daymark::billing::testing
