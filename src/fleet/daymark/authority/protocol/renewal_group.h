// Many renewal requests in one body, and the answer to them (docs/reference/http-api.md).
//
//   group  = [1*4096 request: bstr]
//   answer = [1*4096 (hash: bstr .size 32 / error: uint)]
#pragma once

#include <span>
#include <vector>

#include "daymark/cbor/cose.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

/// Most requests of one group.
inline constexpr std::size_t renewal_group_max = 4096;
/// The longest signed request: its payload, key ID, signature and CBOR headers.
inline constexpr std::size_t signed_request_max = order::request_size_max + 128;

/// The hash of a request that is durable now, or why it was refused.
using RenewalVerdict = Result<Digest>;

/// A signed request that has been parsed but not verified. It views the message.
struct ParsedRenewal {
  cbor::Sign1 message;
  order::RenewalRequest request;
};

/// Errors: errc::request_malformed, errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<ParsedRenewal> parse_signed_renewal(ByteView message);

/// The chip that a request names. Nothing is verified. Errors: as for a verdict.
[[nodiscard]] Result<ChipId> requesting_chip(ByteView message);

/// A body of a full group of longest requests.
inline constexpr std::size_t renewal_group_size_max =
    renewal_group_max * (signed_request_max + 3) + 3;

/// The result views `body`. The requests' content and length are not checked. Errors: errc::cbor_*.
[[nodiscard]] Result<std::vector<ByteView>> parse_renewal_group(ByteView body);
[[nodiscard]] std::vector<Byte> print_renewal_group(std::span<const ByteView> requests);

/// Errors of an answer carry the code alone. Errors: errc::cbor_*.
[[nodiscard]] Result<std::vector<RenewalVerdict>> parse_renewal_answer(ByteView body);
[[nodiscard]] std::vector<Byte> print_renewal_answer(std::span<const RenewalVerdict> verdicts);

}  // namespace daymark::authority
