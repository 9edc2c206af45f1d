// The interface to NOR flash, and the governor's layout in it.
#pragma once

#include <cstdint>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/crypto/ports.h"
#include "daymark/ledger/record.h"

namespace daymark::governor {

/// Sectors that read like memory. Erasing sets all bits of one; programming clears bits, in order
/// of addresses; a loss of power during either leaves any part of it done. All errors are
/// errc::gov_storage.
class Flash {
 public:
  /// One whole sector. The view never becomes invalid.
  [[nodiscard]] virtual ByteView sector(unsigned index) const = 0;
  [[nodiscard]] virtual Result<void> erase(unsigned index) = 0;
  /// `offset` must be a multiple of 4. A partial last word is padded with set bits. `bytes` must be
  /// in RAM, because flash cannot be read while it is being programmed.
  [[nodiscard]] virtual Result<void> program(unsigned index, std::size_t offset,
                                             ByteView bytes) = 0;

 protected:
  ~Flash() = default;  // never deleted through the interface: the chip has no operator delete
};

// The map of the flash, in sectors.
inline constexpr unsigned maker_sector = 0;    ///< written by the maker, read only afterwards
inline constexpr unsigned key_sector = 1;      ///< the first stage's secret and the chip's key
inline constexpr unsigned counter_sector = 2;  ///< and the next one
inline constexpr unsigned slot_sector = 4;     ///< and the next one
inline constexpr unsigned inbox_sector = 6;    ///< a request that does not fit in memory
inline constexpr unsigned image_sector = 7;    ///< an image (first_stage.h), and the next one
inline constexpr unsigned image_slots = 2;
inline constexpr unsigned boot_sector = 9;  ///< which image starts (boot_record.h)
inline constexpr unsigned flash_sectors = 10;

/// What the maker puts into a chip.
struct MakerPage {
  crypto::PublicKey maker;  ///< signs the vouchers that enrolment needs
  ledger::Peak peak;
};

inline constexpr std::size_t maker_page_size = 4 + 32 + 8 + 4;

/// "DMK1", key, peak, CRC-32.
[[nodiscard]] ByteArray<maker_page_size> write_maker_page(const MakerPage& page);
/// Reads the page at the front of `sector`. Errors: errc::gov_storage.
[[nodiscard]] Result<MakerPage> read_maker_page(ByteView sector);

/// "DFI1", the digest of the factory image, CRC-32. It follows the maker's page. Only this image
/// starts until an order approves another.
inline constexpr std::size_t factory_page_at = 256;
inline constexpr std::size_t digest_page_size = 4 + 32 + 4;
[[nodiscard]] ByteArray<digest_page_size> write_factory_page(const Digest& image);
/// Reads the page in `sector`. Errors: errc::gov_storage.
[[nodiscard]] Result<Digest> read_factory_page(ByteView sector);

/// The chip's key, written once: "DCK1", seed, CRC-32 of both. Anybody who can read the flash has
/// the key, so a real chip needs fuses instead.
inline constexpr std::size_t key_page_size = digest_page_size;
[[nodiscard]] ByteArray<key_page_size> write_key_page(const crypto::SecretKey& key);
[[nodiscard]] Result<crypto::SecretKey> read_key_page(ByteView sector);

/// The first stage's secret, in the same sector and by the same rule: "DUS1", secret, CRC-32.
inline constexpr std::size_t secret_page_at = 256;
[[nodiscard]] ByteArray<digest_page_size> write_secret_page(const Digest& secret);
[[nodiscard]] Result<Digest> read_secret_page(ByteView sector);

}  // namespace daymark::governor
