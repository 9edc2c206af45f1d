// The client of the RIPE Atlas API, version 2.
#include <algorithm>
#include <set>

#include <fmt/ranges.h>

#include "daymark/base/json.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/probes/results.h"
#include "daymark/probes/address.h"
#include "daymark/probes/api_client.h"
#include "daymark/probes/probe_choice.h"

namespace daymark::probes {

namespace {

using nlohmann::json;

class Atlas final : public ProbeNetwork {
 public:
  explicit Atlas(NetworkAccess access) : api_(std::move(access), "Key") {}

  Outcome<json> plan(const MeasurementPlan& plan, Random& /*random*/) override {
    DAYMARK_TRY(const std::vector<std::uint64_t> ids, choose(plan));
    // A retry would send the same challenge again, when the host already knows it.
    const json definition{{"type", "dns"},
                          {"af", plan.responder.ipv6 ? 6 : 4},
                          {"description", "Daymark location challenge"},
                          {"target", ip_address_of(plan.responder)},
                          {"protocol", "UDP"},
                          {"query_class", "IN"},
                          {"query_type", "TXT"},
                          {"query_argument", fmt::format("$r{}", dns_suffix)},
                          {"use_macros", true},
                          {"use_probe_resolver", false},
                          {"include_qbuf", true},
                          {"include_abuf", true},
                          {"retry", 0}};
    const json source{{"type", "probes"},
                      {"value", fmt::to_string(fmt::join(ids, ","))},
                      {"requested", ids.size()}};
    json out{{"definitions", json::array({definition})},
             {"probes", json::array({source})},
             {"is_oneoff", true}};
    if (plan.responder.port != 53) out["definitions"][0]["port"] = plan.responder.port;
    return out;
  }

  Outcome<std::vector<std::string>> submit(const json& request) override {
    DAYMARK_TRY(const JsonDocument answer, api_.post("/measurements/", request));
    DAYMARK_TRY(const JsonNode list, answer.root().at("measurements"));
    DAYMARK_TRY(const std::vector<JsonNode> items, list.items(1, 1));
    DAYMARK_TRY(const std::uint64_t id, items.front().number<std::uint64_t>());
    return std::vector{std::to_string(id)};
  }

  Outcome<json> fetch(const std::vector<std::string>& ids, Millis patience) override {
    json out = json::array();
    std::set<std::uint64_t> probes;
    for (const std::string& id : ids) {
      DAYMARK_CHECK(check_measurement_id(id));
      DAYMARK_TRY(const Progress progress, wait_for(id, patience));
      out.push_back(progress.measurement.root().value());
      DAYMARK_TRY(const std::vector<JsonNode> results, progress.results.root().items());
      for (const JsonNode& result : results) {
        DAYMARK_TRY(const JsonNode probe, result.at("prb_id"));
        DAYMARK_TRY(const std::uint64_t probe_id, probe.number<std::uint64_t>());
        probes.insert(probe_id);
        out.push_back(result.value());
      }
    }
    DAYMARK_CHECK(add_probes({probes.begin(), probes.end()}, out));
    return out;
  }

 private:
  using TakeProbe = std::function<Outcome<void>(const JsonNode&)>;

  struct Progress {
    JsonDocument measurement;
    JsonDocument results;
  };

  /// Follows `next` only within the API, because each request carries the key.
  [[nodiscard]] Outcome<void> each_probe(const std::string& filter, const TakeProbe& take) const {
    constexpr int pages_max = 1000;
    std::string path = "/probes/?page_size=500&" + filter;
    for (int page = 0; page < pages_max; ++page) {
      DAYMARK_TRY(const JsonDocument answer, api_.get(path));
      DAYMARK_TRY(const JsonNode results, answer.root().at("results"));
      DAYMARK_TRY(const std::vector<JsonNode> probes, results.items());
      for (const JsonNode& probe : probes)
        DAYMARK_CHECK(take(probe));
      DAYMARK_TRY(const JsonNode next, answer.root().at("next"));
      if (next.is_null()) return {};
      DAYMARK_TRY(const std::string url, next.text());
      if (!url.starts_with(api_.url() + "/")) return next.invalid("leads to another server");
      path = url.substr(api_.url().size());
    }
    return refuse(errc::probe_service, api_.url(), "Its list of probes does not end");
  }

  /// Widens the search until there are enough connected probes to choose from.
  [[nodiscard]] Outcome<std::vector<std::uint64_t>> choose(const MeasurementPlan& plan) const {
    std::vector<std::uint64_t> ids;
    std::vector<Probe> candidates;
    const TakeProbe take = [&](const JsonNode& node) -> Outcome<void> {
      DAYMARK_TRY(const Probe probe, read_atlas_probe(node));
      if (!probe.place) return {};
      ids.push_back(node.value().at("id"));
      candidates.push_back(probe);
      return {};
    };
    for (const int km : {300, 1000, 3000, 20'000}) {
      ids.clear();
      candidates.clear();
      DAYMARK_CHECK(each_probe(fmt::format("status=1&tags=system-ipv{}-works&radius={}:{}",
                                           plan.responder.ipv6 ? 6 : 4, to_text(plan.around), km),
                               take));
      if (ids.size() >= 2 * plan.probes) break;
    }
    if (ids.empty()) return refuse(errc::probe_service, api_.url(), "It lists no connected probe");
    std::vector<std::uint64_t> out;
    for (const std::size_t i : choose_probes(candidates, plan.around, plan.probes))
      out.push_back(ids[i]);
    return out;
  }

  /// Atlas marks a one-off measurement as stopped only minutes after its results, so this also
  /// ends when every scheduled probe has reported.
  [[nodiscard]] Outcome<Progress> wait_for(const std::string& id, Millis patience) const {
    constexpr int first_final_status = 4;  // Stopped. All later ones are final too.
    Millis pause = seconds(1);
    for (Millis waited;; waited = waited + pause, pause = std::min(pause + pause, seconds(10))) {
      DAYMARK_TRY(const JsonDocument measurement, api_.get("/measurements/" + id + "/"));
      DAYMARK_TRY(const JsonDocument results, api_.get("/measurements/" + id + "/results/"));
      DAYMARK_TRY(const JsonNode status, measurement.root().at("status"));
      DAYMARK_TRY(const JsonNode status_id, status.at("id"));
      DAYMARK_TRY(const std::uint32_t number, status_id.number());
      const std::size_t reported = results.root().value().size();
      const auto scheduled = measurement.root().find("probes_scheduled");
      const std::size_t expected = scheduled ? scheduled->number().value_or(0) : 0;
      if (expected > 0 && reported >= expected) return Progress{measurement, results};
      if (number >= first_final_status || waited >= patience) {
        api_.log(
            fmt::format("measurement {} has {} results from {} scheduled probes; its status is {}",
                        id, reported, expected, sanitise(print_json(status.value()))));
        return Progress{measurement, results};
      }
      DAYMARK_CHECK(api_.pause(pause));
    }
  }

  [[nodiscard]] Outcome<void> add_probes(const std::vector<std::uint64_t>& ids, json& out) const {
    constexpr std::size_t ids_per_url = 100;
    const TakeProbe take = [&](const JsonNode& probe) -> Outcome<void> {
      out.push_back(probe.value());
      return {};
    };
    for (std::size_t at = 0; at < ids.size(); at += ids_per_url) {
      const auto part = std::span(ids).subspan(at, std::min(ids_per_url, ids.size() - at));
      DAYMARK_CHECK(each_probe(fmt::format("id__in={}", fmt::join(part, ",")), take));
    }
    return {};
  }

  ApiClient api_;
};

}  // namespace

std::unique_ptr<ProbeNetwork> make_atlas(NetworkAccess access) {
  return std::make_unique<Atlas>(std::move(access));
}

}  // namespace daymark::probes
