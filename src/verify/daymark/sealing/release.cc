#include "daymark/sealing/release.h"

#include "daymark/cbor/encode.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/form_internal.h"

namespace daymark::sealing {

namespace {

constexpr internal::FileForm grant_form{"daymark-grant-v1", 5};
constexpr std::string_view release_purpose = "daymark release v1";
constexpr std::size_t release_items = 9;
/// 9999-12-31T23:59:59.999Z, the latest time that RFC 3339 can express.
constexpr std::uint64_t release_time_most = 253'402'300'799'999;
constexpr std::uint64_t errc_most = 0xFFFF;
constexpr std::size_t record_size_max = 1024;
constexpr std::size_t box_size_max = 256;

void put_outcome(cbor::Writer& out, const Release& release) {
  if (release.released) {
    out.open_array(3);
    out.put_bytes(release.released->key.bytes);
    out.put_unsigned(static_cast<std::uint64_t>(release.released->ends.value));
    return out.put_bytes(release.released->box);
  }
  out.open_array(2);
  out.put_unsigned(std::to_underlying(release.refusal));
  out.put_text(release.clause);
}

Result<UnixMillis> read_time(cbor::Reader& in) {
  DAYMARK_TRY(const std::uint64_t value, in.read_unsigned_up_to(release_time_most));
  return UnixMillis{static_cast<std::int64_t>(value)};
}

Result<void> read_outcome(cbor::Reader& in, Release& out) {
  DAYMARK_TRY(const std::size_t items, in.enter_array(3));
  if (items == 3) {
    Released released;
    DAYMARK_TRY(released.key.bytes, in.read_array_of_bytes<32>());
    DAYMARK_TRY(released.ends, read_time(in));
    DAYMARK_TRY(released.box, in.read_array_of_bytes<sizeof(Digest)>());
    out.released = released;
    return ok();
  }
  if (items != 2) return fail(errc::sealing_form);
  DAYMARK_TRY(const std::uint64_t code, in.read_unsigned_up_to(errc_most));
  out.refusal = static_cast<Errc>(code);
  DAYMARK_TRY(const std::string_view clause, in.read_text(clause_size_max));
  out.clause = clause;
  return ok();
}

Result<Release> read_release(ByteView payload) {
  cbor::Reader in(payload);
  DAYMARK_CHECK(in.enter_array_of(release_items));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  if (version != 1) return fail(errc::sealing_form);
  Release out;
  DAYMARK_TRY(out.number, in.read_unsigned());
  DAYMARK_TRY(out.before, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_TRY(out.time, read_time(in));
  for (Digest* const hash : {&out.sealed, &out.policy, &out.request, &out.chip.bytes}) {
    DAYMARK_TRY(*hash, in.read_array_of_bytes<sizeof(Digest)>());
  }
  DAYMARK_CHECK(read_outcome(in, out));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> copy_of(ByteView bytes) {
  return {bytes.begin(), bytes.end()};
}

}  // namespace

std::vector<Byte> sign_release(const Release& release, const crypto::SecretKey& key) {
  const std::vector<Byte> payload = cbor::encode([&](cbor::Writer& out) {
    out.open_array(release_items);
    out.put_unsigned(1);
    out.put_unsigned(release.number);
    out.put_bytes(release.before);
    out.put_unsigned(static_cast<std::uint64_t>(release.time.value));
    for (const Digest& hash :
         {release.sealed, release.policy, release.request, release.chip.bytes}) {
      out.put_bytes(hash);
    }
    put_outcome(out, release);
  });
  return cbor::sign1(payload, release_purpose, key);
}

Result<Release> verify_release(ByteView record, const crypto::PublicKey& owner) {
  DAYMARK_TRY(const ByteView payload, cbor::open_sign1(record, release_purpose, owner));
  return read_release(payload);
}

Digest digest_of_box(const crypto::Sealed& sealed) {
  std::vector<ByteView> parts{sealed.box};
  parts.insert(parts.end(), sealed.keys.begin(), sealed.keys.end());
  return crypto::sha256(parts);
}

std::vector<Byte> print_grant(const Grant& grant) {
  return cbor::encode([&](cbor::Writer& out) {
    internal::open_file(out, grant_form);
    out.put_bytes(grant.record);
    out.put_text(grant.policy);
    out.put_bytes(grant.sealed.box);
    out.put_bytes(grant.sealed.keys.at(0));
  });
}

Result<Grant> parse_grant(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(internal::enter_file(in, grant_form));
  Grant out;
  DAYMARK_TRY(const ByteView record, in.read_bytes(1, record_size_max));
  DAYMARK_TRY(const std::string_view policy, in.read_text(policy_size_max));
  DAYMARK_TRY(const ByteView box, in.read_bytes(1, box_size_max));
  DAYMARK_TRY(const ByteView key, in.read_bytes(1, box_size_max));
  DAYMARK_CHECK(in.expect_end());
  out.record = copy_of(record);
  out.policy = policy;
  out.sealed = {copy_of(box), {copy_of(key)}};
  return out;
}

bool is_grant_file(ByteView file) {
  return internal::begins_as(file, grant_form);
}

Outcome<Release> verify_grant(const Grant& grant, const FoundHeader& sealed) {
  const Result<Release> release = verify_release(grant.record, sealed.header.owner);
  if (!release) return refuse(errc::grant_signer, "grant");
  if (release->sealed != sealed.id) return refuse(errc::sealing_other, "grant");
  const bool is_whole = release->released &&
                        release->released->box == digest_of_box(grant.sealed) &&
                        release->policy == crypto::sha256(bytes_of(grant.policy));
  return is_whole ? Outcome<Release>(*release) : refuse(errc::sealing_form, "grant");
}

}  // namespace daymark::sealing
