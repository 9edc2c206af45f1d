#include "daymark/redteam/direct_attacks.h"

#include <utility>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/tlog/log_store.h"

namespace daymark::redteam {

Outcome<AttackRefusal> send_unlogged_order(const order::OrderFile& file, const std::string& name,
                                           std::string proof, governor::Client& chip) {
  governor::OrderParts parts;
  DAYMARK_TRY(parts.envelope, about(order::envelope_of(file), name));
  parts.proof = std::move(proof);
  parts.salt = file.salt;
  parts.content = file.content;
  const auto receipt = chip.apply(parts);
  return receipt ? AttackRefusal() : AttackRefusal(receipt.error());
}

Outcome<AttackRefusal> present_split_view(const tlog::NoteSigner& log_key,
                                          const std::string& directory,
                                          const net::WitnessPeer& witness,
                                          const authority::AskWitness& ask) {
  DAYMARK_CHECK(make_folder(directory));
  DAYMARK_TRY(tlog::LogStore log, tlog::LogStore::create(directory, log_key));
  for (int i = 0; i < 64; ++i)
    DAYMARK_CHECK(log.append(bytes_of(fmt::format("a history that nobody else sees, {}", i))));
  DAYMARK_TRY(const std::string checkpoint, log.sign_checkpoint());
  const auto path = [&](TreeSize older, TreeSize newer) {
    return log.consistency_path(older, newer);
  };
  const auto answer = ask(witness, {checkpoint, {}, path});
  return answer ? AttackRefusal() : AttackRefusal(answer.error());
}

}  // namespace daymark::redteam
