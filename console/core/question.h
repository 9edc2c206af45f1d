// What the page asks the core, and what the core keeps between two questions.
//
// A question is CBOR, [name, language, [argument…]], and an answer JSON. Times are milliseconds
// since 1970, bytes in answers hexadecimal. console/src/core/questions.ts has the types of each.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/bundle/charters.h"
#include "daymark/cbor/reader.h"
#include "daymark/crypto/signer.h"
#include "daymark/governor/client.h"
#include "daymark/order/proven.h"
#include "daymark/tlog/tree.h"

namespace daymark::console {

using Json = nlohmann::ordered_json;

class AccountSums;
struct StatementCheck;

/// The trusted charters of one fleet, and the log as far as it was read. Not thread-safe.
struct Session {
  bundle::Charters charters;
  std::vector<const order::Charter*> succession;  ///< from the first on, by proven amendments
  tlog::Tree log;
  order::ProofScratch scratch;
  std::optional<crypto::SecretSigner> key;    ///< Only in the instance that signs.
  std::shared_ptr<AccountSums> accounts;      ///< Only in the instance that adds up summaries.
  std::shared_ptr<StatementCheck> statement;  ///< Only in the instance that verifies a statement.

  /// Errors: errc::order_charter where none of the succession has this hash.
  [[nodiscard]] Result<const order::Charter*> charter(const Digest& hash) const;

  /// The result points into `parts`, and is valid until the next call. Errors: as above, and those
  /// of order::prove_any.
  [[nodiscard]] Result<order::ProvenOrder> prove(const governor::OrderParts& parts);
};

/// The arguments are read in their order. Errors of all readers: errc::cbor_*.
struct Question {
  cbor::Reader in;
  Language language = Language::english;

  [[nodiscard]] Result<ByteView> bytes();
  [[nodiscard]] Result<std::vector<ByteView>> byte_strings();
  [[nodiscard]] Result<std::string_view> text();
  [[nodiscard]] Result<Digest> digest();
  [[nodiscard]] Result<std::vector<Digest>> digests();
  [[nodiscard]] Result<UnixMillis> time();
  /// A byte string that holds [envelope, proof, salt, content].
  [[nodiscard]] Result<governor::OrderParts> message();

  /// {"refused": {"name", "text"}}.
  [[nodiscard]] Json refusal(const Failure& failure) const;
  /// Returns the value or its refusal, for lists whose items can fail independently.
  [[nodiscard]] Json settle(Outcome<Json> answer) const;
};

[[nodiscard]] Json signer_names(tlog::MemberSet signers, const order::Charter& charter);

/// Adds the GPUs that an order applies to, its reason, and the appeal that it answers.
[[nodiscard]] Result<void> add_scope(const order::Order& order, ByteView content, Json& out);

using Answer = Outcome<Json>(Session& session, Question& question);

struct NamedAnswer {
  std::string_view name;
  Answer* answer;
};

[[nodiscard]] std::vector<NamedAnswer> dossier_answers();
[[nodiscard]] std::vector<NamedAnswer> evidence_answers();
[[nodiscard]] std::vector<NamedAnswer> file_answers();
[[nodiscard]] std::vector<NamedAnswer> signing_answers();
[[nodiscard]] std::vector<NamedAnswer> stocktake_answers();
[[nodiscard]] std::vector<NamedAnswer> usage_answers();

// bundles.cc
Answer verify_bundle, make_bundle, verify_signature, verify_inclusion;
// orders.cc
Answer trust_charter, take_amendment, prove_order, prove_appeal;
// drafts.cc
Answer draft_order, read_appeal_file;
// inbox.cc
Answer read_order_file, read_inbox;
// chips.cc
Answer prove_enrolments, verify_statements, prove_leaves;
// log.cc
Answer verify_head, judge_entries, append_entries, root_at;

}  // namespace daymark::console
