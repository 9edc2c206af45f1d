#include "daymark/authority/licences/batch_desk.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "daymark/authority/forecast/batch_summary.h"
#include "daymark/authority/licences/geofences.h"
#include "daymark/authority/orders/denial_cases.h"
#include "daymark/authority/orders/finding_desk.h"
#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/base/seconds.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"

namespace daymark::authority {

namespace {

/// How long signers have to bring a drafted batch into the log. A witness whose clock runs some
/// hours ahead must not make it late.
constexpr Millis signing_time = days(1);
/// How long a new denial may hold up the licences of all other chips.
constexpr Millis new_denial_patience = hours(20);
/// Chips and leaves that are in memory at once.
constexpr std::uint64_t page_size = 1024;

void deny_for(std::string_view reason, order::Leaf& leaf) {
  leaf.kind = order::LeafKind::denial;
  leaf.denial_reason = reason;
}

bool is_denial_for(const std::optional<LeafRecord>& record, const Digest& finding) {
  if (!record) return false;
  const auto leaf = order::parse_leaf(record->leaf);
  return leaf && leaf->kind == order::LeafKind::denial && leaf->finding == finding;
}

using Denials = decltype(BatchTerms::denials);

/// PROTOCOL §14.5: a denial follows from the log, whatever the terms file lists. Only one that the
/// file brought from an earlier edition stays there, until its time is over.
Outcome<void> drop_listed_denials(BatchTerms& terms, const Denials& active, Records& records,
                                  const OrderDesk& orders) {
  for (auto listed = terms.denials.begin(); listed != terms.denials.end();) {
    DAYMARK_TRY(const auto stored, records.finding(listed->second.finding));
    const auto logged = active.find(listed->first);
    const bool is_active =
        logged != active.end() && logged->second.finding == listed->second.finding;
    bool is_dropped = false;
    if (!is_active && stored && cited_finding(records, stored->hash, listed->first)) {
      const RestrictionRules& rules =
          links_until(orders.charters(), stored->logged_at).back()->rules;
      is_dropped = rules.inherits() || stored->logged_at + rules.lapsed_longest <= orders.now() ||
                   orders.findings_until(listed->first) > stored->logged_at;
    }
    listed = is_dropped ? terms.denials.erase(listed) : std::next(listed);
  }
  return {};
}

/// Where both name a time the later counts.
void add_times(const order::IssueTimes& from, order::IssueTimes& into) {
  for (std::size_t i = 0; i < into.size(); ++i)
    into[i] = std::max(into[i], from[i]);
}

/// The leaves of a batch one after the other.
class LeafStream {
 public:
  LeafStream(LeafArchive& archive, const BatchPlace& batch) : archive_(archive), batch_(batch) {}

  /// The id of the leaf at which the stream stands, if that is the chip's; then it goes on.
  [[nodiscard]] Outcome<std::optional<std::uint64_t>> take(const ChipId& chip) {
    DAYMARK_CHECK(fill());
    if (at_ == page_.size()) return std::optional<std::uint64_t>{};
    DAYMARK_TRY(*leaf_, about(order::parse_leaf(page_[at_]), "leaf"));
    if (leaf_->chip != chip) return std::optional<std::uint64_t>{};
    ++at_;
    return std::optional(leaf_->id);
  }

 private:
  [[nodiscard]] Outcome<void> fill() {
    if (at_ < page_.size() || read_ == batch_.leaves) return {};
    DAYMARK_TRY(page_, archive_.page(batch_.root, {read_, page_size}));
    read_ += page_.size();
    at_ = 0;
    return {};
  }

  LeafArchive& archive_;
  BatchPlace batch_;
  LeafList page_;
  std::size_t at_ = 0;
  std::uint64_t read_ = 0;
  std::unique_ptr<order::Leaf> leaf_ = std::make_unique<order::Leaf>();
};

}  // namespace

/// What all leaves of a draft have in common, and the streams beside which it is written.
struct BatchDesk::Drafting {
  const BatchTerms& terms;
  const order::Charter& charter;
  UnixMillis now;
  order::StreamHead fleet;
  BatchPlace last;  ///< the newest public batch; no slots where there is none
  LeafStream last_leaves;
  std::unique_ptr<LeafWriter> writer;
  order::IssueTimes issued = {};     ///< of the fleet's orders under the charter in force
  order::IssueTimes inherited = {};  ///< the same with those that outlived earlier charters
  forecast::BatchSummaryBuilder summary = {};
  order::Leaf leaf = {};
  std::array<Byte, order::leaf_size_max> space = {};
  const LicenceTerms* checked = nullptr;  ///< those that the last licence was drafted by
};

Outcome<BatchDraft> BatchDesk::draft(std::string_view terms_json) {
  // If another batch is accepted from now on, it takes this number, and the draft is void.
  DAYMARK_TRY(const std::uint64_t number, records_.last_batch_number());
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(BatchTerms terms,
              Geofences(records_, orders_.charters(), clock_.now()).read_terms(terms_json));
  if (renewals_ != nullptr) DAYMARK_CHECK(renewals_->catch_up());
  DAYMARK_CHECK(leaves_.remove_stale_drafts(clock_.now()));
  DAYMARK_TRY(const auto batches, records_.batches({.limit = 1}));
  const BatchPlace last = batches.empty() ? BatchPlace{} : batches.front().place;
  DAYMARK_CHECK(add_case_denials(terms, last.number));
  const UnixMillis now = whole_seconds(clock_.now());
  const auto drafting =
      std::make_unique<Drafting>(terms, charter, now, order::StreamHead{}, last,
                                 LeafStream(archive_, last), std::unique_ptr<LeafWriter>{});
  DAYMARK_TRY(drafting->fleet, records_.head({}));
  drafting->issued = orders_.issue_times({});
  drafting->inherited = orders_.inherited_issue_times({});
  DAYMARK_TRY(drafting->writer, archive_.begin());
  BatchDraft out;
  DAYMARK_TRY(out.content, write_leaves(*drafting));
  DAYMARK_CHECK(
      forecast::store_summary(records_, out.content.root, std::move(drafting->summary).finish()));
  const std::vector<Byte> content = order::write_batch(out.content);
  order::DraftRequest request{.kind = order::OrderKind::license,
                              .times = {now, now + signing_time, {}, {}},
                              .content = content,
                              .fleet_head = {}};
  request.batch_number = number + 1;
  DAYMARK_TRY(const order::OrderFile file,
              about(order::draft_order(request, charter, random_), "batch"));
  out.order_file = order::print_order_file(file);
  return out;
}

/// Signers sign a batch as a whole, and their rules may forbid denials. So a denial that they have
/// never signed is left out when it has held up a batch for too long, and is offered again after
/// that batch.
Outcome<void> BatchDesk::add_case_denials(BatchTerms& terms, std::uint64_t last_batch) {
  if (std::exchange(offered_after_, last_batch) != last_batch) offered_.clear();
  DAYMARK_TRY(const auto denials, DenialCases(records_, orders_).active());
  if (orders_.is_third_edition())
    DAYMARK_CHECK(drop_listed_denials(terms, denials, records_, orders_));
  for (const auto& [chip, denial] : denials) {
    DAYMARK_TRY(const auto record, records_.chip(chip));
    if (!record) continue;
    DAYMARK_TRY(const auto newest, leaves_.newest(*record));
    const bool was_signed = is_denial_for(newest, denial.finding);
    const UnixMillis since = offered_.emplace(denial.finding, clock_.now()).first->second;
    const bool is_offered = was_signed || clock_.now() < since + new_denial_patience;
    if (is_offered) terms.denials.emplace(chip, denial);
  }
  return {};
}

Outcome<order::BatchContent> BatchDesk::write_leaves(Drafting& drafting) {
  Page page{.after = 0, .limit = page_size};
  while (true) {
    DAYMARK_TRY(const std::vector<HeldChip> chips, records_.held_page(page));
    for (const HeldChip& held : chips) {
      const bool omitted = drafting.terms.simulated_omissions.contains(held.chip.chip);
      DAYMARK_CHECK(omitted ? pass_over(held.chip, drafting) : write_leaf(held, drafting));
    }
    page.after += chips.size();
    if (chips.size() < page.limit) break;
  }
  return drafting.writer->finish(page.after, drafting.now + signing_time);
}

Outcome<void> BatchDesk::write_leaf(const HeldChip& held, Drafting& drafting) {
  const ChipRecord& chip = held.chip;
  order::Leaf& leaf = drafting.leaf = {};
  leaf.chip = chip.chip;
  leaf.salt = random_.draw<16>();
  leaf.fleet = drafting.fleet;
  leaf.own = held.head;
  leaf.edition = document_edition(drafting.charter.edition);
  if (leaf.edition >= order::Edition::second) {
    // A chip that came by a transfer has no model on record, and no enrolment that carries orders.
    leaf.issued = chip.model.empty() ? drafting.issued : drafting.inherited;
    add_times(orders_.inherited_issue_times(chip.chip), leaf.issued);
  }
  DAYMARK_CHECK(answer(chip, drafting));
  const BatchTerms& terms = drafting.terms;
  const auto denial = terms.denials.find(chip.chip);
  if (chip.released) {
    deny_for(released_reason, leaf);
  } else if (denial != terms.denials.end()) {
    deny(denial->second, leaf);
    // PROTOCOL §4.3: only what is on record; its deadline is the denial's.
    DAYMARK_TRY(const order::Finding finding, cited_finding(records_, leaf.finding, chip.chip));
    leaf.appeal_until = finding.decision.appeal_until;
  } else if (leaf.request == Digest{}) {
    deny_for(no_request_reason, leaf);
  } else {
    DAYMARK_CHECK(license(chip, drafting));
  }
  DAYMARK_TRY(const ByteView encoded, about(order::write_leaf(leaf, drafting.space), "leaf"));
  drafting.summary.add(chip.slot, leaf);
  return drafting.writer->add(encoded);
}

Outcome<void> BatchDesk::license(const ChipRecord& chip, Drafting& drafting) {
  const BatchTerms& terms = drafting.terms;
  const auto own = terms.chips.find(chip.chip);
  const LicenceTerms& granted = own == terms.chips.end() ? terms.common : own->second;
  if (std::exchange(drafting.checked, &granted) != &granted) {
    DAYMARK_CHECK(check_terms(granted, drafting.charter, drafting.now));
  }
  grant(granted, drafting.now, drafting.leaf);
  return {};
}

Outcome<void> BatchDesk::pass_over(const ChipRecord& chip, Drafting& drafting) {
  DAYMARK_CHECK(drafting.last_leaves.take(chip.chip));
  return {};
}

NewestRequest BatchDesk::newest_request(std::uint64_t slot) const {
  const auto lock = renewals_ == nullptr ? std::unique_lock<std::mutex>() : renewals_->lock_chips();
  const IndexedChip* const chip = chips_.at(slot);
  return chip == nullptr ? NewestRequest{} : chip->newest;
}

/// Licence ids rise, also behind those of another authority of the fleet.
Outcome<void> BatchDesk::answer(const ChipRecord& chip, Drafting& drafting) {
  const NewestRequest request = newest_request(chip.slot);
  drafting.leaf.request = request.hash;
  DAYMARK_TRY(const std::uint64_t last, last_licence(chip, drafting));
  drafting.leaf.id = std::max(last, request.licence) + 1;
  return {};
}

/// Nearly every chip has a leaf in the newest batch, in the order in which the chips pass by: that
/// batch is read beside them. Slots that it does not have are new chips.
Outcome<std::uint64_t> BatchDesk::last_licence(const ChipRecord& chip, Drafting& drafting) {
  if (chip.slot >= drafting.last.slots) return 0;
  DAYMARK_TRY(const auto id, drafting.last_leaves.take(chip.chip));
  if (id) return *id;
  DAYMARK_TRY(const auto older, leaves_.newest(chip));
  if (!older) return 0;
  const auto leaf = std::make_unique<order::Leaf>();
  DAYMARK_TRY(*leaf, about(order::parse_leaf(older->leaf), "leaf"));
  return leaf->id;
}

}  // namespace daymark::authority
