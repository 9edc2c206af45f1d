#include "daymark/inventory/stocktake/challenge.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/text.h"
#include "daymark/cbor/items.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"
#include "daymark/inventory/stocktake/image/format.h"

namespace daymark::stocktake {
namespace {

constexpr std::string_view serial_purpose = "daymark stocktake serial v1";

/// Spaces, dashes and invisible marks, in addition to the range that cut_plain handles.
constexpr std::array<std::string_view, 5> blanks{"\u00A0", "\u00AD", "\u2212", "\u3000", "\uFEFF"};

/// Returns the ASCII equivalent of a full-width character at the start of `text`, or 0.
char narrow(std::string_view text) {
  const bool is_wide = text.starts_with("\xEF\xBC") || text.starts_with("\xEF\xBD");
  if (!is_wide || text.size() < 3) return '\0';
  const unsigned row = text[1] == '\xBC' ? 0x20U : 0x60U;
  const unsigned code = row + (static_cast<Byte>(text[2]) & 0x3FU);
  return code > ' ' && code < 0x7F ? static_cast<char>(code) : '\0';
}

/// Removes and returns one character, or one byte of a character that needs no conversion. Any
/// separator is returned as a space.
char cut_plain(std::string_view& text) {
  if (const char plain = narrow(text); plain != '\0') {
    text.remove_prefix(3);
    return plain;
  }
  // U+2000 to U+203F are spaces, dashes, quotation marks and direction marks.
  if (text.starts_with("\xE2\x80") && text.size() > 2) {
    text.remove_prefix(3);
    return ' ';
  }
  for (const std::string_view blank : blanks) {
    if (!text.starts_with(blank)) continue;
    text.remove_prefix(blank.size());
    return ' ';
  }
  const char first = text.front();
  text.remove_prefix(1);
  return first;
}

bool is_separator(char c) {
  return c == ' ' || (c >= '\t' && c <= '\r') || c == '-';
}

}  // namespace

Digest hash_serial(const Digest& salt, std::string_view serial) {
  const std::array<ByteView, 2> parts{ByteView(salt), bytes_of(serial)};
  return crypto::tagged_hash(serial_purpose, parts);
}

Digest scheduled_nonce(const Digest& salt) {
  return crypto::tagged_hash("daymark stocktake scheduled v1", std::array{ByteView(salt)});
}

std::string normal_serial(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const char c = cut_plain(text);
    if (is_separator(c) || (c == '0' && out.empty())) continue;
    out += ascii_upper(c);
  }
  return out;
}

std::string normal_site(std::string_view name) {
  return normal_serial(to_nfc(name));
}

namespace {

constexpr cbor::FileFormat challenge_form{"daymark-stocktake-challenge-v1", 8,
                                          errc::stocktake_form};
constexpr cbor::FileFormat image_challenge_form{"daymark-stocktake-challenge-v2", 9,
                                                errc::stocktake_form};
constexpr cbor::FileFormat list_form{"daymark-stocktake-list-v1", 3, errc::stocktake_form};
constexpr cbor::FileFormat list_with_skipped_form{list_form.magic, 4, errc::stocktake_form};
constexpr cbor::FileFormat list_with_mapping_form{"daymark-stocktake-list-v2", 5,
                                                  errc::stocktake_form};
constexpr cbor::FileFormat list_with_machines_form{"daymark-stocktake-list-v3", 6,
                                                   errc::stocktake_form};
/// Each adds one item to the one before it.
constexpr std::array list_forms{list_form, list_with_skipped_form, list_with_mapping_form,
                                list_with_machines_form};
constexpr internal::TextSize name_size{1, name_size_max};
constexpr std::int64_t latitude_most = 900'000'000;
constexpr std::int64_t longitude_most = 1'800'000'000;

std::unexpected<Error> bad_form(const cbor::Reader& in, FieldId field) {
  return fail(errc::stocktake_form, field, in.offset());
}

Result<std::int32_t> read_degrees(cbor::Reader& in, std::int64_t most, FieldId field) {
  DAYMARK_TRY(const std::int64_t value, in.read_integer(field));
  if (value < -most || value > most) return bad_form(in, field);
  return static_cast<std::int32_t>(value);
}

Result<order::PlaceE7> read_place(cbor::Reader& in, FieldId field) {
  order::PlaceE7 out;
  DAYMARK_TRY(out.latitude, read_degrees(in, latitude_most, field));
  DAYMARK_TRY(out.longitude, read_degrees(in, longitude_most, field));
  return out;
}

void put_place(cbor::Writer& out, const order::PlaceE7& place) {
  out.put_integer(place.latitude);
  out.put_integer(place.longitude);
}

Result<Site> read_site(cbor::Reader& in) {
  constexpr FieldId field = field::stocktake_hall;
  DAYMARK_CHECK(in.enter_array_of(4, field));
  Site out;
  DAYMARK_TRY(out.name, internal::read_plain_text(in, name_size, field));
  DAYMARK_TRY(out.place, read_place(in, field));
  DAYMARK_TRY(out.radius_km, cbor::read_as<std::uint32_t>(in, radius_km_max, field));
  return out;
}

void put_site(cbor::Writer& out, const Site& site) {
  out.open_array(4);
  out.put_text(site.name);
  put_place(out, site.place);
  out.put_unsigned(site.radius_km);
}

Result<ListeningBeacon> read_beacon(cbor::Reader& in) {
  constexpr FieldId field = field::stocktake_beacon;
  DAYMARK_CHECK(in.enter_array_of(5, field));
  ListeningBeacon out;
  DAYMARK_TRY(out.name, internal::read_plain_text(in, name_size, field));
  DAYMARK_TRY(out.key.bytes, in.read_array_of_bytes<sizeof out.key.bytes>(field));
  DAYMARK_TRY(out.place, read_place(in, field));
  DAYMARK_TRY(out.address, internal::read_plain_text(in, name_size, field));
  return out;
}

void put_beacon(cbor::Writer& out, const ListeningBeacon& beacon) {
  out.open_array(5);
  out.put_text(beacon.name);
  out.put_bytes(beacon.key.bytes);
  put_place(out, beacon.place);
  out.put_text(beacon.address);
}

Result<std::vector<Site>> read_sites(cbor::Reader& in) {
  DAYMARK_TRY(const std::size_t count, in.enter_array(halls_max, field::stocktake_hall));
  std::vector<Site> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(Site one, read_site(in));
    const bool twice = std::ranges::find(out, one.name, &Site::name) != out.end();
    if (twice) return bad_form(in, field::stocktake_hall);
    out.push_back(std::move(one));
  }
  return out;
}

Result<std::vector<ListeningBeacon>> read_beacons(cbor::Reader& in) {
  DAYMARK_TRY(const std::size_t count, in.enter_array(beacons_max, field::stocktake_beacon));
  std::vector<ListeningBeacon> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(ListeningBeacon one, read_beacon(in));
    const bool twice = std::ranges::find(out, one.key, &ListeningBeacon::key) != out.end();
    if (twice) return bad_form(in, field::stocktake_beacon);
    out.push_back(std::move(one));
  }
  return out;
}

Result<std::vector<Digest>> read_hashes(cbor::Reader& in) {
  constexpr FieldId field = field::stocktake_serials;
  DAYMARK_TRY(const ByteView bytes, in.read_bytes(0, expected_max * sizeof(Digest), field));
  if (bytes.size() % sizeof(Digest) != 0) return bad_form(in, field);
  std::vector<Digest> out(bytes.size() / sizeof(Digest));
  if (!out.empty()) std::memcpy(out.data(), bytes.data(), bytes.size());
  return std::ranges::is_sorted(out) ? Result<std::vector<Digest>>(std::move(out))
                                     : bad_form(in, field);
}

Result<ExpectedAccelerator> read_accelerator(cbor::Reader& in) {
  constexpr FieldId field = field::stocktake_accelerator;
  DAYMARK_CHECK(in.enter_array_of(4, field));
  ExpectedAccelerator out;
  DAYMARK_TRY(out.serial, internal::read_plain_text(in, {1, serial_size_max}, field));
  if (normal_serial(out.serial) != out.serial) return bad_form(in, field);
  DAYMARK_TRY(out.model, internal::read_plain_text(in, {0, model_size_max}, field));
  DAYMARK_TRY(out.hall, internal::read_plain_text(in, {0, name_size_max}, field));
  DAYMARK_TRY(out.note, internal::read_plain_text(in, {0, note_size_max}, field));
  return out;
}

/// Returns the oldest form if the file is no list.
const cbor::FileFormat& form_of_list_file(ByteView file) {
  for (const cbor::FileFormat& form : list_forms)
    if (form.matches(file)) return form;
  return list_form;
}

const cbor::FileFormat& shortest_form_of(const ExpectedList& list) {
  if (list.machines) return list_with_machines_form;
  if (!list.mapping.empty()) return list_with_mapping_form;
  return list.skipped_rows == 0 ? list_form : list_with_skipped_form;
}

}  // namespace

std::vector<Digest> hash_serials(const ExpectedList& list) {
  std::vector<Digest> out;
  out.reserve(list.accelerators.size());
  for (const ExpectedAccelerator& one : list.accelerators)
    out.push_back(hash_serial(list.salt, one.serial));
  std::ranges::sort(out);
  return out;
}

Digest digest_of_challenge(ByteView file) {
  return crypto::sha256(file);
}

Result<Challenge> parse_challenge(ByteView file) {
  cbor::Reader in(file);
  const bool has_image = image_challenge_form.matches(file);
  DAYMARK_CHECK((has_image ? image_challenge_form : challenge_form).enter(in));
  Challenge out;
  DAYMARK_TRY(out.title,
              internal::read_plain_text(in, {0, title_size_max}, field::stocktake_title));
  DAYMARK_TRY(out.number, in.read_array_of_bytes<sizeof out.number>());
  DAYMARK_TRY(out.from, cbor::read_unix_millis(in, field::stocktake_window));
  DAYMARK_TRY(out.until, cbor::read_unix_millis(in, field::stocktake_window));
  if (out.from >= out.until) return bad_form(in, field::stocktake_window);
  DAYMARK_TRY(out.halls, read_sites(in));
  DAYMARK_TRY(out.beacons, read_beacons(in));
  DAYMARK_TRY(out.expected, read_hashes(in));
  if (has_image) {
    DAYMARK_TRY(ImageRequirement image, read_image_requirement(in));
    out.image = std::make_shared<const ImageRequirement>(std::move(image));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_challenge(const Challenge& challenge) {
  return cbor::encode([&](cbor::Writer& out) {
    (challenge.image ? image_challenge_form : challenge_form).open(out);
    out.put_text(challenge.title);
    out.put_bytes(challenge.number);
    out.put_unsigned(static_cast<std::uint64_t>(challenge.from.value));
    out.put_unsigned(static_cast<std::uint64_t>(challenge.until.value));
    cbor::put_list(out, challenge.halls, put_site);
    cbor::put_list(out, challenge.beacons, put_beacon);
    cbor::put_digests(out, challenge.expected);
    if (challenge.image) put_image_requirement(out, *challenge.image);
  });
}

Result<ExpectedList> parse_expected(ByteView file) {
  cbor::Reader in(file);
  const cbor::FileFormat& form = form_of_list_file(file);
  DAYMARK_CHECK(form.enter(in));
  ExpectedList out;
  DAYMARK_TRY(out.salt, in.read_array_of_bytes<sizeof out.salt>());
  DAYMARK_TRY(out.accelerators,
              cbor::read_list(in, expected_max, read_accelerator, field::stocktake_accelerator));
  if (form.items >= list_with_skipped_form.items) {
    DAYMARK_TRY(out.skipped_rows, cbor::read_as<std::uint32_t>(in, UINT32_MAX));
  }
  if (form.items >= list_with_mapping_form.items) {
    DAYMARK_TRY(out.mapping, in.read_text(mapping_size_max));
  }
  if (form.items >= list_with_machines_form.items) {
    DAYMARK_TRY(MachineList machines, read_machine_list(in));
    out.machines = std::make_shared<const MachineList>(std::move(machines));
  }
  if (shortest_form_of(out).items != form.items) return bad_form(in, field::stocktake_accelerator);
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_expected(const ExpectedList& list) {
  return cbor::encode([&](cbor::Writer& out) {
    const cbor::FileFormat& form = shortest_form_of(list);
    form.open(out);
    out.put_bytes(list.salt);
    out.open_array(list.accelerators.size());
    for (const ExpectedAccelerator& one : list.accelerators) {
      out.open_array(4);
      for (const std::string* text : {&one.serial, &one.model, &one.hall, &one.note})
        out.put_text(*text);
    }
    if (form.items >= list_with_skipped_form.items) out.put_unsigned(list.skipped_rows);
    if (form.items >= list_with_mapping_form.items) out.put_text(list.mapping);
    if (list.machines) put_machine_list(out, *list.machines);
  });
}

bool is_challenge_file(ByteView file) {
  return challenge_form.matches(file) || image_challenge_form.matches(file);
}

bool is_expected_file(ByteView file) {
  return form_of_list_file(file).matches(file);
}

}  // namespace daymark::stocktake
