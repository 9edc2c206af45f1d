// The part of OrderDesk that enrols chips, one at a time or in groups.
#include "daymark/authority/orders/carried_restrictions.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/orders/order_streams.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

struct OrderDesk::Enrolment {
  std::size_t place = 0;  ///< Among the submitted files.
  Entered entered;
  ChipRecord chip;
  std::vector<StreamPlace> places = {};
  Outcome<Publication> publication = {};
};

Outcome<std::vector<Outcome<void>>> OrderDesk::submit_enrolments(std::span<const ByteView> files) {
  std::vector<Outcome<void>> out(files.size());
  if (files.empty()) return out;
  DAYMARK_TRY(const auto carried, CarriedRestrictions::read(records_, *this, clock_.now()));
  std::vector<Enrolment> group;
  for (std::size_t i = 0; i < files.size(); ++i)
    out[i] = gather_enrolment(files[i], i, carried, group);
  if (group.empty()) return out;
  DAYMARK_CHECK(log_enrolments(group));
  DAYMARK_CHECK(record_enrolments(group));
  for (const Enrolment& one : group) {
    if (!one.publication) out[one.place] = std::unexpected(one.publication.error());
  }
  return out;
}

/// Adds a valid enrolment to the group. One that repeats an order or a chip is submitted alone.
Outcome<void> OrderDesk::gather_enrolment(ByteView file, std::size_t place,
                                          const CarriedRestrictions& carried,
                                          std::vector<Enrolment>& group) {
  DAYMARK_TRY(const std::shared_ptr<const ParsedFile> parsed, parse_file(file));
  if (parsed->order.kind != order::OrderKind::enrol) return refuse(errc::order_kind, "order");
  DAYMARK_TRY(ChipRecord chip, enrolled_chip(parsed->file.content));
  DAYMARK_TRY(const auto stored, records_.order(parsed->order.hash));
  DAYMARK_TRY(const auto known, records_.chip(chip.chip));
  if (stored || known) {
    DAYMARK_CHECK(submit(file));
    return {};
  }
  const auto is_same = [&](const Enrolment& other) { return other.chip.chip == chip.chip; };
  if (std::ranges::any_of(group, is_same)) return refuse(errc::authority_order_overtaken, "order");
  DAYMARK_TRY(const order::Charter in_force, about(charter(), "charter"));
  DAYMARK_CHECK(check(*parsed, in_force));
  DAYMARK_CHECK(carried.check(parsed->file.content));
  DAYMARK_TRY(Entered entered, prepare_entry(parsed));
  DAYMARK_TRY(const auto stated,
              about(stated_places(parsed->order, parsed->file.content), "order"));
  DAYMARK_TRY(auto places, free_places(records_, stated));
  group.push_back({place, std::move(entered), std::move(chip), std::move(places)});
  return {};
}

/// The orders are stored first, so that publish_pending finishes them after any failure.
Outcome<void> OrderDesk::log_enrolments(std::span<Enrolment> group) {
  const UnixMillis now = clock_.now();
  std::vector<ByteView> envelopes;
  DAYMARK_CHECK(records_.write_together([&](Records& records) -> Outcome<void> {
    for (const Enrolment& one : group) {
      const ParsedFile& parsed = *one.entered.parsed;
      DAYMARK_CHECK(records.add_order(
          {parsed.order.hash, parsed.order.kind, order::print_order_file(parsed.file), {}, now},
          {}));
      envelopes.emplace_back(one.entered.order.envelope);
    }
    return {};
  }));
  DAYMARK_TRY(const std::vector<LeafIndex> indexes, publisher_.append_all_once(envelopes));
  DAYMARK_TRY(const std::string checkpoint, newest_checkpoint(*group.back().entered.charter));
  for (std::size_t i = 0; i < group.size(); ++i) {
    group[i].entered.index = indexes[i];
    group[i].publication = prove(group[i].entered, checkpoint);
  }
  return {};
}

Outcome<void> OrderDesk::record_enrolments(std::span<Enrolment> group) {
  DAYMARK_TRY(std::uint64_t slot, records_.chip_count());
  return records_.write_together([&](Records& records) -> Outcome<void> {
    for (Enrolment& one : group) {
      if (!one.publication) continue;
      const Digest& hash = one.entered.parsed->order.hash;
      one.chip.slot = slot++;
      note_enrolment(one.entered.parsed->order.issued);
      DAYMARK_CHECK(records.put_chip(one.chip));
      DAYMARK_CHECK(record_carried(records, *one.entered.parsed));
      DAYMARK_CHECK(records.put_places(hash, one.places));
      DAYMARK_CHECK(records.publish_order(hash, *one.publication));
    }
    return {};
  });
}

Outcome<void> OrderDesk::enrol(const ParsedFile& parsed) {
  DAYMARK_TRY(ChipRecord chip, enrolled_chip(parsed.file.content));
  DAYMARK_CHECK(join(std::move(chip), parsed.order.issued));
  return record_carried(records_, parsed);
}

/// A chip that is known keeps its slot.
Outcome<ChipRecord> OrderDesk::join(ChipRecord chip, UnixMillis issued) {
  DAYMARK_TRY(auto known, records_.chip(chip.chip));
  if (known) return *std::move(known);
  DAYMARK_TRY(chip.slot, records_.chip_count());
  note_enrolment(issued);
  DAYMARK_CHECK(records_.put_chip(chip));
  return chip;
}

void OrderDesk::note_enrolment(UnixMillis issued) {
  earliest_enrolment_ = std::min(earliest_enrolment_.value_or(issued), issued);
}

}  // namespace daymark::authority
