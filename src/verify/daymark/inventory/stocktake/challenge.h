// The two files with which an auditor starts a stocktake (an inventory audit).
//
//   site.challenge  is sent to the hosts. It contains a nonce, a time window, the sites, the
//                   beacons, and salted hashes of the expected serials.
//   site.list       stays with the auditor (mode 0600) until the answers are verified. It
//                   contains the salt and the expected GPUs in plain text.
//
// Serials are short enough to guess by brute force, so the salt is kept secret at first. Once it is
// disclosed, anyone can check that the list was fixed before the answers arrived. See
// docs/spec/inventory.md.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"
#include "daymark/order/charter.h"

namespace daymark::stocktake {

inline constexpr std::size_t expected_max = 1'000'000;
inline constexpr std::size_t mapping_size_max = std::size_t{16} << 20U;
inline constexpr std::size_t halls_max = 256;
inline constexpr std::size_t beacons_max = 64;

// Maximum lengths of texts, in bytes of UTF-8. No text may contain control characters.
inline constexpr std::size_t title_size_max = 256;
inline constexpr std::size_t name_size_max = 64;  ///< For site names, beacon names and addresses.
inline constexpr std::size_t serial_size_max = 64;
inline constexpr std::size_t model_size_max = 128;
inline constexpr std::size_t note_size_max = 1024;

/// Half of the Earth's circumference, so this radius covers every location.
inline constexpr std::uint32_t radius_km_max = 20'038;

/// A location, such as a data centre, where GPUs are claimed to be.
struct Site {
  std::string name;  ///< Unique within the challenge.
  order::PlaceE7 place;
  /// A host counts as being at the site if its round trips to beacons put it within this distance
  /// of `place`. With 0, distances are not checked.
  std::uint32_t radius_km = 0;
};

/// A beacon that measures round trips to the hosts during the time window.
struct ListeningBeacon {
  std::string name;
  crypto::PublicKey key;  ///< Unique within the challenge.
  order::PlaceE7 place;
  std::string address;  ///< For example "192.0.2.1:4460".
};

struct ImageRequirement;
struct MachineList;

struct Challenge {
  std::string title;  ///< Chosen by the auditor.
  Digest number{};    ///< A random nonce for this stocktake.
  UnixMillis from;
  UnixMillis until;
  std::vector<Site> halls;  ///< If this is empty, locations are not checked.
  std::vector<ListeningBeacon> beacons;
  /// The hash_serial of each row of the list, sorted. A serial that is listed twice appears twice.
  std::vector<Digest> expected;
  /// If it is set, only answers from the audit image count.
  std::shared_ptr<const ImageRequirement> image = nullptr;
};

/// A GPU that the inventory list expects.
struct ExpectedAccelerator {
  std::string serial;  ///< Normalised with normal_serial.
  std::string model;   ///< Empty if the list has no model.
  std::string hall;    ///< The site. Empty if the list has none.
  std::string note;    ///< The row's other cells, such as the order number or rack.
};

struct ExpectedList {
  Digest salt{};
  std::vector<ExpectedAccelerator> accelerators;
  std::uint32_t skipped_rows = 0;  ///< Rows of the inventory list that had no serial.
  /// How the tables of the inventory were read, as the JSON of a mapping file, or empty.
  std::string mapping = {};
  std::shared_ptr<const MachineList> machines = nullptr;  ///< Set together with Challenge::image.
};

/// SHA-256("daymark stocktake serial v1" || 00 || salt || serial).
[[nodiscard]] Digest hash_serial(const Digest& salt, std::string_view serial);

/// The nonce of a challenge that is made before its window opens. Hosts may get such a challenge
/// early, so it proves no date. Whoever has the list can recognise it by this nonce.
[[nodiscard]] Digest scheduled_nonce(const Digest& salt);

/// Normalises a serial so that the spellings on labels, in drivers and in spreadsheets compare
/// equal. It removes white space, hyphens and leading zeros, and converts letters to upper case and
/// full-width characters to ASCII. A serial of only zeros, which drivers report for a board that
/// has none, becomes empty.
[[nodiscard]] std::string normal_serial(std::string_view text);

/// Returns the form in which site names are compared: normal_serial() of their Unicode NFC form.
[[nodiscard]] std::string normal_site(std::string_view name);

/// Returns the sorted hashes that a challenge publishes for this list.
[[nodiscard]] std::vector<Digest> hash_serials(const ExpectedList& list);

/// Returns the SHA-256 of the challenge file, which identifies the challenge.
[[nodiscard]] Digest digest_of_challenge(ByteView file);

// Each value has exactly one encoding. Errors: errc::stocktake_form, errc::cbor_*.
[[nodiscard]] Result<Challenge> parse_challenge(ByteView file);
[[nodiscard]] std::vector<Byte> print_challenge(const Challenge& challenge);
[[nodiscard]] Result<ExpectedList> parse_expected(ByteView file);
[[nodiscard]] std::vector<Byte> print_expected(const ExpectedList& list);

// True if the file begins like a challenge, or like the auditor's list.
[[nodiscard]] bool is_challenge_file(ByteView file);
[[nodiscard]] bool is_expected_file(ByteView file);

}  // namespace daymark::stocktake
