#include "up/handover.h"

#include <filesystem>

#include "charter/amending.h"
#include "common/home.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/log.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/errors.h"
#include "daymark/order/charter_revision.h"

namespace daymark::cli {

namespace {

using installation::Directory;

/// A clock of the authority that runs behind ours must not find a key gone that it still asks for.
constexpr Millis deleting_margin = hours(1);

struct HandoverOptions {
  std::string party;
  std::vector<std::string> keys;  ///< public: the new one and, if there is one, its spare
};

std::string record_of(const Directory& folder) {
  return folder.law() + "/handover.json";
}

/// The party under its new keys; without a spare, losing the key silences it.
Outcome<std::vector<Byte>> next_charter(const order::Charter& current,
                                        const HandoverOptions& options) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(current));
  const auto party =
      std::ranges::find(spec.parties, options.party, [](const auto& one) { return one.key.name; });
  if (party == spec.parties.end()) {
    return refuse(errc::usage_wrong, "party", "The charter has no party called " + options.party);
  }
  DAYMARK_TRY(party->key, crypto::read_public_keys(options.keys.front()));
  party->key.name = options.party;
  party->spare.reset();
  if (options.keys.size() > 1) {
    DAYMARK_TRY(party->spare, crypto::read_public_keys(options.keys[1]));
  }
  crypto::SystemRandom random;
  return order::charter_new(spec, random);
}

Outcome<Exit> hand_party_over(const HandoverOptions& options, const Session& session) {
  const Directory folder(home_folder());
  std::error_code none;
  if (std::filesystem::exists(record_of(folder), none)) {
    return refuse(errc::installation_other, record_of(folder),
                  "another handover is pending; wait until it takes effect");
  }
  DAYMARK_TRY(const authority::AuthorityClient client, client_of({}));
  DAYMARK_TRY(const std::vector<Byte> encoded, client.charter());
  DAYMARK_TRY(const order::Charter current, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(const std::vector<Byte> next, next_charter(current, options));
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(const std::string binds, submit_amendment({}, current, next, home_keys(), *clock));
  const nlohmann::ordered_json record{{"party", options.party}, {"binds_at", binds}};
  DAYMARK_CHECK(write_text(record_of(folder), record.dump(2) + "\n"));
  session.print(record, fmt::format("From {}, {} signs with its new key. Its old keys on this "
                                    "machine are deleted after that, if `daymark up` is running.",
                                    binds, options.party));
  return Exit::success;
}

}  // namespace

Outcome<void> delete_handed_over(const Directory& folder, const installation::Context& context,
                                 UnixMillis now) {
  std::error_code none;
  const std::string record = record_of(folder);
  if (!std::filesystem::exists(record, none)) return {};
  DAYMARK_TRY(const std::string text, read_text(record, 4096));
  DAYMARK_TRY(const auto document, about(internal::parse_json(text), record));
  DAYMARK_TRY(const std::string party, about(internal::text_member(document, "party"), record));
  DAYMARK_TRY(const std::string binds, about(internal::text_member(document, "binds_at"), record));
  DAYMARK_TRY(const UnixMillis from, about(from_rfc3339(binds), record));
  if (now < from + deleting_margin) return {};
  const authority::AuthorityClient client(context.authority, {{}, {{}, context.tls_pin}});
  DAYMARK_TRY(const std::vector<Byte> encoded, client.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), client.url()));
  DAYMARK_TRY(const crypto::PublicKeys old, crypto::read_public_keys(folder.public_key(party)));
  // Another amendment may have come first: then the old key still counts.
  const auto parties = std::span(charter.parties).first(charter.party_count);
  if (std::ranges::any_of(parties, [&](const auto& one) { return one.key == old.sign; })) {
    return refuse(errc::installation_other, record, "the current charter still lists the old key");
  }
  for (const std::string& name : {party, party + "-spare"})
    std::filesystem::remove(folder.secret_key(name), none);
  std::filesystem::remove(record, none);
  if (none) return refuse(errc::file_not_written, record, none.message());
  write_log(LogLevel::info, "up",
            "the keys of " + party + " were handed over and have been deleted from this machine");
  return {};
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
