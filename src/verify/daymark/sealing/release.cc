#include "daymark/sealing/release.h"

#include "daymark/cbor/items.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

constexpr cbor::FileFormat grant_form{"daymark-grant-v1", 5, errc::sealing_form};
constexpr std::string_view release_purpose = "daymark release v1";
constexpr std::size_t release_items = 9;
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

Result<void> read_outcome(cbor::Reader& in, Release& out) {
  DAYMARK_TRY(const std::size_t items, in.enter_array(3));
  if (items == 3) {
    Released released;
    DAYMARK_TRY(released.key.bytes, in.read_array_of_bytes<32>());
    DAYMARK_TRY(released.ends, cbor::read_unix_millis(in));
    DAYMARK_TRY(released.box, in.read_array_of_bytes<sizeof(Digest)>());
    out.released = released;
    return ok();
  }
  if (items != 2) return fail(errc::sealing_form);
  DAYMARK_TRY(out.refusal, cbor::read_as<Errc>(in, errc_most));
  DAYMARK_TRY(out.clause, in.read_text(clause_size_max));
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
  DAYMARK_TRY(out.time, cbor::read_unix_millis(in));
  for (Digest* const hash : {&out.sealed, &out.policy, &out.request, &out.chip.bytes}) {
    DAYMARK_TRY(*hash, in.read_array_of_bytes<sizeof(Digest)>());
  }
  DAYMARK_CHECK(read_outcome(in, out));
  DAYMARK_CHECK(in.expect_end());
  return out;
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
    grant_form.open(out);
    out.put_bytes(grant.record);
    out.put_text(grant.policy);
    out.put_bytes(grant.sealed.box);
    out.put_bytes(grant.sealed.keys.at(0));
  });
}

Result<Grant> parse_grant(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(grant_form.enter(in));
  Grant out;
  DAYMARK_TRY(out.record, cbor::read_owned(in, 1, record_size_max));
  DAYMARK_TRY(out.policy, in.read_text(policy_size_max));
  DAYMARK_TRY(const ByteView box, in.read_bytes(1, box_size_max));
  DAYMARK_TRY(const ByteView key, in.read_bytes(1, box_size_max));
  DAYMARK_CHECK(in.expect_end());
  out.sealed = {cbor::owned(box), {cbor::owned(key)}};
  return out;
}

bool is_grant_file(ByteView file) {
  return grant_form.matches(file);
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
