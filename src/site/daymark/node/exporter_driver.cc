#include "daymark/node/exporter_driver.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/mutex.h"
#include "daymark/device/errors.h"
#include "daymark/net/http/http_client.h"
#include "daymark/usage/exporter/exporter_page.h"

namespace daymark::node {

namespace {

constexpr std::string_view exporter_name = "exporter";
constexpr Millis shortest_life{500};  ///< How long a page is cached.

class ExporterDriver final : public device::Driver {
 public:
  ExporterDriver(FetchPage fetch, Clock& clock)
      : fetch_(std::move(fetch)), clock_(clock), start_(clock.tick()), asked_(start_) {}

  /// GPUs keep the index that they have on the first page.
  [[nodiscard]] Outcome<void> begin() {
    const MutexLock guard(mutex_);
    DAYMARK_CHECK(fetch());
    for (const usage::ExporterChip& chip : page_)
      names_.push_back(name_of(chip));
    if (names_.empty()) return refuse(errc::device_absent, std::string(exporter_name));
    return {};
  }

  [[nodiscard]] std::string_view name() const override { return exporter_name; }

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(names_.size()); }

  [[nodiscard]] Outcome<device::Identity> identify(unsigned chip) override {
    const MutexLock guard(mutex_);
    DAYMARK_TRY(const usage::ExporterChip* const found, find(chip));
    device::Identity out;
    out.vendor = exporter_name;
    out.model = found->model;
    out.uuid = found->uuid;
    out.pci = found->pci;
    // The exporter reports no serial number. Its own name for the GPU is the last resort.
    if (out.uuid.empty() && out.pci.empty()) out.serial = names_[chip];
    return out;
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    const MutexLock guard(mutex_);
    // A failure is cached too, so that a slow exporter costs one timeout for all GPUs.
    if (clock_.tick() - asked_ >= shortest_life) {
      latest_ = fetch();
      asked_ = clock_.tick();
    }
    DAYMARK_CHECK(latest_);
    DAYMARK_TRY(const usage::ExporterChip* const found, find(chip));
    usage::Sample out = found->sample;
    out.gpu = chip;
    out.at = fetched_ - start_;
    return out;
  }

 private:
  [[nodiscard]] static std::string name_of(const usage::ExporterChip& chip) {
    return chip.uuid.empty() ? fmt::format("gpu{}", chip.sample.gpu) : chip.uuid;
  }

  [[nodiscard]] Outcome<void> fetch() DAYMARK_REQUIRES(mutex_) {
    DAYMARK_TRY(const std::string text, fetch_());
    DAYMARK_TRY(page_, about(usage::parse_exporter_page(text), std::string(exporter_name)));
    fetched_ = clock_.tick();
    return {};
  }

  [[nodiscard]] Outcome<const usage::ExporterChip*> find(unsigned chip) const
      DAYMARK_REQUIRES(mutex_) {
    if (chip >= chips()) return refuse(errc::device_number, std::string(exporter_name));
    const auto found = std::ranges::find(page_, names_[chip], name_of);
    if (found == page_.end()) return refuse(errc::device_lost, names_[chip]);
    return &*found;
  }

  FetchPage fetch_;
  Clock& clock_;
  TickMillis start_;
  Mutex mutex_;
  TickMillis asked_ DAYMARK_GUARDED_BY(mutex_);
  Outcome<void> latest_ DAYMARK_GUARDED_BY(mutex_);
  TickMillis fetched_ DAYMARK_GUARDED_BY(mutex_);
  std::vector<usage::ExporterChip> page_ DAYMARK_GUARDED_BY(mutex_);
  std::vector<std::string> names_;  ///< It does not change after begin().
};

}  // namespace

FetchPage fetch_page_of(const std::string& url) {
  return [url]() -> Outcome<std::string> {
    const net::HttpLimits limits{seconds(2), seconds(3), usage::exporter_page_max};
    DAYMARK_TRY(net::HttpResponse answer, net::http_get(url, limits));
    return net::body_of(std::move(answer), url);
  };
}

Outcome<std::unique_ptr<device::Driver>> open_exporter(FetchPage fetch, Clock& clock) {
  auto out = std::make_unique<ExporterDriver>(std::move(fetch), clock);
  DAYMARK_CHECK(out->begin());
  return out;
}

}  // namespace daymark::node
