#include <algorithm>

#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/level_name.h"
#include "daymark/base/time.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/machines.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/place_summary_internal.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake {
namespace {

nlohmann::ordered_json reason_json(const Error& reason, Language language) {
  return {{"code", static_cast<unsigned>(reason.code)},
          {"name", entry_of(reason.code).name},
          {"text", sentence(reason.code, language)}};
}

using nlohmann::json;
using nlohmann::ordered_json;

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
          {"level", level_name(one.host.level)},
          {"km_most", one.host.km_most ? ordered_json(*one.host.km_most) : ordered_json()},
          {"gpus", one.gpus.size()},
          {"image_pcrs", one.boot ? pcrs_json(one.boot->image()) : ordered_json()},
          {"firmware_pcrs", one.boot ? pcrs_json(one.boot->firmware()) : ordered_json()},
          {"changed_pcrs", one.changed_pcrs},
          {"unrecorded_pcrs", one.unrecorded_pcrs},
          {"verdict", machine_verdict(one, language)}};
}

/// Adds "image_audit" and "machines". `result.image` must be set.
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

/// Reads what a later stocktake needs from "image_audit".
Result<ImageAudit> read_known_firmware(const json& audit) {
  const auto digest_of = [](const json& text) {
    return from_hex_fixed<sizeof(Digest)>(text.is_string() ? text.get<std::string>() : "");
  };
  DAYMARK_TRY(const json* const items, required_field(audit, "known_firmware"));
  ImageAudit out;
  for (const json& item : *items) {
    DAYMARK_TRY(const json* const values, required_field(item, "firmware_pcrs"));
    DAYMARK_TRY(const Digest key, digest_of(json_field(item, "endorsement_key")));
    FirmwarePcrs& firmware = out.known_firmware[key];
    if (!values->is_array() || values->size() != firmware.size())
      return fail(errc::stocktake_before);
    for (std::size_t i = 0; i < firmware.size(); ++i) {
      DAYMARK_TRY(firmware.at(i), digest_of(values->at(i)));
    }
  }
  return out;
}

constexpr std::string_view result_format = "daymark stocktake judgement v1";
/// Indexed by Signer.
constexpr std::array<std::string_view, 5> signer_names{"none", "gpu", "gpu_through_bmc", "erot",
                                                       "ascend"};

ordered_json digest_json(const Digest& digest) {
  return digest == Digest{} ? ordered_json(nullptr) : ordered_json(to_hex(digest));
}

ordered_json accelerator_json(const GpuResult& one, Language language) {
  return {{"standing", name_of(one.standing)},
          {"level", level_name(one.level)},
          {"serial", one.serial},
          {"model", one.model},
          {"hall", one.hall},
          {"host", one.host},
          {"uuid", one.uuid},
          {"device", digest_json(one.device)},
          {"reason", reason_json(one.reason, language)},
          {"about", one.words},
          {"listed_model", one.listed_model},
          {"listed_hall", one.listed_hall},
          {"chassis", one.chassis},
          {"extra", one.is_extra},
          {"signer", signer_names.at(static_cast<std::size_t>(one.signer))},
          {"described_by_bmc", one.is_from_bmc},
          {"moved_from", one.moved_from},
          {"region", internal::region_words(one, language)},
          {"date_proved", one.is_date_proved}};
}

ordered_json compute_json(const std::shared_ptr<const ComputeResult>& one) {
  return {{"host", one->host},
          {"model", one->model},
          {"task", to_hex(one->task)},
          {"chips_claimed", one->chips_claimed},
          {"chips_shown", one->chips_shown},
          {"elapsed_ms", one->elapsed_ms},
          {"time", to_rfc3339(one->time)}};
}

ordered_json host_json(const HostResult& one, Language language) {
  return {{"file", one.file},
          {"host", one.host},
          {"hall", one.hall},
          {"refused", one.refused},
          {"level", level_name(one.level)},
          {"km_most", one.km_most ? ordered_json(*one.km_most) : ordered_json(nullptr)},
          {"time", one.time ? ordered_json(to_rfc3339(*one.time)) : ordered_json(nullptr)},
          {"tpm", digest_json(one.tpm)},
          {"accelerators", one.accelerators},
          {"reason", reason_json(one.reason, language)},
          {"tpm_certificate", one.tpm_certificate == Errc{}
                                  ? ordered_json(nullptr)
                                  : reason_json({one.tpm_certificate, no_field, 0}, language)}};
}

ordered_json cloud_json(const CloudAnswer& one, Language language) {
  const evidence::cvm::AnswerVerdict& verdict = one.verdict;
  return {{"files", one.files},
          {"verdict", evidence::name_of(verdict.verdict)},
          {"reason", reason_json(verdict.reason, language)},
          {"as_of", to_rfc3339(verdict.as_of)},
          {"answer", printed_json(evidence::cvm::to_json(verdict))["answer"]}};
}

ordered_json challenge_json(const ChallengeSummary& one) {
  return {{"title", one.title},           {"digest", to_hex(one.digest)},
          {"from", to_rfc3339(one.from)}, {"until", to_rfc3339(one.until)},
          {"expected", one.expected},     {"beacons", one.beacons}};
}

/// Prints one item per line. Building the whole document would take many times its size in memory.
template <class Items, class Print>
std::string lines_of(const Items& items, const Print& print) {
  std::string out = "[";
  for (const auto& item : items) {
    out += out.size() == 1 ? "\n    " : ",\n    ";
    out += print_json(print(item));
  }
  return out + (out.size() == 1 ? "]" : "\n  ]");
}

std::optional<GpuStatus> status_named(const std::string& name) {
  const auto found = std::ranges::find(attention_order, name, name_of);
  return found == attention_order.end() ? std::nullopt : std::optional(*found);
}

Result<GpuResult> read_accelerator_line(const json& item) {
  GpuResult out;
  DAYMARK_TRY(out.serial, required_text_field(item, "serial"));
  DAYMARK_TRY(out.hall, required_text_field(item, "hall"));
  DAYMARK_TRY(out.host, required_text_field(item, "host"));
  DAYMARK_TRY(const std::string status, required_text_field(item, "standing"));
  DAYMARK_TRY(const std::string level, required_text_field(item, "level"));
  DAYMARK_TRY(const json* const device, required_field(item, "device"));
  const auto known = status_named(status);
  const bool is_level = level.size() == 2 && level[0] == 'L' && level[1] >= '0' &&
                        level[1] <= static_cast<char>('0' + level_max);
  if (!known || !is_level) return fail(errc::stocktake_before);
  out.standing = *known;
  out.level = static_cast<Level>(level[1] - '0');
  const auto* const signer =
      std::ranges::find(signer_names, required_text_field(item, "signer").value_or("none"));
  if (signer == signer_names.end()) return fail(errc::stocktake_before);
  out.signer = static_cast<Signer>(signer - signer_names.begin());
  if (device->is_string()) {
    DAYMARK_TRY(out.device, from_hex_fixed<sizeof(Digest)>(device->get<std::string>()));
  }
  return out;
}

Result<StocktakeResult> read_result(const json& all) {
  DAYMARK_TRY(const std::string format, required_text_field(all, "format"));
  DAYMARK_TRY(const json* const items, required_field(all, "accelerators"));
  if (format != result_format || !items->is_array()) return fail(errc::stocktake_before);
  StocktakeResult out;
  for (const json& item : *items) {
    DAYMARK_TRY(GpuResult one, read_accelerator_line(item));
    out.accelerators.push_back(std::move(one));
  }
  if (all.contains("image_audit")) {
    DAYMARK_TRY(ImageAudit audit, read_known_firmware(all.at("image_audit")));
    out.image = std::make_shared<const ImageAudit>(std::move(audit));
  }
  for (const json& item : all.value("challenges", json::array())) {
    if (const auto from = time_field(item, "from")) out.challenges.emplace_back().from = *from;
  }
  return out;
}

}  // namespace

std::string to_json(const StocktakeResult& result, Language language) {
  ordered_json counts;
  for (const GpuStatus status : attention_order)
    counts[std::string(name_of(status))] = count_of(result, status);
  ordered_json challenges = ordered_json::array();
  for (const ChallengeSummary& one : result.challenges)
    challenges.push_back(challenge_json(one));
  ordered_json head{{"format", result_format},
                    {"complete", is_complete(result)},
                    {"rehearsal", result.rehearsal},
                    {"title", result.title},
                    {"challenges", std::move(challenges)},
                    {"as_of", to_rfc3339(result.as_of)},
                    {"expected", result.expected},
                    {"known_tpms", result.known_tpms},
                    {"summary", summary_of(result, language)},
                    {"basis", to_json(basis_of(result))},
                    {"place_basis", to_json(place_basis_of(result))},
                    {"model_basis", to_json(total_basis(result, model_basis_of))},
                    {"time_basis", to_json(total_basis(result, time_basis_of))},
                    {"passes", passes(result)},
                    {"counts", std::move(counts)},
                    {"limits", limits_of(result, language)}};
  for (const std::string& mapping : result.mappings) {
    if (const auto parsed = parse_json(mapping)) head["mappings"].push_back(ordered_json(*parsed));
  }
  for (const auto& one : result.cloud_answers)
    head["cloud_answers"].push_back(cloud_json(*one, language));
  if (result.image) add_image_json(result, language, head);
  std::string out = print_json(head, 2);
  out.resize(out.rfind('\n'));  // Remove the closing brace.
  const auto print_accelerator = [&](const auto& one) { return accelerator_json(one, language); };
  const auto print_host = [&](const auto& one) { return host_json(one, language); };
  return out + ",\n  \"accelerators\": " + lines_of(result.accelerators, print_accelerator) +
         ",\n  \"hosts\": " + lines_of(result.hosts, print_host) +
         ",\n  \"compute\": " + lines_of(result.compute, compute_json) + "\n}\n";
}

Result<StocktakeResult> parse_judgement(std::string_view text) {
  const auto all = parse_json(text);
  const Result<StocktakeResult> out =
      all && all->is_object() ? read_result(*all) : fail(errc::stocktake_before);
  return out ? out : fail(errc::stocktake_before);
}

}  // namespace daymark::stocktake
