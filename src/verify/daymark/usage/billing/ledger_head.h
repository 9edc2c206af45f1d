// The head of the fleet's usage ledger for a period (docs/spec/statements.md). The authority, the
// writer of a statement and its verifier each compute it with this code.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/governor/client.h"
#include "daymark/usage/billing/period.h"

namespace daymark::billing {

inline constexpr std::size_t scope_size_max = std::size_t{1} << 20U;

/// A range of one GPU's ledger that is taken from a host's usage proof
/// (usage/disclosure/disclosure.h). It counts only after the end of the GPU's summaries.
struct Export {
  ChipId chip;
  TimeRange time;                  ///< The proof shows every record of this time.
  std::vector<TimeRange> metered;  ///< The time of those records, in order.
  Digest ledger{};                 ///< The root of the ledger that the GPU signed.
};

/// The period and the exports that a statement covers.
struct Scope {
  Period period;
  UnixMillis until;                  ///< The end of the period, or the present if that is earlier.
  std::vector<Export> exports = {};  ///< Sorted by GPU and time. Those of a GPU do not overlap.

  [[nodiscard]] TimeRange range() const { return {period.range().start, until}; }

  [[nodiscard]] std::span<const Export> exports_of(const crypto::PublicKey& gpu) const;
};

/// A GPU as the authority lists it.
struct Member {
  crypto::PublicKey key;
  std::string name;  ///< "host/gpu0", or empty if its host has not reported one.
  std::string model;
  UnixMillis joined;  ///< It is 0 for a GPU that another fleet has transferred.
  UnixMillis left;    ///< It is 0 while the GPU is in the fleet.
  /// The logged orders that show the two times, if the authority has them.
  std::optional<governor::OrderParts> enrolment = {};
  std::optional<governor::OrderParts> departure = {};

  /// The part of `range` in which the GPU was in the fleet.
  [[nodiscard]] TimeRange in_fleet(const TimeRange& range) const {
    return range.within({joined, left == UnixMillis{} ? range.end : left});
  }
};

/// "host/gpu0", or the chip ID if the GPU has no name.
[[nodiscard]] std::string name_of(const Member& member);

/// Such as "node1/gpu0 on 2027-03-02".
[[nodiscard]] std::string name_of(const Member& member, Day day);

/// The fleet's first charter, and the amendments that have taken effect.
struct CharterLine {
  std::vector<Byte> first;
  std::vector<governor::OrderParts> amendments;
};

/// How well the summaries cover the time of one or more GPUs in the fleet.
struct Coverage {
  std::uint64_t gpus = 0;
  /// The number of GPUs whose summaries are incomplete, or end before both the end of the scope and
  /// the GPU's departure.
  std::uint64_t unfinished = 0;
  Millis in_fleet;
  Millis unmetered;
  Millis outside;  ///< Time that was metered before a GPU joined or after it left.

  friend bool operator==(const Coverage&, const Coverage&) = default;

  void add(const Coverage& more);
};

/// `days` are the GPU's summaries that overlap the scope, in order. If they end early, the next one
/// follows, because it shows that nothing is missing in between (PROTOCOL §15.4).
[[nodiscard]] Coverage coverage_of(const Member& member, std::span<const HashedHead> days,
                                   const Scope& scope);

/// The time in which the GPU's exports count.
[[nodiscard]] TimeRange time_after_summaries(const Member& member, std::span<const HashedHead> days,
                                             const Scope& scope);

[[nodiscard]] Digest gpu_hash(ByteView encoded_member, std::span<const HashedHead> days);

/// Adds up the GPUs that were in the fleet during a scope, in the order of their enrolment.
class LedgerHead {
 public:
  void add(const Digest& gpu);

  [[nodiscard]] std::uint64_t gpus() const { return gpus_; }

  [[nodiscard]] Digest root(const Digest& first_charter, const Scope& scope,
                            const Coverage& coverage) const;

 private:
  Digest chain_{};
  std::uint64_t gpus_ = 0;
};

// The parsers accept only what the printers write. Errors: errc::cbor_*.
[[nodiscard]] std::vector<Byte> print_scope(const Scope& scope);
[[nodiscard]] Result<Scope> parse_scope(ByteView encoded);
[[nodiscard]] std::vector<Byte> print_member(const Member& member);
[[nodiscard]] Result<Member> parse_member(ByteView encoded);
[[nodiscard]] std::vector<Byte> print_charter_line(const CharterLine& charters);
[[nodiscard]] Result<CharterLine> parse_charter_line(ByteView encoded);
[[nodiscard]] std::vector<Byte> print_coverage(const Coverage& coverage);
[[nodiscard]] Result<Coverage> parse_coverage(ByteView encoded);

}  // namespace daymark::billing
