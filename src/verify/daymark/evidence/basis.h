// What a verdict rests on, and therefore what it may claim (docs/reference/verdicts.md): how many
// accelerators it is about, who says so, the weakest level, and the time of the evidence.
//
//   Basis all;
//   for (each accelerator) all += its basis;
//   print(describe(all, "Presence", language));
//
// Only check_report, check_ascend_quote and Basis::logged construct a basis that is proved. No
// operation makes one stronger.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "daymark/evidence/nvidia/nvidia.h"
#include "daymark/order/proven.h"

namespace daymark::evidence {

/// From the weakest to the strongest.
enum class Strength : std::uint8_t {
  contradicted,  ///< a signed statement says otherwise
  not_shown,     ///< there is no evidence that counts
  reported,      ///< somebody other than the accelerator or the log says so
  proved,        ///< the accelerator signed this challenge, or the public log proves it
};

/// "contradicted", "not_shown", "reported" or "proved".
[[nodiscard]] std::string_view name_of(Strength strength);

enum class Source : std::uint8_t {
  chip,
  log,
  host,
  authority,
  third_party,
  unknown_signer,
  erot,
  bmc
};

struct AscendOptions;
struct CheckedAscendQuote;
struct CheckedReport;

class Basis {
 public:
  /// About no accelerator.
  Basis() = default;

  // Each of these is about one accelerator. A time of 0 means that the evidence is undated.
  [[nodiscard]] static Basis not_shown();
  /// The level is L2 at most.
  [[nodiscard]] static Basis reported(Source source, Level level, UnixMillis time);
  [[nodiscard]] static Basis contradicted(Source source, UnixMillis time);
  /// Unsigned statements disagree, or something has changed. That accuses nobody, so the strength
  /// is not_shown.
  [[nodiscard]] static Basis differs(Source source, UnixMillis time);
  /// Undated, because the log keeps what it proves. An order that is not in the log is reported.
  [[nodiscard]] static Basis logged(const order::ProvenOrder& order);

  /// Adds the accelerators of `others`.
  Basis& operator+=(const Basis& others);

  /// The same about `times` as many accelerators.
  [[nodiscard]] Basis repeated(std::size_t times) const;

  // These take bases about one accelerator, and the same one.
  /// For a claim that needs both: the weaker one decides.
  [[nodiscard]] Basis with(const Basis& other) const;
  /// For a claim that needs either: the stronger one decides, unless one is adverse.
  [[nodiscard]] Basis or_else(const Basis& other) const;
  /// Gives undated evidence a time.
  [[nodiscard]] Basis dated(UnixMillis time) const;
  /// For evidence that holds, under a key that the reader did not name: reported at most.
  [[nodiscard]] Basis untrusted() const;
  /// Evidence from after `now` does not count, nor does evidence older than `max_age`. A
  /// contradiction never expires, or waiting would improve a verdict.
  [[nodiscard]] Basis judged_at(UnixMillis now, Millis max_age) const;

  /// The weakest among the accelerators; not_shown if there is none.
  [[nodiscard]] Strength strength() const;
  [[nodiscard]] std::size_t count(Strength strength) const;

  /// How many of those that are not shown differ.
  [[nodiscard]] std::size_t differing() const { return differing_; }

  /// True if any is contradicted or differs.
  [[nodiscard]] bool is_adverse() const;
  /// All accelerators that it is about.
  [[nodiscard]] std::size_t asked() const;
  /// How many are proved or reported.
  [[nodiscard]] std::size_t shown() const;
  [[nodiscard]] bool rests_on(Source source) const;

  /// The weakest among those that are shown; L0 if none is.
  [[nodiscard]] Level level() const { return shown() == 0 ? Level::declared : level_; }

  /// Of the oldest evidence that has a date; 0 if none has.
  [[nodiscard]] UnixMillis time() const { return time_; }

 private:
  friend CheckedReport check_report(const NvidiaVerifier& verifier, const NvidiaEvidence& report,
                                    const VerifyOptions& options);
  friend CheckedAscendQuote check_ascend_quote(ByteView report, std::string_view chain,
                                               const AscendOptions& options);

  Basis(Strength strength, Source source, Level level, UnixMillis time);

  std::array<std::size_t, 4> counts_{};  ///< by Strength
  unsigned sources_ = 0;                 ///< a bit for each Source
  Level level_ = Level::enforced;
  UnixMillis time_;
  std::size_t differing_ = 0;
};

/// Compares two bases about one accelerator. A difference is worse than missing evidence.
[[nodiscard]] bool is_worse(const Basis& a, const Basis& b);

struct CheckedReport {
  EvidenceVerdict verdict;
  Basis basis;  ///< undated; proved if a genuine device signed `options.nonce`, else not shown
};

[[nodiscard]] CheckedReport check_report(const NvidiaVerifier& verifier,
                                         const NvidiaEvidence& report,
                                         const VerifyOptions& options);

/// True if the comparison with reference values speaks against the device, and does not merely show
/// a problem of the reference values.
[[nodiscard]] bool contradicts_references(const Answer& known);

/// "(source: their hosts; weakest level: L1; oldest evidence: 2026-12-24 06:03 UTC)", with the
/// space before it that the language needs.
[[nodiscard]] std::string describe_source(const Basis& basis, Language language);

/// A verdict's first sentence without its full stop: "Presence is proved for 6 of 8 accelerators
/// and not shown for 2 (source: …)". `topic` is a singular noun phrase in `language`.
[[nodiscard]] std::string describe(const Basis& basis, std::string_view topic, Language language);

[[nodiscard]] std::string full_stop(Language language);

/// "2026-12-24 06:03 UTC"
[[nodiscard]] std::string minute_in_words(UnixMillis time);

/// {"strength", "asked", "proved", "reported", "not_shown", "contradicted", "differs", "sources",
/// "level", "as_of"}
[[nodiscard]] nlohmann::ordered_json to_json(const Basis& basis);

}  // namespace daymark::evidence
