// Several authorities of one fleet, asked as if they were one: any of them is enough.
#pragma once

#include <functional>
#include <vector>

#include "daymark/authority/client/client.h"

namespace daymark::authority {

/// What a chip signed goes to all, what it needs comes from whoever has it. An authority that
/// doesn't answer is passed over; the first one's failure is returned where none answers.
/// Safe from several threads where the authorities are.
class SeveralAuthorities final : public ChipServices {
 public:
  /// Asks at least one member; all outlive it.
  explicit SeveralAuthorities(std::vector<const ChipServices*> members)
      : members_(std::move(members)) {}

  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> feed(
      const ChipId& chip, std::uint64_t fleet_seq, std::uint64_t own_seq) const override;
  /// An order that several have is named once, with a proof if one of them has it.
  [[nodiscard]] Outcome<std::vector<governor::OrderParts>> orders_for(
      const ChipId& chip, const Digest& charter) const override;
  [[nodiscard]] Outcome<std::vector<AppealParts>> appeals(const Digest& order) const override;
  /// The one with the highest licence id: an authority that doesn't issue any more holds an old
  /// one.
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
