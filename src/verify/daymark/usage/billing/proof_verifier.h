// Verifies the proof of a statement offline, and computes the statement from it.
#pragma once

#include <iosfwd>
#include <memory>

#include "daymark/usage/billing/proof_format.h"
#include "daymark/usage/billing/statement.h"

namespace daymark::billing {

/// A statement in which every value is signed by a GPU and committed to in the fleet's log. The
/// caller must still check which fleet it is, by comparing Statement::charters with a trusted
/// fingerprint.
class ProvenStatement {
 public:
  [[nodiscard]] const Statement& statement() const { return statement_; }

 private:
  friend class ProofVerifier;

  explicit ProvenStatement(Statement statement) : statement_(std::move(statement)) {}

  Statement statement_;
};

/// Pieces of this size have enough GPUs to keep several processors busy.
inline constexpr std::size_t proof_piece_size = std::size_t{4} << 20U;

/// The subject of each error names the part of the proof, such as "node1/gpu0 on 2027-03-02". The
/// errors of PriceList::price_of are passed on as they are. Not thread-safe.
class ProofVerifier {
 public:
  explicit ProofVerifier(StatementRequest request);
  ProofVerifier(const ProofVerifier&) = delete;
  ProofVerifier& operator=(const ProofVerifier&) = delete;
  ProofVerifier(ProofVerifier&&) = delete;
  ProofVerifier& operator=(ProofVerifier&&) = delete;
  ~ProofVerifier();

  /// Takes the next bytes after `proof_magic`, in pieces of any size. Nothing may follow an error.
  /// Errors: also those of take_item.
  [[nodiscard]] Outcome<void> add_bytes(ByteView piece);

  [[nodiscard]] Outcome<ProvenStatement> finish();

 private:
  class State;

  std::unique_ptr<State> state_;
  std::vector<Byte> pending_;  ///< The start of an item whose end has not arrived.
  std::size_t items_ = 0;
};

/// Verifies the items of a file whose `proof_magic` has been read. Errors: as for ProofVerifier,
/// and errc::file_not_read.
[[nodiscard]] Outcome<ProvenStatement> verify_proof_items(std::istream& input,
                                                          StatementRequest request);

}  // namespace daymark::billing
