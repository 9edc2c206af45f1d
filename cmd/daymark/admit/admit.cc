// daymark admit: admits the GPUs, witnesses and beacons that are waiting to join a fleet.
#include <algorithm>

#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/order_summary.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/authority/client/join_requests.h"
#include "daymark/base/errors.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

namespace {

using authority::Admission;
using authority::Helper;
using client::JoinRequests;
using Json = nlohmann::ordered_json;

struct AdmitOptions {
  std::vector<std::string> names;
  bool all = false;
  bool decline = false;
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

Exit show_waiting(const JoinRequests& waiting, const Session& session) {
  Json chips = Json::array();
  Json helpers = Json::array();
  std::string text;
  for (const Admission& one : waiting.chips) {
    chips.push_back({{"chip", client::chip_id_text(one)},
                     {"model", one.model},
                     {"serial", one.serial},
                     {"lacks", client::missing_step(one)}});
    text += fmt::format("GPU      {}  {} {}: needs {}\n", client::chip_id_text(one),
                        sanitise(one.model), sanitise(one.serial), client::missing_step(one));
  }
  for (const Helper& one : waiting.helpers) {
    helpers.push_back({{"kind", name_of(one.kind)},
                       {"name", one.name},
                       {"address", one.address},
                       {"invited", waiting.is_invited(one)}});
    text +=
        fmt::format("{:7}  {}  at {}{}\n", name_of(one.kind), one.name, one.address,
                    waiting.is_invited(one) ? "" : ": not invited, so it must be admitted by name");
  }
  if (text.empty()) {
    text = "Nothing is waiting to join.\n";
  } else {
    text += "Run `daymark admit NAME` to admit one, or `daymark admit --all` to admit all.\n";
  }
  session.print({{"chips", chips}, {"helpers", helpers}}, text);
  return Exit::success;
}

/// Returns the time at which the amendment takes effect, and appends its changes to `text`.
Outcome<std::string> admit_helpers(const authority::AuthorityClient& client,
                                   const std::vector<Helper>& helpers,
                                   const client::Signing& signing, std::string& text) {
  DAYMARK_TRY(const std::vector<Byte> next,
              client::charter_with_helpers(signing.charter, helpers, signing.random));
  DAYMARK_TRY(std::string binds, client::submit_amendment(client, next, signing));
  text += changes_text(changes_of(signing.charter, next));
  text += fmt::format(
      "From {} the charter lists {} more as witness or beacon. A majority of all witnesses must "
      "then cosign each order.\n",
      binds, helpers.size());
  return binds;
}

std::string uninvited_text(const std::vector<Helper>& uninvited) {
  std::string out;
  for (const Helper& one : uninvited) {
    out += fmt::format(
        "{0} {1} was not invited by its join token. To admit it, run: daymark admit {1}\n",
        name_of(one.kind), one.name);
  }
  return out;
}

struct AdmittedChips {
  Json chips;
  std::string text;
  std::optional<Failure> failure;  ///< The last failure. Earlier ones were logged.
};

/// A request that fails does not prevent the others from being signed.
AdmittedChips admit_chips(const authority::AuthorityClient& client, std::vector<Admission>& waiting,
                          const client::Signing& signing, const Session& session) {
  Json chips = Json::array();
  std::string text;
  std::optional<Failure> failure;
  for (Admission& one : waiting) {
    const Outcome<bool> enrolled = client::admit_chip(client, one, signing);
    const std::string name = fmt::format("GPU {} ({} {})", client::chip_id_text(one),
                                         sanitise(one.model), sanitise(one.serial));
    if (!enrolled) {
      if (failure) session.log(describe(*failure, session.language()));
      failure = enrolled.error();
      if (failure->subject != client::chip_id_text(one))
        failure->subject = name + ": " + failure->subject;
      continue;
    }
    chips.push_back({{"chip", client::chip_id_text(one)}, {"enrolled", *enrolled}});
    text += fmt::format("{}: {}\n", name,
                        *enrolled
                            ? "enrolled"
                            : fmt::format("signed; it still needs {}", client::missing_step(one)));
  }
  return {std::move(chips), std::move(text), std::move(failure)};
}

Outcome<Exit> sign_for(const AdmitOptions& options, JoinRequests waiting,
                       const order::Charter& charter, const Session& session) {
  const std::vector<std::string> keys = options.keys.empty() ? home_keys() : options.keys;
  if (keys.empty()) {
    return refuse(errc::usage_wrong, "--key",
                  "Specify a party's signing key. None was found in " + home_folder());
  }
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  const std::unique_ptr<Clock> clock = session.clock();
  Signers signers;
  DAYMARK_TRY(const auto opened, signers.open_all(keys));
  crypto::SystemRandom random;
  const client::Signing signing{charter, opened, clock->now(), random};
  auto [chips, text, failure] = admit_chips(client, waiting.chips, signing, session);
  Json out{{"chips", chips}, {"binds_at", nullptr}};
  const std::string left_out = options.all ? uninvited_text(client::remove_uninvited(waiting)) : "";
  text += left_out;
  if (!left_out.empty() && !waiting.helpers.empty()) {
    text += "You can do that after the following amendment takes effect.\n";
  }
  if (!waiting.helpers.empty()) {
    const Outcome<std::string> binds = admit_helpers(client, waiting.helpers, signing, text);
    if (binds) out["binds_at"] = *binds;
    if (!binds && failure) session.log(describe(*failure, session.language()));
    if (!binds) failure = binds.error();
  }
  if (failure && chips.empty() && out["binds_at"].is_null()) return std::unexpected(*failure);
  if (failure) {
    session.log(describe(*failure, session.language()));
    out["error"] = error_json(failure->error.code, session.language());
  }
  session.print(out, text.empty() ? "Nothing is waiting to join.\n" : text);
  return failure ? Exit::not_done : Exit::success;
}

Outcome<Exit> decline(const authority::AuthorityClient& client, const JoinRequests& chosen,
                      const Session& session) {
  Json declined = Json::array();
  std::string text;
  const auto remove = [&](std::string_view kind, ByteView id,
                          const std::string& name) -> Outcome<void> {
    DAYMARK_TRY(const std::string credential, client.decline(kind, id));
    declined.push_back({{"name", name}, {"credential", credential}});
    text += name + ": declined.";
    if (!credential.empty()) {
      text +=
          fmt::format(" To block its machine, run: daymark authority revoke {} --dir {}/authority",
                      credential, home_folder());
    }
    text += "\n";
    return {};
  };
  for (const Admission& one : chosen.chips)
    DAYMARK_CHECK(remove("chip", crypto::chip_id(one.chip).view(), client::chip_id_text(one)));
  for (const Helper& one : chosen.helpers)
    DAYMARK_CHECK(remove("helper", one.key.bytes, one.name));
  session.print({{"declined", declined}}, text);
  return Exit::success;
}

Outcome<Exit> admit(const AdmitOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::vector<Byte> encoded, client.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), client.url()));
  DAYMARK_TRY(JoinRequests waiting, client::fetch_join_requests(client, charter));
  if (options.names.empty() && !options.all) return show_waiting(waiting, session);
  if (!options.all) {
    const auto allowed =
        options.decline ? client::Matches::any_number : client::Matches::exactly_one;
    DAYMARK_TRY(waiting, client::select_requests(waiting, options.names, allowed));
  }
  if (options.decline) return decline(client, waiting, session);
  return sign_for(options, std::move(waiting), charter, session);
}

}  // namespace

void add_admit(CLI::App& app, Session& session) {
  auto options = std::make_shared<AdmitOptions>();
  CLI::App* command = app.add_subcommand(
      "admit", "List or admit the GPUs, witnesses and beacons that are waiting to join");
  CLI::Option* names = command->add_option("names", options->names,
                                           "Serial number or chip ID of a GPU, or name of a "
                                           "witness or beacon. Omit it to list the requests");
  command
      ->add_flag(
          "--all", options->all,
          "Admit every waiting GPU, and every witness or beacon that was invited by its join token")
      ->excludes(names);
  command
      ->add_flag("--decline", options->decline,
                 "Remove the named requests instead of admitting them")
      ->needs(names);
  command->add_option(
      "--key", options->keys,
      std::string("A party's signing key (default: the keys in the local installation): ") +
          signer_help);
  add_authority_options(*command, options->authority,
                        "URL of the authority (default: the local installation's)");
  command->footer("Example: daymark admit --all");
  session.on_run(*command, [options, &session] { return admit(*options, session); });
}

}  // namespace daymark::cli
