#include "up/handover.h"

#include "common/authority_access.h"
#include "common/home.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/authority/client/amendment.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/handover.h"

namespace daymark::cli {

namespace {

struct HandoverOptions {
  std::string party;
  std::vector<std::string> keys;  ///< Public key files: the new key, and optionally its spare.
};

Outcome<Exit> hand_party_over(const HandoverOptions& options, const Session& session) {
  const installation::Directory directory(home_folder());
  DAYMARK_CHECK(installation::check_no_handover(directory));
  DAYMARK_TRY(const authority::AuthorityClient server, client_of({}));
  DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
  DAYMARK_TRY(const order::Charter current, about(order::parse_charter(encoded), "charter"));
  client::PartyKeys keys{options.party, {}, {}};
  DAYMARK_TRY(keys.key, crypto::read_public_keys(options.keys.front()));
  if (options.keys.size() > 1) {
    DAYMARK_TRY(keys.spare, crypto::read_public_keys(options.keys[1]));
  }
  crypto::SystemRandom random;
  DAYMARK_TRY(const std::vector<Byte> next, client::charter_with_party_keys(current, keys, random));
  Signers signers;
  DAYMARK_TRY(const auto parties, signers.open_all(home_keys()));
  const client::Signing signing{current, parties, session.clock()->now(), random};
  DAYMARK_TRY(const std::string binds, client::submit_amendment(server, next, signing));
  DAYMARK_CHECK(installation::record_handover(directory, options.party, binds));
  session.print({{"party", options.party}, {"binds_at", binds}},
                fmt::format("From {}, {} signs with its new key. Its old keys on this "
                            "machine are deleted after that, if `daymark up` is running.",
                            binds, options.party));
  return Exit::success;
}

}  // namespace

Outcome<void> delete_handed_over(const installation::Directory& directory,
                                 const installation::Context& context, UnixMillis now) {
  const authority::AuthorityClient server(context.authority, {{}, {{}, context.tls_pin}});
  return installation::finish_handover(directory, [&] { return server.charter(); }, now);
}

void add_handover(CLI::App& up, Session& session) {
  auto options = std::make_shared<HandoverOptions>();
  CLI::App* command = up.add_subcommand("handover",
                                        "Hand a party's role over to a new key, with an amendment "
                                        "that takes effect after the notice period");
  command
      ->add_option("party", options->party,
                   "Party to hand over: owner, maker, regulator or authority")
      ->required();
  command
      ->add_option("keys", options->keys,
                   "The party's new public key file, optionally followed by a spare key")
      ->required()
      ->expected(1, 2);
  command->footer("Example: daymark up handover owner owner.pub owner-spare.pub");
  session.on_run(*command, [options, &session] { return hand_party_over(*options, session); });
}

}  // namespace daymark::cli
