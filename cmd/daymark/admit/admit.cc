// daymark admit: signs for chips, witnesses and beacons that wait to join a fleet.
#include <algorithm>

#include "charter/amending.h"
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/order_summary.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/crypto/random.h"
#include "daymark/order/charter_revision.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::cli {

namespace {

using authority::Admission;
using authority::Helper;
using Json = nlohmann::ordered_json;

struct AdmitOptions {
  std::vector<std::string> names;
  bool all = false;
  bool decline = false;
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

/// Who waits, as the authority tells it; every signature is checked before one is added.
struct Waiting {
  std::vector<Admission> chips;
  std::vector<Helper> helpers;  ///< whom the charter does not name yet
  std::vector<Helper> invited;  ///< by a token that named what they offer

  [[nodiscard]] bool is_invited(const Helper& helper) const {
    return std::ranges::find(invited, helper) != invited.end();
  }
};

std::string id_of(const Admission& admission) {
  return to_hex(crypto::chip_id(admission.chip).view());
}

/// A host chooses its chip's model and serial, and must not steer the terminal with them.
std::string printable(std::string text) {
  std::ranges::replace_if(text, [](unsigned char c) { return c < ' ' || c == 0x7F; }, '?');
  return text;
}

Outcome<Waiting> ask_who_waits(const authority::AuthorityClient& client,
                               const order::Charter& charter) {
  Waiting out;
  DAYMARK_TRY(out.chips, client.admissions());
  DAYMARK_TRY(out.helpers, client.helpers());
  std::erase_if(out.helpers, [&](const Helper& helper) { return is_named_by(charter, helper); });
  DAYMARK_TRY(out.invited, client.invited_helpers());
  return out;
}

/// What comes next for a chip, in a word.
std::string_view lacks(const Admission& admission) {
  if (admission.voucher.empty()) return "the maker's voucher";
  return admission.order_file.empty() ? "the owner's consent" : "signatures";
}

Exit show_waiting(const Waiting& waiting, const Session& session) {
  Json chips = Json::array();
  Json helpers = Json::array();
  std::string text;
  for (const Admission& one : waiting.chips) {
    chips.push_back({{"chip", id_of(one)},
                     {"model", one.model},
                     {"serial", one.serial},
                     {"lacks", lacks(one)}});
    text += fmt::format("GPU      {}  {} {}: needs {}\n", id_of(one), printable(one.model),
                        printable(one.serial), lacks(one));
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

/// Leaves those that somebody named. Errors: errc::usage_wrong for a name that means nobody.
Outcome<void> choose(const AdmitOptions& options, Waiting& waiting) {
  if (options.all) return {};
  constexpr std::size_t shortest_beginning = 4;
  Waiting chosen{{}, {}, waiting.invited};
  for (const std::string& name : options.names) {
    const std::size_t before = chosen.chips.size() + chosen.helpers.size();
    std::ranges::copy_if(
        waiting.chips, std::back_inserter(chosen.chips), [&](const Admission& one) {
          return one.serial == name ||
                 (name.size() >= shortest_beginning && id_of(one).starts_with(name));
        });
    std::ranges::copy_if(waiting.helpers, std::back_inserter(chosen.helpers),
                         [&](const Helper& one) { return one.name == name; });
    const std::size_t found = chosen.chips.size() + chosen.helpers.size() - before;
    if (found == 0) {
      return refuse(errc::usage_wrong, name,
                    "No GPU, witness or beacon with this name is waiting to join. Run `daymark "
                    "admit` to list the requests.");
    }
    if (found > 1 && !options.decline) {
      return refuse(errc::usage_wrong, name,
                    "Several requests have this name. Use the chip ID instead.");
    }
  }
  waiting = std::move(chosen);
  return {};
}

/// Signs with all keys, in the sequence that each party waits for; not owned.
class Admitting {
 public:
  Admitting(const authority::AuthorityClient& client, const order::Charter& charter, Clock& clock)
      : client_(client), charter_(charter), clock_(clock) {}

  Outcome<void> open(KeyNames keys) {
    for (const std::string& name : keys) {
      DAYMARK_TRY(auto signer, signers_.open(name));
      parties_.push_back(std::move(signer));
    }
    return {};
  }

  /// Whether the chip is enrolled now.
  Outcome<bool> admit(Admission& admission) {
    const UnixMillis now{clock_.now().value / 1000 * 1000};
    bool added = false;
    for (bool more = true; more;) {
      more = false;
      for (const auto& party : parties_) {
        DAYMARK_TRY(const bool said, authority::add_say(admission, charter_, *party, now, random_));
        more = more || said;
      }
      added = added || more;
    }
    if (!added) {
      return refuse(
          errc::usage_wrong, id_of(admission),
          fmt::format("These keys can't add a signature to this request. It still needs {}.",
                      lacks(admission)));
    }
    return client_.post_admission(admission);
  }

 private:
  const authority::AuthorityClient& client_;
  const order::Charter& charter_;
  Clock& clock_;
  Signers signers_;
  std::vector<std::unique_ptr<crypto::Signer>> parties_;
  crypto::SystemRandom random_;
};

/// The charter that names them as well.
Outcome<std::vector<Byte>> charter_with(const order::Charter& charter,
                                        const std::vector<Helper>& helpers) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(charter));
  for (const Helper& one : helpers) {
    if (one.kind == authority::HelperKind::witness) {
      spec.witnesses.push_back(
          {one.name, tlog::format_vkey(one.name, tlog::type_cosignature, one.key), one.address});
    } else {
      spec.beacons.push_back({one.name, one.name, one.key, one.place});
    }
  }
  crypto::SystemRandom random;
  return order::charter_new(spec, random);
}

/// A witness can veto orders, so one that a host has brought is never admitted in passing.
std::string leave_out_uninvited(Waiting& waiting) {
  std::string out;
  std::erase_if(waiting.helpers, [&](const Helper& one) {
    if (waiting.is_invited(one)) return false;
    out += fmt::format(
        "{0} {1} was not invited by its join token. To admit it, run: daymark admit {1}\n",
        name_of(one.kind), one.name);
    return true;
  });
  return out;
}

struct Amending {
  KeyNames keys;
  Clock& clock;
  std::string& text;  ///< gets what the amendment changes
};

/// When the amendment binds.
Outcome<std::string> admit_helpers(const AdmitOptions& options, const std::vector<Helper>& helpers,
                                   const order::Charter& charter, const Amending& with) {
  DAYMARK_TRY(const std::vector<Byte> next, charter_with(charter, helpers));
  DAYMARK_TRY(std::string binds,
              submit_amendment(options.authority, charter, next, with.keys, with.clock));
  with.text += changes_text(changes_of(charter, next));
  with.text += fmt::format(
      "From {} the charter lists {} more as witness or beacon. A majority of all witnesses must "
      "then cosign each order.\n",
      binds, helpers.size());
  return binds;
}

struct AdmittedChips {
  Json chips;
  std::string text;
  std::optional<Failure> failure;  ///< the last one; earlier ones were logged
};

/// One request that fails keeps no other from being signed.
AdmittedChips admit_chips(Admitting& admitting, std::vector<Admission>& waiting,
                          const Session& session) {
  Json chips = Json::array();
  std::string text;
  std::optional<Failure> failure;
  for (Admission& one : waiting) {
    const Outcome<bool> enrolled = admitting.admit(one);
    const std::string name =
        fmt::format("GPU {} ({} {})", id_of(one), printable(one.model), printable(one.serial));
    if (!enrolled) {
      if (failure) session.log(describe(*failure, session.language()));
      failure = enrolled.error();
      if (failure->subject != id_of(one)) failure->subject = name + ": " + failure->subject;
      continue;
    }
    chips.push_back({{"chip", id_of(one)}, {"enrolled", *enrolled}});
    text +=
        fmt::format("{}: {}\n", name,
                    *enrolled ? "enrolled" : fmt::format("signed; it still needs {}", lacks(one)));
  }
  return {std::move(chips), std::move(text), std::move(failure)};
}

Outcome<Exit> sign_for(const AdmitOptions& options, Waiting waiting, const order::Charter& charter,
                       const Session& session) {
  const std::vector<std::string> keys = options.keys.empty() ? home_keys() : options.keys;
  if (keys.empty()) {
    return refuse(errc::usage_wrong, "--key",
                  "Specify a party's signing key. None was found in " + home_folder());
  }
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  const std::unique_ptr<Clock> clock = session.clock();
  Admitting admitting(client, charter, *clock);
  DAYMARK_CHECK(admitting.open(keys));
  auto [chips, text, failure] = admit_chips(admitting, waiting.chips, session);
  Json out{{"chips", chips}, {"binds_at", nullptr}};
  const std::string left_out = options.all ? leave_out_uninvited(waiting) : "";
  text += left_out;
  if (!left_out.empty() && !waiting.helpers.empty()) {
    text += "You can do that after the following amendment takes effect.\n";
  }
  if (!waiting.helpers.empty()) {
    const Outcome<std::string> binds =
        admit_helpers(options, waiting.helpers, charter, {keys, *clock, text});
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

Outcome<Exit> decline(const authority::AuthorityClient& client, const Waiting& chosen,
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
    DAYMARK_CHECK(remove("chip", crypto::chip_id(one.chip).view(), id_of(one)));
  for (const Helper& one : chosen.helpers)
    DAYMARK_CHECK(remove("helper", one.key.bytes, one.name));
  session.print({{"declined", declined}}, text);
  return Exit::success;
}

Outcome<Exit> admit(const AdmitOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::vector<Byte> encoded, client.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), client.url()));
  DAYMARK_TRY(Waiting waiting, ask_who_waits(client, charter));
  if (options.names.empty() && !options.all) return show_waiting(waiting, session);
  DAYMARK_CHECK(choose(options, waiting));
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
