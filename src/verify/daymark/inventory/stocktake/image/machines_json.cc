// The part of a result's JSON that describes the machines of an image audit.
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/result_json_internal.h"

namespace daymark::stocktake::internal {

using nlohmann::json;
using nlohmann::ordered_json;

namespace {

ordered_json pcrs_json(std::span<const Digest> values) {
  ordered_json out = ordered_json::array();
  for (const Digest& value : values)
    out.push_back(to_hex(value));
  return out;
}

ordered_json machine_json(const MachineResult& one, Language language) {
  constexpr std::array<std::string_view, 3> status_names{"differs", "not_shown", "confirmed"};
  return {{"name", one.listed.name},
          {"site", one.listed.site},
          {"endorsement_key", to_hex(one.listed.endorsement_key)},
          {"inspected", one.listed.inspected},
          {"status", status_names.at(static_cast<std::size_t>(one.status))},
          {"reason", reason_json({one.reason, no_field, 0}, language)},
          {"file", one.host.file},
          {"level", level_text(one.host.level)},
          {"km_most", one.host.km_most ? ordered_json(*one.host.km_most) : ordered_json()},
          {"gpus", one.gpus.size()},
          {"image_pcrs", one.boot ? pcrs_json(one.boot->image()) : ordered_json()},
          {"firmware_pcrs", one.boot ? pcrs_json(one.boot->firmware()) : ordered_json()},
          {"changed_pcrs", one.changed_pcrs},
          {"unrecorded_pcrs", one.unrecorded_pcrs},
          {"verdict", machine_verdict(one, language)}};
}

}  // namespace

void add_image_json(const StocktakeResult& result, Language language, ordered_json& out) {
  ordered_json audit{{"paragraphs", image_paragraphs(result, language)},
                     {"unlisted", ordered_json::array()}};
  for (const MachineSample& one : result.image->samples) {
    audit["samples"].push_back({{"drawn", one.drawn},
                                {"population", one.population},
                                {"detectable", detectable_diversion(one)},
                                {"trusted", one.is_trusted}});
  }
  const auto add = [&](const char* name, const Digest& key, const FirmwarePcrs& firmware) {
    audit[name].push_back(
        {{"endorsement_key", to_hex(key)}, {"firmware_pcrs", pcrs_json(firmware)}});
  };
  for (const auto& [key, boot] : result.image->unlisted)
    add("unlisted", key, boot->firmware());
  for (const auto& [key, firmware] : result.image->known_firmware)
    add("known_firmware", key, firmware);
  out["image_audit"] = std::move(audit);
  for (const MachineResult& one : result.image->machines)
    out["machines"].push_back(machine_json(one, language));
}

Result<ImageAudit> read_known_firmware(const json& audit) {
  const auto digest_of = [](const json& text) {
    return from_hex_fixed<sizeof(Digest)>(text.is_string() ? text.get<std::string>() : "");
  };
  DAYMARK_TRY(const json* const items, required_field(audit, "known_firmware"));
  ImageAudit out;
  for (const json& item : *items) {
    DAYMARK_TRY(const json* const name, required_field(item, "endorsement_key"));
    DAYMARK_TRY(const json* const values, required_field(item, "firmware_pcrs"));
    DAYMARK_TRY(const Digest key, digest_of(*name));
    FirmwarePcrs& firmware = out.known_firmware[key];
    if (!values->is_array() || values->size() != firmware.size())
      return fail(errc::stocktake_before);
    for (std::size_t i = 0; i < firmware.size(); ++i) {
      DAYMARK_TRY(firmware.at(i), digest_of(values->at(i)));
    }
  }
  return out;
}

}  // namespace daymark::stocktake::internal
