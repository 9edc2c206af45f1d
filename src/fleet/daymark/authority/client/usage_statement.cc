#include "daymark/authority/client/usage_statement.h"

#include <filesystem>
#include <fstream>
#include <future>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/staging_directory.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/usage/billing/commitment.h"
#include "daymark/usage/billing/proof_writer.h"
#include "daymark/usage/billing/summary_page.h"

namespace daymark::client {

namespace {

constexpr std::string_view statement_body_type = "application/cbor";
/// The authority reads every GPU's summaries for a head, and a page has at least one whole GPU.
constexpr net::HttpLimits statement_limits{.answer_timeout = minutes(10),
                                           .answer_max = billing::proof_item_max};

/// The authority prepares the next page while the writer takes this one.
Outcome<void> add_summaries(const authority::AuthorityClient& server, ByteView scope,
                            billing::ProofWriter& writer) {
  const authority::AuthorityClient connected = server.keeping_connection();
  const auto fetch = [&](std::uint64_t after) {
    return connected.post("/usage/summaries?after=" + std::to_string(after), scope,
                          statement_body_type, statement_limits);
  };
  std::uint64_t after = 0;
  for (auto next = std::async(std::launch::deferred, fetch, after); next.valid();) {
    DAYMARK_TRY(const std::string page, next.get());
    DAYMARK_TRY(const billing::SummaryPage parsed,
                about(billing::parse_summary_page(bytes_of(page)), server.url()));
    if (parsed.next) {
      if (*parsed.next <= after) return refuse(errc::authority_list_endless, server.url());
      next = std::async(std::launch::async, fetch, after = *parsed.next);
    }
    for (const billing::SummaryPage::Gpu& gpu : parsed.gpus)
      DAYMARK_CHECK(writer.add_gpu(gpu.member, gpu.uploads));
  }
  return {};
}

/// Writes a proof and verifies it. Each piece is verified while the next one is put together.
class ProofDraft {
 public:
  ProofDraft(const std::string& path, const StatementOrder& order)
      : name_(order.proof_file), file_(path, std::ios::binary), verifier_(order.request) {
    file_ << billing::proof_magic;
  }

  Outcome<void> add(const billing::ProofItem& item) {
    piece_ += text_of(print_item(item));
    return piece_.size() < billing::proof_piece_size ? Outcome<void>{} : flush();
  }

  Outcome<billing::ProvenStatement> finish() {
    DAYMARK_CHECK(flush());
    DAYMARK_CHECK(verified_.get());
    file_.close();
    if (!file_) return refuse(errc::file_not_written, name_);
    return verifier_.finish();
  }

 private:
  Outcome<void> flush() {
    if (!(file_ << piece_)) return refuse(errc::file_not_written, name_);
    if (verified_.valid()) DAYMARK_CHECK(verified_.get());
    previous_piece_.swap(piece_);
    piece_.clear();
    verified_ = std::async(std::launch::async,
                           [this] { return verifier_.add_bytes(bytes_of(previous_piece_)); });
    return {};
  }

  std::string name_;
  std::ofstream file_;
  billing::ProofVerifier verifier_;
  std::string piece_;
  std::string previous_piece_;
  std::future<Outcome<void>> verified_;  ///< It is last, because its thread uses the others.
};

struct StatementStart {
  billing::Scope scope;
  std::vector<Byte> charters;
};

Outcome<StatementStart> start_statement(const authority::AuthorityClient& server,
                                        const billing::Period& period) {
  DAYMARK_TRY(const std::string body, server.get("/usage/charters"));
  cbor::Reader in(bytes_of(body));
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(const std::int64_t now, in.read_integer());
  DAYMARK_TRY(const ByteView charters, in.read_bytes(1, body.size()));
  StatementStart out{{period, std::min(UnixMillis{now / 1000 * 1000}, period.range().end)},
                     {charters.begin(), charters.end()}};
  if (!out.scope.range().empty()) return out;
  return refuse(
      errc::usage_wrong, period.date_of(0),
      "The period has not begun. The authority's time is " + to_rfc3339(out.scope.until) + ".");
}

/// An account without jobs gets an empty statement, unless its name is evidently mistyped.
Outcome<void> check_account_name(const std::string& account, const std::set<std::string>& known) {
  if (known.contains(account)) return {};
  const auto similar = std::ranges::find(known, ascii_lower(trim(account)),
                                         [](const std::string& one) { return ascii_lower(one); });
  if (similar == known.end()) return {};
  return refuse(errc::usage_wrong, "--account",
                "This account has no jobs, but the account " + sanitise(*similar) + " has.");
}

/// Returns nothing if the authority's summaries changed meanwhile.
Outcome<std::optional<WrittenStatement>> try_statement(const authority::AuthorityClient& server,
                                                       const StatementOrder& order,
                                                       crypto::SeriesOpener& opener,
                                                       billing::HostProofs& proofs,
                                                       const std::string& draft) {
  DAYMARK_TRY(StatementStart start, start_statement(server, order.period));
  start.scope.exports = proofs.exports_within(start.scope.range());
  const std::vector<Byte> scope = print_scope(start.scope);
  if (scope.size() > billing::scope_size_max)
    return refuse(errc::usage_wrong, "--include", "The proofs have too many GPUs or gaps.");
  ProofDraft proof(draft, order);
  billing::ProofWriter writer(start.scope, order.account, opener, proofs,
                              [&](const billing::ProofItem& item) { return proof.add(item); });
  auto computed = std::async(std::launch::async, [&] {
    return server.post("/usage/heads", scope, statement_body_type, statement_limits);
  });
  DAYMARK_CHECK(writer.begin(start.charters));
  DAYMARK_CHECK(add_summaries(server, scope, writer));
  if (order.account) DAYMARK_CHECK(check_account_name(*order.account, writer.accounts()));
  DAYMARK_TRY(const std::string entry, computed.get());
  DAYMARK_TRY(const billing::Commitment head,
              about(billing::parse_commitment(bytes_of(entry)), server.url()));
  if (head.root != writer.root()) return std::nullopt;
  DAYMARK_TRY(const std::string log_proof, server.post("/usage/commitments", bytes_of(entry),
                                                       statement_body_type, statement_limits));
  DAYMARK_CHECK(writer.finish(log_proof));
  DAYMARK_TRY(billing::ProvenStatement proven, proof.finish());
  return WrittenStatement{std::move(proven), writer.accounts()};
}

}  // namespace

Outcome<WrittenStatement> write_statement(const authority::AuthorityClient& server,
                                          const StatementOrder& order, crypto::SeriesOpener& opener,
                                          billing::HostProofs& proofs) {
  constexpr int attempts = 3;
  DAYMARK_TRY(const StagingDirectory staging, StagingDirectory::make(order.proof_file));
  const std::string draft = staging.path();
  for (int attempt = 0; attempt < attempts; ++attempt) {
    DAYMARK_TRY(std::optional<WrittenStatement> written,
                try_statement(server, order, opener, proofs, draft));
    if (!written) continue;
    std::error_code failed;
    std::filesystem::rename(draft, order.proof_file, failed);
    if (failed) return refuse(errc::file_not_written, order.proof_file, failed.message());
    return *std::move(written);
  }
  return refuse(errc::authority_busy, server.url(),
                "hosts are still sending summaries of this period");
}

}  // namespace daymark::client
