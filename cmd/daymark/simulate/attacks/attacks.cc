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

void define_simulate_attacks_hand_over(CLI::App& command, Session& session) {
  auto order = std::make_shared<HandOverOptions>();
  add_required(command, "order", order->file, "Order file");
  add_required(command, "--governor", order->socket, "Path of the governor's socket");
  command.add_option("--proof", order->proof,
                     "File with a log proof to send with the order, such as a forged one");
  command.footer("Example: daymark simulate attacks hand-over secret.order --governor g.sock");
  session.on_run(command, [order, &session] { return hand_over(*order, session); });
}

void define_simulate_attacks_split_view(CLI::App& command, Session& session) {
  auto view = std::make_shared<SplitViewOptions>();
  add_required(command, "--log-key", view->log_key, "File with the log's private key");
  add_required(command, "--data-dir", view->folder, "Directory in which to create the second log");
  add_required(command, "--witness-url", view->url, "URL of the witness");
  add_required(command, "--vkey", view->vkey, "Verifier key of the witness");
  command.footer(
      "Example: daymark simulate attacks split-view --log-key l.key --data-dir x --witness-url URL "
      "…");
  session.on_run(command, [view, &session] { return split_view(*view, session); });
}

}  // namespace daymark::cli
