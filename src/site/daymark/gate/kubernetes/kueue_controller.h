// Answers Kueue's admission checks as long as it runs.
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
  std::string check = "daymark";  ///< name of the AdmissionCheck
  AcceleratorNames names = AcceleratorNames();
  std::vector<std::string> exempt = {};  ///< namespaces whose workloads are ready at once
  gate::JobCheck ask;
  Language language = Language::english;
};

/// Follows the cluster's workloads: one list, then a watch that goes on where the last one ended.
/// Several may run at once; what one decided the others find decided. One thread at a time.
class KueueController {
 public:
  KueueController(KueueOptions options, ApiClient cluster, Clock& clock);

  /// Keeps the AdmissionCheck active, decides what waits, and watches for a minute, or for ten
  /// seconds where a workload could not be decided. Lists again only where the server no longer
  /// knows the place (410 Gone). Errors, after which the next pass goes on: those of the calls,
  /// errc::admission_api, errc::admission_kueue, errc::admission_check, errc::json_malformed.
  [[nodiscard]] Outcome<void> pass();

 private:
  [[nodiscard]] Outcome<void> find_version();
  [[nodiscard]] Outcome<void> keep_active();
  [[nodiscard]] Outcome<void> list();
  [[nodiscard]] Outcome<void> look_again();
  [[nodiscard]] Outcome<void> watch();
  [[nodiscard]] Outcome<void> hear(std::string_view line);
  [[nodiscard]] Outcome<void> decide(const nlohmann::json& object);
  [[nodiscard]] Outcome<void> tell(const WaitingWorkload& workload, const CheckVerdict& verdict);
  [[nodiscard]] std::string path_of(std::string_view rest) const;

  KueueOptions options_;
  ApiClient cluster_;
  Clock& clock_;
  std::string api_;                  ///< "v1beta2"; empty: not known yet
  std::string place_;                ///< resourceVersion to watch from; empty: list first
  std::set<std::string> undecided_;  ///< paths of workloads
};

/// Passes until it is stopped; after trouble, which is logged once, it waits longer each time, up
/// to half a minute.
void run_kueue(KueueController& controller, const std::stop_token& stop);

}  // namespace daymark::kubernetes
