#include "daymark/inventory/census/baseline.h"

#include "daymark/base/hex.h"
#include "daymark/cbor/items.h"
#include "daymark/cbor/layout.h"
#include "daymark/inventory/list/errors.h"

namespace daymark::census {

namespace {

constexpr cbor::FileFormat baseline_format{"daymark census v1", 5, errc::census_form};
constexpr std::size_t kept_chips_max = 100'000'000;
constexpr std::size_t kept_name_max = 1024;
constexpr std::size_t chip_id_size = 16;

std::uint64_t wire_time(std::int64_t millis) {
  return millis < 0 ? 0 : static_cast<std::uint64_t>(millis);
}

Result<std::int64_t> read_millis(cbor::Reader& in) {
  return cbor::read_as<std::int64_t>(in, cbor::millis_max);
}

Result<void> read_seen(cbor::Reader& in, Baseline& out) {
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_TRY(const ByteView id, in.read_bytes(chip_id_size, chip_id_size));
  BaselineChip chip;
  if (!cbor::skip_null(in)) {
    DAYMARK_TRY(const std::int64_t heard, read_millis(in));
    chip.heard = UnixMillis{heard};
  }
  DAYMARK_TRY(chip.fence, cbor::read_as<Fence>(in, static_cast<std::uint64_t>(Fence::stale)));
  out.chips.emplace(to_hex(id), chip);
  return ok();
}

void put_chip(cbor::Writer& out, const std::string& id, const BaselineChip& chip) {
  out.open_array(3);
  out.put_bytes(from_hex(id).value_or(std::vector<Byte>(chip_id_size)));
  if (chip.heard) {
    out.put_unsigned(wire_time(chip.heard->value));
  } else {
    out.put_null();
  }
  out.put_unsigned(static_cast<std::uint64_t>(chip.fence));
}

}  // namespace

bool Baseline::had(const std::string& chip) const {
  const auto found = chips.find(chip);
  return found != chips.end() && found->second.heard && at - *found->second.heard <= within;
}

std::vector<Byte> print_kept(const Baseline& kept) {
  return cbor::encode([&](cbor::Writer& out) {
    baseline_format.open(out);
    out.put_unsigned(wire_time(kept.at.value));
    out.put_unsigned(wire_time(kept.within.value));
    out.open_array(kept.chips.size());
    for (const auto& [id, chip] : kept.chips)
      put_chip(out, id, chip);
    cbor::put_list(out, kept.missing, &cbor::Writer::put_text);
  });
}

Result<Baseline> parse_kept(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(baseline_format.enter(in));
  Baseline out;
  DAYMARK_TRY(out.at.value, read_millis(in));
  DAYMARK_TRY(out.within.value, read_millis(in));
  DAYMARK_TRY(const std::size_t chips, in.enter_array(kept_chips_max));
  for (std::size_t i = 0; i < chips; ++i)
    DAYMARK_CHECK(read_seen(in, out));
  DAYMARK_TRY(const std::size_t missing, in.enter_array(kept_chips_max));
  for (std::size_t i = 0; i < missing; ++i) {
    DAYMARK_TRY(const std::string_view name, in.read_text(kept_name_max));
    out.missing.emplace(name);
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace daymark::census
