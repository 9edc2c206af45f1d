// A simulated fleet (sim/fleet) whose authority stores its data in a directory or in PostgreSQL,
// with timers around the steps of issuing licences.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "chip_swarm.h"

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/postgres/session.h"
#include "daymark/crypto/random.h"
#include "daymark/sim/fleet/direct_authority.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::bench {

/// The seconds that each step from stored requests to leaf files took, by the caller's clock.
struct IssueSteps {
  double draft = 0;   ///< building every leaf and their root
  double log = 0;     ///< signing the batch, logging it and collecting cosignatures
  double leaves = 0;  ///< writing each chip's leaf and inclusion path to a file
};

/// A temporary directory under $TMPDIR.
using BenchFolder = tlog::testing::TemporaryFolder;

/// Not thread-safe.
class RenewalFleet {
 public:
  using Clock = double (*)();

  struct Parts {
    const ChipSwarm* swarm = nullptr;
    std::unique_ptr<lanes::Verifier> verifier;
    std::unique_ptr<tlog::LogDisk> request_disk;  ///< If null, the directory is used.
    std::uint64_t number = 1;                     ///< the fleet's number, which seeds its keys
    /// An empty database in which to store everything. If unset, a directory is used.
    std::optional<store::PostgresUrl> database = std::nullopt;
  };

  /// Enrols every chip of the swarm.
  explicit RenewalFleet(Parts parts);

  [[nodiscard]] authority::RenewalDesk& renewals() const { return authority_->renewals(); }

  [[nodiscard]] authority::Publisher& publisher() { return authority_->publisher(); }

  [[nodiscard]] const order::Charter& charter() const { return parties_->charter(); }

  /// Fetches a chip's newest leaf and its inclusion path, as its agent does.
  void look_up_leaf(std::size_t slot);

  /// Drafts the batch, has it signed, logs it and writes a leaf file for each chip.
  [[nodiscard]] IssueSteps issue(Clock clock);

  /// Counts the chips whose leaf file is missing, is not a licence, or does not answer the last
  /// acknowledged request. `samples` of the files are also fully verified, as a chip would verify
  /// them.
  [[nodiscard]] std::size_t count_lost(std::size_t samples);

  /// Bytes of all leaf files.
  [[nodiscard]] std::uint64_t leaf_bytes() const { return leaf_bytes_; }

 private:
  [[nodiscard]] tlog::LogStore open_folder(const ChipSwarm& swarm);
  [[nodiscard]] tlog::LogStore open_database(const store::PostgresUrl& url, const ChipSwarm& swarm);
  void write_leaves(const order::BatchContent& batch);
  [[nodiscard]] bool answers(std::size_t slot, ByteView file) const;
  void prove(ByteView file);

  BenchFolder folder_;
  ManualClock clock_{sim::simulation_start};
  crypto::SeededRandom key_random_;
  std::unique_ptr<sim::FleetParties> parties_;
  crypto::SystemRandom random_;
  PosixCalls calls_;
  std::unique_ptr<authority::postgres::Session> session_;
  std::unique_ptr<authority::SharedRequests> shared_;
  std::unique_ptr<authority::LeafArchive> archive_;
  std::unique_ptr<authority::Records> records_;
  std::unique_ptr<sim::DirectAuthority> authority_;
  std::string leaves_path_;
  std::uint64_t leaf_bytes_ = 0;
  Digest batch_{};  ///< the hash of the newest batch's order
};

}  // namespace daymark::bench
