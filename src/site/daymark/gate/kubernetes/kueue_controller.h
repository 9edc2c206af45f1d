// The controller that decides Kueue admission checks (`daymark gate kueue`).
#pragma once

#include <set>
#include <stop_token>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "daymark/base/time.h"
#include "daymark/gate/kubernetes/api_client.h"
#include "daymark/gate/kubernetes/kueue.h"

namespace daymark::kubernetes {

struct KueueOptions {
  std::string check = "daymark";  ///< The name of the AdmissionCheck.
  AcceleratorNames names = AcceleratorNames();
  std::vector<std::string> exempt = {};  ///< namespaces whose workloads are ready at once
  gate::JobCheck ask;
  Language language = Language::english;
  bool observe = false;  ///< Mark every workload as ready, and only report what would be refused.
  std::uint32_t gpus_per_node = default_gpus_per_node;  ///< See WebhookSettings.
};

/// Lists the cluster's workloads once and then watches them, resuming each watch where the last one
/// ended. Several controllers can run at once, because each sees the decisions of the others. Not
/// thread-safe.
class KueueController {
 public:
  KueueController(KueueOptions options, ApiClient cluster, Clock& clock);

  /// Keeps the AdmissionCheck active, decides the waiting workloads, and then watches for a minute,
  /// or for ten seconds if a workload could not be decided. It lists the workloads again only if
  /// our resourceVersion has expired (410 Gone). The next pass can continue after any error.
  /// Errors: those of the API calls, errc::admission_api, errc::admission_kueue,
  /// errc::admission_check, errc::json_malformed.
  [[nodiscard]] Outcome<void> pass();

 private:
  [[nodiscard]] Outcome<void> find_version();
  [[nodiscard]] Outcome<void> keep_active();
  [[nodiscard]] Outcome<void> list();
  [[nodiscard]] Outcome<void> retry_undecided();
  [[nodiscard]] Outcome<void> watch();
  [[nodiscard]] Outcome<void> handle_event(std::string_view line);
  [[nodiscard]] Outcome<void> decide(const nlohmann::json& object);
  [[nodiscard]] Outcome<void> write_verdict(const WaitingWorkload& workload,
                                            const CheckVerdict& verdict);
  [[nodiscard]] std::string path_of(std::string_view rest) const;

  KueueOptions options_;
  ApiClient cluster_;
  Clock& clock_;
  std::string api_;                  ///< Such as "v1beta2", or empty until it is discovered.
  std::string resume_version_;       ///< Where the watch resumes. If empty, we must list first.
  std::set<std::string> undecided_;  ///< The API paths of workloads that are still pending.
};

/// Runs passes until `stop` is requested. A repeated error is logged once, and retries back off to
/// 30 seconds.
void run_kueue(KueueController& controller, const std::stop_token& stop);

}  // namespace daymark::kubernetes
