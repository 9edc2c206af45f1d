// daymark fleet admit: admits the GPUs, witnesses, mirrors and beacons that are waiting to join a
// fleet.
#include <algorithm>
#include <array>

#include "common/amending.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/order_summary.h"

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/join_requests.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text.h"

namespace daymark::cli {

namespace admit_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "fleet/admit_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace admit_phrase

namespace {

using authority::Admission;
using authority::Helper;
using client::JoinRequests;
using Json = nlohmann::ordered_json;

struct AdmitOptions {
  std::vector<std::string> names;
  bool all = false;
  bool decline = false;
  std::vector<std::string> replaced;
  std::string saved_charter;
  bool ends_fence = false;
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

/// Translates the kind of a request, or the step that it lacks.
std::string_view request_term(std::string_view english, Language language) {
  static constexpr std::array terms{admit_phrase::witness, admit_phrase::mirror,
                                    admit_phrase::beacon,  admit_phrase::voucher,
                                    admit_phrase::consent, admit_phrase::signatures};
  return translation_of(english, terms, language);
}

Exit show_waiting(const authority::AuthorityClient& server, const JoinRequests& waiting,
                  const Session& session) {
  const Language language = session.language();
  Json chips = Json::array();
  Json helpers = Json::array();
  std::string text;
  const std::vector<std::string> warnings = client::serial_warnings_of_all(server, waiting.chips);
  for (const Admission& one : waiting.chips) {
    const std::string host = client::chip_label(server, crypto::chip_id(one.chip));
    const std::string& warning = warnings[chips.size()];
    chips.push_back({{"chip", client::chip_id_text(one)},
                     {"model", one.model},
                     {"serial", one.serial},
                     {"lacks", client::missing_step(one)},
                     {"host", host},
                     {"warning", warning}});
    text += admit_phrase::waiting_gpu.format(
        language, client::chip_id_text(one), sanitise(one.model), sanitise(one.serial),
        host.empty() ? "" : admit_phrase::on_host.format(language, sanitise(host)),
        request_term(client::missing_step(one), language));
    text += warning;
  }
  for (const Helper& one : waiting.helpers) {
    helpers.push_back({{"kind", name_of(one.kind)},
                       {"name", one.name},
                       {"address", one.address},
                       {"invited", waiting.is_invited(one)}});
    text += admit_phrase::waiting_helper.format(
        language, request_term(name_of(one.kind), language), one.name, one.address,
        waiting.is_invited(one) ? "" : admit_phrase::admit_by_name.in(language));
  }
  if (text.empty()) {
    text = admit_phrase::nothing_waiting.in(language);
  } else {
    text += admit_phrase::how_to_admit.in(language);
  }
  if (!waiting.chips.empty()) {
    text += admit_phrase::sign_in_inbox.in(language);
  }
  Json admitted = Json::array();
  for (const Helper& one : waiting.admitted) {
    const std::string binds = to_rfc3339(waiting.pending->binds_at);
    admitted.push_back({{"kind", name_of(one.kind)}, {"name", one.name}, {"binds_at", binds}});
    text += admit_phrase::admitted_from.format(language, request_term(name_of(one.kind), language),
                                               one.name, binds);
  }
  session.print({{"chips", chips}, {"helpers", helpers}, {"admitted", admitted}}, text);
  return Exit::success;
}

/// Returns the text to print.
Outcome<std::string> admit_helpers(PartyConnection& party, const std::vector<Helper>& helpers,
                                   const AdmitOptions& options, Json& out, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> next,
              client::charter_with_helpers(party.charter(), helpers, options.replaced,
                                           party.signing().random));
  DAYMARK_TRY(const std::string result,
              amend_charter(party, next, out, session, {.ends = options.ends_fence}));
  return changes_text(changes_of(party.charter(), next)) + result +
         admit_phrase::majority_cosigns.format(session.language());
}

Outcome<Exit> save_admitting_charter(const AdmitOptions& options, JoinRequests waiting,
                                     PartyConnection& party, const Session& session) {
  if (options.all) (void)client::remove_uninvited(waiting);
  if (waiting.helpers.empty()) {
    return refuse(errc::usage_wrong, "--save-charter",
                  "Name a witness, mirror or beacon. Admitting a GPU does not amend the charter.");
  }
  DAYMARK_TRY(const std::vector<Byte> next,
              client::charter_with_helpers(party.charter(), waiting.helpers, options.replaced,
                                           party.signing().random));
  const auto changes = changes_of(party.charter(), next);
  Json out{{"changes", changes_json(changes)}};
  DAYMARK_TRY(const std::string text, save_next_charter(options.saved_charter, next, out));
  session.print(out, changes_text(changes) + text);
  return Exit::success;
}

std::string uninvited_text(const std::vector<Helper>& uninvited, Language language) {
  std::string out;
  for (const Helper& one : uninvited) {
    out += admit_phrase::not_invited.format(language, request_term(name_of(one.kind), language),
                                            one.name);
  }
  return out;
}

struct AdmittedChips {
  Json chips;
  std::string text;
  std::optional<Failure> failure;  ///< The last failure. Earlier ones were logged.
};

/// A request that fails does not prevent the others from being signed.
AdmittedChips admit_chips(PartyConnection& party, std::vector<Admission>& waiting,
                          const Session& session) {
  const Language language = session.language();
  Json chips = Json::array();
  std::string text;
  std::optional<Failure> failure;
  const authority::AuthorityClient server = party.client().keeping_connection();
  // Fetch the warnings before the GPUs are enrolled, because enrolment changes the result.
  const std::vector<std::string> warnings = client::serial_warnings_of_all(server, waiting);
  const std::vector<Outcome<bool>> results =
      client::admit_in_groups(server, waiting, party.signing());
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    const Admission& one = waiting[i];
    const std::string& warning = warnings[i];
    const Outcome<bool>& enrolled = results[i];
    const Translated name = admit_phrase::gpu.format_all(client::chip_id_text(one),
                                                         sanitise(one.model), sanitise(one.serial));
    if (!enrolled) {
      if (failure) session.log(describe(*failure, session.language()));
      failure = enrolled.error();
      if (failure->subject != client::chip_id_text(one))
        failure->subject = in_language(name, Language::english) + ": " + failure->subject;
      continue;
    }
    chips.push_back(
        {{"chip", client::chip_id_text(one)}, {"enrolled", *enrolled}, {"warning", warning}});
    text += warning;
    text += *enrolled ? admit_phrase::enrolled.format(language, name)
                      : admit_phrase::still_needs.format(
                            language, name, request_term(client::missing_step(one), language));
  }
  return {std::move(chips), std::move(text), std::move(failure)};
}

Outcome<Exit> sign_for(const AdmitOptions& options, JoinRequests waiting, PartyConnection& party,
                       const Session& session) {
  const client::Signing signing = party.signing();
  if (!options.replaced.empty() && waiting.helpers.empty()) {
    return refuse(errc::usage_wrong, "--replace",
                  "Also name the witness, mirror or beacon that takes its place.");
  }
  AdmittedChips admitted{Json::array(), {}, {}};
  if (!signing.keys.empty()) {
    admitted = admit_chips(party, waiting.chips, session);
  } else if (!waiting.chips.empty()) {
    admitted.failure =
        Failure(errc::usage_wrong, "--key",
                "Specify a party's signing key, or let the parties sign for the GPUs "
                "with `daymark inbox`. No key was found in " +
                    home_folder());
  }
  auto& [chips, text, failure] = admitted;
  Json out{{"chips", chips}, {"binds_at", nullptr}, {"proposal", nullptr}};
  const std::string left_out =
      options.all ? uninvited_text(client::remove_uninvited(waiting), session.language()) : "";
  text += left_out;
  if (!left_out.empty() && !waiting.helpers.empty()) {
    text += admit_phrase::after_amendment.in(session.language());
  }
  bool is_changed = !chips.empty();
  if (!waiting.helpers.empty()) {
    const Outcome<std::string> done = admit_helpers(party, waiting.helpers, options, out, session);
    text += done.value_or("");
    is_changed = is_changed || done.has_value();
    if (!done && failure) session.log(describe(*failure, session.language()));
    if (!done) failure = done.error();
  }
  if (failure && !is_changed) return std::unexpected(*failure);
  if (failure) {
    session.log(describe(*failure, session.language()));
    out["error"] = error_json(failure->error.code, session.language());
  }
  session.print(out,
                text.empty() ? admit_phrase::nothing_waiting.format(session.language()) : text);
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
    text += admit_phrase::declined.format(session.language(), name);
    if (!credential.empty()) {
      text += admit_phrase::block_machine.format(session.language(), credential, home_folder());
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

/// Replaces each name of the form HOST/GPU with the GPU's chip ID.
Outcome<std::vector<std::string>> request_names(const authority::AuthorityClient& server,
                                                std::vector<std::string> names) {
  for (std::string& name : names) {
    if (!name.contains('/')) continue;
    DAYMARK_TRY(const auto entry, client::find_chip(server, name, client::Wanted::waiting));
    name = to_hex(entry.chip.view());
  }
  return names;
}

Outcome<Exit> admit(const AdmitOptions& options, const Session& session) {
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  const authority::AuthorityClient& server = party->client();
  DAYMARK_TRY(JoinRequests waiting, client::fetch_join_requests(server, party->charter()));
  if (options.names.empty() && !options.all && options.saved_charter.empty())
    return show_waiting(server.keeping_connection(), waiting, session);
  if (!options.all) {
    const auto allowed =
        options.decline ? client::Matches::any_number : client::Matches::exactly_one;
    DAYMARK_TRY(const auto names, request_names(server, options.names));
    DAYMARK_TRY(waiting, client::select_requests(waiting, names, allowed));
  }
  if (options.decline) return decline(server, waiting, session);
  if (!options.saved_charter.empty())
    return save_admitting_charter(options, std::move(waiting), *party, session);
  return sign_for(options, std::move(waiting), *party, session);
}

}  // namespace

void define_fleet_admit(CLI::App& command, Session& session) {
  auto options = std::make_shared<AdmitOptions>();
  CLI::Option* names =
      command.add_option("names", options->names,
                         "Serial number, chip ID or HOST/NAME of a GPU, or name of a witness, "
                         "mirror or beacon. Omit it to list the requests");
  command
      .add_flag("--all", options->all,
                "Admit every waiting GPU, and every witness, mirror or beacon that was invited by "
                "its join token")
      ->excludes(names);
  CLI::Option* declines = command
                              .add_flag("--decline", options->decline,
                                        "Remove the named requests instead of admitting them")
                              ->needs(names);
  add_repeatable(command, "--replace", options->replaced,
                 "Name of a witness, mirror or beacon to remove from the charter in the same "
                 "amendment, for example because its key is lost")
      ->needs(names)
      ->excludes(declines);
  add_geofence_options(command, options->saved_charter, options->ends_fence);
  declines->excludes("--save-charter");
  add_party_keys_option(command, options->keys);
  add_authority_options(command, options->authority);
  command.footer("Example: daymark fleet admit --all");
  session.on_run(command, [options, &session] { return admit(*options, session); });
}

}  // namespace daymark::cli
