#include "daymark/node/installation/settings.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json_internal.h"

namespace daymark::installation {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 3> duty_names{"host", "witness", "beacon"};

Result<double> number_of(const nlohmann::json& object, const char* name) {
  DAYMARK_TRY(const auto* value, internal::member(object, name));
  return value->is_number() ? Result<double>(value->get<double>()) : fail(errc::json_malformed);
}

Result<std::uint16_t> small_number(const nlohmann::json& object, const char* name) {
  DAYMARK_TRY(const auto* value, internal::member(object, name));
  const bool fits = value->is_number_unsigned() && value->get<std::uint64_t>() <= 65'535;
  return fits ? Result<std::uint16_t>(value->get<std::uint16_t>()) : fail(errc::json_malformed);
}

Result<GovernedChip> chip_of(const nlohmann::json& object) {
  GovernedChip out;
  DAYMARK_TRY(out.name, internal::text_member(object, "name"));
  DAYMARK_TRY(out.model, internal::text_member(object, "model"));
  DAYMARK_TRY(out.serial, internal::text_member(object, "serial"));
  DAYMARK_TRY(out.recording, internal::text_member(object, "recording"));
  DAYMARK_TRY(out.gpu, small_number(object, "gpu"));
  return out;
}

Result<JoinedFleet> fleet_of(const nlohmann::json& object) {
  DAYMARK_TRY(const std::string name, internal::text_member(object, "duty"));
  const std::optional<NodeRole> duty = duty_named(name);
  if (!duty) return fail(errc::json_malformed);
  JoinedFleet out{*duty, {}, {}};
  DAYMARK_TRY(out.authority, internal::text_member(object, "authority"));
  DAYMARK_TRY(out.tls_pin, internal::text_member(object, "tls_pin"));
  return out;
}

}  // namespace

std::string_view name_of(NodeRole duty) {
  return duty_names.at(static_cast<std::size_t>(duty));
}

std::optional<NodeRole> duty_named(std::string_view name) {
  const auto* const found = std::ranges::find(duty_names, name);
  if (found == duty_names.end()) return std::nullopt;
  return static_cast<NodeRole>(found - duty_names.begin());
}

std::string Settings::endpoint(unsigned offset) const {
  const bool ipv6 = address.find(':') != std::string::npos;
  return fmt::format("{}{}{}:{}", ipv6 ? "[" : "", address, ipv6 ? "]" : "", port + offset);
}

std::string Settings::url(unsigned offset) const {
  return (offset == 0 && !tls_pin.empty() ? "https://" : "http://") + endpoint(offset);
}

std::string print_settings(const Settings& settings) {
  Json chips = Json::array();
  for (const GovernedChip& chip : settings.chips) {
    chips.push_back({{"name", chip.name},
                     {"model", chip.model},
                     {"serial", chip.serial},
                     {"recording", chip.recording},
                     {"gpu", chip.gpu}});
  }
  Json out{{"address", settings.address},
           {"port", settings.port},
           {"latitude", settings.latitude},
           {"longitude", settings.longitude},
           {"chips", chips}};
  if (!settings.tls_pin.empty()) out["tls_pin"] = settings.tls_pin;
  if (settings.joined) {
    out["joined"] = {{"duty", name_of(settings.joined->duty)},
                     {"authority", settings.joined->authority},
                     {"tls_pin", settings.joined->tls_pin}};
  }
  return out.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

Result<Settings> parse_settings(std::string_view json) {
  DAYMARK_TRY(const nlohmann::json document, internal::parse_json(json));
  Settings out;
  DAYMARK_TRY(out.address, internal::text_member(document, "address"));
  DAYMARK_TRY(out.port, small_number(document, "port"));
  DAYMARK_TRY(out.latitude, number_of(document, "latitude"));
  DAYMARK_TRY(out.longitude, number_of(document, "longitude"));
  DAYMARK_TRY(const auto* chips, internal::member(document, "chips"));
  if (!chips->is_array()) return fail(errc::json_malformed);
  for (const nlohmann::json& item : *chips) {
    DAYMARK_TRY(GovernedChip chip, chip_of(item));
    out.chips.push_back(std::move(chip));
  }
  if (document.contains("tls_pin")) {
    DAYMARK_TRY(out.tls_pin, internal::text_member(document, "tls_pin"));
  }
  if (document.contains("joined")) {
    DAYMARK_TRY(out.joined, fleet_of(document["joined"]));
  }
  return out;
}

}  // namespace daymark::installation
