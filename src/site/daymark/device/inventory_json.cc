#include "daymark/base/json.h"
#include "daymark/device/inventory_json_internal.h"

namespace daymark::device::internal {

namespace {

using Json = nlohmann::ordered_json;

Json firmware_json(const std::vector<Firmware>& firmware) {
  Json out = Json::object();
  for (const Firmware& one : firmware)
    out[one.part] = one.version;
  return out;
}

Json links_json(const std::vector<Link>& links) {
  Json out = Json::array();
  for (const Link& one : links) {
    out.push_back(
        {{"kind", one.kind}, {"peer", text_or_null(one.peer)}, {"pci", text_or_null(one.pci)}});
  }
  return out;
}

Json domain_json(const std::optional<LinkDomain>& domain) {
  if (!domain) return nullptr;
  return {{"cluster", domain->cluster}, {"clique", value_or_null(domain->clique)}};
}

Json place_json(const std::optional<Place>& place) {
  if (!place) return nullptr;
  return {{"chassis", text_or_null(place->chassis)},
          {"slot", place->slot},
          {"tray", place->tray},
          {"host", place->host},
          {"module", place->module}};
}

}  // namespace

Json to_json(const Inventory& inventory) {
  return {{"board_serial", text_or_null(inventory.board_serial)},
          {"board_part", text_or_null(inventory.board_part)},
          {"firmware", firmware_json(inventory.firmware)},
          {"links", links_json(inventory.links)},
          {"domain", domain_json(inventory.domain)},
          {"place", place_json(inventory.place)},
          {"partitioned", value_or_null(inventory.partitioned)}};
}

Json to_json(const Protection& protection) {
  return {{"confidential", value_or_null(protection.confidential)},
          {"developer_mode", value_or_null(protection.developer_mode)},
          {"protected_pcie", value_or_null(protection.protected_pcie)},
          {"encrypted_links", value_or_null(protection.encrypted_links)}};
}

}  // namespace daymark::device::internal
