// The edition of a charter, which decides the version of the documents made under it.
#pragma once

#include <cstddef>
#include <cstdint>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"

namespace daymark::order {

/// The version of the rules that apply to a fleet. A charter that names none has the first edition.
/// Additions of later editions are marked at their declarations.
enum class Edition : std::uint8_t { first = 1, second = 2, third = 3 };

inline constexpr Edition newest_edition = Edition::third;

/// The version of the requests, leaves, receipts, attestations and emergency grants under a charter
/// of this edition. The third edition did not change them.
[[nodiscard]] constexpr Edition document_edition(Edition charter) {
  return charter == Edition::first ? Edition::first : Edition::second;
}

/// A structure that is longer in later editions.
struct Versions {
  std::size_t items = 0;           ///< of version 1, the version included
  std::size_t added = 0;           ///< appended in version 2
  Errc otherwise{};                ///< for any other version
  std::size_t added_in_third = 0;  ///< 0 if the structure has no version 3
};

/// Enters the array and reads its version. Errors: `otherwise`, errc::cbor_*.
[[nodiscard]] Result<Edition> enter_edition(cbor::Reader& in, const Versions& versions);
void open_edition(cbor::Writer& out, const Versions& versions, Edition edition);

}  // namespace daymark::order
