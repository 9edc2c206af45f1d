#include "daymark/authority/protocol/problem_report.h"

#include <algorithm>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark::authority {

namespace {

constexpr std::size_t problems_max = 64;
constexpr std::size_t problem_text_max = 2048;

Outcome<std::string> problem_text(const JsonNode& problem, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, problem.at(name));
  DAYMARK_TRY(const std::string text, field.text());
  return sanitise(utf8_prefix(text, problem_text_max));
}

Outcome<bool> report_flag(const JsonNode& report, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, report.at(name));
  return field.boolean();
}

constexpr std::array report_times{std::pair{"last_backup", &ProblemReport::last_backup},
                                  std::pair{"charter_end", &ProblemReport::charter_end},
                                  std::pair{"certificate_end", &ProblemReport::certificate_end},
                                  std::pair{"licences_start", &ProblemReport::licences_start},
                                  std::pair{"licences_end", &ProblemReport::licences_end}};

Outcome<std::optional<UnixMillis>> report_time(const JsonNode& object, const char* name) {
  const std::optional<JsonNode> field = object.find(name);
  if (!field || field->is_null()) return std::nullopt;
  DAYMARK_TRY(const std::string time, field->text());
  return about(from_rfc3339(time), name);
}

Outcome<std::vector<SilentHost>> silent_hosts_in(const JsonNode& report) {
  std::vector<SilentHost> out;
  const std::optional<JsonNode> list = report.find("silent_hosts");
  if (!list) return out;
  DAYMARK_TRY(const std::vector<JsonNode> items, list->items(silent_hosts_max));
  for (const JsonNode& item : items) {
    DAYMARK_TRY(std::string host, problem_text(item, "host"));
    DAYMARK_TRY(const std::optional<UnixMillis> since, report_time(item, "since"));
    out.push_back({std::move(host), since.value_or(UnixMillis{})});
  }
  return out;
}

}  // namespace

std::string print_problems(const ProblemReport& report) {
  nlohmann::ordered_json out{{"problems", nlohmann::ordered_json::array()},
                             {"peers_checked", report.peers_checked},
                             {"issues_licences", report.issues_licences},
                             {"tracks_backups", report.tracks_backups},
                             {"silent_hosts", nlohmann::ordered_json::array()}};
  for (const Problem& problem : report.problems) {
    out["problems"].push_back(
        {{"code", problem.code}, {"message", sanitise(problem.message)}, {"fix", problem.fix}});
  }
  for (const auto& [name, member] : report_times) {
    out[name] = nullptr;
    if (const auto& time = report.*member) out[name] = to_rfc3339(*time);
  }
  for (const SilentHost& one : report.silent_hosts)
    out["silent_hosts"].push_back({{"host", sanitise(one.host)}, {"since", to_rfc3339(one.since)}});
  return print_json(out);
}

Outcome<ProblemReport> parse_problems(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"/problems"}));
  const JsonNode root = document.root();
  ProblemReport out;
  DAYMARK_TRY(const JsonNode list, root.at("problems"));
  DAYMARK_TRY(const std::vector<JsonNode> items, list.items(problems_max));
  for (const JsonNode& item : items) {
    Problem problem;
    DAYMARK_TRY(problem.code, problem_text(item, "code"));
    DAYMARK_TRY(problem.message, problem_text(item, "message"));
    DAYMARK_TRY(problem.fix, problem_text(item, "fix"));
    out.problems.push_back(std::move(problem));
  }
  DAYMARK_TRY(out.peers_checked, report_flag(root, "peers_checked"));
  DAYMARK_TRY(out.issues_licences, report_flag(root, "issues_licences"));
  DAYMARK_TRY(out.tracks_backups, report_flag(root, "tracks_backups"));
  for (const auto& [name, member] : report_times) {
    DAYMARK_TRY(out.*member, report_time(root, name));
  }
  DAYMARK_TRY(out.silent_hosts, silent_hosts_in(root));
  return out;
}

void note_certificate(ProblemReport& report, UnixMillis end) {
  if (end.value != 0) report.certificate_end = std::min(report.certificate_end.value_or(end), end);
}

}  // namespace daymark::authority
