// A GPU driver that reads from a metrics exporter (usage/exporter/exporter_page.h), for hosts that
// already run one.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "daymark/base/time.h"
#include "daymark/device/driver.h"

namespace daymark::node {

/// Fetches the exporter's metrics page. Errors: those of the HTTP client.
using FetchPage = std::function<Outcome<std::string>()>;

/// `url` has the form http[s]://HOST:PORT/metrics.
[[nodiscard]] FetchPage fetch_page_of(const std::string& url);

/// The driver queries the exporter at most twice a second, and its values are only as fresh as the
/// exporter's own sampling. If a fetch fails, all GPUs count as lost. The driver is thread-safe,
/// and `clock` must outlive it. Errors: those of `fetch` and usage::parse_exporter_page,
/// errc::device_absent if the page lists no GPUs.
[[nodiscard]] Outcome<std::unique_ptr<device::Driver>> open_exporter(FetchPage fetch, Clock& clock);

}  // namespace daymark::node
