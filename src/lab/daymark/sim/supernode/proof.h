// All that proves the history of a supernode, in one file: the bundle of every chip
// (bundle/format.h) with what they have in common stored once, what all chips signed at named
// moments, and the log of pods of their site.
//
//   proof  = ["daymark-supernode-v1", parts, chips, moments, pods: bstr, owner: bstr]
//   parts  = [* bstr]
//   chips  = [* [* [kind, part's place in the list]]]
//   moment = [name: tstr, [* attestation: bstr]]        one of each chip, in the order of the chips
//
// `pods` is a record of cluster/record.h; `owner` a COSE_Sign1 of its SHA-256 by an owner of the
// charter, who so stands for the register. The name of a moment is the nonce of its attestations.
// docs/design/simulation.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/bundle/format.h"
#include "daymark/crypto/ports.h"

namespace daymark::supernode {

inline constexpr std::size_t proof_size_max = 256UL << 20;
inline constexpr std::string_view register_purpose = "daymark pod register v1";

/// What all chips signed at one time.
struct SignedMoment {
  std::string name;                             ///< 8 to 64 of a-z, 0-9, blank and hyphen
  std::vector<std::vector<Byte>> attestations;  ///< governor/documents.h
};

struct Proof {
  std::vector<std::vector<bundle::Part>> chips;  ///< each as bundle::Builder::finish makes it
  std::vector<SignedMoment> moments;
  std::vector<Byte> pods;
  std::vector<Byte> owner;
};

/// An owner's word for a record of pods.
[[nodiscard]] std::vector<Byte> vouch_for_pods(ByteView pods, const crypto::SecretKey& owner);

[[nodiscard]] std::vector<Byte> write_proof(const Proof& proof);
/// Form alone; parts get the names of their places. Errors: errc::supernode_form, errc::cbor_*,
/// those of bundle::arrange.
[[nodiscard]] Outcome<Proof> parse_proof(ByteView file);

/// Whether a file begins as a proof.
[[nodiscard]] bool is_proof_file(ByteView file);

/// Whether it can be a moment's name.
[[nodiscard]] bool is_moment_name(std::string_view name);

}  // namespace daymark::supernode
