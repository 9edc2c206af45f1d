// Adds up the usage proofs of all hosts, and compares their signers with the fleet's GPUs.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/usage/disclosure/proof_signers.h"

namespace daymark::usage {

/// A GPU as the authority lists it.
struct FleetGpu {
  ChipId id;
  std::string host;  ///< `not_known` if the host has not reported its name.
  std::string name;  ///< "host/gpu0", or the chip ID if that is unknown or ambiguous.
  bool is_simulated = false;
  bool is_retired = false;
  /// From its enrolment to its departure or to the present. An older authority does not report it.
  std::optional<TimeRange> in_fleet = {};  // NOLINT(readability-redundant-member-init)
};

/// Parses the answer of GET /chips. Errors: errc::json_malformed, and those of from_hex_fixed.
[[nodiscard]] Result<std::vector<FleetGpu>> parse_fleet_gpus(std::string_view json);

/// Sets FleetGpu::in_fleet from the answer of GET /memberships. Errors: errc::json_malformed,
/// errc::time_malformed, and those of from_hex_fixed.
[[nodiscard]] Result<void> add_memberships(std::string_view json, std::span<FleetGpu> gpus);

/// What one proof shows about one GPU.
struct GpuUsage {
  std::size_t proof = 0;  ///< An index into FleetUsage::proofs().
  Statement statement;    ///< By all columns. It has exactly one entry in `chips`.
  SignedLabels labels;
  UnixMillis covered_until;
};

struct ProofFile {
  std::string name;
  Digest digest{};
  std::optional<Error> refusal;  ///< Why it is not a valid proof.
  std::vector<ChipId> signers;   ///< Those that are GPUs of this report.
  std::vector<ChipId> others;    ///< Those that are not. Their usage is not counted.
};

/// It keeps only sums, so its size does not grow with the number of records. Not thread-safe.
class FleetUsage {
 public:
  /// GPUs that were not in the fleet during the month need no proof. Without a `month`, the report
  /// covers the period that the proofs were made for.
  FleetUsage(std::vector<FleetGpu> gpus, std::string month);

  /// Verifies a proof. One that is not valid is listed as refused. A GPU that is in several proofs
  /// counts from only one: a complete one if possible, and of those the latest. Errors:
  /// errc::usage_wrong if no month was given and the proofs are for different periods.
  [[nodiscard]] Outcome<void> add(const std::string& name, ByteView file);

  /// `options.month` is ignored. Errors: errc::ledger_overflow.
  [[nodiscard]] Result<Statement> statement(StatementOptions options) const;

  /// Sorted by host and name.
  [[nodiscard]] const std::vector<FleetGpu>& gpus() const { return gpus_; }

  [[nodiscard]] const std::vector<ProofFile>& proofs() const { return proofs_; }

  /// Returns null if the GPU is in no valid proof.
  [[nodiscard]] const GpuUsage* usage_of(const ChipId& gpu) const;

  /// The GPUs that are counted from this proof.
  [[nodiscard]] std::vector<FleetGpu> counted_from(std::size_t proof) const;

  [[nodiscard]] SignedLabels labels() const;

  /// False if the GPU joined after the report's month or left before it.
  [[nodiscard]] bool was_in_fleet(const FleetGpu& gpu) const;

  /// False if the report is for a month, and the GPU's proof ends before both the month's end and
  /// the GPU's departure.
  [[nodiscard]] bool reaches_end(const FleetGpu& gpu) const;

  /// True if every GPU that was in the fleet has a proof that reaches the end of the period, and no
  /// proof hides records of the period (PROTOCOL §15.4).
  [[nodiscard]] bool is_complete() const;

  [[nodiscard]] bool has_refused_proof() const;

  /// True if a simulated GPU is counted.
  [[nodiscard]] bool is_simulated() const;

 private:
  [[nodiscard]] TimeRange within_period(const TimeRange& time) const;
  [[nodiscard]] std::optional<GpuTime> total_time() const;
  [[nodiscard]] Result<void> add_gpu(const FleetGpu& gpu, UsageProof& single);

  std::vector<FleetGpu> gpus_;
  std::map<ChipId, std::size_t> places_;  ///< Indices into gpus_.
  bool has_month_;
  std::optional<std::string> month_;
  std::vector<ProofFile> proofs_;
  std::map<ChipId, GpuUsage> usage_;
};

/// The JSON of `statement`, which must come from `fleet`, with the proofs and the missing GPUs.
[[nodiscard]] std::string to_json(const FleetUsage& fleet, const Statement& statement);

/// The CSV of a statement with a last column "note", and a row without values for each note.
[[nodiscard]] std::string to_csv(const Statement& statement, std::span<const std::string> notes);

}  // namespace daymark::usage
