// The messages with which parties collect signatures through the authority
// (docs/spec/proposals.md).
#pragma once

#include <string>
#include <vector>

#include "daymark/authority/protocol/admission.h"
#include "daymark/order/order_file.h"

namespace daymark::authority {

/// The number of open proposals that an authority keeps, in total and for one credential.
inline constexpr std::size_t proposals_max = 256;
inline constexpr std::size_t proposals_per_credential_max = 32;
inline constexpr std::size_t decline_size_max = 256;

/// Identifies a GPU's request to be enrolled. It covers everything that the voucher, the consent
/// and the enrolment say about the GPU, so it stays the same while the parties sign in turn.
[[nodiscard]] Digest admission_id(const Admission& admission, const order::Charter& charter);

/// A party's statement that it will not sign a proposal, an admission or a licence draft.
struct Decline {
  Digest item{};
  std::size_t party = 0;  ///< An index into the charter's parties.
};

/// Errors: those of the key.
[[nodiscard]] Outcome<std::vector<Byte>> sign_decline(const Digest& item, const FleetId& fleet,
                                                      crypto::Signer& key);

/// Verifies a decline. Errors: errc::order_signer_unknown, errc::order_charter for another fleet,
/// errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<Decline> open_decline(ByteView message, const order::Charter& charter);

struct ListedProposal {
  std::vector<Byte> order_file;
  /// The authority's explanation if another order has overtaken this one, and otherwise empty.
  std::string overtaken;

  friend bool operator==(const ListedProposal&, const ListedProposal&) = default;
};

/// The answer of GET and POST /proposals. Nothing in it is verified.
struct ProposalList {
  std::vector<ListedProposal> proposals;
  std::vector<std::vector<Byte>> declines;
  UnixMillis amendment_at;  ///< When a pending amendment takes effect, or 0.

  friend bool operator==(const ProposalList&, const ProposalList&) = default;
};

[[nodiscard]] std::vector<Byte> print_proposal_list(const ProposalList& list);
/// Errors: errc::cbor_*.
[[nodiscard]] Result<ProposalList> parse_proposal_list(ByteView encoded);

/// The parties with a valid decline of `item` among `messages`. Invalid messages count for nobody.
[[nodiscard]] tlog::MemberSet decliners(std::span<const std::vector<Byte>> messages,
                                        const Digest& item, const order::Charter& charter);

/// Each smallest set of further parties that would complete the quorum without those that have
/// declined. A signature overrides the same party's decline. The result is empty if the quorum has
/// become impossible, and holds only the empty set if the quorum is met.
[[nodiscard]] std::vector<tlog::MemberSet> remaining_signers(const order::Charter& charter,
                                                             order::OrderKind kind,
                                                             tlog::MemberSet signers,
                                                             tlog::MemberSet declined);

/// True if the charter discloses this kind of order to the party, or may need its signature on one.
[[nodiscard]] bool may_read(const order::Charter& charter, std::size_t party,
                            order::OrderKind kind);

[[nodiscard]] constexpr tlog::MemberSet party_bit(std::size_t party) {
  return tlog::MemberSet{1} << party;
}

}  // namespace daymark::authority
