// What a new enrolment must carry (PROTOCOL §14.4): the fleet's restrictions from earlier charters,
// which the new chip can't verify, and those of the same GPU under its earlier chip IDs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/authority/orders/order_desk.h"

namespace daymark::authority {

/// A snapshot that serves many enrolments. The records must outlive it.
class CarriedRestrictions {
 public:
  /// It is empty before the third edition. Errors: those of the records.
  [[nodiscard]] static Outcome<CarriedRestrictions> read(Records& records, const OrderDesk& orders,
                                                         UnixMillis now);

  /// The encoded list for the chip with this ID, model and serial number, or no bytes.
  [[nodiscard]] Outcome<std::vector<Byte>> for_chip(const ChipRecord& chip) const;

  /// Checks that an enrolment carries exactly that, apart from what has ended since it was drafted.
  /// Errors: errc::authority_order_overtaken; those of the parsers and the records.
  [[nodiscard]] Outcome<void> check(ByteView enrolment) const;

 private:
  struct RestrictedChip {
    ChipRecord record;
    std::vector<order::Restriction> restrictions;
  };

  CarriedRestrictions(Records& records, UnixMillis now) : records_(&records), now_(now) {}

  [[nodiscard]] Outcome<std::vector<order::Restriction>> list_for(const ChipRecord& chip) const;

  Records* records_;
  UnixMillis now_;
  std::vector<order::Restriction> of_fleet_;
  std::multimap<std::string, RestrictedChip> by_serial_;
};

/// Sets the appeal of a suspension and its deadline, if it was appealed. Errors: those of the
/// records.
[[nodiscard]] Outcome<void> add_appeal_deadline(Records& records, const OrderDesk& orders,
                                                order::Restriction& one);

/// The record of the chip that an enrolment names, still without a slot. Errors: those of the
/// parsers.
[[nodiscard]] Outcome<ChipRecord> enrolled_chip(ByteView content);

/// Stores what a logged enrolment carries from an earlier chip ID. Errors: those of the parser and
/// the records.
[[nodiscard]] Outcome<void> record_carried(Records& records, const ParsedFile& enrolment);

}  // namespace daymark::authority
