// What the API server of Kubernetes asks before it stores an object, and the answer.
//
// Form: AdmissionReview of admission.k8s.io/v1 (k8s.io/api/admission/v1/types.go, Kubernetes 1.34).
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/gate/job_request.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// Whose word decides. Safe from several threads if the functions are.
struct ReviewRules {
  AcceleratorNames names = AcceleratorNames();
  std::vector<std::string> exempt = {};  ///< namespaces, besides kube-system
  gate::JobCheck ask;
  gate::JobCheck foresee = {};  ///< refuses what chips would refuse that only observe; may be empty
  /// The object at a path of the API server: who scales a Deployment sends no template. Without it
  /// the pods are judged as they are made.
  std::function<Outcome<std::string>(const std::string& path)> fetch = {};
  Language language = Language::english;
};

struct ReviewResponse {
  std::string json;
  bool allowed = true;
  std::string note = {};  ///< one line about a refusal or warning that was no dry run, or empty
};

/// An object that asks for accelerators is put to `ask` when it is made, grows, is scaled up or
/// resumed. All else is allowed: deletions, exempt namespaces, updates that ask for no more. Errors
/// (subject: where): errc::json_malformed, errc::admission_review, errc::admission_quantity; those
/// of `fetch`.
[[nodiscard]] Outcome<ReviewResponse> answer_review(std::string_view body,
                                                    const ReviewRules& rules);

}  // namespace daymark::kubernetes
