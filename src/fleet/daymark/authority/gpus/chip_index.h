// An index of the enrolled chips in memory, for lookups that are too frequent for a database: the
// chip that has a key, and that chip's newest renewal request.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "daymark/authority/storage/records.h"

namespace daymark::authority {

/// The newest renewal request of a chip.
struct NewestRequest {
  std::uint64_t counter = 0;
  Digest hash{};              ///< order::request_hash; zero where there is none
  std::size_t size = 0;       ///< in bytes; 0 where there is none
  std::uint64_t licence = 0;  ///< id of the licence that the chip held
};

/// One enrolled chip.
struct IndexedChip {
  crypto::PublicKey key;
  ChipId chip;
  KeyId key_id;
  NewestRequest newest;

  [[nodiscard]] bool has_asked() const { return newest.size != 0; }
};

/// Takes at most 112 bytes for a chip and 8 to 16 for its place in the table of keys. A chip once
/// indexed stays where it is, so that pointers to it stay good. Not thread-safe.
class ChipIndex {
 public:
  ChipIndex();

  /// Adds the chips that the records have beyond `size`, which costs one short query if there are
  /// none. Entries never need updating, because a transfer or release changes neither a chip's key
  /// nor its slot (PROTOCOL §2). Errors: errc::store_*.
  [[nodiscard]] Outcome<void> catch_up(Records& records);

  /// Returns the enrolled chip with this chip ID and key ID, or null. The caller must verify the
  /// signature with its `key`, because eight bytes of a key's hash prove nothing.
  [[nodiscard]] IndexedChip* find(const KeyId& key, const ChipId& wanted);
  [[nodiscard]] const IndexedChip* find(const KeyId& key, const ChipId& wanted) const;

  /// The slot of that chip.
  [[nodiscard]] std::optional<std::uint64_t> slot_of(const KeyId& key, const ChipId& wanted) const;

  /// The chip of a slot; null where it is not indexed.
  [[nodiscard]] IndexedChip* at(std::uint64_t slot);
  [[nodiscard]] const IndexedChip* at(std::uint64_t slot) const;

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  static constexpr std::size_t block_size = 1024;
  using Block = std::array<IndexedChip, block_size>;

  [[nodiscard]] IndexedChip& chip(std::size_t slot) const;
  void add(const ChipRecord& record);
  void enter(std::uint32_t slot);
  void grow();

  std::vector<std::unique_ptr<Block>> blocks_;
  /// Open addressing by key id: slot + 1, or 0 for a free place. At most half of it is taken.
  std::vector<std::uint32_t> table_;
  std::size_t size_ = 0;
};

}  // namespace daymark::authority
