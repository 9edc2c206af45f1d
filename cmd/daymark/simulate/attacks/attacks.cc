// daymark redteam: runs attacks against your own fleet to check that they are refused.

#include "common/commands.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/net/witness_client.h"
#include "daymark/order/order_file.h"
#include "daymark/redteam/direct_attacks.h"
#include "daymark/tlog/log_store.h"

namespace daymark::cli {

namespace {

/// Prints the response to an attack. The exit status is 0 if the attack was refused.
Exit report_attack(const redteam::AttackRefusal& refusal, const Session& session) {
  if (!refusal) {
    session.print({{"verdict", "accepted"}}, "ACCEPTED: the attack succeeded");
    return Exit::negative;
  }
  auto reason = error_json(refusal->error.code, session.language());
  session.print({{"verdict", "refused"}, {"reason", reason}, {"level", "L1"}},
                fmt::format("refused: {} ({})", describe(*refusal, session.language()),
                            entry_of(refusal->error.code).name));
  return Exit::success;
}

struct HandOverOptions {
  std::string file;
  std::string socket;
  std::string proof;
};

/// Sends an order directly to a governor, bypassing the authority.
Outcome<Exit> hand_over(const HandOverOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.file, order::order_file_size_max));
  DAYMARK_TRY(const order::OrderFile file, about(order::parse_order_file(bytes), options.file));
  std::string proof;
  if (!options.proof.empty()) {
    DAYMARK_TRY(proof, read_text(options.proof, tlog::proof_size_max));
  }
  governor::Client chip(agent::socket_transport(options.socket));
  DAYMARK_TRY(const redteam::AttackRefusal refusal,
              redteam::send_unlogged_order(file, options.file, std::move(proof), chip));
  return report_attack(refusal, session);
}

struct SplitViewOptions {
  std::string log_key;
  std::string folder;
  std::string url;
  std::string vkey;
};

/// Signs a second history with the log's own key and asks a witness to cosign it.
Outcome<Exit> split_view(const SplitViewOptions& options, const Session& session) {
  DAYMARK_TRY(const crypto::KeyPair key, crypto::read_key_pair(options.log_key));
  const auto ask = [](const net::WitnessPeer& peer, const net::CosignatureRequest& request) {
    return net::request_cosignature(peer, request);
  };
  DAYMARK_TRY(const redteam::AttackRefusal refusal,
              redteam::present_split_view({key.name, key.sign}, options.folder,
                                          {options.url, options.vkey}, ask));
  return report_attack(refusal, session);
}

}  // namespace

void add_redteam(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "redteam", "Run attacks against your own fleet to check that they are refused");
  family->require_subcommand(0, 1);
  auto order = std::make_shared<HandOverOptions>();
  CLI::App* command = family->add_subcommand(
      "hand-over", "Send an order directly to a governor, bypassing the authority");
  command->add_option("order", order->file, "Order file")->required();
  command->add_option("--governor", order->socket, "Path of the governor's socket")->required();
  command->add_option("--proof", order->proof,
                      "File with a log proof to send with the order, such as a forged one");
  command->footer("Example: daymark simulate attacks hand-over secret.order --governor g.sock");
  session.on_run(*command, [order, &session] { return hand_over(*order, session); });

  add_redteam_location(*family, session);
  add_redteam_law(*family, session);
  add_redteam_stocktake(*family, session);
  add_redteam_gates(*family, session);
  auto view = std::make_shared<SplitViewOptions>();
  CLI::App* split = family->add_subcommand(
      "split-view", "Ask a witness to cosign a second, conflicting log history");
  split->add_option("--log-key", view->log_key, "File with the log's private key")->required();
  split->add_option("--dir", view->folder, "Directory in which to create the second log")
      ->required();
  split->add_option("--witness", view->url, "URL of the witness")->required();
  split->add_option("--vkey", view->vkey, "Verifier key of the witness")->required();
  split->footer(
      "Example: daymark simulate attacks split-view --log-key l.key --data-dir x --witness-url URL "
      "…");
  session.on_run(*split, [view, &session] { return split_view(*view, session); });
  add_redteam_all(*family, session);
}

}  // namespace daymark::cli
