#include "pod/site.h"

#include <array>

#include "pod/setting.h"
#include <unistd.h>

namespace daymark::cli {

std::string machine_name() {
  std::array<char, 256> out{};
  return ::gethostname(out.data(), out.size() - 1) == 0 ? out.data() : "host";
}

SiteCount::SiteCount(std::optional<cluster::QuotaClient> pods, HostChips chips, Clock& clock)
    : pods_(std::move(pods)),
      chips_(std::move(chips)),
      judge_(machine_name() + "#gate", pods_ ? &*pods_ : nullptr, chips_.list(), clock,
             home_outage(clock)) {}

Outcome<std::unique_ptr<SiteCount>> SiteCount::open(Clock& clock) {
  DAYMARK_TRY(std::optional<cluster::QuotaClient> pods, gate_pods());
  HostChips chips;
  if (pods) {
    DAYMARK_TRY(chips, HostChips::open());
  }
  return std::unique_ptr<SiteCount>(new SiteCount(std::move(pods), std::move(chips), clock));
}

SiteCount::Count SiteCount::count() {
  if (!pods_) return {};
  return [this](const std::string& job, const cluster::HostRanks& ranks) {
    return judge_.take(job, ranks);
  };
}

void SiteCount::repeat() {
  if (pods_) judge_.repeat();
}

}  // namespace daymark::cli
