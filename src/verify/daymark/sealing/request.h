// The request that a host sends to a data owner: a new key, attested by the host's chip.
//
//   request   = ["daymark-unseal-request-v1", statement, attestation, history / null, tpm / null]
//   statement = [1, sealed data, key, challenge]
//   tpm       = [statements of the TPM about the attestation, enrolment by the maker]
//
// The attestation's nonce is the hash of the statement, so it is valid only for this key and this
// data. It can be bound to a TPM like any other attestation, and it is dated by the chip's own
// clock. See docs/spec/sealed-data.md.
#pragma once

#include <optional>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/crypto/ports.h"

namespace daymark::sealing {

/// A bundle is the largest part.
inline constexpr std::size_t request_size_max = 17UL << 20;
inline constexpr std::size_t challenge_max = 64;

struct RequestStatement {
  Digest sealed{};  ///< FoundHeader::id
  crypto::ExchangePublicKey key;
  std::vector<Byte> challenge;  ///< The owner's nonce, if one was given.
};

[[nodiscard]] std::vector<Byte> print_statement(const RequestStatement& statement);
/// The nonce that the chip attests.
[[nodiscard]] Digest nonce_of(ByteView statement);

/// Evidence that the chip's own TPM took part in the attestation.
struct RequestTpm {
  std::vector<Byte> attested;   ///< evidence::TpmAttested
  std::vector<Byte> enrolment;  ///< Signed by the maker.
};

struct Request {
  std::vector<Byte> statement;
  std::vector<Byte> attestation;
  std::vector<Byte> history;  ///< A bundle that ends with this attestation; may be empty.
  std::optional<RequestTpm> tpm;
};

/// Checks only the format. Errors: errc::sealing_form, errc::cbor_*.
[[nodiscard]] Result<Request> parse_request(ByteView file);
[[nodiscard]] Result<RequestStatement> parse_statement(ByteView statement);
[[nodiscard]] std::vector<Byte> print_request(const Request& request);
[[nodiscard]] bool is_request_file(ByteView file);

}  // namespace daymark::sealing
