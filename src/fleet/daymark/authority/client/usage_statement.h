// Fetches the collected usage of a period, has its head logged, and writes the statement's proof.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/crypto/series_seal.h"
#include "daymark/usage/billing/host_proofs.h"
#include "daymark/usage/billing/proof_verifier.h"

namespace daymark::client {

struct StatementOrder {
  billing::Period period;
  std::optional<std::string> account;  ///< Empty for the whole fleet.
  billing::StatementRequest request;
  std::string proof_file;  ///< It is replaced only if the whole proof verifies.
};

struct WrittenStatement {
  billing::ProvenStatement proven;
  std::set<std::string> accounts;  ///< As ProofWriter::accounts.
};

/// The statement is what a verifier computes from the proof. It starts again if hosts send
/// summaries of the period meanwhile. Errors: errc::usage_wrong if the period has not begun or the
/// account is mistyped, errc::authority_busy if that happens too often, errc::file_not_written, and
/// those of the client, ProofWriter and ProofVerifier.
[[nodiscard]] Outcome<WrittenStatement> write_statement(const authority::AuthorityClient& server,
                                                        const StatementOrder& order,
                                                        crypto::SeriesOpener& opener,
                                                        billing::HostProofs& proofs);

}  // namespace daymark::client
