// What an auditor asks of halls full of accelerators, and the list that only the auditor holds.
//
//   hall.challenge  goes to the hosts: fresh numbers, a window in time, the halls, the beacons that
//                   listen, and the expected serials as salted hashes
//   hall.list       stays with the auditor (0600) until the judgement: the salt, and the expected
//                   accelerators in clear
//
// Serials are short enough to be tried out: without the salt nobody finds them in the hashes, and
// with it everybody sees that the list was fixed before the answers came.
// docs/spec/inventory.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"
#include "daymark/order/charter.h"

namespace daymark::stocktake {

inline constexpr std::size_t expected_max = 1'000'000;
inline constexpr std::size_t halls_max = 256;
inline constexpr std::size_t beacons_max = 64;

// Longest texts, in bytes of UTF-8. None holds control characters.
inline constexpr std::size_t title_size_max = 256;
inline constexpr std::size_t name_size_max = 64;  ///< of halls, beacons and their addresses
inline constexpr std::size_t serial_size_max = 64;
inline constexpr std::size_t model_size_max = 128;
inline constexpr std::size_t note_size_max = 1024;

/// Half the way round the Earth: every place is within it.
inline constexpr std::uint32_t radius_km_max = 20'038;

/// Where accelerators are said to stand.
struct Site {
  std::string name;  ///< of no other hall
  order::PlaceE7 place;
  /// How far from the place a host may be, by its round trips to beacons, and still count as here;
  /// 0: distances are not judged.
  std::uint32_t radius_km = 0;
};

/// A landmark that times hosts during the window.
struct ListeningBeacon {
  std::string name;
  crypto::PublicKey key;  ///< of no other beacon
  order::PlaceE7 place;
  std::string address;  ///< "192.0.2.1:4460"
};

struct Challenge {
  std::string title;  ///< the auditor's words
  Digest number{};    ///< drawn for this stocktake
  UnixMillis from;
  UnixMillis until;
  std::vector<Site> halls;  ///< may be empty: then places are not judged
  std::vector<ListeningBeacon> beacons;
  std::vector<Digest> expected;  ///< hash_serial of each, ascending; a serial that the list has
                                 ///< twice stands twice
};

/// An accelerator that the papers say is here.
struct ExpectedAccelerator {
  std::string serial;  ///< as normal_serial gives it
  std::string model;   ///< empty where the list has none
  std::string hall;    ///< the same
  std::string note;    ///< the row's other words: order number, rack
};

struct ExpectedList {
  Digest salt{};
  std::vector<ExpectedAccelerator> accelerators;
  std::uint32_t skipped_rows = 0;  ///< of the papers, because they had no serial
};

/// SHA-256("daymark stocktake serial v1" || 00 || salt || serial).
[[nodiscard]] Digest hash_serial(const Digest& salt, std::string_view serial);

/// Without white space, hyphens and leading zeros, in capitals: as labels, drivers and spreadsheets
/// write one serial. Full-width letters and digits become plain ones. Empty for zeros alone, which
/// drivers report where a board states none.
[[nodiscard]] std::string normal_serial(std::string_view text);

/// What a challenge shows of a list: hash_serial of each, ascending.
[[nodiscard]] std::vector<Digest> hash_serials(const ExpectedList& list);

/// Names a challenge: SHA-256 of its file.
[[nodiscard]] Digest digest_of_challenge(ByteView file);

// One way to write each. Errors: errc::stocktake_form, errc::cbor_*.
[[nodiscard]] Result<Challenge> parse_challenge(ByteView file);
[[nodiscard]] std::vector<Byte> print_challenge(const Challenge& challenge);
[[nodiscard]] Result<ExpectedList> parse_expected(ByteView file);
[[nodiscard]] std::vector<Byte> print_expected(const ExpectedList& list);

// Whether a file begins as a challenge, or as the auditor's list.
[[nodiscard]] bool is_challenge_file(ByteView file);
[[nodiscard]] bool is_expected_file(ByteView file);

}  // namespace daymark::stocktake
