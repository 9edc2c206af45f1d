#include "gpu/fleet_gpu.h"

#include <algorithm>

#include "status/phrases.h"
#include "status/text.h"

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/node/health/diagnosis.h"

namespace daymark::cli {

namespace {

nlohmann::json record_part(const nlohmann::json& object, const char* name) {
  return object.is_object() ? object.value(name, nlohmann::json()) : nlohmann::json();
}

std::string record_text(const nlohmann::json& object, const char* name) {
  return sanitise(required_text_field(object, name).value_or(""));
}

UnixMillis record_time(const nlohmann::json& object, const char* name) {
  return from_rfc3339(record_text(object, name)).value_or(UnixMillis{});
}

/// The orders for this GPU that are announced, and its suspensions that have not ended.
nlohmann::ordered_json current_orders(const nlohmann::json& record, UnixMillis now) {
  nlohmann::ordered_json out = nlohmann::ordered_json::array();
  const bool has_suspension = record_part(record, "suspension").is_object();
  // A later suspension replaces an earlier one.
  UnixMillis latest;
  for (const nlohmann::json& order : record_part(record, "orders")) {
    if (record_text(order, "kind") == "suspend" && record_time(order, "until") != UnixMillis{})
      latest = std::max(latest, record_time(order, "issued"));
  }
  for (const nlohmann::json& order : record_part(record, "orders")) {
    const bool is_current = record_text(order, "kind") == "suspend"
                                ? has_suspension && record_time(order, "until") > now &&
                                      record_time(order, "issued") == latest
                                : record_time(order, "binds_at") > now;
    if (is_current) out.push_back(nlohmann::ordered_json(order));
  }
  return out;
}

std::string attested_lines(const nlohmann::json& attestation, Language language) {
  if (!attestation.is_object()) return {};
  const std::string time = record_text(attestation, "latest");
  std::string out = time.empty() ? "" : status_phrase::reported_line.format(language, time);
  const auto table = error_table();
  const auto reason =
      std::ranges::find(table, record_text(attestation, "reason"), &ErrorEntry::name);
  if (reason == table.end()) return out;
  return out + status_phrase::reason_line.format(language, sentence(reason->code, language));
}

/// A logged denial, which may not be in a batch yet, or else the newest leaf if that is a denial.
nlohmann::json denial_of(const nlohmann::json& record) {
  nlohmann::json logged = record_part(record, "denial_terms");
  if (logged.is_object()) return logged;
  const nlohmann::json leaf = record_part(record, "leaf");
  return record_text(leaf, "kind") == "denial" ? leaf : nlohmann::json();
}

std::string licence_lines(const nlohmann::json& leaf, const nlohmann::json& denial, UnixMillis now,
                          Language language) {
  std::string out;
  if (record_text(leaf, "kind") == "licence")
    out = status_phrase::licence_line.format(language, record_text(leaf, "not_after"));
  if (!denial.is_object()) return out;
  return out + status_phrase::denial_line.format(
                   language, health::denial_text(record_text(denial, "reason"),
                                                 record_time(denial, "appeal_until"), now));
}

}  // namespace

GpuView fleet_gpu_view(const nlohmann::json& record, UnixMillis now, Language language) {
  const nlohmann::json attestation = record_part(record, "attestation");
  // The last leaf of a released GPU is a denial, although the GPU needs no licence.
  const bool is_released = record_part(record, "released") == true;
  const nlohmann::json leaf = is_released ? nlohmann::json() : record_part(record, "leaf");
  const nlohmann::json suspension = record_part(record, "suspension");
  const std::string id = record_text(record, "chip");
  std::string state = record_text(attestation, "state");
  const bool is_outdated = is_released && state != "released";
  if (is_outdated) state = "released";
  if (state.empty()) state = "no report";
  const nlohmann::json denial = is_released ? nlohmann::json() : denial_of(record);
  const Restrictions restrictions{state, record_text(suspension, "until"), denial.is_object(), id,
                                  record_text(attestation, "reason")};

  GpuView out;
  out.document = {{"chip", id},
                  {"host", record_part(record, "host")},
                  {"name", record_part(record, "name")},
                  {"serial", record_part(record, "serial")},
                  {"state", state},
                  {"reason", record_part(attestation, "reason")},
                  {"reported_at", record_part(attestation, "latest")},
                  {"licence", record_text(leaf, "kind") == "licence" ? leaf : nlohmann::json()},
                  {"denial", record_text(denial, "reason")},
                  {"appeal_until", record_part(denial, "appeal_until")},
                  {"suspension", suspension},
                  {"orders", current_orders(record, now)},
                  {"lifted_by", remedies_of(restrictions, Language::english)}};
  out.text = status_phrase::gpu_line.format(language, id, state_label(state, language));
  if (const std::string host = record_text(record, "host"); !host.empty())
    out.text += status_phrase::location_line.format(language, host, record_text(record, "name"));
  if (!is_outdated) out.text += attested_lines(attestation, language);
  out.text += licence_lines(leaf, denial, now, language);
  if (suspension.is_object()) {
    out.text += status_phrase::suspension_line.format(language, record_text(suspension, "from"),
                                                      restrictions.suspended_until);
  }
  if (const std::string latest = record_text(suspension, "latest_end"); !latest.empty())
    out.text += status_phrase::latest_end_line.format(language, latest);
  for (const nlohmann::ordered_json& order : out.document["orders"])
    out.text += signers_line(order, language);
  out.text += remedy_lines(restrictions, language);
  return out;
}

}  // namespace daymark::cli
