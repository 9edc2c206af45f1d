// This machine's copy of the owner's setting for the collection of usage (billing/collection.h).
#pragma once

#include <optional>
#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/governor/client.h"
#include "daymark/usage/billing/collection.h"

namespace daymark::node {

/// Not thread-safe.
class CollectionSetting {
 public:
  /// A missing or damaged file counts as no setting.
  explicit CollectionSetting(std::string file);

  /// The key to encrypt labels to, or nothing if collection is off.
  [[nodiscard]] const std::optional<crypto::ExchangePublicKey>& reader() const {
    return accepted_.reader;
  }

  /// `announced` is the issue time of the authority's setting. A newer one is fetched, and accepted
  /// if the owner in the charter of `governor` has signed it. If it is older, the authority gets
  /// this one. `governor` is null while no GPU is enrolled. Errors, of which only those of the
  /// connection and the disk cause another attempt: those of the clients,
  /// billing::verify_collection and write_file.
  [[nodiscard]] Outcome<void> follow(UnixMillis announced, const authority::AuthorityClient& server,
                                     governor::Client* governor);

 private:
  [[nodiscard]] Outcome<void> fetch(const authority::AuthorityClient& server, ByteView charter);
  [[nodiscard]] Outcome<void> offer(const authority::AuthorityClient& server) const;

  std::string file_;
  std::vector<Byte> message_;
  billing::Collection accepted_;
  /// The announcement and the charter that led to `refusal_`.
  std::optional<std::pair<UnixMillis, std::vector<Byte>>> refused_;
  Outcome<void> refusal_;
};

}  // namespace daymark::node
