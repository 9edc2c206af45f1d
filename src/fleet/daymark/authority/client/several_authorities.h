// Uses several authorities of one fleet as if they were one. Any one of them is enough.
#pragma once

#include <functional>
#include <vector>

#include "daymark/authority/client/client.h"

namespace daymark::authority {

/// A chip's statements go to all authorities, and its orders and licences come from any that has
/// them. One that does not respond is skipped. If none responds, the first one's failure is
/// returned. Thread-safe if the members are.
class SeveralAuthorities final : public ChipServices {
 public:
  /// There must be at least one member, and all must outlive the object.
  explicit SeveralAuthorities(std::vector<const ChipServices*> members)
      : members_(std::move(members)) {}

  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> feed(
      const ChipId& chip, std::uint64_t fleet_seq, std::uint64_t own_seq) const override;
  /// An order that several members have is returned once, with a proof if any of them has one.
  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> orders_for(
      const ChipId& chip, const Digest& charter) const override;
  [[nodiscard]] Outcome<std::vector<AppealParts>> appeals(const Digest& order) const override;
  /// Returns the leaf with the highest licence ID, because an authority that has stopped issuing
  /// has an old one.
  [[nodiscard]] Outcome<std::optional<governor::LeafParts>> leaf(const ChipId& chip) const override;
  [[nodiscard]] Outcome<void> post_renewal(ByteView request) const override;
  [[nodiscard]] Outcome<void> post_receipt(ByteView receipt) const override;
  /// The first answer.
  [[nodiscard]] Outcome<std::string> post_attestation(ByteView attestation) const override;
  [[nodiscard]] Outcome<void> post_ranging(
      const ChipId& chip, const std::vector<std::vector<Byte>>& receipts) const override;

 private:
  std::vector<const ChipServices*> members_;
};

}  // namespace daymark::authority
