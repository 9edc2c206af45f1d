// The proof file of a supernode. It contains the bundle of every chip (bundle/format.h) with shared
// parts stored once, the attestations of all chips at named moments, and the site's allocation log.
//
//   proof  = ["daymark-supernode-v1", parts, chips, moments, pods: bstr, owner: bstr]
//   parts  = [* bstr]
//   chips  = [* [* [kind, index into parts]]]
//   moment = [name: tstr, [* attestation: bstr]]        one per chip, in the order of chips
//
// `pods` is an allocation record (cluster/record.h). `owner` is a COSE_Sign1 of its SHA-256, by
// which an owner in the charter vouches for the quota service. A moment's name is the nonce of its
// attestations. See docs/design/simulation.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/bundle/format.h"
#include "daymark/crypto/ports.h"

namespace daymark::supernode {

inline constexpr std::size_t proof_size_max = 256UL << 20;
inline constexpr std::string_view register_purpose = "daymark pod register v1";

/// The attestations of all chips at one time.
struct SignedMoment {
  std::string name;                             ///< 8 to 64 characters: a-z, 0-9, space and hyphen
  std::vector<std::vector<Byte>> attestations;  ///< governor/documents.h
};

struct Proof {
  std::vector<std::vector<bundle::Part>> chips;  ///< one result of bundle::Builder::finish per chip
  std::vector<SignedMoment> moments;
  std::vector<Byte> pods;
  std::vector<Byte> owner;
};

/// Signs an allocation record with an owner's key.
[[nodiscard]] std::vector<Byte> vouch_for_pods(ByteView pods, const crypto::SecretKey& owner);

[[nodiscard]] std::vector<Byte> write_proof(const Proof& proof);
/// Checks only the structure, and names each part after its position. Errors: errc::supernode_form,
/// errc::cbor_*, and those of bundle::arrange.
[[nodiscard]] Outcome<Proof> parse_proof(ByteView file);

/// Whether the file starts with the header of a proof.
[[nodiscard]] bool is_proof_file(ByteView file);

/// Whether `name` is a valid SignedMoment::name.
[[nodiscard]] bool is_moment_name(std::string_view name);

}  // namespace daymark::supernode
