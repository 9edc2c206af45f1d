// Queries the authority, the witnesses, the mirrors and the beacons.
#include <algorithm>
#include <future>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/node/health/facts_internal.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"

namespace daymark::health {

namespace {

Outcome<std::string> fetch(const std::string& url, const net::HttpAccess& access,
                           const Probes& probes) {
  DAYMARK_TRY(net::HttpResponse response, probes.get(url, access));
  return net::body_of(std::move(response), url);
}

/// The authority read its clock between our two readings, so a slow response is not an offset.
Outcome<Millis> clock_offset(const std::string& url, const net::HttpAccess& access,
                             const Probes& probes, UnixMillis& certificate_end) {
  const UnixMillis before = probes.clock->now();
  DAYMARK_TRY(net::HttpResponse response, probes.get(url, access));
  certificate_end = response.certificate_end;
  DAYMARK_TRY(const std::string body, net::body_of(std::move(response), url));
  const UnixMillis after = probes.clock->now();
  DAYMARK_TRY(const nlohmann::json health, about(parse_json(body), url));
  const auto theirs = from_rfc3339(required_text_field(health, "time").value_or(""));
  if (!theirs || (before <= *theirs && *theirs <= after)) return Millis{};
  return (*theirs < before ? before : after) - *theirs;
}

/// Authorities of earlier releases respond with status 404, and report no problems.
Outcome<void> read_report(const Outcome<net::HttpResponse>& response, AuthorityFacts& out) {
  if (!response) return std::unexpected(response.error());
  out.rejects_credential = response->status == 401;
  if (out.rejects_credential || response->status == 403 || response->status == 404) return {};
  DAYMARK_TRY(const std::string body, net::body_of(*response, out.url));
  DAYMARK_TRY(out.report, authority::parse_problems(body));
  return {};
}

Outcome<void> add_logged_denial(const AuthorityAddress& server, agent::AgentState& gpu,
                                const Probes& probes) {
  const std::string id = to_hex(gpu.chip.view());
  DAYMARK_TRY(const std::string body,
              fetch(server.url + "/names?find=" + id, server.access, probes));
  DAYMARK_TRY(const nlohmann::json found, about(parse_json(body), server.url));
  DAYMARK_TRY(const nlohmann::json* items, about(required_field(found, "items"), server.url));
  for (const nlohmann::json& item : *items) {
    const auto terms = required_field(item, "denial_terms");
    if (!terms || required_text_field(item, "chip").value_or("") != id) continue;
    const auto text = [&](const char* name) {
      return required_text_field(**terms, name).value_or("");
    };
    if (text("reason").empty()) continue;
    gpu.denial = utf8_prefix(text("reason"), order::reason_size_max);
    gpu.appeal_until = from_rfc3339(text("appeal_until")).value_or(UnixMillis{});
    gpu.finding = from_hex_fixed<32>(text("finding")).value_or(Digest{});
  }
  return {};
}

struct Peer {
  PeerFault fault;
  bool is_beacon = false;
};

void add_cosigners(Check check, std::string_view policy_text, std::vector<Peer>& out) {
  const auto policy = tlog::Policy::parse(policy_text);
  for (std::size_t i = 0; policy && i < policy->member_count(); ++i) {
    const std::string url(policy->witness_url(i));
    if (!url.empty()) out.push_back({{check, std::string(policy->witness_key(i).name), url}});
  }
}

void add_beacons(const order::Charter& charter, ByteView announced, std::vector<Peer>& out) {
  const std::vector<authority::SignedHelper> helpers = authority::open_helpers(announced);
  for (const order::BeaconEntry& beacon : charter.beacon_list()) {
    const auto found = std::ranges::find_if(
        helpers, [&](const authority::SignedHelper& one) { return one.helper.key == beacon.key; });
    const std::string address = found == helpers.end() ? "" : found->helper.address;
    out.push_back({{Check::beacons, std::string(beacon.name), address}, true});
  }
}

bool is_own(const installation::Settings& settings, const std::string& address) {
  namespace port = installation::port;
  return std::ranges::any_of(
      std::array{port::witness, port::mirror_a, port::mirror_b, port::beacon},
      [&](unsigned offset) { return address.contains(settings.endpoint(offset)); });
}

/// Only the authority needs to reach witnesses and mirrors, and only GPUs need to reach beacons.
std::vector<Peer> peers_of(const Facts& facts, const order::Charter* charter) {
  std::vector<Peer> out;
  const installation::Settings& settings = *facts.settings;
  const std::vector<installation::NodeRole> services = settings.joined_services();
  for (unsigned offset = 0; facts.is_running && offset < services.size(); ++offset) {
    const bool is_beacon = services[offset] == installation::NodeRole::beacon;
    const std::string name(installation::name_of(services[offset]));
    const std::string address = is_beacon ? settings.endpoint(offset) : settings.url(offset);
    out.push_back({{Check::service, name, address, true}, is_beacon});
  }
  if (!services.empty()) return out;
  if (charter == nullptr) return out;
  if (!settings.joined) {
    add_cosigners(Check::witnesses, charter->log_policy, out);
    add_cosigners(Check::mirrors, charter->mirror_policy, out);
    const auto moved =
        installation::moved_peers(installation::Directory(facts.directory), settings, *charter);
    for (Peer& peer : out)
      if (moved.contains(peer.fault.address)) peer.fault.address = moved.at(peer.fault.address);
  }
  if (!facts.authority.helpers.empty())
    add_beacons(*charter, bytes_of(facts.authority.helpers), out);
  constexpr unsigned beacon = installation::port::beacon;
  for (Peer& peer : out) {
    if (settings.joined) break;
    if (peer.fault.address == settings.public_endpoint(beacon))
      peer.fault.address = settings.endpoint(beacon);
    peer.fault.is_local = is_own(settings, peer.fault.address);
  }
  // The first machine's own servers are not expected to respond while it is stopped.
  std::erase_if(out, [&](const Peer& peer) { return peer.fault.is_local && !facts.is_running; });
  return out;
}

bool responds(const Peer& peer, const Probes& probes) {
  const std::string& address = peer.fault.address;
  if (address.empty()) return false;
  if (peer.is_beacon) return probes.ping_beacon(address).has_value();
  // Third-party witnesses have no /healthz, so any status but a server error counts.
  const auto response = probes.get(address + (address.ends_with('/') ? "" : "/") + "healthz", {});
  return response && response->status < 500;
}

}  // namespace

AuthorityFacts query_authority(const std::string& url, const net::HttpAccess& access,
                               const Probes& probes, Depth depth) {
  AuthorityFacts out;
  out.url = url;
  const net::HttpAccess anonymous{{}, access.trust};
  UnixMillis certificate_end;
  const Outcome<Millis> offset = clock_offset(url + "/healthz", anonymous, probes, certificate_end);
  if (!offset) {
    out.reached = std::unexpected(offset.error());
    return out;
  }
  out.clock_ahead = *offset;
  auto charter =
      std::async(std::launch::async, [&] { return fetch(url + "/charter", anonymous, probes); });
  auto helpers = std::async(std::launch::async, [&]() -> std::string {
    return depth == Depth::full ? fetch(url + "/helpers", access, probes).value_or("") : "";
  });
  if (!access.bearer.empty()) out.reached = read_report(probes.get(url + "/problems", access), out);
  authority::note_certificate(out.report, certificate_end);
  const std::string encoded = charter.get().value_or("");
  out.charter.assign(encoded.begin(), encoded.end());
  out.helpers = helpers.get();
  return out;
}

void add_logged_denials(const AuthorityAddress& authority, std::span<GpuFacts> gpus,
                        const Probes& probes) {
  // Leaving this function waits for the queries. Their errors are those that query_authority finds.
  std::vector<std::future<Outcome<void>>> queries;
  for (GpuFacts& gpu : gpus) {
    if (!gpu.state || gpu.state->status.status.standing == governor::Standing::released) continue;
    queries.push_back(std::async(std::launch::async,
                                 [&] { return add_logged_denial(authority, *gpu.state, probes); }));
  }
}

std::vector<PeerFault> query_peers(const Facts& facts, const order::Charter* charter,
                                   const Probes& probes) {
  const std::vector<Peer> peers = peers_of(facts, charter);
  std::vector<std::future<bool>> responses;
  responses.reserve(peers.size());
  for (const Peer& peer : peers)
    responses.push_back(std::async(std::launch::async, [&] { return responds(peer, probes); }));
  std::vector<PeerFault> out;
  for (std::size_t i = 0; i < peers.size(); ++i)
    if (!responses[i].get()) out.push_back(peers[i].fault);
  return out;
}

}  // namespace daymark::health
