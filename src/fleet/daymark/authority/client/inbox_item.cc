#include "daymark/authority/client/inbox_item.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/check_order.h"
#include "daymark/order/named.h"

namespace daymark::client {

namespace {

tlog::MemberSet bit_of(const order::Charter& charter, const order::Party* party) {
  return party == nullptr
             ? 0
             : authority::party_bit(static_cast<std::size_t>(party - charter.parties.data()));
}

void close_item(InboxItem& item, InboxState state, std::string_view problem) {
  item.state = state;
  item.problem = sanitise(problem);
  item.waits_for = 0;
  item.needed.clear();
}

void block_item(InboxItem& item, const order::Charter& charter) {
  close_item(item, InboxState::blocked,
             fmt::format("The quorum cannot be met, because {} declined.",
                         names_text(charter, item.declined_by)));
}

std::string gpu_count_text(std::uint64_t count) {
  return fmt::format("{} GPU{}", count, count == 1 ? "" : "s");
}

std::string order_summary_line(const order::Order& order, ByteView content) {
  const std::string_view kind = order::name_of(order.kind);
  if (order.kind == order::OrderKind::license) return "license: " + gpu_count_text(order.count);
  if (order.kind == order::OrderKind::amend) {
    const Result<order::Charter> next = order::parse_charter(content);
    return next ? fmt::format("amend: charter revision {}", next->revision) : "amend";
  }
  const bool has_scope = order.kind == order::OrderKind::suspend || order::is_relief(order.kind);
  const Result<order::ScopeContent> scope = order::parse_scope(content);
  if (!has_scope || !scope) return std::string(kind);
  const std::size_t count = scope->target_count;
  return fmt::format(
      "{}: {}{} ({})", kind, order.is_confirmation() ? "confirmation after an appeal, for " : "",
      count == 0 ? "the whole fleet" : gpu_count_text(count), sanitise(scope->reason));
}

/// An enrolment that has expired is dropped, because the owner consents again.
Outcome<void> add_enrolment(InboxItem& item, const order::Charter& charter, UnixMillis now) {
  authority::Admission& admission = item.admission;
  if (!admission.order_file.empty()) {
    DAYMARK_TRY(const order::OrderFile file,
                about(order::parse_order_file(admission.order_file), "order file"));
    DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "order"));
    if (order.expires <= now) {
      admission.order_file.clear();
    } else {
      item.file = file;
    }
  }
  DAYMARK_CHECK(authority::check_admission(admission, charter, now));
  if (!item.file) return {};
  DAYMARK_TRY(item.signed_by, about(order::verify_signatures(*item.file, charter), "enrolment"));
  return {};
}

}  // namespace

std::string_view name_of(InboxType type) {
  constexpr auto names = std::to_array<std::string_view>({"order", "admission", "licence_draft"});
  return names.at(static_cast<std::size_t>(type));
}

std::string_view name_of(InboxState state) {
  constexpr auto names =
      std::to_array<std::string_view>({"open", "blocked", "overtaken", "invalid"});
  return names.at(static_cast<std::size_t>(state));
}

std::vector<std::string> party_names(const order::Charter& charter, tlog::MemberSet parties) {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    if ((parties & authority::party_bit(i)) != 0) out.emplace_back(charter.parties.at(i).name);
  }
  return out;
}

std::string alternatives_text(const order::Charter& charter,
                              std::span<const tlog::MemberSet> sets) {
  constexpr std::size_t shown_max = 12;
  std::string out;
  for (const tlog::MemberSet set : sets.first(std::min(sets.size(), shown_max)))
    out += (out.empty() ? "" : " or ") + order::names_of(charter, set);
  if (sets.size() > shown_max) out += fmt::format(" or {} other groups", sets.size() - shown_max);
  return out;
}

std::string names_text(const order::Charter& charter, tlog::MemberSet parties) {
  return fmt::to_string(fmt::join(party_names(charter, parties), ", "));
}

void add_missing_signers(InboxItem& item, const order::Charter& charter, tlog::MemberSet signers) {
  const auto sets = authority::remaining_signers(charter, item.kind, signers, item.declined_by);
  if (sets.empty()) return block_item(item, charter);
  for (const tlog::MemberSet set : sets)
    item.waits_for |= set;
  item.needed = alternatives_text(charter, sets);
}

Outcome<InboxItem> proposal_item(const authority::ListedProposal& listed,
                                 const authority::ProposalList& list, const order::Charter& charter,
                                 UnixMillis now) {
  DAYMARK_TRY(const order::OrderFile file,
              about(order::parse_order_file(listed.order_file), "order file"));
  DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "order"));
  InboxItem out;
  out.id = order.hash;
  out.kind = order.kind;
  out.file = file;
  out.summary = order_summary_line(order, file.content);
  out.declined_by = authority::decliners(list.declines, out.id, charter);
  if (order.charter != charter.hash) {
    close_item(out, InboxState::invalid, "It was drafted under an unknown charter.");
    return out;
  }
  const Outcome<order::Lawful> lawful = order::check_order(file, charter, now);
  if (!lawful || out.kind == order::OrderKind::enrol) {
    close_item(out, InboxState::invalid,
               lawful ? "An enrolment cannot be a proposal." : describe(lawful.error()));
    return out;
  }
  out.signed_by = lawful->signers;
  out.declined_by &= ~out.signed_by;
  add_missing_signers(out, charter, out.signed_by);
  if (!listed.overtaken.empty()) {
    close_item(out, InboxState::overtaken, "The authority reports: " + listed.overtaken);
  }
  return out;
}

InboxItem admission_item(const authority::Admission& admission, const authority::ProposalList& list,
                         const order::Charter& charter, UnixMillis now) {
  InboxItem out;
  out.id = authority::admission_id(admission, charter);
  out.type = InboxType::admission;
  out.admission = admission;
  out.summary = fmt::format("enrol: GPU {} ({} {})", to_hex(crypto::chip_id(admission.chip).view()),
                            sanitise(admission.model), sanitise(admission.serial));
  out.declined_by = authority::decliners(list.declines, out.id, charter);
  if (const Outcome<void> valid = add_enrolment(out, charter, now); !valid) {
    out.file.reset();
    close_item(out, InboxState::invalid, describe(valid.error()));
    return out;
  }
  const tlog::MemberSet maker = bit_of(charter, order::maker_of(charter));
  const tlog::MemberSet owner = bit_of(charter, charter.owner());
  const tlog::MemberSet signers = out.signed_by | owner;
  if (!admission.voucher.empty()) out.signed_by |= maker;
  out.declined_by &= ~out.signed_by;
  add_missing_signers(out, charter, signers);
  if (out.file || out.state != InboxState::open) return out;
  out.waits_for = admission.voucher.empty() ? maker : owner;
  out.needed = names_text(charter, owner) + (out.needed.empty() ? "" : ", then " + out.needed);
  if (admission.voucher.empty()) out.needed = names_text(charter, maker) + ", then " + out.needed;
  if ((out.declined_by & (maker | owner)) != 0) block_item(out, charter);
  return out;
}

}  // namespace daymark::client
