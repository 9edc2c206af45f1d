#include "daymark/node/installation/settings.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 4> role_names{"host", "witness", "beacon", "mirror"};
constexpr std::array<std::string_view, 3> simulation_names{"unrecorded", "requested", "fallback"};
constexpr std::array<std::string_view, 3> verification_names{"pin", "ca_file", "system"};

std::string host_and_port(const std::string& host, unsigned port) {
  return host.contains(':') ? fmt::format("[{}]:{}", host, port) : fmt::format("{}:{}", host, port);
}

/// These fields are left out while they are empty, as in the files of earlier releases.
constexpr std::array optional_chip_fields{
    std::pair{"uuid", &GovernedChip::uuid}, std::pair{"pci", &GovernedChip::pci},
    std::pair{"pci_id", &GovernedChip::pci_id}, std::pair{"part_of", &GovernedChip::part_of}};

Outcome<GovernedChip> governed_chip_in(const JsonNode& object) {
  GovernedChip out;
  DAYMARK_TRY(out.name, required_text(object, "name"));
  DAYMARK_TRY(out.model, required_text(object, "model"));
  DAYMARK_TRY(out.serial, required_text(object, "serial"));
  DAYMARK_TRY(out.recording, required_text(object, "recording"));
  DAYMARK_TRY(const JsonNode gpu, object.at("gpu"));
  DAYMARK_TRY(out.gpu, gpu.number<std::uint16_t>());
  for (const auto& [name, member] : optional_chip_fields) {
    if (const auto field = object.find(name)) {
      DAYMARK_TRY(out.*member, field->text());
    }
  }
  if (const auto devices = object.find("devices")) {
    DAYMARK_TRY(out.devices, devices->number(1U, 1024U));
  }
  if (const auto aliases = object.find("aliases")) {
    DAYMARK_TRY(out.aliases, aliases->texts());
  }
  return out;
}

Outcome<std::vector<GovernedChip>> governed_chips_in(const JsonNode& list) {
  DAYMARK_TRY(const std::vector<JsonNode> items, list.items());
  std::vector<GovernedChip> out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.emplace_back(), governed_chip_in(item));
  }
  return out;
}

Json governed_chips_json(const std::vector<GovernedChip>& chips) {
  Json out = Json::array();
  for (const GovernedChip& chip : chips) {
    Json object{{"name", chip.name},
                {"model", chip.model},
                {"serial", chip.serial},
                {"recording", chip.recording},
                {"gpu", chip.gpu}};
    for (const auto& [name, member] : optional_chip_fields)
      if (!(chip.*member).empty()) object[name] = chip.*member;
    if (chip.devices != 1) object["devices"] = chip.devices;
    if (!chip.aliases.empty()) object["aliases"] = chip.aliases;
    out.push_back(std::move(object));
  }
  return out;
}

Outcome<JoinedFleet> joined_fleet_in(const JsonNode& object) {
  DAYMARK_TRY(const JsonNode role, object.at("duty"));
  DAYMARK_TRY(const std::size_t index, role.word(role_names));
  JoinedFleet out{static_cast<NodeRole>(index), {}, {}};
  DAYMARK_TRY(out.authority, required_text(object, "authority"));
  DAYMARK_TRY(out.tls_pin, required_text(object, "tls_pin"));
  const auto further = object.find("further_duties");
  if (!further) return out;
  DAYMARK_TRY(const std::vector<JsonNode> items, further->items());
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const std::size_t duty, item.word(role_names));
    out.further_duties.push_back(static_cast<NodeRole>(duty));
  }
  return out;
}

Outcome<void> read_network_fields(const JsonNode& root, Settings& out) {
  DAYMARK_TRY(out.address, required_text(root, "address"));
  DAYMARK_TRY(const JsonNode port, root.at("port"));
  DAYMARK_TRY(out.port, port.number<std::uint16_t>());
  if (const auto pin = root.find("tls_pin")) {
    DAYMARK_TRY(out.tls_pin, pin->text());
  }
  if (const auto advertised = root.find("advertised")) {
    DAYMARK_TRY(out.advertised, advertised->text());
  }
  if (const auto verification = root.find("verification")) {
    DAYMARK_TRY(const std::size_t index, verification->word(verification_names));
    out.verification = static_cast<Verification>(index);
  }
  return {};
}

Outcome<Settings> settings_in(std::string_view text, const std::string& file) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  const JsonNode root = document.root();
  Settings out;
  DAYMARK_CHECK(read_network_fields(root, out));
  DAYMARK_TRY(const JsonNode latitude, root.at("latitude"));
  DAYMARK_TRY(out.latitude, latitude.real());
  DAYMARK_TRY(const JsonNode longitude, root.at("longitude"));
  DAYMARK_TRY(out.longitude, longitude.real());
  DAYMARK_TRY(const JsonNode chips, root.at("chips"));
  DAYMARK_TRY(out.chips, governed_chips_in(chips));
  if (const auto former = root.find("former_chips")) {
    DAYMARK_TRY(out.former_chips, governed_chips_in(*former));
  }
  if (const auto simulation = root.find("simulation")) {
    DAYMARK_TRY(const std::size_t index, simulation->word(simulation_names));
    out.simulation = static_cast<Simulation>(index);
  }
  if (const auto joined = root.find("joined")) {
    DAYMARK_TRY(out.joined, joined_fleet_in(*joined));
  }
  return out;
}

}  // namespace

std::string_view name_of(NodeRole role) {
  return role_names.at(static_cast<std::size_t>(role));
}

std::optional<NodeRole> duty_named(std::string_view name) {
  const auto* const found = std::ranges::find(role_names, name);
  if (found == role_names.end()) return std::nullopt;
  return static_cast<NodeRole>(found - role_names.begin());
}

std::vector<NodeRole> Settings::joined_services() const {
  if (!joined || joined->duty == NodeRole::host) return {};
  std::vector<NodeRole> out = joined->further_duties;
  out.insert(out.begin(), joined->duty);
  return out;
}

bool Settings::listens_on_loopback() const {
  return net::is_loopback({.host = address});
}

std::string Settings::listen_endpoint(unsigned offset) const {
  return host_and_port(address, port + offset);
}

std::string Settings::endpoint(unsigned offset) const {
  if (!has_wildcard_address()) return listen_endpoint(offset);
  return host_and_port(address == "::" ? "::1" : "127.0.0.1", port + offset);
}

std::string Settings::public_endpoint(unsigned offset) const {
  const Result<net::Url> known = net::parse_url(advertised);
  if (!known) return endpoint(offset);
  return host_and_port(known->host, offset == 0 ? known->port : port + offset);
}

std::string Settings::public_url(unsigned offset) const {
  if (advertised.empty()) return url(offset);
  return offset == 0 ? advertised : "http://" + public_endpoint(offset);
}

std::string Settings::url(unsigned offset) const {
  return (offset == 0 && !tls_pin.empty() ? "https://" : "http://") + endpoint(offset);
}

std::string print_settings(const Settings& settings) {
  Json out{{"address", settings.address},
           {"port", settings.port},
           {"latitude", settings.latitude},
           {"longitude", settings.longitude},
           {"chips", governed_chips_json(settings.chips)}};
  if (settings.simulation != Simulation::unrecorded) {
    out["simulation"] = simulation_names.at(static_cast<std::size_t>(settings.simulation));
  }
  if (!settings.former_chips.empty()) {
    out["former_chips"] = governed_chips_json(settings.former_chips);
  }
  if (!settings.tls_pin.empty()) out["tls_pin"] = settings.tls_pin;
  if (!settings.advertised.empty()) out["advertised"] = settings.advertised;
  if (settings.verification != Verification::pin)
    out["verification"] = verification_names.at(static_cast<std::size_t>(settings.verification));
  if (settings.joined) {
    out["joined"] = {{"duty", name_of(settings.joined->duty)},
                     {"authority", settings.joined->authority},
                     {"tls_pin", settings.joined->tls_pin}};
    for (const NodeRole duty : settings.joined->further_duties)
      out["joined"]["further_duties"].push_back(name_of(duty));
  }
  return print_json(out, 2) + "\n";
}

Result<Settings> parse_settings(std::string_view json) {
  Outcome<Settings> settings = settings_in(json, {});
  if (!settings) return std::unexpected(settings.error().error);
  return *std::move(settings);
}

Outcome<Settings> read_settings(const Directory& directory) {
  if (!path_exists(directory.settings()) && path_exists(directory.context())) {
    return refuse(
        errc::file_not_opened, directory.settings(),
        "this directory has only a login; run the command on the machine where `daymark up` runs");
  }
  DAYMARK_TRY(const std::string text, read_text(directory.settings(), state_file_size_max));
  return settings_in(text, directory.settings());
}

}  // namespace daymark::installation
