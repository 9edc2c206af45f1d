#include "daymark/node/installation/start.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <thread>

#include "daymark/agent/enrolment.h"
#include "daymark/agent/transport.h"
#include "daymark/authority/client.h"
#include "daymark/authority/grant_folder.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/credentials.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/setup.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::installation {

namespace {

constexpr Millis ready_poll_interval{10};
constexpr Millis start_timeout = seconds(30);

std::string last_line(const std::string& file) {
  const std::string text = read_text(file).value_or("");
  const std::string_view lines = trim_right(text, "\n");
  return std::string(lines.substr(lines.rfind('\n') + 1));
}

/// The steps of one start, in the order in which they are called.
class Start {
 public:
  Start(const Directory& directory, const Settings& settings, PartOptions options,
        const StartPeers& peers)
      : directory_(directory), settings_(settings), options_(std::move(options)), peers_(peers) {}

  Outcome<void> prepare() {
    for (const std::string& one : {directory_.client(), directory_.logs(), directory_.part("chips"),
                                   directory_.part(key::beacon)})
      DAYMARK_CHECK(make_folder(one));
    using authority::Role;
    if (!settings_.joined) {
      for (const Role role : {Role::fleet_operator, Role::agent})
        DAYMARK_CHECK(grant_once(directory_, role, peers_.clock->now(), *peers_.random));
    }
    DAYMARK_TRY(options_.log_vkey, log_vkey());
    net::HttpAccess access;
    access.trust.pin = settings_.authority_pin();
    DAYMARK_TRY(access.bearer, authority::read_credential(client_credential()));
    authority_.emplace(settings_.authority(), std::move(access));
    return {};
  }

  Outcome<void> start_servers() {
    if (settings_.joined) {
      if (settings_.joined->duty != NodeRole::host)
        DAYMARK_CHECK(add(helper_part(directory_, settings_, options_)));
    } else {
      for (supervisor::Part& part : fleet_parts(directory_, settings_, options_))
        DAYMARK_CHECK(add(std::move(part)));
    }
    if (!settings_.joined) {
      DAYMARK_CHECK(wait_for("authority", [&] { return authority_->get("/healthz").has_value(); }));
    }
    return {};
  }

  Outcome<void> start_host() {
    if (settings_.chips.empty()) return {};
    DAYMARK_CHECK(add(host_part(directory_, settings_, options_)));
    // All governors start responding at the same time, so it is enough to wait for the first.
    governor::Client first(agent::socket_transport(directory_.socket(settings_.chips[0].name)));
    return wait_for("host", [&] { return first.identify().has_value(); });
  }

  /// Registers the address of our beacon, or of the witness or beacon that joined a fleet. A joined
  /// fleet may be unreachable at a later start, but it already knows the address by then.
  Outcome<void> introduce_helper() {
    if (!settings_.joined) return introduce(authority::HelperKind::beacon, port::beacon);
    if (settings_.joined->duty == NodeRole::host) return {};
    const bool witness = settings_.joined->duty == NodeRole::witness;
    const Outcome<void> done =
        introduce(witness ? authority::HelperKind::witness : authority::HelperKind::beacon, 0);
    if (!done) write_log(LogLevel::warning, "up", describe(done.error()));
    return {};
  }

  /// Enrols several GPUs in parallel, because enrolment mostly waits for cosignatures. The number
  /// stays below the authority's limit on waiting requests.
  Outcome<void> enrol() {
    std::vector<Outcome<ContextChip>> chips(settings_.chips.size(), ContextChip{});
    std::vector<std::jthread> workers;
    constexpr std::size_t at_once = 8;
    for (std::size_t i = 0; i < chips.size(); ++i) {
      if (workers.size() == at_once) workers.clear();
      workers.emplace_back([&, i] { chips[i] = enrol_once(settings_.chips[i]); });
    }
    workers.clear();
    for (Outcome<ContextChip>& chip : chips) {
      if (!chip) return std::unexpected(chip.error());
      context_.chips.push_back(*std::move(chip));
    }
    return {};
  }

  Outcome<void> start_signer() {
    std::error_code none;
    const bool signs = std::filesystem::exists(directory_.secret_key(key::authority), none);
    if (!options_.licenses || !signs) return {};
    return add(signer_part(directory_, settings_, options_));
  }

  Outcome<Context> finish() {
    // Third parties trust the first charter, because amendments are proved from it.
    DAYMARK_TRY(const std::vector<Byte> first, read_file(directory_.charter()));
    const Outcome<std::vector<Byte>> in_force = authority_->charter();
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(in_force ? *in_force : first), "charter"));
    context_.authority = settings_.authority();
    context_.tls_pin = settings_.authority_pin();
    context_.credential = client_credential();
    context_.charter = directory_.charter();
    context_.fingerprint = to_hex(crypto::sha256(first));
    context_.trial = charter.trial;
    DAYMARK_CHECK(write_text(directory_.context(), print_context(context_)));
    return context_;
  }

 private:
  /// The operator credential for our own fleet, or the agent credential for a joined one.
  [[nodiscard]] std::string client_credential() const {
    using authority::Role;
    const Role role = settings_.joined ? Role::agent : Role::fleet_operator;
    return directory_.credential(authority::name_of(role));
  }

  /// The verifier key of the charter's first log.
  [[nodiscard]] Outcome<std::string> log_vkey() const {
    DAYMARK_TRY(const std::vector<Byte> encoded,
                read_file(directory_.charter(), order::charter_size_max));
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(encoded), directory_.charter()));
    DAYMARK_TRY(const tlog::Policy policy,
                about(tlog::Policy::parse(charter.log_policy), directory_.charter()));
    const tlog::VerifierKey& log = policy.logs().front();
    return tlog::format_vkey(log.name, tlog::type_ed25519, log.key);
  }

  Outcome<void> introduce(authority::HelperKind kind, unsigned offset) {
    const bool beacon = kind == authority::HelperKind::beacon;
    DAYMARK_TRY(const crypto::KeyPair key,
                crypto::read_key_pair(directory_.secret_key(beacon ? key::beacon : key::witness)));
    const authority::Helper helper{kind,
                                   key.name,
                                   crypto::ed25519_public(key.sign),
                                   beacon ? settings_.endpoint(offset) : settings_.url(offset),
                                   place_of(settings_),
                                   peers_.clock->now()};
    return authority_->post_helper(authority::sign_helper(helper, key.sign));
  }

  Outcome<void> add(supervisor::Part part) { return peers_.parts->add(std::move(part), tick()); }

  TickMillis tick() { return real_.tick(); }

  Outcome<void> wait_for(const std::string& part, const std::function<bool()>& ready) {
    const TickMillis began = tick();
    while (!ready()) {
      peers_.parts->look(tick());
      for (const std::string& name : peers_.parts->down())
        return refuse(errc::installation_part, name, last_line(directory_.log(name)));
      if (tick() - began > start_timeout) return refuse(errc::installation_slow, part);
      if (peers_.pause(ready_poll_interval)) return refuse(errc::interrupted, part);
    }
    return {};
  }

  /// Enrols the GPU, unless it is already enrolled or needs signatures from parties elsewhere.
  Outcome<ContextChip> enrol_once(const GovernedChip& chip) const {
    governor::Client client(agent::socket_transport(directory_.socket(chip.name)));
    DAYMARK_TRY(const governor::OwnedStatus status, client.status());
    DAYMARK_TRY(const governor::Identity identity, client.identify());
    ContextChip out{chip.name, to_hex(crypto::chip_id(identity.chip).view()),
                    directory_.socket(chip.name)};
    if (status.status.standing != governor::Standing::unprovisioned) return out;
    out.pending = settings_.joined || !holds_parties(directory_);
    if (out.pending) return out;
    DAYMARK_TRY(const crypto::KeyPair maker_key,
                crypto::read_key_pair(directory_.secret_key(key::maker)));
    DAYMARK_TRY(const crypto::KeyPair owner_key,
                crypto::read_key_pair(directory_.secret_key(key::owner)));
    DAYMARK_TRY(const crypto::KeyPair authority_key,
                crypto::read_key_pair(directory_.secret_key(key::authority)));
    crypto::SecretSigner vouching(maker_key.sign);
    crypto::SecretSigner consenting(owner_key.sign);
    crypto::SecretSigner counting(authority_key.sign);
    const agent::EnrolmentPeers peers{&client, &*authority_, peers_.clock, peers_.random};
    DAYMARK_CHECK(agent::enrol_chip(peers, {&vouching, &consenting, {&consenting, &counting}},
                                    {chip.model, chip.serial}));
    return out;
  }

  const Directory& directory_;
  const Settings& settings_;
  PartOptions options_;
  const StartPeers& peers_;
  SystemClock real_;
  std::optional<authority::AuthorityClient> authority_;
  Context context_;
};

}  // namespace

Outcome<Context> start(const Directory& directory, const Settings& settings, PartOptions options,
                       const StartPeers& peers) {
  Start run(directory, settings, std::move(options), peers);
  DAYMARK_CHECK(run.prepare());
  DAYMARK_CHECK(run.start_servers());
  DAYMARK_CHECK(run.introduce_helper());
  DAYMARK_CHECK(run.start_host());
  DAYMARK_CHECK(run.enrol());
  DAYMARK_CHECK(run.start_signer());
  return run.finish();
}

}  // namespace daymark::installation
