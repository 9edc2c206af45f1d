#include "daymark/audit/serving/report.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/audit/serving/errors.h"
#include "daymark/base/json.h"

namespace daymark::serving {

namespace {

using Json = nlohmann::ordered_json;

Json finding_json(Errc what, const std::string& detail, Language language) {
  return {{"name", entry_of(what).name},
          {"text", sentence(what, language)},
          {"detail", text_or_null(detail)}};
}

Json known_json(const audit::VulnerabilityFinding& known) {
  Json out = Json::array();
  for (const audit::Vulnerability& one : known.matches) {
    out.push_back({{"ids", one.ids},
                   {"before", one.before},
                   {"published", one.published},
                   {"what", text_or_null(one.what)},
                   {"source", one.source}});
  }
  return out;
}

Json models_json(const std::vector<ListedModel>& models) {
  Json out = Json::array();
  for (const ListedModel& one : models) {
    out.push_back({{"name", one.name},
                   {"version", text_or_null(one.version)},
                   {"state", text_or_null(one.state)},
                   {"backend", text_or_null(one.backend)}});
  }
  return out;
}

Json report_json(const ServerReport& report, Language language) {
  Json findings = Json::array();
  for (const ServingFinding& one : report.findings) {
    Json finding = finding_json(one.what, one.detail, language);
    finding["open"] = one.is_open;
    findings.push_back(std::move(finding));
  }
  Json out{{"server", name_of(report.kind)},
           {"url", text_or_null(report.url)},
           {"process", text_or_null(report.process)},
           {"version", text_or_null(report.version)},
           {"version_compared", report.known.branch_listed},
           {"vulnerabilities", known_json(report.known)},
           {"models", models_json(report.models)},
           {"findings", std::move(findings)},
           {"problem", nullptr}};
  if (report.problem) {
    const Failure& why = *report.problem;
    out["problem"] = finding_json(why.error.code, why.detail, language);
  }
  return out;
}

std::string model_line(const ListedModel& model) {
  std::string out = "  model    " + model.name;
  for (const std::string* const word : {&model.version, &model.state, &model.backend}) {
    if (!word->empty()) out.append(", ").append(*word);
  }
  return out + "\n";
}

std::string known_lines(const audit::VulnerabilityFinding& known) {
  std::string out;
  for (const audit::Vulnerability& one : known.matches) {
    out += fmt::format("  known    {}, before {}: {} {}\n", fmt::join(one.ids, " "), one.before,
                       one.what, one.source);
  }
  return out;
}

std::string report_text(const ServerReport& report, Language language) {
  const std::string place =
      report.url.empty() ? fmt::format("process {}", report.process) : report.url;
  std::string out =
      fmt::format("{} {} at {}\n", name_of(report.kind),
                  report.version.empty() ? "of unknown version" : report.version, place);
  if (report.problem) out += fmt::format("  problem  {}\n", describe(*report.problem, language));
  for (const ListedModel& one : report.models)
    out += model_line(one);
  for (const ServingFinding& one : report.findings) {
    out += fmt::format("  {}  {}{}{}\n", one.is_open ? "open   " : "note   ",
                       sentence(one.what, language), one.detail.empty() ? "" : " ", one.detail);
  }
  return out + known_lines(report.known);
}

}  // namespace

std::string_view name_of(ServerKind kind) {
  return kind == ServerKind::triton ? "triton" : "vllm";
}

bool ServerReport::is_open() const {
  return std::ranges::any_of(findings, &ServingFinding::is_open);
}

void check_version(const audit::VulnerabilityList& list, ServerReport& report) {
  report.known = audit::find_vulnerabilities(list, name_of(report.kind), report.version);
  if (!report.known.matches.empty()) report.add(errc::serving_vulnerable, true);
  if (report.known.branch_listed) return;
  if (!report.problem) {
    report.problem = Failure(errc::serving_not_compared, report.version);
  } else if (!report.version.empty()) {
    report.add(errc::serving_not_compared, false);
  }
}

std::string to_json(std::span<const ServerReport> reports, const std::string& as_of,
                    Language language) {
  Json servers = Json::array();
  for (const ServerReport& one : reports)
    servers.push_back(report_json(one, language));
  const Json out{{"open", std::ranges::any_of(reports, &ServerReport::is_open)},
                 {"list_as_of", as_of},
                 {"servers", std::move(servers)}};
  return print_json(out, 2);
}

std::string to_text(std::span<const ServerReport> reports, const std::string& as_of,
                    Language language) {
  std::string out = fmt::format(
      "Known vulnerabilities are from the list dated {}. A version that is not listed is not "
      "necessarily safe.\n",
      as_of);
  for (const ServerReport& one : reports)
    out += report_text(one, language);
  if (reports.empty())
    out += "No Triton or vLLM server was found. Use --triton or --vllm to specify one.\n";
  out.pop_back();
  return out;
}

}  // namespace daymark::serving
