// Signs the licence batches that comply with a party's written rules, and nothing else.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/base/time.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/order_file.h"
#include "daymark/order/signing_rules.h"

namespace daymark::client {

struct SignedBatch {
  std::uint64_t leaves = 0;
  bool issued = false;  ///< False if the batch still needs signatures from other parties.
};

/// Without a credential it logs in with the key. The key and the clock must outlive it.
/// Not thread-safe.
class AutomaticSigner {
 public:
  AutomaticSigner(authority::AuthorityClient server, crypto::Signer& key, order::SigningRules rules,
                  Clock& clock)
      : server_(std::move(server)),
        key_(key),
        rules_(std::move(rules)),
        clock_(clock),
        has_credential_(!server_.access().bearer.empty()) {}

  /// Signs the authority's open draft. Returns nothing if there is none, or if it was handled
  /// before. A draft that breaks the rules is reported once, as errc::signing_rule. After any other
  /// error the next call tries again. The authority is told why a draft was not signed.
  [[nodiscard]] Outcome<std::optional<SignedBatch>> poll();

 private:
  [[nodiscard]] Outcome<void> renew_login();
  [[nodiscard]] Outcome<std::optional<SignedBatch>> sign_open_draft();
  void report(const Digest& root, const Failure& why) const;
  [[nodiscard]] Outcome<void> review(const order::OrderFile& file,
                                     const order::BatchContent& batch);
  [[nodiscard]] Outcome<void> check_unnamed_terms(const order::Leaf& leaf);
  [[nodiscard]] Outcome<void> prove_licence(const governor::LeafParts& parts,
                                            order::Leaf& out) const;

  authority::AuthorityClient server_;
  crypto::Signer& key_;
  order::SigningRules rules_;
  Clock& clock_;
  bool has_credential_;
  UnixMillis logged_in_at_;
  std::vector<Byte> encoded_charter_;
  std::vector<Byte> previous_charter_;  ///< Empty until this signer sees the charter change.
  order::Charter charter_;              ///< Points into `encoded_charter_`.
  Digest handled_root_{};
};

}  // namespace daymark::client
