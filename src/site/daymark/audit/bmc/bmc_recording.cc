#include "daymark/audit/bmc/bmc_recording.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <deque>
#include <map>
#include <regex>
#include <set>

#include <fmt/format.h>

#include "daymark/audit/bmc/bmc_survey.h"
#include "daymark/audit/bmc/errors.h"
#include "daymark/base/text.h"

namespace daymark::bmc {

using nlohmann::json;

namespace {

constexpr std::size_t recorded_resources_max = 4096;

constexpr auto followed_properties = std::to_array<std::string_view>(
    {"Members", "Systems", "Chassis", "Processors", "PCIeDevice", "PCIeDevices", "PCIeFunctions",
     "ComponentIntegrity", "ComponentsProtected", "UpdateService", "FirmwareInventory",
     "SessionService"});
/// These links are kept, but lead to certificates and user names.
constexpr auto unfollowed_properties =
    std::to_array<std::string_view>({"Sessions", "ComponentCertificate"});
constexpr auto kept_properties = std::to_array<std::string_view>({"@odata.type",
                                                                  "Id",
                                                                  "Name",
                                                                  "Manufacturer",
                                                                  "Vendor",
                                                                  "Model",
                                                                  "RedfishVersion",
                                                                  "Version",
                                                                  "FirmwareVersion",
                                                                  "State",
                                                                  "Health",
                                                                  "SystemType",
                                                                  "ChassisType",
                                                                  "ProcessorType",
                                                                  "DeviceClass",
                                                                  "VendorId",
                                                                  "DeviceId",
                                                                  "SessionTimeout",
                                                                  "ComponentIntegrityType",
                                                                  "ComponentIntegrityTypeVersion",
                                                                  "TargetComponentURI",
                                                                  "target"});
/// The values of properties whose names contain these words are replaced wherever they occur.
constexpr auto identifying_words = std::to_array<std::string_view>(
    {"serial", "uuid", "guid", "servicetag", "assettag", "hostname", "fqdn", "address", "sku"});

bool is_identifying(std::string_view property) {
  const std::string name = ascii_lower(property);
  return std::ranges::any_of(identifying_words,
                             [&](std::string_view word) { return name.contains(word); });
}

/// Calls `visit` for each value that is neither an object nor an array, with the name of its
/// property. For a link, that is the property that contains the link.
template <class Visit>
void each_value(json& value, const std::string& property, const Visit& visit) {
  if (!value.is_structured()) return visit(value, property);
  for (const auto& item : value.items()) {
    each_value(item.value(), value.is_array() || item.key() == "@odata.id" ? property : item.key(),
               visit);
  }
}

class Redactor {
 public:
  void add_identifier(const std::string& text) {
    // A shorter text identifies nothing, and would match ordinary words.
    constexpr std::size_t size_min = 4;
    if (trim(text).size() < size_min || text.starts_with("/redfish/")) return;
    const std::size_t number = substitutes_.size() + 1;
    substitutes_.try_emplace(ascii_lower(trim(text)),
                             is_real_uuid(text)
                                 ? fmt::format("00000000-0000-4000-8000-{:012}", number)
                                 : fmt::format("REDACTED{}", number));
  }

  json redact(json resources) {
    each_value(resources, "", [&](const json& value, const std::string& property) {
      if (is_identifying(property) && is_real_serial(text_at(value, "")))
        add_identifier(text_at(value, ""));
    });
    json out = json::object();
    for (const auto& item : resources.items()) {
      // Makers put anything here, even in the names of properties.
      remove_oem(item.value());
      each_value(item.value(), "Id", [&](json& value, const std::string& property) {
        value = redacted(value, property);
      });
      out[replace_identifiers(item.key())] = std::move(item.value());
    }
    return out;
  }

 private:
  static void remove_oem(json& value) {
    if (value.is_object()) value.erase("Oem");
    if (value.is_structured()) std::for_each(value.begin(), value.end(), remove_oem);
  }

  [[nodiscard]] json redacted(const json& value, const std::string& property) const {
    const std::string text = text_at(value, "");
    if (value.is_boolean()) return value;
    if (is_identifying(property)) {
      const auto found = substitutes_.find(ascii_lower(trim(text)));
      return found == substitutes_.end() ? json() : json(found->second);
    }
    const auto is_in = [&](const auto& names) { return std::ranges::count(names, property) > 0; };
    if (!is_in(kept_properties) && !is_in(followed_properties) && !is_in(unfollowed_properties))
      return nullptr;
    if (!value.is_string()) return value;
    // An absolute link begins with the BMC's address.
    return replace_identifiers(text.contains("/redfish/") ? text.substr(text.find("/redfish/"))
                                                          : text);
  }

  [[nodiscard]] std::string replace_identifiers(std::string text) const {
    std::string lower = ascii_lower(text);
    const auto is_word_at = [&](std::size_t at) {
      return at < lower.size() && std::isalnum(static_cast<unsigned char>(lower[at])) != 0;
    };
    for (const auto& [identifier, substitute] : substitutes_) {
      // A host that is named "system" must not change the word "Systems".
      const bool is_word = identifier.find_first_of("0123456789") == std::string::npos;
      for (auto at = lower.find(identifier); at != std::string::npos;
           at = lower.find(identifier, at + 1)) {
        if (is_word && (is_word_at(at - 1) || is_word_at(at + identifier.size()))) continue;
        text.replace(at, identifier.size(), substitute);
        lower.replace(at, identifier.size(), substitute.size(), 'X');
      }
    }
    // Dell names the firmware of a network card after its MAC address.
    static const std::regex mac_address("([[:xdigit:]]{2}[:-]){5}[[:xdigit:]]{2}");
    return std::regex_replace(text, mac_address, "REDACTED");
  }

  /// An identifier comes before those that it begins with.
  std::map<std::string, std::string, std::greater<>> substitutes_;
};

/// A collection is returned with the members of all its pages.
Outcome<json> get_whole(RedfishClient& client, const std::string& uri) {
  DAYMARK_TRY(json out, client.get(uri));
  if (out.erase("Members@odata.nextLink") == 0) return out;
  DAYMARK_TRY(const std::vector<std::string> members, client.members(uri));
  out["Members"] = json::array();
  for (const std::string& member : members)
    out["Members"].push_back({{"@odata.id", member}});
  return out;
}

}  // namespace

Outcome<BmcRecording> record_bmc(RedfishClient& client, const Bmc& bmc) {
  DAYMARK_CHECK(client.log_in(bmc.credentials));
  BmcRecording out{json::object(), {}};
  std::deque<std::string> queue{"/redfish/v1", std::string(integrity_collection)};
  std::set<std::string> seen(queue.begin(), queue.end());
  const auto follow = [&](const json& value, const std::string& property) {
    const std::string link = text_at(value, "");
    if (std::ranges::count(followed_properties, property) == 0 || !link.contains("/redfish/"))
      return;
    const std::string path(trim_right(std::string_view(link).substr(link.find("/redfish/")), "/"));
    if (seen.insert(path).second) queue.push_back(path);
  };
  for (; !queue.empty(); queue.pop_front()) {
    if (seen.size() > recorded_resources_max) {
      return refuse(errc::redfish_malformed, bmc.host,
                    fmt::format("it has more than {} resources", recorded_resources_max));
    }
    Outcome<json> resource = get_whole(client, queue.front());
    if (resource) {
      each_value(*resource, "", follow);
      out.resources[queue.front()] = *std::move(resource);
    } else if (resource.error().error.code == errc::bmc_timeout) {
      // A path may contain a serial number, which is recognised only after its resource is read.
      return std::unexpected(resource.error());
    } else if (!is_not_offered(resource.error())) {
      out.unread.push_back(resource.error());
    }
  }
  Redactor redactor;
  const std::string address = bmc.origin.substr(bmc.origin.rfind('/') + 1);
  for (const std::string& text : {bmc.host, bmc.site, address.substr(0, address.rfind(':'))})
    redactor.add_identifier(text);
  out.resources = redactor.redact(std::move(out.resources));
  return out;
}

}  // namespace daymark::bmc
