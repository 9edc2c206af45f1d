// daymark signer run: signs the licence batches that comply with a rules file.
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/signers.h"
#include "common/stop_flag.h"
#include "order/batch_view.h"
#include "order/denials.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/log.h"
#include "daymark/crypto/ports.h"
#include "daymark/net/signals.h"
#include "daymark/order/check_order.h"
#include "daymark/order/errors.h"
#include "daymark/order/signing_rules.h"

namespace daymark::cli {

namespace {

struct SignerOptions {
  std::string key;
  std::string rules;
  AuthorityAccess authority;
  std::uint32_t poll_ms = 1000;
};

/// Signs each open batch once, or says once why not.
class UnattendedSigner {
 public:
  UnattendedSigner(const authority::AuthorityClient& client, crypto::Signer& key,
                   order::SigningRules rules, Clock& clock)
      : client_(client), key_(key), rules_(std::move(rules)), clock_(clock) {}

  /// What was done, in words; empty where nothing was open. Errors: also for a batch that is not
  /// signed, which is asked for once.
  Outcome<std::string> look() {
    DAYMARK_TRY(const auto draft, client_.open_draft());
    if (!draft) return std::string();
    DAYMARK_TRY(order::OrderFile file, about(order::parse_order_file(draft->order_file), "draft"));
    if (std::exchange(seen_, draft->content.root) == draft->content.root) return std::string();
    DAYMARK_CHECK(judge(file, draft->content));
    DAYMARK_CHECK(order::sign_order(file, charter_, key_));
    DAYMARK_TRY(const std::string answer, client_.sign_draft(order::print_order_file(file)));
    DAYMARK_TRY(const auto said, about(internal::parse_json(answer), client_.url()));
    return fmt::format(
        "signed a batch of {} leaves; {}", draft->content.leaves,
        said.value("accepted", false) ? "it has been issued" : "it needs more signatures");
  }

  /// What failed otherwise than by the rules is tried again.
  void forget() { seen_ = {}; }

 private:
  Outcome<void> judge(const order::OrderFile& file, const order::BatchContent& content) {
    DAYMARK_TRY(std::vector<Byte> in_force, client_.charter());
    if (in_force != encoded_) former_ = std::exchange(encoded_, std::move(in_force));
    DAYMARK_TRY(charter_, about(order::parse_charter(encoded_), "charter"));
    DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "draft"));
    const bool licences = order.kind == order::OrderKind::license &&
                          order.batch_root == content.root && order.count == content.leaves;
    if (!licences) return refuse(errc::order_kind, "draft", "the draft is not a batch of licences");
    DAYMARK_CHECK(order::check_order(file, charter_, clock_.now()));
    DenialCheck denials(client_, charter_);
    return check_leaves(client_, content, [&](const order::Leaf& leaf) -> Outcome<void> {
      DAYMARK_CHECK(order::keeps_rules(leaf, rules_));
      DAYMARK_CHECK(check_unnamed_terms(leaf));
      return denials.see(leaf);
    });
  }

  /// The chip's last licence is only fetched for a leaf that is narrower than the rules say.
  Outcome<void> check_unnamed_terms(const order::Leaf& leaf) {
    std::string_view term = order::unnamed_term(leaf, rules_, nullptr, clock_.now());
    if (term.empty()) return {};
    DAYMARK_TRY(const auto parts, client_.leaf(leaf.chip));
    const auto last = std::make_unique<order::Leaf>();
    if (parts && prove_licence(*parts, *last) && last->chip == leaf.chip) {
      term = order::unnamed_term(leaf, rules_, last.get(), clock_.now());
    }
    if (term.empty()) return {};
    return refuse(errc::signing_rule, to_hex(leaf.chip.view()),
                  fmt::format("{}, which the rules do not mention", term));
  }

  /// The authority's word is not enough: the licence has to stand in the log, under the charter in
  /// force or the one that the signer held before it.
  Outcome<void> prove_licence(const governor::LeafParts& parts, order::Leaf& out) const {
    const governor::OrderParts& batch = parts.batch;
    DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(batch.envelope));
    const bool is_former = read.order.charter != charter_.hash;
    DAYMARK_TRY(const order::Charter charter, order::parse_charter(is_former ? former_ : encoded_));
    const auto scratch = std::make_unique<order::ProofScratch>();
    DAYMARK_TRY(const order::ProvenOrder proven,
                order::prove_any({batch.envelope, batch.proof, batch.salt, batch.content}, charter,
                                 *scratch));
    DAYMARK_CHECK(order::prove_leaf(parts.leaf, {parts.index, parts.path}, proven, out));
    return {};
  }

  const authority::AuthorityClient& client_;
  crypto::Signer& key_;
  order::SigningRules rules_;
  Clock& clock_;
  std::vector<Byte> encoded_;
  std::vector<Byte> former_;  ///< the charter that was in force before `encoded_`, if it saw one
  order::Charter charter_;
  Digest seen_{};
};

Outcome<Exit> run_signer(const SignerOptions& options, const Session& session) {
  constexpr std::size_t rules_size_max = 65'536;
  DAYMARK_TRY(const std::string text, read_text(options.rules, rules_size_max));
  auto rules = order::parse_signing_rules(text);
  if (!rules) {
    const Failure& inner = rules.error();
    return std::unexpected(
        Failure(inner.error, options.rules, inner.subject + ": " + inner.detail));
  }
  Signers signers;
  DAYMARK_TRY(const auto key, signers.open(options.key));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  const std::unique_ptr<Clock> clock = session.clock();
  UnattendedSigner signer(client, *key, *std::move(rules), *clock);
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  write_log(LogLevel::info, "signer", "signing licences under the rules in " + options.rules);
  std::string told;
  do {
    const Outcome<std::string> done = signer.look();
    const std::string line = done ? *done : "did not sign: " + describe(done.error());
    if (!done && done.error().error.code != errc::signing_rule) signer.forget();
    if (!line.empty() && line != told) {
      write_log(done ? LogLevel::info : LogLevel::warning, "signer", line);
    }
    if (!line.empty()) told = done ? "" : line;
  } while (!stop.sleep(std::chrono::milliseconds(options.poll_ms)));
  return Exit::success;
}

}  // namespace

void add_signer(CLI::App& app, Session& session) {
  CLI::App* family =
      app.add_subcommand("signer", "Sign licences automatically on behalf of a party");
  family->require_subcommand(1);
  auto options = std::make_shared<SignerOptions>();
  CLI::App* command = family->add_subcommand(
      "run", "Sign licence batches that comply with a rules file, and nothing else");
  command->add_option("--key", options->key, std::string("The party's signing key: ") + signer_help)
      ->required();
  command
      ->add_option("--rules", options->rules,
                   "JSON file of signing rules (see docs/reference/settings.md)")
      ->required();
  add_authority_options(*command, options->authority);
  command
      ->add_option("--poll-ms", options->poll_ms,
                   "Interval between checks for a new batch, in milliseconds of real time")
      ->capture_default_str();
  command->footer("Example: daymark signer run --key regulator-a.key --rules rules.json");
  session.on_run(*command, [options, &session] { return run_signer(*options, session); });
}

}  // namespace daymark::cli
