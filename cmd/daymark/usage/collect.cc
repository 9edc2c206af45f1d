// daymark usage collect: turns the collection of usage on or off for the whole fleet.

#include "common/commands.h"
#include "common/home.h"
#include "common/signers.h"
#include "usage/phrases.h"

#include "daymark/authority/client/charter_history.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/usage_collection.h"
#include "daymark/usage/billing/collection.h"

namespace daymark::cli {

namespace {

struct CollectOptions {
  std::string key;
  std::string recipient;
  bool off = false;
  AuthorityAccess authority;
};

Outcome<std::unique_ptr<crypto::Signer>> open_owner_key(const CollectOptions& options,
                                                        const order::Charter& charter,
                                                        Signers& signers, Language language) {
  const std::string named = options.key.empty() ? saved_key() : options.key;
  const std::string key =
      named.empty() ? installation::Directory(home_folder()).secret_key("owner") : named;
  if (named.empty() && !path_exists(key))
    return refuse(errc::usage_wrong, "--key", usage_phrase::collect_needs_owner.format(language));
  DAYMARK_TRY(std::unique_ptr<crypto::Signer> out, signers.open(key));
  const order::Party* const owner = charter.owner();
  if (owner != nullptr && (out->public_key() == owner->key || out->public_key() == owner->spare))
    return out;
  return refuse(errc::usage_wrong, key, usage_phrase::collect_needs_owner.format(language));
}

Outcome<crypto::ExchangePublicKey> recipient_of(const CollectOptions& options) {
  if (options.recipient.empty()) {
    crypto::SystemRandom random;
    return installation::find_or_make_usage_key(installation::Directory(home_folder()), random);
  }
  DAYMARK_TRY(const crypto::PublicKeys keys, crypto::read_public_keys(options.recipient));
  return keys.seal;
}

/// True if the current recipient was set with an earlier key of the owner, and this machine has no
/// usage key. The setting is then signed again for the same recipient.
bool keeps_recipient(const CollectOptions& options, const authority::AuthorityClient& server,
                     const order::Charter& charter, ByteView setting) {
  if (options.off || !options.recipient.empty() ||
      path_exists(installation::Directory(home_folder()).usage_key()))
    return false;
  const auto earlier = client::earlier_charters(server, charter);
  return earlier && std::ranges::any_of(*earlier, [&](const std::vector<Byte>& encoded) {
           const Result<order::Charter> then = order::parse_charter(encoded);
           return then && billing::verify_collection(setting, *then);
         });
}

Exit print_collection(const billing::Collection& collection, const std::string& text,
                      const Session& session) {
  nlohmann::ordered_json json{{"collecting", collection.reader.has_value()},
                              {"issued", to_rfc3339(collection.issued)},
                              {"recipient", nullptr}};
  if (collection.reader) json["recipient"] = to_hex(collection.reader->bytes);
  session.print(json, text);
  return Exit::success;
}

Outcome<Exit> collect_usage(const CollectOptions& options, const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
  DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), server.url()));
  DAYMARK_TRY(const std::string stored, server.get("/usage/collection"));
  const billing::Collection current =
      billing::parse_collection(bytes_of(stored)).value_or(billing::Collection{});
  // A new key would replace the one that the operator has on another machine.
  const bool is_on = current.reader && billing::verify_collection(bytes_of(stored), charter);
  if (is_on && !options.off && options.recipient.empty())
    return print_collection(current, usage_phrase::collect_already.format(language), session);
  Signers signers;
  DAYMARK_TRY(const auto owner, open_owner_key(options, charter, signers, language));
  billing::Collection next{
      charter.fleet, std::max(session.clock()->now(), current.issued + Millis{1}), {}};
  const bool keeps = current.reader && keeps_recipient(options, server, charter, bytes_of(stored));
  if (keeps) {
    next.reader = current.reader;
  } else if (!options.off) {
    DAYMARK_TRY(next.reader, recipient_of(options));
  }
  DAYMARK_TRY(const std::vector<Byte> setting, billing::sign_collection(next, *owner));
  DAYMARK_CHECK(server.post("/usage/collection", setting, "application/cbor"));
  if (keeps) {
    return print_collection(
        next, usage_phrase::collect_kept.format(language, to_hex(next.reader->bytes)), session);
  }
  const std::string key = options.recipient.empty()
                              ? installation::Directory(home_folder()).usage_key()
                              : options.recipient;
  return print_collection(next,
                          options.off ? usage_phrase::collect_off.format(language)
                                      : usage_phrase::collect_on.format(language, key),
                          session);
}

}  // namespace

void define_usage_collect(CLI::App& command, Session& session) {
  auto options = std::make_shared<CollectOptions>();
  command.add_option(
      "--key", options->key,
      std::string("The owner's ") + signer_help + " (default: the local installation's)");
  CLI::Option* recipient =
      command.add_option("--recipient", options->recipient,
                         "Encrypt the names of jobs, users and accounts to this public key from "
                         "`daymark charter keygen` (default: client/usage.key in the local "
                         "installation, which is generated if necessary)");
  command.add_flag("--off", options->off, "Stop sending usage. What has been collected stays")
      ->excludes(recipient);
  add_authority_options(command, options->authority);
  command.footer(
      "Hosts also send what they recorded before.\nExample: daymark usage collect --key owner.key "
      "--recipient billing.pub");
  session.on_run(command, [options, &session] { return collect_usage(*options, session); });
}

}  // namespace daymark::cli
