// Lets restrictions.py ask the reference model. It reads one JSON request per line, and answers
// each with one line:
//
//   {"gpu": ID, "rules": {…}, "events": […], "from": MS, "now": MS, "to": MS}
//   {"allowance_left": at now, "steps": […]}
//
// The events are appended to those of earlier requests for the same GPU.
#include <iostream>
#include <map>
#include <stdexcept>
#include <string>

#include <nlohmann/json.hpp>

#include "daymark/entitlement/model.h"

namespace daymark::entitlement {
namespace {

using Json = nlohmann::json;
using Numbers = std::set<std::uint64_t>;

Rules rules_of(const Json& json) {
  Rules rules;
  rules.edition = json.at("edition");
  rules.bounds.notice = {json.at("notice")};
  rules.bounds.grace = {json.at("grace")};
  rules.bounds.suspension_longest = {json.at("suspension_longest")};
  rules.bounds.suspension_budget = {json.at("suspension_budget")};
  rules.bounds.appeal = {json.at("appeal")};
  rules.silence = {json.at("on_silence").get<order::OnSilence>(),
                   {json.at("lapsed_longest")},
                   {json.at("sunset")}};
  return rules;
}

decltype(Event::what) content_of(const Json& json) {
  const std::string kind = json.at("kind");
  const std::uint64_t id = json.value("id", 0U);
  const Scope scope = json.value("is_for_fleet", false) ? Scope::fleet : Scope::gpu;
  const UnixMillis until{json.value("until", std::int64_t{0})};
  const TeraOps teraops{json.value("teraops", std::uint64_t{0})};
  if (kind == "licence") {
    return Licence{{json.at("not_before")}, until, teraops, {json.at("terms")}};
  }
  if (kind == "denial") return Denial{id};
  if (kind == "finding") return Finding{id};
  if (kind == "restoration") return Restoration{};
  if (kind == "suspend") return Suspension{id, scope, until};
  if (kind == "resume") return Resume{scope};
  if (kind == "appeal") return Appeal{id};
  if (kind == "confirm") return Confirmation{id};
  if (kind == "policy") return Policy{id, json.at("programs").get<Numbers>(), 0, until};
  if (kind == "amend") return Amendment{rules_of(json.at("rules")), json.at("ends").get<Numbers>()};
  if (kind == "release") return Release{};
  if (kind == "work") return Work{teraops};
  if (kind != "circumstances") throw std::invalid_argument("unknown event: " + kind);
  return Circumstances{json.at("is_on"), json.at("knows_time"),
                       json.at("not_inside").get<Numbers>()};
}

Json json_of(const Step& step) {
  const Entitlement& now = step.entitlement;
  return {{"from", step.from.value},
          {"state", name_of(now.state)},
          {"cause", name_of(now.cause)},
          {"may_work", now.may_work()},
          {"cluster", now.terms[Term::cluster]},
          {"job_classes", now.terms[Term::job_classes]},
          {"list", now.terms[Term::programs]},
          {"geofence", now.terms[Term::geofence]},
          {"added_lists", now.added_lists},
          {"policy_programs", now.policy_programs ? Json(*now.policy_programs) : Json()}};
}

Json answer(const Json& request, History& history) {
  history.rules = rules_of(request.at("rules"));
  history.peak_per_second = {request.at("peak_per_second")};
  for (const Json& event : request.at("events")) {
    const auto time = [&](const char* name) {
      return UnixMillis{event.value(name, std::int64_t{0})};
    };
    history.events.push_back(
        {content_of(event), time("received"), time("logged"), time("issued"), time("not_before")});
  }
  Json steps = Json::array();
  for (const Step& step : entitlement_steps(history, {request.at("from")}, {request.at("to")})) {
    steps.push_back(json_of(step));
  }
  return {{"allowance_left", entitlement_at(history, {request.at("now")}).allowance_left},
          {"steps", steps}};
}

}  // namespace
}  // namespace daymark::entitlement

int main() try {
  std::map<std::string, daymark::entitlement::History> histories;
  for (std::string line; std::getline(std::cin, line);) {
    const auto request = nlohmann::json::parse(line);
    std::cout << daymark::entitlement::answer(request, histories[request.at("gpu")]) << '\n'
              << std::flush;
  }
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
