#include "daymark/sim/supernode/proof.h"

#include <algorithm>
#include <map>

#include "daymark/bundle/arrangement.h"
#include "daymark/cbor/items.h"
#include "daymark/governor/documents.h"
#include "daymark/sim/supernode/errors.h"

namespace daymark::supernode {

namespace {

constexpr std::string_view proof_magic = "daymark-supernode-v1";
constexpr std::size_t proof_chips_max = 16'384;
constexpr std::size_t proof_parts_max = 1'000'000;
constexpr std::size_t proof_part_size_max = 65'536;  // as in a bundle
constexpr std::size_t copied_max = 512UL << 20;
constexpr std::size_t moments_max = 64;
constexpr std::size_t moment_name_least = 8;
constexpr std::size_t moment_name_most = 64;
constexpr std::size_t vouching_size_max = 512;

using Bytes = std::vector<Byte>;

/// Stores each distinct part once, in order of first use.
class PartStore {
 public:
  std::size_t place_of(const Bytes& content) {
    const auto [found, is_new] = places_.try_emplace(crypto::sha256(content), all_.size());
    if (is_new) all_.push_back(&content);
    return found->second;
  }

  void put(cbor::Writer& out) const {
    out.open_array(all_.size());
    for (const Bytes* const content : all_)
      out.put_bytes(*content);
  }

 private:
  std::map<Digest, std::size_t> places_;
  std::vector<const Bytes*> all_;
};

struct PlacedPart {
  bundle::PartKind kind = bundle::PartKind::charter;
  std::size_t place = 0;
};

void put_chip(cbor::Writer& out, const std::vector<PlacedPart>& chip) {
  out.open_array(chip.size());
  for (const PlacedPart& part : chip) {
    out.open_array(2);
    out.put_unsigned(static_cast<std::uint64_t>(part.kind));
    out.put_unsigned(part.place);
  }
}

void put_moment(cbor::Writer& out, const SignedMoment& moment) {
  out.open_array(2);
  out.put_text(moment.name);
  cbor::put_byte_strings(out, moment.attestations);
}

/// Copies parts to the chips that refer to them. The total size is limited so that a small file
/// cannot exhaust memory.
class PartCopies {
 public:
  explicit PartCopies(std::vector<Bytes> parts) : parts_(std::move(parts)) {}

  Result<std::vector<bundle::Part>> read_chip(cbor::Reader& in) {
    DAYMARK_TRY(const std::size_t count, in.enter_array(bundle::parts_max));
    std::vector<PlacedPart> placed;
    for (std::size_t i = 0; i < count; ++i) {
      DAYMARK_CHECK(in.enter_array_of(2));
      DAYMARK_TRY(const std::uint64_t kind, in.read_unsigned_up_to(bundle::part_kind_max));
      DAYMARK_TRY(const std::uint64_t place, in.read_unsigned());
      if (kind == 0 || place >= parts_.size()) return fail(errc::supernode_form);
      if (parts_[place].size() > left_) return fail(errc::supernode_form);
      left_ -= parts_[place].size();
      placed.push_back({static_cast<bundle::PartKind>(kind), place});
    }
    std::vector<bundle::Part> out;
    out.reserve(count);
    for (const PlacedPart& part : placed)
      out.push_back({part.kind, {}, parts_[part.place]});
    return out;
  }

 private:
  std::vector<Bytes> parts_;
  std::size_t left_ = copied_max;
};

Result<SignedMoment> read_moment(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(const std::string_view name, in.read_text(moment_name_most));
  if (!is_moment_name(name)) return fail(errc::supernode_form);
  SignedMoment out{std::string(name), {}};
  DAYMARK_TRY(out.attestations,
              cbor::read_byte_strings(in, proof_chips_max, governor::document_size_max));
  return out;
}

Result<Proof> read_proof(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(6));
  DAYMARK_TRY(const std::string_view magic, in.read_text(proof_magic.size()));
  if (magic != proof_magic) return fail(errc::supernode_form);
  DAYMARK_TRY(std::vector<Bytes> parts,
              cbor::read_byte_strings(in, proof_parts_max, proof_part_size_max));
  PartCopies copies(std::move(parts));
  Proof out;
  const auto read_chip = [&](cbor::Reader& one) { return copies.read_chip(one); };
  DAYMARK_TRY(out.chips, cbor::read_list(in, proof_chips_max, read_chip));
  DAYMARK_TRY(out.moments, cbor::read_list(in, moments_max, read_moment));
  DAYMARK_TRY(out.pods, cbor::read_owned(in, 1, proof_size_max));
  DAYMARK_TRY(out.owner, cbor::read_owned(in, 1, vouching_size_max));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace

std::vector<Byte> vouch_for_pods(ByteView pods, const crypto::SecretKey& owner) {
  return cbor::sign1(crypto::sha256(pods), register_purpose, owner);
}

std::vector<Byte> write_proof(const Proof& proof) {
  PartStore store;
  std::vector<std::vector<PlacedPart>> chips;
  for (const std::vector<bundle::Part>& chip : proof.chips) {
    std::vector<PlacedPart>& placed = chips.emplace_back();
    for (const bundle::Part& part : chip)
      placed.push_back({part.kind, store.place_of(part.content)});
  }
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(6);
    out.put_text(proof_magic);
    store.put(out);
    cbor::put_list(out, chips, put_chip);
    cbor::put_list(out, proof.moments, put_moment);
    out.put_bytes(proof.pods);
    out.put_bytes(proof.owner);
  });
}

Outcome<Proof> parse_proof(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_TRY(Proof out, about(read_proof(in), "proof"));
  for (std::vector<bundle::Part>& chip : out.chips)
    DAYMARK_CHECK(bundle::arrange(chip));
  // Accept only the canonical encoding, so that the file has no unverified bytes.
  if (!std::ranges::equal(write_proof(out), file)) return refuse(errc::supernode_form, "proof");
  return out;
}

bool is_proof_file(ByteView file) {
  cbor::Reader in(file);
  if (!in.enter_array_of(6)) return false;
  const auto magic = in.read_text(proof_magic.size());
  return magic && *magic == proof_magic;
}

bool is_moment_name(std::string_view name) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == ' ' || c == '-';
  };
  return name.size() >= moment_name_least && name.size() <= moment_name_most &&
         std::ranges::all_of(name, is_plain);
}

}  // namespace daymark::supernode
