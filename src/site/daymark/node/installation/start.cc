#include "daymark/node/installation/start.h"

#include <algorithm>
#include <array>
#include <thread>

#include "daymark/agent/enrolment.h"
#include "daymark/agent/transport.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/client/client.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/address.h"
#include "daymark/node/installation/credentials.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/optional_services.h"
#include "daymark/node/installation/ports.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/named.h"

namespace daymark::installation {

namespace {

constexpr Millis ready_poll_interval{10};
constexpr Millis start_timeout = seconds(30);
constexpr Millis port_timeout = seconds(2);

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
    DAYMARK_TRY(options_.log_vkey, read_log_vkey(directory_));
    DAYMARK_CHECK(use_charter(read_current_charter(directory_)));
    net::HttpAccess access;
    access.trust = trust_of(directory_, settings_);
    DAYMARK_TRY(access.bearer, authority::read_credential(client_credential()));
    authority_.emplace(settings_.authority(), std::move(access));
    return {};
  }

  Outcome<void> start_servers() {
    if (settings_.joined) {
      for (supervisor::Part& part : helper_parts(directory_, settings_, options_))
        DAYMARK_CHECK(add(std::move(part)));
      return {};
    }
    DAYMARK_CHECK(wait_for_port());
    for (supervisor::Part& part : servers_under(directory_, settings_, options_, charter_))
      DAYMARK_CHECK(add(std::move(part)));
    // No credential is sent until the server on our port has shown that it serves this fleet.
    DAYMARK_CHECK(wait_for("authority", [&] {
      return check_same_fleet(directory_, settings_.url(), {{}, settings_.tls_pin}).has_value();
    }));
    DAYMARK_CHECK(use_charter(authority_->charter()));
    return save_current_charter(directory_, encoded_charter_);
  }

  /// A machine without GPUs has no host service to do this. The authority refuses the setting if it
  /// has a later one.
  void offer_collection_setting() {
    const Outcome<std::vector<Byte>> setting = read_file(directory_.usage_collection());
    if (setting && !settings_.joined)
      (void)authority_->post("/usage/collection", *setting, "application/cbor");
  }

  /// A machine without GPUs runs the host service only to serve its metrics.
  Outcome<void> start_host() {
    const bool has_metrics = std::ranges::find(options_.host, "--figures") != options_.host.end();
    if (settings_.chips.empty() && !has_metrics) return {};
    DAYMARK_CHECK(add(host_part(directory_, settings_, options_)));
    if (settings_.chips.empty()) return {};
    // All governors start responding at the same time, so it is enough to wait for the first.
    governor::Client first(agent::socket_transport(directory_.socket(settings_.chips[0].name)));
    return wait_for("host", [&] { return first.identify().has_value(); });
  }

  /// Registers the address of our beacon, or of the services with which we joined a fleet. A joined
  /// fleet may be unreachable at a later start, but it already knows the address by then.
  void introduce_helper() {
    const std::vector<NodeRole> services = settings_.joined_services();
    Outcome<void> done;
    for (unsigned offset = 0; done && offset < services.size(); ++offset)
      done = introduce(services[offset], offset);
    if (services.empty() && is_key_in_use(directory_, key::beacon, charter_))
      done = introduce(NodeRole::beacon, port::beacon);
    if (!done) write_log(LogLevel::warning, "up", describe(done.error()));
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
      if (!is_retired(directory_, chip->name)) context_.chips.push_back(*std::move(chip));
    }
    return {};
  }

  Outcome<void> start_signer() {
    if (settings_.joined) return {};
    return adjust_services(directory_, settings_, options_, charter_, *peers_.parts);
  }

  Outcome<Context> finish() {
    // Third parties trust the first charter, because amendments are proved from it.
    DAYMARK_TRY(const std::vector<Byte> first, read_file(directory_.charter()));
    if (settings_.joined) {
      Outcome<std::vector<Byte>> in_force = authority_->charter();
      if (in_force && order::parse_charter(*in_force)) {
        DAYMARK_CHECK(use_charter(std::move(in_force)));
      }
    }
    context_.authority = settings_.authority();
    context_.tls_pin = settings_.authority_pin();
    context_.tls_ca = own_ca_file(directory_, settings_);
    context_.advertised = settings_.advertised;
    context_.directory = directory_.root();
    context_.credential = client_credential();
    context_.charter = directory_.charter();
    context_.fingerprint = to_hex(crypto::sha256(first));
    context_.trial = charter_.trial;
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

  Outcome<void> use_charter(Outcome<std::vector<Byte>> encoded) {
    DAYMARK_TRY(encoded_charter_, std::move(encoded));
    DAYMARK_TRY(charter_, about(order::parse_charter(encoded_charter_), directory_.charter()));
    return {};
  }

  /// The authority of a `daymark up` that was just killed may need a moment to exit.
  Outcome<void> wait_for_port() {
    const TickMillis began = tick();
    while (!can_listen(settings_.address, settings_.port)) {
      if (tick() - began > port_timeout) {
        return std::unexpected(
            port_failure(settings_, 0, "daymark fleet address", Language::english));
      }
      if (peers_.pause(ready_poll_interval)) return refuse(errc::interrupted, "authority");
    }
    return {};
  }

  Outcome<void> introduce(NodeRole role, unsigned offset) {
    using authority::HelperKind;
    const bool beacon = role == NodeRole::beacon;
    const HelperKind cosigner = role == NodeRole::mirror ? HelperKind::mirror : HelperKind::witness;
    const HelperKind kind = beacon ? HelperKind::beacon : cosigner;
    DAYMARK_TRY(const crypto::KeyPair key,
                crypto::read_key_pair(directory_.secret_key(authority::name_of(kind))));
    const authority::Helper helper{
        kind,
        key.name,
        crypto::ed25519_public(key.sign),
        beacon ? settings_.public_endpoint(offset) : settings_.public_url(offset),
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

  /// A GPU that cannot be enrolled here becomes pending, and then applies to the parties.
  Outcome<ContextChip> enrol_once(const GovernedChip& chip) const {
    governor::Client client(agent::socket_transport(directory_.socket(chip.name)));
    DAYMARK_TRY(const governor::OwnedStatus status, client.status());
    DAYMARK_TRY(const governor::Identity identity, client.identify());
    ContextChip out{chip.name, to_hex(crypto::chip_id(identity.chip).view()),
                    directory_.socket(chip.name)};
    out.serial = chip.serial;
    if (status.status.standing != governor::Standing::unprovisioned) {
      clear_pending(directory_, chip.name);
      return out;
    }
    out.pending = true;
    // Enrolling it here would invalidate a request that the parties may be signing.
    if (!pending_reason(directory_, chip.name).empty()) return out;
    std::string reason = "The GPU needs the parties' approval.";
    if (can_enrol(identity.maker)) {
      const Outcome<void> enrolled = enrol_with_local_keys(client, chip);
      out.pending = !enrolled;
      if (enrolled) return out;
      reason = "`daymark up` could not enrol the GPU: " + describe(enrolled.error());
      write_log(LogLevel::warning, chip.name, reason);
    }
    DAYMARK_CHECK(mark_pending(directory_, chip.name,
                               reason + " The parties sign in `daymark inbox`. On a machine that "
                                        "has their keys, run `daymark fleet admit`."));
    return out;
  }

  /// `trusted_maker` is the key whose vouchers the GPU's governor accepts at the moment.
  [[nodiscard]] bool can_enrol(const crypto::PublicKey& trusted_maker) const {
    const order::Party* const maker = order::maker_of(charter_);
    if (settings_.joined || maker == nullptr || maker->key != trusted_maker) return false;
    return std::ranges::all_of(std::array{key::maker, key::owner, key::authority}, [&](auto name) {
      return is_key_in_use(directory_, name, charter_);
    });
  }

  Outcome<void> enrol_with_local_keys(governor::Client& client, const GovernedChip& chip) const {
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
    return {};
  }

  const Directory& directory_;
  const Settings& settings_;
  PartOptions options_;
  const StartPeers& peers_;
  SystemClock real_;
  std::optional<authority::AuthorityClient> authority_;
  std::vector<Byte> encoded_charter_;
  order::Charter charter_;  ///< The latest that is known. It views encoded_charter_.
  Context context_;
};

}  // namespace

Outcome<Context> start(const Directory& directory, const Settings& settings, PartOptions options,
                       const StartPeers& peers) {
  Start run(directory, settings, std::move(options), peers);
  DAYMARK_CHECK(run.prepare());
  DAYMARK_CHECK(run.start_servers());
  run.introduce_helper();
  run.offer_collection_setting();
  DAYMARK_CHECK(run.start_host());
  DAYMARK_CHECK(run.enrol());
  DAYMARK_CHECK(run.start_signer());
  return run.finish();
}

}  // namespace daymark::installation
