#include "daymark/sim/fleet/fleet_parties.h"

#include <utility>

#include "daymark/order/content_writer.h"

namespace daymark::sim {

namespace {

struct BeaconSite {
  std::string_view name;
  order::PlaceE7 place;
};

constexpr std::array beacon_sites = {BeaconSite{"jurong", {13'500'000, 1'038'200'000}},
                                     BeaconSite{"jakarta", {-62'088'000, 1'068'456'000}},
                                     BeaconSite{"cikarang", {-63'000'000, 1'071'500'000}},
                                     BeaconSite{"johor", {14'927'000, 1'037'414'000}}};

std::string witness_url(std::string_view name) {
  return "http://" + std::string(name);
}

}  // namespace

// Published results depend on the order in which the keys are drawn.
Outcome<std::unique_ptr<FleetParties>> FleetParties::create(const PartiesPlan& plan, Clock& clock,
                                                            Random& random) {
  std::unique_ptr<FleetParties> out(new FleetParties(random));
  order::CharterSpec spec;
  spec.name = plan.charter_name;
  spec.edition = plan.edition;
  spec.bounds = order::default_bounds(plan.edition);
  spec.faults = 1;
  spec.silence = {order::OnSilence::lapse, days(90), clock.now() + days(3000)};
  out->add_parties(plan, spec);
  out->add_log("log.example", spec);
  if (plan.standby) out->add_log("standby.example", spec);
  for (const std::string_view name : witness_names)
    DAYMARK_CHECK(out->add_witness(name, clock, spec));
  out->add_beacons(spec);
  if (plan.adjust) plan.adjust(spec);
  DAYMARK_TRY(std::vector<Byte> encoded, order::charter_new(spec, random));
  DAYMARK_CHECK(out->set_charter(std::move(encoded)));
  return out;
}

const crypto::KeyPair& FleetParties::generate_keys(std::string_view name) {
  const std::string own(name);
  return keys_.insert_or_assign(own, crypto::generate_keys(own, random_)).first->second;
}

tlog::NoteSigner FleetParties::generate_signer(std::string_view name) {
  const crypto::KeyPair& pair = generate_keys(name);
  return {pair.name, pair.sign};
}

void FleetParties::add_parties(const PartiesPlan& plan, order::CharterSpec& spec) {
  const auto add = [&](std::string_view name, order::Role role) {
    spec.parties.push_back({role, crypto::public_keys(generate_keys(name)), {}});
    if (!plan.spare_keys) return;
    spec.parties.back().spare = crypto::public_keys(generate_keys(std::string(name) + "-spare"));
  };
  add("owner", order::Role::owner);
  add("maker", order::Role::maker);
  for (const std::string_view name : plan.regulators)
    add(name, order::Role::regulator);
  add("authority", order::Role::authority);
}

void FleetParties::add_log(std::string_view name, order::CharterSpec& spec) {
  logs_.push_back(generate_signer(name));
  spec.logs.push_back({"", tlog::format_vkey(logs_.back(), tlog::type_ed25519), ""});
}

Outcome<void> FleetParties::add_witness(std::string_view name, Clock& clock,
                                        order::CharterSpec& spec) {
  const std::string url = witness_url(name);
  const tlog::NoteSigner key = generate_signer(name);
  std::optional<tlog::NoteSigner> mirror;
  if (name != witness_names.front()) {
    mirror = generate_signer(std::string(name) + ".mirror");
    spec.mirrors.push_back({mirror->name, tlog::format_vkey(*mirror, tlog::type_cosignature), url});
  }
  auto added = std::make_unique<FleetWitness>(key, std::move(mirror), clock);
  for (const order::WitnessSpec& log : spec.logs)
    DAYMARK_CHECK(about(added->witness.add_log(log.vkey), std::string(name)));
  spec.witnesses.push_back({std::string(name), added->witness.vkey(), url});
  witnesses_[url] = std::move(added);
  return {};
}

void FleetParties::add_beacons(order::CharterSpec& spec) {
  for (const BeaconSite& site : beacon_sites) {
    const crypto::KeyPair& pair = generate_keys(site.name);
    spec.beacons.push_back({pair.name, pair.name, crypto::ed25519_public(pair.sign), site.place});
    beacons_.push_back({pair.sign, site.place});
  }
}

Outcome<void> FleetParties::set_charter(std::vector<Byte> encoded) {
  DAYMARK_TRY(charter_, about(order::parse_charter(encoded), "charter"));
  encoded_ = std::move(encoded);  // Moving keeps the buffer that charter_ points into.
  return {};
}

const crypto::KeyPair& FleetParties::keys(std::string_view name) const {
  return keys_.find(name)->second;
}

FleetWitness& FleetParties::witness(std::string_view name) {
  return *witnesses_.at(witness_url(name));
}

authority::AskWitness FleetParties::witness_client() {
  return [this](const net::WitnessPeer& peer, const net::CosignatureRequest& request) {
    return witnesses_.at(peer.url)->cosign(peer, request);
  };
}

Outcome<order::OrderFile> FleetParties::draft(const order::DraftRequest& request) {
  return about(order::draft_order(request, charter_, random_), "draft");
}

Outcome<void> FleetParties::sign(order::OrderFile& file, std::string_view party) const {
  DAYMARK_CHECK(about(order::sign_order(file, charter_, keys(party)), std::string(party)));
  return {};
}

Outcome<std::vector<Byte>> FleetParties::enrolment_content(governor::Client& chip,
                                                           const crypto::PublicKey& key) const {
  const crypto::SecretKey& owner = keys("owner").sign;
  order::EnrolContent content;
  content.chip = key;
  content.owner = crypto::ed25519_public(owner);
  DAYMARK_TRY(const Digest nonce, chip.begin_enrolment());
  DAYMARK_TRY(const std::vector<Byte> answer, chip.answer_enrolment(encoded_));
  const auto voucher =
      order::make_voucher({key, content.owner, "simulated", "1"}, keys("maker").sign);
  const auto consent = order::make_consent({key, charter_.hash, nonce}, owner);
  content.nonce = nonce;
  content.voucher = voucher;
  content.consent = consent;
  content.answer = answer;
  return order::write_enrol(content);
}

}  // namespace daymark::sim
