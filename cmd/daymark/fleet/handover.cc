#include "fleet/handover.h"

#include "common/amending.h"
#include "common/commands.h"
#include "fleet/production.h"

#include "daymark/authority/client/charter_history.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/production/handover.h"
#include "daymark/node/installation/trust.h"

namespace daymark::cli {

namespace {

struct HandoverOptions {
  KeyChange change;
  std::vector<std::string> files;  ///< Public key files: the new key, and optionally its spare.
};

Outcome<Exit> hand_party_over(HandoverOptions options, const Session& session) {
  options.change.key = options.files.front();
  if (options.files.size() > 1) options.change.spare = options.files.back();
  Outcome<Exit> done = change_party_keys(options.change, session);
  if (done || done.error().error.code != errc::authority_amendment_waits) return done;
  // Scripts know this case by the name of the error that release 0.2 gives.
  return refuse(errc::installation_other, "handover",
                "another amendment is pending; " + done.error().detail);
}

Outcome<UnixMillis> witnessed_time(const installation::Directory& directory,
                                   const installation::Context& context, ByteView in_force) {
  DAYMARK_TRY(const authority::AuthorityClient server,
              client_without_login(
                  {context.authority, context.credential, installation::trust_of(context)}));
  DAYMARK_TRY(const std::vector<Byte> first,
              read_file(directory.charter(), order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(in_force), "charter"));
  return client::fetch_witnessed_time(server, first, charter);
}

}  // namespace

Outcome<void> delete_handed_over(const installation::Directory& directory,
                                 const installation::Context& context, Clock& clock,
                                 installation::HandoverWait& wait) {
  const auto fetch = [&]() -> Outcome<installation::CharterInForce> {
    const authority::AuthorityClient server(context.authority,
                                            {{}, installation::trust_of(context)});
    installation::CharterInForce out;
    DAYMARK_TRY(out.encoded, server.charter());
    if (const auto time = witnessed_time(directory, context, out.encoded)) out.witnessed_at = *time;
    return out;
  };
  return installation::finish_handover(directory, fetch, clock, wait);
}

void define_fleet_handover(CLI::App& command, Session& session) {
  auto options = std::make_shared<HandoverOptions>();
  command
      .add_option("party", options->change.party,
                  "Party to hand over: owner, maker, regulator or authority")
      ->required();
  command
      .add_option("keys", options->files,
                  "The party's new public key file, optionally followed by a spare key")
      ->required()
      ->expected(1, 2);
  add_key_change_options(command, options->change);
  command.footer(
      "Example: daymark fleet handover owner owner.pub owner-spare.pub\n"
      "To hand over all parties at once, use `daymark fleet production`.");
  session.on_run(command, [options, &session] { return hand_party_over(*options, session); });
}

}  // namespace daymark::cli
