// Derives an item of the inbox from the bytes that would be signed. This needs no network, so the
// web console uses it too.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/authority/protocol/proposal.h"

namespace daymark::client {

enum class InboxType : std::uint8_t { order, admission, licence_draft };

enum class InboxState : std::uint8_t {
  open,
  blocked,    ///< So many parties have declined that the quorum cannot be met.
  overtaken,  ///< An amendment or a later order has made it pointless.
  invalid     ///< It fails this program's checks.
};

[[nodiscard]] std::string_view name_of(InboxType type);
[[nodiscard]] std::string_view name_of(InboxState state);

/// Sets of parties refer to the charter in force.
struct InboxItem {
  Digest id{};
  InboxType type = InboxType::order;
  order::OrderKind kind = order::OrderKind::enrol;
  InboxState state = InboxState::open;
  std::string problem;  ///< Why it is not open, as sanitised sentences.
  std::string summary;  ///< One sanitised line.
  /// The order. It is empty for an admission that the owner has not consented to yet.
  std::optional<order::OrderFile> file;
  authority::Admission admission;  ///< Only for an admission.
  /// The charter that the order names, if that is no longer in force. Its hash has been verified.
  std::vector<Byte> former_charter;
  tlog::MemberSet signed_by = 0;
  tlog::MemberSet declined_by = 0;
  tlog::MemberSet waits_for = 0;  ///< The parties whose signature would bring it forward now.
  std::string needed;             ///< Who must still sign, in words.
};

/// `charter` is the one in force. An order under any other is invalid. Errors: those of parsing.
[[nodiscard]] Outcome<InboxItem> proposal_item(const authority::ListedProposal& listed,
                                               const authority::ProposalList& list,
                                               const order::Charter& charter, UnixMillis now);

/// The maker vouches first, then the owner consents and signs, and then the others sign.
[[nodiscard]] InboxItem admission_item(const authority::Admission& admission,
                                       const authority::ProposalList& list,
                                       const order::Charter& charter, UnixMillis now);

/// Fills in who is missing once `signers` have signed.
void add_missing_signers(InboxItem& item, const order::Charter& charter, tlog::MemberSet signers);

/// Joins the names of parties with commas.
[[nodiscard]] std::string names_text(const order::Charter& charter, tlog::MemberSet parties);

[[nodiscard]] std::vector<std::string> party_names(const order::Charter& charter,
                                                   tlog::MemberSet parties);

/// Joins sets of parties, as in "maker or owner + regulator".
[[nodiscard]] std::string alternatives_text(const order::Charter& charter,
                                            std::span<const tlog::MemberSet> sets);

}  // namespace daymark::client
