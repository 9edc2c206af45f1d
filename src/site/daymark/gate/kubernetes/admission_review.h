// Decides whether Kubernetes may admit a pod or another object that requests GPUs. The API server
// sends an AdmissionReview before it stores the object, and webhook.h passes it to answer_review.
//
// The format is admission.k8s.io/v1 (k8s.io/api/admission/v1/types.go, Kubernetes 1.34).
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/gate/job_request.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// The settings and checks that decide a review. Thread-safe if the functions are.
struct ReviewRules {
  AcceleratorNames names = AcceleratorNames();
  std::vector<std::string> exempt = {};  ///< namespaces, besides kube-system
  /// Required. Fails if the job must be refused. errc::admission_no_limits only adds a warning.
  gate::JobCheck ask;
  /// Optional. Fails if GPUs in observe-only mode would refuse the job, which adds a warning.
  gate::JobCheck foresee = {};
  /// Fetches the object at an API path: a pod's gang, its claims, or the object that is being
  /// scaled. If this is empty or fails, only what the request itself shows is counted.
  std::function<Outcome<std::string>(const std::string& path)> fetch = {};
  Language language = Language::english;
  bool observe = false;  ///< Admit everything, and turn each refusal into a warning.
  std::uint32_t gpus_per_node = default_gpus_per_node;  ///< See WebhookSettings.
  /// Optional. Fails while `ask` can't decide, which makes the webhook not ready.
  std::function<Outcome<void>()> ready = {};
};

struct ReviewResponse {
  std::string json;
  bool allowed = true;
  std::string note = {};  ///< A line to log for a refusal or warning. Empty for a dry run.
};

/// An object that requests GPUs is checked with `rules.ask` when it is created, enlarged, scaled up
/// or resumed, and a member of a gang is checked with the size of the gang. Everything else is
/// allowed: deletions, suspended objects, exempt namespaces, and updates that request no more than
/// before. Errors, whose subject locates the problem: errc::json_malformed, errc::admission_review,
/// errc::admission_field, errc::admission_quantity.
[[nodiscard]] Outcome<ReviewResponse> answer_review(std::string_view body,
                                                    const ReviewRules& rules);

}  // namespace daymark::kubernetes
