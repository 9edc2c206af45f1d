#include "daymark/usage/billing/proof_verifier.h"

#include <istream>
#include <set>
#ifndef __wasi__
#include <thread>
#endif

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"
#include "daymark/bundle/charters.h"
#include "daymark/cbor/errors.h"
#include "daymark/ledger/errors.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"
#include "daymark/order/named.h"
#include "daymark/order/proven.h"
#include "daymark/order/voucher.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/billing/commitment.h"
#include "daymark/usage/billing/export_records.h"
#include "daymark/usage/billing/statement_tally_internal.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::billing {

namespace {

/// The witnesses' clocks may be this far from the authority's.
constexpr Millis witness_tolerance = minutes(5);

/// The fleet's proof hides nothing. An account's shows the shares of its own jobs, and no others.
bool shows_what_it_should(const Hours& hours, std::span<const Label> labels,
                          const std::optional<std::string>& account) {
  const auto is_right = [&](const Share& share) {
    return account ? share.hidden || share.job != 0 : !share.hidden;
  };
  const auto is_right_hour = [&](const Hour& hour) {
    return (account || !hour.hidden) && std::ranges::all_of(hour.shares, is_right);
  };
  const auto is_own = [&](const Label& label) { return !account || label.account == *account; };
  return std::ranges::all_of(hours, is_right_hour) && std::ranges::all_of(labels, is_own);
}

/// Each day is signed by the GPU, or has its hash in the next day's head.
Outcome<std::vector<HashedHead>> verify_heads(const ProofGpu& gpu, const Member& member) {
  const ChipId chip = crypto::chip_id(member.key);
  std::vector<HashedHead> out;
  for (const ProofDay& day : gpu.days) {
    DAYMARK_TRY(HashedHead head, about(parse_head(day.head),
                                       fmt::format("{}, day {}", name_of(member), out.size() + 1)));
    if (head.head.chip != chip)
      return refuse(errc::usage_proof_chip, name_of(member, head.head.day));
    if (!out.empty() && head.head.day <= out.back().head.day)
      return refuse(errc::usage_proof_order, name_of(member, head.head.day));
    out.push_back(std::move(head));
  }
  for (std::size_t i = out.size(); i-- > 0;) {
    const ByteView attestation = gpu.days[i].attestation;
    const bool is_linked = i + 1 < out.size() && out[i + 1].head.previous == out[i].hash;
    Result<void> verified =
        is_linked == attestation.empty() ? ok() : fail(errc::ledger_not_counted);
    if (verified && !is_linked)
      verified = verify_summary_signature(attestation, out[i].hash, member.key);
    if (!verified)
      return std::unexpected(Failure(verified.error(), name_of(member, out[i].head.day)));
  }
  return out;
}

/// Calls `work` for each index below `count`, on several processors. The console's WebAssembly
/// module has no threads.
void for_each_index(std::size_t count, const std::function<void(std::size_t)>& work) {
  std::size_t workers = 1;
  const auto do_part = [&](std::size_t first) {
    for (std::size_t i = first; i < count; i += workers)
      work(i);
  };
#ifndef __wasi__
  constexpr std::size_t workers_max = 8;
  workers = std::clamp<std::size_t>(
      std::min<std::size_t>(std::thread::hardware_concurrency(), count / 4), 1, workers_max);
  std::vector<std::jthread> others;
  while (others.size() + 1 < workers)
    others.emplace_back(do_part, others.size() + 1);
#endif
  do_part(0);
}

/// The result of the checks on one GPU that do not depend on the other GPUs.
struct VerifiedGpu {
  Member member;
  std::vector<HashedHead> heads;
  std::vector<std::pair<Hours, HashedLabels>> days;  ///< Those that are shown.
};

}  // namespace

class ProofVerifier::State {
 public:
  explicit State(StatementRequest request) : request_(std::move(request)) {}

  /// Signatures and hashes take most of the time, so the GPUs are verified in parallel.
  Outcome<void> add(std::span<const ProofItem> items) {
    if (items.empty()) return {};
    if (!tally_) {
      const auto* const header = std::get_if<ProofHeader>(&items.front());
      if (header == nullptr) return refuse(errc::usage_proof_form, "the order of the items");
      DAYMARK_CHECK(take(*header));
      items = items.subspan(1);
    }
    std::vector<Outcome<VerifiedGpu>> gpus(items.size());
    for_each_index(items.size(), [&](std::size_t i) {
      if (const auto* const gpu = std::get_if<ProofGpu>(&items[i]))
        gpus[i] = verify_gpu(*gpu, head_.gpus() + i + 1);
    });
    for (std::size_t i = 0; i < items.size(); ++i)
      DAYMARK_CHECK(take_in_order(items[i], gpus[i]));
    return {};
  }

  Outcome<Statement> finish() {
    if (!is_finished_) return refuse(errc::cbor_truncated, "the end of the proof");
    tally_->finish();
    return std::move(out_);
  }

 private:
  /// `verified` is the result of verify_gpu() if the item is a GPU.
  Outcome<void> take_in_order(const ProofItem& item, const Outcome<VerifiedGpu>& verified) {
    if (is_finished_ || std::holds_alternative<ProofHeader>(item))
      return refuse(errc::usage_proof_form, "the order of the items");
    if (!verified) return std::unexpected(verified.error());
    if (const auto* const gpu = std::get_if<ProofGpu>(&item)) return take(*gpu, *verified);
    if (const auto* const hidden = std::get_if<HiddenGpu>(&item)) return take(*hidden);
    return take(std::get<ProofTrailer>(item));
  }

  Outcome<void> take(const ProofHeader& header) {
    DAYMARK_TRY(out_.scope, about(parse_scope(header.scope), "the period"));
    DAYMARK_CHECK(about(verify_charters(header.charters), "the fleet's charters"));
    if (header.account && (header.account->empty() || !is_safe_text(*header.account)))
      return refuse(errc::usage_proof_form, "the account");
    out_.account = header.account;
    tally_.emplace(request_, out_);
    return {};
  }

  Result<void> verify_charters(ByteView encoded) {
    DAYMARK_TRY(CharterLine line, parse_charter_line(encoded));
    DAYMARK_TRY(out_.charters.emplace_back(), charters_.add(std::move(line.first)));
    const auto scratch = std::make_unique<order::ProofScratch>();
    for (const governor::OrderParts& amendment : line.amendments) {
      DAYMARK_TRY(const order::ProvenOrder proven,
                  order::prove_order(amendment.view(), newest_charter(), *scratch));
      if (proven.order().kind != order::OrderKind::amend) return fail(errc::order_kind);
      DAYMARK_TRY(const ByteView next,
                  order::named_charter(order::OrderKind::amend, proven.content()));
      DAYMARK_TRY(out_.charters.emplace_back(), charters_.add({next.begin(), next.end()}));
    }
    out_.fleet_name = sanitise(newest_charter().name);
    out_.is_trial = newest_charter().trial;
    out_.is_metering_only = order::is_metering_only(newest_charter());
    return ok();
  }

  [[nodiscard]] const order::Charter& newest_charter() const {
    return *charters_.find(out_.charters.back());
  }

  /// The result views `scratch`.
  Result<order::ProvenOrder> prove(const governor::OrderParts& parts,
                                   order::ProofScratch& scratch) const {
    DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(parts.envelope));
    const order::Charter* const charter = charters_.find(read.order.charter);
    if (charter == nullptr) return fail(errc::order_charter);
    return order::prove_any(parts.view(), *charter, scratch);
  }

  Result<void> verify_enrolment(const governor::OrderParts& parts, const Member& member) const {
    const auto scratch = std::make_unique<order::ProofScratch>();
    DAYMARK_TRY(const order::ProvenOrder proven, prove(parts, *scratch));
    if (proven.order().kind != order::OrderKind::enrol) return fail(errc::order_kind);
    DAYMARK_TRY(const order::EnrolContent content, order::parse_enrol(proven.content()));
    DAYMARK_TRY(const order::ChipLabel label, order::parse_chip_label(content.voucher));
    const bool is_same = content.chip == member.key && label.model == member.model &&
                         proven.logged_at() == member.joined;
    return is_same ? ok() : fail(errc::order_content);
  }

  Result<void> verify_departure(const governor::OrderParts& parts, const Member& member) const {
    const auto scratch = std::make_unique<order::ProofScratch>();
    DAYMARK_TRY(const order::ProvenOrder proven, prove(parts, *scratch));
    const order::OrderKind kind = proven.order().kind;
    if (kind != order::OrderKind::release && kind != order::OrderKind::transfer)
      return fail(errc::order_kind);
    DAYMARK_TRY(const auto targets, order::named_targets(kind, proven.content()));
    const bool is_named =
        std::ranges::count(targets, crypto::chip_id(member.key), &order::Target::chip) != 0;
    const UnixMillis left =
        kind == order::OrderKind::release ? proven.logged_at() : proven.binds_at();
    return is_named && left == member.left ? ok() : fail(errc::order_content);
  }

  /// PROTOCOL §15.1.
  Outcome<Member> verify_member(ByteView encoded, std::uint64_t number) const {
    DAYMARK_TRY(Member out, about(parse_member(encoded), fmt::format("GPU number {}", number)));
    if (out.enrolment) {
      DAYMARK_CHECK(
          about(verify_enrolment(*out.enrolment, out), "the enrolment of " + name_of(out)));
    }
    if (out.departure) {
      DAYMARK_CHECK(
          about(verify_departure(*out.departure, out), "the departure of " + name_of(out)));
    }
    return out;
  }

  Result<std::pair<Hours, HashedLabels>> verify_day(const ProofDay& day,
                                                    const SummaryHead& head) const {
    DAYMARK_TRY(HashedLabels labels, parse_labels(day.labels));
    DAYMARK_TRY(Hours hours, parse_hours(day.hours, head.day, labels.labels.size()));
    DAYMARK_CHECK(check_hours(head, hours, labels.hashes));
    if (!shows_what_it_should(hours, labels.labels, out_.account))
      return fail(errc::usage_proof_form);
    return std::pair(std::move(hours), std::move(labels));
  }

  Outcome<VerifiedGpu> verify_gpu(const ProofGpu& gpu, std::uint64_t number) const {
    VerifiedGpu out;
    DAYMARK_TRY(out.member, verify_member(gpu.member, number));
    DAYMARK_TRY(out.heads, verify_heads(gpu, out.member));
    const TimeRange in_fleet = out.member.in_fleet(out_.scope.range());
    out.days.reserve(out.heads.size());
    for (std::size_t i = 0; i < out.heads.size(); ++i) {
      const SummaryHead& head = out.heads[i].head;
      const bool is_needed = !out_.account && !range_of_day(head.day).within(in_fleet).empty();
      if (!is_needed && gpu.days[i].labels.empty() && gpu.days[i].hours.empty()) continue;
      auto day = verify_day(gpu.days[i], head);
      if (!day) return std::unexpected(Failure(day.error(), name_of(out.member, head.day)));
      out.days.push_back(*std::move(day));
    }
    return out;
  }

  Outcome<void> take(const ProofGpu& gpu, const VerifiedGpu& verified) {
    const auto& [member, heads, days] = verified;
    if (!seen_.insert(member.key).second)
      return refuse(errc::usage_proof_form, name_of(member), "It is listed twice.");
    if (!member.enrolment || (member.left != UnixMillis{} && !member.departure))
      ++out_.gpus_without_orders;
    head_.add(gpu_hash(gpu.member, heads));
    shown_.add(coverage_of(member, heads, out_.scope));
    tally_->begin_gpu(member, heads);
    for (const auto& [hours, labels] : days)
      DAYMARK_CHECK(tally_->add_day(hours, labels.labels));
    return take_excerpts(gpu.excerpts, member, time_after_summaries(member, heads, out_.scope));
  }

  Outcome<void> take_excerpts(std::span<const ByteView> excerpts, const Member& member,
                              const TimeRange& after_summaries) {
    const std::span<const Export> exports = out_.scope.exports_of(member.key);
    const auto subject = [&] { return "the host's proof for " + name_of(member); };
    if (excerpts.size() != exports.size()) return refuse(errc::usage_proof_form, subject());
    bool has_any = false;
    for (std::size_t i = 0; i < exports.size(); ++i) {
      const TimeRange counted = exports[i].time.within(after_summaries);
      if (excerpts[i].empty() && (out_.account || counted.empty())) continue;
      DAYMARK_TRY(const ExportedShares shown,
                  about(verify_excerpt(excerpts[i], exports[i], counted, out_.account), subject()));
      DAYMARK_CHECK(tally_->add_shares(shown.shares, shown.labels));
      unsigned_jobs_.insert(shown.unsigned_jobs.begin(), shown.unsigned_jobs.end());
      has_any = true;
    }
    if (has_any) ++out_.exported_gpus;
    out_.unsigned_jobs = unsigned_jobs_.size();
    return {};
  }

  Outcome<void> take(const HiddenGpu& gpu) {
    if (!out_.account)
      return refuse(errc::usage_proof_form, fmt::format("GPU number {}", head_.gpus() + 1));
    head_.add(gpu.hash);
    return {};
  }

  Outcome<void> take(const ProofTrailer& trailer) {
    DAYMARK_TRY(out_.fleet, about(parse_coverage(trailer.coverage), "the fleet's totals"));
    if (out_.fleet.gpus != head_.gpus() || (!out_.account && out_.fleet != shown_))
      return refuse(errc::ledger_not_counted, "the fleet's totals");
    out_.root = head_.root(out_.charters.front(), out_.scope, out_.fleet);
    DAYMARK_CHECK(about(verify_logged(trailer.log_proof), "the log's commitment"));
    is_finished_ = true;
    return {};
  }

  /// The commitment names the first charter, so verifying it under the newest one covers all
  /// amendments.
  Result<void> verify_logged(std::string_view log_proof) {
    const order::Charter& charter = newest_charter();
    const std::vector<Byte> entry =
        print_commitment({charter.fleet, out_.scope.range(), out_.root});
    DAYMARK_TRY(const tlog::LoggedEntry logged, verify_committed(entry, log_proof, charter));
    if (logged.logged_at() + witness_tolerance < out_.scope.until)
      return fail(errc::ledger_interval);
    out_.log_index = logged.index();
    out_.logged_at = logged.logged_at();
    return ok();
  }

  StatementRequest request_;
  Statement out_;
  std::optional<StatementTally> tally_;  ///< It exists once the header has been read.
  bundle::Charters charters_;
  std::set<crypto::PublicKey> seen_;
  std::set<JobId> unsigned_jobs_;
  LedgerHead head_;
  Coverage shown_;
  bool is_finished_ = false;
};

ProofVerifier::ProofVerifier(StatementRequest request)
    : state_(std::make_unique<State>(std::move(request))) {}

ProofVerifier::~ProofVerifier() = default;

Outcome<void> ProofVerifier::add_bytes(ByteView piece) {
  constexpr std::size_t batch_max = 64;
  pending_.insert(pending_.end(), piece.begin(), piece.end());
  ByteView rest = pending_;
  std::vector<ProofItem> batch;
  for (bool has_more = true; has_more;) {
    const Result<std::optional<ProofItem>> item = take_item(rest);
    const std::optional<ProofItem> next = item.value_or(std::nullopt);
    has_more = next.has_value();
    if (next) batch.push_back(*next);
    if (has_more && batch.size() < batch_max) continue;
    items_ += batch.size();
    DAYMARK_CHECK(state_->add(std::exchange(batch, {})));
    if (!item) return std::unexpected(Failure(item.error(), fmt::format("item {}", items_ + 1)));
  }
  pending_.erase(pending_.begin(), pending_.end() - std::ssize(rest));
  return {};
}

Outcome<ProvenStatement> ProofVerifier::finish() {
  if (!pending_.empty()) return refuse(errc::cbor_truncated, fmt::format("item {}", items_ + 1));
  DAYMARK_TRY(Statement statement, state_->finish());
  return ProvenStatement(std::move(statement));
}

Outcome<ProvenStatement> verify_proof_items(std::istream& input, StatementRequest request) {
  ProofVerifier verifier(std::move(request));
  // The pieces grow, because most proofs are small.
  for (std::string piece; input;) {
    piece.resize(
        std::clamp<std::size_t>(2 * piece.size(), std::size_t{1} << 16U, proof_piece_size));
    input.read(piece.data(), std::ssize(piece));
    if (input.bad()) return refuse(errc::file_not_read, "the proof");
    DAYMARK_CHECK(
        verifier.add_bytes(bytes_of(piece).first(static_cast<std::size_t>(input.gcount()))));
  }
  return verifier.finish();
}

}  // namespace daymark::billing
