#include "daymark/authority/protocol/helper.h"

#include <algorithm>

#include "daymark/cbor/encode.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/reader.h"
#include "daymark/crypto/errors.h"
#include "daymark/crypto/key_file.h"
#include "daymark/tlog/policy.h"

namespace daymark::authority {

namespace {

constexpr std::string_view helper_purpose = "daymark helper v1";
constexpr std::size_t name_size_max = 32;
constexpr std::size_t address_size_max = 256;

/// A place on earth, in ten millionths of a degree.
Result<std::int32_t> read_degrees(cbor::Reader& reader, std::int64_t most) {
  DAYMARK_TRY(const std::int64_t value, reader.read_integer());
  const bool fits = value >= -most && value <= most;
  return fits ? Result<std::int32_t>(static_cast<std::int32_t>(value)) : fail(errc::cbor_range);
}

Result<Helper> read_helper(ByteView payload) {
  constexpr std::int64_t degree = 10'000'000;
  cbor::Reader reader(payload);
  Helper out;
  DAYMARK_CHECK(reader.enter_array_of(7));
  DAYMARK_TRY(const std::uint64_t kind, reader.read_unsigned());
  if (kind < 1 || kind > 3) return fail(errc::cbor_range);
  out.kind = static_cast<HelperKind>(kind);
  DAYMARK_TRY(out.name, reader.read_text(name_size_max));
  DAYMARK_TRY(out.key.bytes, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.address, reader.read_text(address_size_max));
  DAYMARK_TRY(out.place.latitude, read_degrees(reader, 90 * degree));
  DAYMARK_TRY(out.place.longitude, read_degrees(reader, 180 * degree));
  DAYMARK_TRY(out.said.value, reader.read_integer());
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

/// The address becomes one word of a witness policy, so it must have no spaces.
bool is_word(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7F; });
}

}  // namespace

std::vector<Byte> sign_helper(const Helper& helper, const crypto::SecretKey& key) {
  const std::vector<Byte> payload = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(7);
    writer.put_unsigned(static_cast<std::uint64_t>(helper.kind));
    writer.put_text(helper.name);
    writer.put_bytes(helper.key.bytes);
    writer.put_text(helper.address);
    writer.put_integer(helper.place.latitude);
    writer.put_integer(helper.place.longitude);
    writer.put_integer(helper.said.value);
  });
  return cbor::sign1(payload, helper_purpose, key);
}

Result<Helper> open_helper(ByteView message) {
  DAYMARK_TRY(const cbor::Sign1 parsed, cbor::parse_sign1(message));
  DAYMARK_TRY(Helper out, read_helper(parsed.payload));
  DAYMARK_CHECK(cbor::open_sign1(message, helper_purpose, out.key));
  const bool named = crypto::is_name(out.name) && is_word(out.address);
  return named ? Result<Helper>(std::move(out)) : fail(errc::key_invalid);
}

std::vector<SignedHelper> open_helpers(ByteView list) {
  std::vector<SignedHelper> out;
  cbor::Reader reader(list);
  const std::size_t count = reader.enter_array(list.size()).value_or(0);
  for (std::size_t i = 0; i < count; ++i) {
    const Result<ByteView> message = reader.read_bytes(1, list.size());
    if (!message) break;
    Result<Helper> helper = open_helper(*message);
    if (helper) out.push_back({*std::move(helper), {message->begin(), message->end()}});
  }
  return out;
}

bool supersedes(const Helper& next, const Helper& known, UnixMillis now) {
  const UnixMillis future = now + minutes(5);
  return next.said > known.said || (known.said > future && next.said <= future);
}

bool is_named_by(const order::Charter& charter, const Helper& helper) {
  if (helper.kind == HelperKind::beacon) {
    const auto beacons = charter.beacon_list();
    return std::ranges::find(beacons, helper.key, &order::BeaconEntry::key) != beacons.end();
  }
  const Result<tlog::Policy> policy = tlog::Policy::parse(
      helper.kind == HelperKind::mirror ? charter.mirror_policy : charter.log_policy);
  for (std::size_t i = 0; policy && i < policy->member_count(); ++i)
    if (policy->witness_key(i).key == helper.key) return true;
  return false;
}

std::string_view name_of(HelperKind kind) {
  if (kind == HelperKind::mirror) return "mirror";
  return kind == HelperKind::witness ? "witness" : "beacon";
}

}  // namespace daymark::authority
