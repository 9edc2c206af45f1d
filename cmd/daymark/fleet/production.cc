// daymark fleet production|handover: hands the roles of all parties, or of one party, over to keys
// that are kept on other machines. Each takes one amendment.
#include "daymark/node/installation/production/production.h"

#include <filesystem>

#include "common/amending.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/order_summary.h"
#include <fmt/format.h>

#include "daymark/authority/client/disclosures.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/locate/errors.h"
#include "daymark/node/health/probes.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/production/handover.h"
#include "daymark/node/installation/production/party_access.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::cli {

namespace {

struct ProductionOptions {
  std::string directory;
  installation::ProductionRequest request;
  std::string silence;
  std::vector<std::string> keys;
  std::string out;
  bool check = false;
  std::string saved_charter;
  bool ends_fence = false;
};

/// One run of the command. Each step adds to the output.
class ProductionRun {
 public:
  ProductionRun(const ProductionOptions& options, const Session& session)
      : options_(options), session_(session), home_(home_folder(options.directory)) {}

  Outcome<Exit> run() {
    DAYMARK_CHECK(connect());
    DAYMARK_TRY(installation::ProductionPlan plan, make_plan());
    if (!plan.charter.empty() && !options_.saved_charter.empty()) return save(plan);
    DAYMARK_CHECK(check_geofences(plan));
    add_checklist(plan);
    const auto changes = changes_of(party_->charter(), plan.charter);
    // The revision number always differs.
    const bool amends = changes.size() > 1;
    if (amends) {
      document_["changes"] = changes_json(changes);
      text_ += "\nBesides setting these keys, the amendment does the following:\n";
      for (const std::string& line : plan.summary)
        text_ += fmt::format("  {}\n", sanitise(line));
      if (options_.check)
        text_ += "\nThese fields of the charter change:\n" + changes_text(changes);
    }
    const bool is_ready = !plan.charter.empty();
    if (!is_ready || options_.check) {
      session_.print(document_, text_ + "\nNothing was changed.\n");
      return exit_of(is_ready);
    }
    DAYMARK_TRY(const order::Charter next, about(order::parse_charter(plan.charter), "charter"));
    for (const order::Party& party : next.party_list())
      DAYMARK_CHECK(installation::check_party_access(access_of(party)));
    if (amends) {
      DAYMARK_TRY(const std::string result,
                  amend_charter(*party_, plan.charter, document_, session_,
                                {.ends = options_.ends_fence, .home = home_.root()}));
      text_ += "\n" + result;
    } else {
      text_ += "\nThe charter in force already has all of this.\n";
    }
    DAYMARK_CHECK(write_access(next));
    session_.print(document_, text_);
    return Exit::success;
  }

 private:
  Outcome<void> connect() {
    DAYMARK_TRY(const installation::Settings settings, installation::read_settings(home_));
    DAYMARK_TRY(const auto context, installation::read_context(home_));
    if (settings.joined || !context) {
      return refuse(errc::installation_other, home_.root(),
                    "run this command on the authority's machine, while `daymark up` is running");
    }
    context_ = *context;
    public_url_ = settings.public_url();
    const AuthorityAccess access{context_.authority, context_.credential,
                                 installation::trust_of(context_)};
    DAYMARK_TRY(const std::vector<Byte> encoded, load_charter({}, access));
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
    const std::vector<std::string> keys =
        options_.keys.empty() ? installation::party_key_files(home_, charter) : options_.keys;
    DAYMARK_TRY(party_, PartyConnection::open(access, keys, session_));
    return {};
  }

  Outcome<installation::ProductionPlan> make_plan() {
    installation::ProductionRequest request = options_.request;
    std::error_code none;
    request.parties = std::filesystem::weakly_canonical(request.parties, none).string();
    if (none || options_.request.parties.empty()) request.parties = options_.request.parties;
    if (options_.silence == "lapse") request.silence = order::OnSilence::lapse;
    if (options_.silence == "observe") request.silence = order::OnSilence::observe;
    DAYMARK_TRY(const client::JoinRequests requests,
                client::fetch_join_requests(party_->client(), party_->charter()));
    const auto local = installation::find_secret_keys(home_.root());
    const client::Signing signing = party_->signing();
    SystemClock clock;
    const auto pings = [&](const std::string& address) {
      return health::system_probes(clock).ping_beacon(address).has_value();
    };
    return installation::plan_production(
        request,
        {signing.charter, requests, local, public_url_, installation::cosigner_responds, pings,
         signing.now, installation::is_enforcing(home_)},
        signing.random);
  }

  Outcome<Exit> save(const installation::ProductionPlan& plan) {
    add_checklist(plan);
    DAYMARK_TRY(const std::string saved,
                save_next_charter(options_.saved_charter, plan.charter, document_));
    session_.print(document_, text_ + "\n" + saved);
    return Exit::success;
  }

  /// Puts a refusal by guard_geofences on the checklist.
  Outcome<void> check_geofences(installation::ProductionPlan& plan) {
    if (plan.charter.empty() || options_.ends_fence) return {};
    const Outcome<void> checked = guard_geofences(party_->client(), plan.charter,
                                                  {.home = home_.root()}, document_, session_);
    if (checked || checked.error().error.code != errc::locate_fence_amendment) return checked;
    plan.checklist.push_back({"geofence", false,
                              std::string(sentence(errc::locate_fence_amendment)),
                              checked.error().detail + "."});
    plan.charter.clear();
    return {};
  }

  void add_checklist(const installation::ProductionPlan& plan) {
    document_["ready"] = !plan.charter.empty();
    for (const installation::ChecklistItem& one : plan.checklist) {
      document_["checklist"].push_back(
          {{"item", one.item}, {"met", one.met}, {"text", one.text}, {"fix", one.fix}});
      text_ += fmt::format("{:8} {}\n", one.met ? "ok" : "MISSING", sanitise(one.text));
      if (!one.met) text_ += fmt::format("{:8} {}\n", "", sanitise(one.fix));
    }
    document_["notes"] = plan.notes;
    for (const std::string& note : plan.notes)
      text_ += fmt::format("{:8} {}\n", "note", sanitise(note));
    document_["changes"] = nlohmann::ordered_json::array();
    document_["binds_at"] = nullptr;
    document_["proposal"] = nullptr;
  }

  [[nodiscard]] std::string access_root() const {
    return options_.out.empty() ? home_.part("parties") : home_folder(options_.out);
  }

  [[nodiscard]] installation::Directory access_of(const order::Party& party) const {
    return installation::Directory(fmt::format("{}/{}", access_root(), party.name));
  }

  Outcome<void> write_access(const order::Charter& next) {
    DAYMARK_TRY(const std::vector<Byte> first, read_file(home_.charter()));
    for (const order::Party& party : next.party_list()) {
      const installation::Directory out = access_of(party);
      DAYMARK_CHECK(installation::write_party_access(home_, context_, out));
      DAYMARK_CHECK(client::save_amendments(party_->client(), first, out.disclosures()));
      document_["access"][std::string(party.name)] = out.root();
    }
    constexpr const char* signer =
        "daymark service signer --key authority.key --rules ~/.daymark/rules.json";
    document_["signer_command"] = signer;
    const std::string options = remote_options_text(party_->client());
    const std::string login =
        fmt::format("daymark login {} --fingerprint {} --key KEY",
                    options.substr(options.find(' ') + 1), context_.fingerprint);
    document_["login_command"] = login;
    text_ += fmt::format(
        "\nEach party logs in on its own machine:\n  {}\n"
        "Or it copies its access directory from {} to ~/.daymark, and runs `daymark login --key "
        "KEY`.\n",
        login, access_root());
    text_ +=
        installation::is_enforcing(home_)
            ? "Licences stop unless the holder of authority.key starts this command before the\n"
              "amendment takes effect, and keeps it running:\n"
            : "To issue licences later, run `daymark down`, then `daymark up --detach --enforce`.\n"
              "Copy rules.json from this installation to the holder of authority.key, who runs:\n";
    text_ += fmt::format("  {}\n", signer);
    return {};
  }

  const ProductionOptions& options_;
  const Session& session_;
  installation::Directory home_;
  installation::Context context_;
  std::string public_url_;
  std::unique_ptr<PartyConnection> party_;
  nlohmann::ordered_json document_;
  std::string text_;
};

struct HandoverOptions {
  KeyChange change;
  std::vector<std::string> files;  ///< Public key files: the new key, and optionally its spare.
};

Outcome<Exit> hand_party_over(HandoverOptions options, const Session& session) {
  options.change.key = options.files.front();
  if (options.files.size() > 1) options.change.spare = options.files.back();
  Outcome<Exit> done = change_party_keys(options.change, session);
  if (done || done.error().error.code != errc::authority_amendment_waits) return done;
  // Existing scripts recognise this case by the error name that release 0.2 returned.
  return refuse(errc::installation_other, "handover",
                "another amendment is pending; " + done.error().detail);
}

}  // namespace

void define_fleet_production(CLI::App& command, Session& session) {
  auto options = std::make_shared<ProductionOptions>();
  command.add_option("--parties", options->request.parties,
                     "Directory with the parties' public keys: owner.pub, maker.pub, "
                     "regulator.pub, authority.pub, and NAME-spare.pub for each spare key "
                     "(default: the parties keep their present keys)");
  command
      .add_option("--faults", options->request.faults,
                  "Number of beacon operators that may lie, f. It needs 3f+1 beacons (default: as "
                  "many as the beacons allow)")
      ->check(CLI::Range(1, 2));
  command
      .add_option(
          "--silence", options->silence,
          "What a licensed GPU does when licences stop arriving: lapse stops it, and observe lifts "
          "its limits (default: lapse, or observe if the charter is owner-controlled)")
      ->check(CLI::IsMember({"lapse", "observe"}));
  add_profile_option(command, options->request.owner_controlled,
                     " (default: as in the charter in force)");
  command.add_flag(
      "--check", options->check,
      "Only print the checklist and the changes. The exit status is 1 if something is missing");
  add_party_keys_option(command, options->keys);
  command.add_option("--out", options->out,
                     "Directory for the parties' access directories (default: parties, in the "
                     "installation directory)");
  add_geofence_options(command, options->saved_charter, options->ends_fence);
  command.get_option("--check")->excludes("--save-charter");
  add_installation_option(command, options->directory);
  command.footer("Example: daymark fleet production --parties public-keys");
  session.on_run(command, [options, &command, &session]() -> Outcome<Exit> {
    // Under the released name `up production`, the parent has options with the same names.
    for (const char* const option : {"--parties", "--profile"}) {
      const CLI::Option* const misplaced = command.get_parent()->get_option_no_throw(option);
      if (misplaced != nullptr && misplaced->count() > 0)
        return refuse(errc::usage_wrong, option, "Put this option after `production`.");
    }
    return ProductionRun(*options, session).run();
  });
}

void define_fleet_handover(CLI::App& command, Session& session) {
  auto options = std::make_shared<HandoverOptions>();
  add_required(command, "party", options->change.party,
               "Party to hand over: owner, maker, regulator or authority");
  add_required(command, "keys", options->files,
               "The party's new public key file, optionally followed by a spare key")
      ->expected(1, 2);
  add_key_change_options(command, options->change);
  command.footer(
      "Example: daymark fleet handover owner owner.pub owner-spare.pub\n"
      "To hand over all parties at once, use `daymark fleet production`.");
  session.on_run(command, [options, &session] { return hand_party_over(*options, session); });
}

}  // namespace daymark::cli
