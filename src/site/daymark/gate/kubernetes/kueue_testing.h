// Test workloads in the form that Kueue writes.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

namespace daymark::kubernetes {

using nlohmann::json;

/// A workload that has reserved quota and is waiting for our check.
inline json workload_of(const std::string& name, int pods, int gpus) {
  const json container{{"name", "c"},
                       {"resources", {{"requests", {{"nvidia.com/gpu", std::to_string(gpus)}}}}}};
  const json set{{"name", "main"},
                 {"count", pods},
                 {"template", {{"spec", {{"containers", json::array({container})}}}}}};
  json out{{"apiVersion", "kueue.x-k8s.io/v1beta2"}, {"kind", "Workload"}};
  out["metadata"] = {
      {"name", name}, {"namespace", "default"}, {"uid", "uid-" + name}, {"resourceVersion", "7"}};
  out["spec"]["podSets"] = json::array({set});
  out["status"]["conditions"] = json::array({json{{"type", "QuotaReserved"}, {"status", "True"}}});
  out["status"]["admissionChecks"] =
      json::array({json{{"name", "daymark"}, {"state", "Pending"}, {"message", ""}}});
  return out;
}

}  // namespace daymark::kubernetes
