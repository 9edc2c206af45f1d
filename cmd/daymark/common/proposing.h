// What the commands that sign or propose orders share.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/authority_access.h"
#include "common/order_summary.h"
#include "common/session.h"
#include "common/signers.h"

#include "daymark/authority/client/proposals.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

/// A connection to the authority, with the charter in force and the keys that it names.
class PartyConnection {
 public:
  /// Opens the keys of --key, all of which the charter must name. If there are none, it opens the
  /// local installation's keys and ignores those that the charter no longer names. The client logs
  /// in with a key unless there is a credential for an operator or signer. Errors:
  /// errc::order_signer_unknown naming the key; those of client_of and Signers::open.
  [[nodiscard]] static Outcome<std::unique_ptr<PartyConnection>> open(
      const AuthorityAccess& access, const std::vector<std::string>& keys, const Session& session);

  [[nodiscard]] const authority::AuthorityClient& client() const { return client_; }

  [[nodiscard]] const order::Charter& charter() const { return charter_; }

  /// The result refers to this object. It may have no keys. It signs only an order that was built
  /// from the user's arguments, or that was passed to show().
  [[nodiscard]] client::Signing signing();

  /// Prints the summary of an order, which may be signed from then on.
  void show(const Digest& id, const OrderSummary& summary);

  /// Asks a person at a terminal whether to sign what was shown. Errors: those of Session::confirm
  /// and of the first key.
  [[nodiscard]] Outcome<void> confirm();

  /// The consequences of an order that was built from arguments, as they were just before it was
  /// signed. The JSON is null for any other order.
  [[nodiscard]] OrderSummary consequences_of(const Digest& id) const;

 private:
  [[nodiscard]] Outcome<void> review(const order::OrderFile& file, client::OrderSource source);
  [[nodiscard]] Outcome<void> log_in();
  [[nodiscard]] Outcome<void> open_keys(const std::vector<std::string>& named, Language language);

  authority::AuthorityClient client_{""};
  std::vector<Byte> encoded_charter_;
  order::Charter charter_;
  Signers signers_;
  std::vector<std::unique_ptr<crypto::Signer>> keys_;
  std::unique_ptr<Clock> clock_;
  crypto::SystemRandom random_;
  const Session* session_ = nullptr;
  std::set<Digest> shown_;
  std::map<Digest, OrderSummary> consequences_;
};

/// The command with which another party signs an inbox item, including the URL and the TLS pin.
[[nodiscard]] std::string inbox_sign_command(const Digest& id,
                                             const authority::AuthorityClient& server);

/// Says when the order takes effect or, for a proposal, who must still sign and with which command.
/// The text ends with a line feed.
[[nodiscard]] std::string proposal_text(const client::ProposalResult& result,
                                        const authority::AuthorityClient& server,
                                        Language language);

/// {"id", "kind", "submitted", "signed_by", "needed", "binds_at", "earliest", "expires",
/// "duration_s", "shortened_s", "next"}. "binds_at" is null for a proposal, and "next" for an order
/// that was submitted.
[[nodiscard]] nlohmann::ordered_json proposal_json(const client::ProposalResult& result,
                                                   const authority::AuthorityClient& server);

}  // namespace daymark::cli
