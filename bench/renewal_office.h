// One fleet's authority as `daymark authority serve` builds it, on a real disk, with its signers,
// witnesses and mirror in this process.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "chip_swarm.h"

#include "daymark/authority/authority_testing.h"
#include "daymark/authority/batch_desk.h"
#include "daymark/authority/leaf_archive.h"
#include "daymark/authority/postgres/session.h"
#include "daymark/authority/renewal_desk.h"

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
class RenewalOffice {
 public:
  using Clock = double (*)();

  struct Parts {
    const ChipSwarm* swarm = nullptr;
    std::unique_ptr<lanes::Verifier> verifier;
    std::unique_ptr<tlog::LogDisk> book;  ///< stores requests; null uses the directory
    std::uint64_t number = 1;             ///< the fleet's number, which seeds its keys
    /// An empty database in which to store everything. If unset, a directory is used.
    std::optional<store::PostgresUrl> database = std::nullopt;
  };

  /// Enrols every chip of the swarm.
  explicit RenewalOffice(Parts parts);

  [[nodiscard]] authority::RenewalDesk& desk() { return *renewals_; }

  [[nodiscard]] authority::Publisher& publisher() { return *publisher_; }

  [[nodiscard]] const order::Charter& charter() const { return world_.charter(); }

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
  [[nodiscard]] std::string member(const std::string& name);
  void pin_charter();
  [[nodiscard]] tlog::LogStore open_folder(const ChipSwarm& swarm);
  [[nodiscard]] tlog::LogStore open_database(const store::PostgresUrl& url, const ChipSwarm& swarm);
  [[nodiscard]] Outcome<std::string> cosign(const net::WitnessPeer& peer,
                                            const net::CosignatureRequest& request);
  void write_leaves(const order::BatchContent& batch);
  [[nodiscard]] bool answers(std::size_t slot, ByteView file) const;
  void prove(ByteView file);

  BenchFolder folder_;
  order::testing::World world_;
  ManualClock clock_{&world_.now};
  tlog::NoteSigner log_;
  std::map<std::string, tlog::NoteSigner> peers_;
  crypto::SystemRandom random_;
  PosixCalls calls_;
  std::unique_ptr<authority::postgres::Session> session_;
  std::unique_ptr<authority::SharedRequests> shared_;
  std::unique_ptr<authority::LeafArchive> archive_;
  std::unique_ptr<authority::Records> records_;
  std::unique_ptr<authority::Publisher> publisher_;
  std::unique_ptr<authority::OrderDesk> orders_;
  std::unique_ptr<authority::RenewalDesk> renewals_;
  std::unique_ptr<authority::BatchDesk> batches_;
  std::string leaves_path_;
  std::uint64_t leaf_bytes_ = 0;
  Digest batch_{};  ///< the hash of the newest batch's order
};

}  // namespace daymark::bench
