#include "daymark/evidence/basis.h"

#include <algorithm>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/erot.h"

namespace daymark::evidence {

namespace {

constexpr unsigned bit_of(Source source) {
  return 1U << static_cast<unsigned>(source);
}

UnixMillis oldest_dated(UnixMillis a, UnixMillis b) {
  return a.value == 0 || b.value == 0 ? std::max(a, b) : std::min(a, b);
}

}  // namespace

Basis::Basis(Strength strength, Source source, Level level, UnixMillis time)
    : sources_(bit_of(source)), level_(level), time_(time) {
  counts_.at(static_cast<std::size_t>(strength)) = 1;
}

Basis Basis::not_shown() {
  Basis out;
  out.counts_.at(static_cast<std::size_t>(Strength::not_shown)) = 1;
  return out;
}

Basis Basis::reported(Source source, Level level, UnixMillis time) {
  return {Strength::reported, source, std::min(level, Level::tpm_bound), time};
}

Basis Basis::contradicted(Source source, UnixMillis time) {
  return {Strength::contradicted, source, Level::enforced, time};
}

Basis Basis::differs(Source source, UnixMillis time) {
  Basis out(Strength::not_shown, source, Level::enforced, time);
  out.differing_ = 1;
  return out;
}

Basis Basis::logged(const order::ProvenOrder& order) {
  if (!order.is_logged()) return reported(Source::third_party, Level::host_signed, {});
  return {Strength::proved, Source::log, Level::host_signed, {}};
}

CheckedReport check_report(const NvidiaVerifier& verifier, const NvidiaEvidence& report,
                           const VerifyOptions& options) {
  CheckedReport out{verifier.verify(report, options), Basis::not_shown()};
  const bool is_fresh = out.verdict.device && out.verdict.device->nonce == options.nonce;
  if (is_fresh && out.verdict.genuine.finding == Finding::held) {
    const Source signer = out.verdict.device->type == erot_type ? Source::erot : Source::chip;
    out.basis = Basis(Strength::proved, signer, Level::device_attested, {});
  }
  return out;
}

bool contradicts_references(const Answer& known) {
  const Errc reason = known.reason.code;
  return reason == errc::rim_mismatch || reason == errc::rim_block_missing ||
         reason == errc::rim_security_version;
}

Basis& Basis::operator+=(const Basis& others) {
  std::ranges::transform(counts_, others.counts_, counts_.begin(), std::plus());
  differing_ += others.differing_;
  sources_ |= others.sources_;
  level_ = std::min(level_, others.level_);
  time_ = oldest_dated(time_, others.time_);
  return *this;
}

Basis Basis::repeated(std::size_t times) const {
  if (times == 0) return {};
  Basis out = *this;
  for (std::size_t& count : out.counts_)
    count *= times;
  out.differing_ *= times;
  return out;
}

Basis Basis::with(const Basis& other) const {
  const Basis& weaker = is_worse(other, *this) ? other : *this;
  if (weaker.shown() == 0) return weaker;
  Basis out = *this;
  out += other;
  out.counts_ = weaker.counts_;
  return out;
}

Basis Basis::or_else(const Basis& other) const {
  if (is_adverse() || other.is_adverse()) return with(other);
  const auto rank = [](const Basis& one) {
    return std::tuple(one.strength(), one.level(), one.time_);
  };
  return rank(other) > rank(*this) ? other : *this;
}

Basis Basis::dated(UnixMillis time) const {
  Basis out = *this;
  if (time_.value == 0 && sources_ != 0) out.time_ = time;
  return out;
}

Basis Basis::untrusted() const {
  return shown() == 0 ? *this : reported(Source::unknown_signer, level_, time_);
}

Basis Basis::judged_at(UnixMillis now, Millis max_age) const {
  if (time_.value == 0) return *this;
  const bool has_expired = now - time_ > max_age && strength() != Strength::contradicted;
  return time_ > now || has_expired ? not_shown() : *this;
}

Strength Basis::strength() const {
  const auto weakest = std::ranges::find_if(counts_, [](std::size_t count) { return count > 0; });
  if (weakest == counts_.end()) return Strength::not_shown;
  return static_cast<Strength>(weakest - counts_.begin());
}

std::size_t Basis::count(Strength strength) const {
  return counts_.at(static_cast<std::size_t>(strength));
}

std::size_t Basis::asked() const {
  return shown() + count(Strength::not_shown) + count(Strength::contradicted);
}

std::size_t Basis::shown() const {
  return count(Strength::proved) + count(Strength::reported);
}

bool Basis::is_adverse() const {
  return differing_ > 0 || count(Strength::contradicted) > 0;
}

bool is_worse(const Basis& a, const Basis& b) {
  return std::pair(a.strength(), !a.is_adverse()) < std::pair(b.strength(), !b.is_adverse());
}

bool Basis::rests_on(Source source) const {
  return (sources_ & bit_of(source)) != 0;
}

}  // namespace daymark::evidence
