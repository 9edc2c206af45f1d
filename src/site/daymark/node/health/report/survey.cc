#include <algorithm>
#include <thread>

#include <gnu/libc-version.h>
#include <sys/utsname.h>

#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/device/errors.h"
#include "daymark/node/health/report/bug_report.h"

namespace daymark::health {

namespace {

/// NVML reports tensor activity only for samples that are at least 100 ms apart.
constexpr Millis survey_sample_gap{200};

/// Calls the driver for one GPU, and records the duration and outcome of each call.
class GpuReader {
 public:
  GpuReader(device::Driver& driver, unsigned chip, SurveyedGpu& gpu, Clock& clock)
      : driver_(driver), chip_(chip), gpu_(gpu), clock_(clock) {}

  void read_description() {
    gpu_.card.identity = call("identify", &device::Driver::identify).value_or(device::Identity{});
    const auto inventory = call("inventory", &device::Driver::inventory);
    note("links", inventory && !inventory->links.empty());
    note("link_domain", inventory && inventory->domain);
    note("processes", call("processes", &device::Driver::processes).has_value());
  }

  [[nodiscard]] Readings read_values() {
    constexpr double mebibyte = 1U << 20U;
    const auto sample = call("sample", &device::Driver::sample).value_or(usage::Sample{});
    const auto state = call("condition", &device::Driver::condition).value_or(device::Condition{});
    const auto in_mib = [](std::uint64_t bytes) { return static_cast<double>(bytes) / mebibyte; };
    Readings out;
    out[reading::power] = sample.watts;
    out[reading::utilisation] = sample.busy.transform([](double share) { return share * 100; });
    out[reading::clock] = sample.clock_mhz;
    out[reading::memory_used] = state.memory_used.transform(in_mib);
    out[reading::memory_free] = state.memory_free.transform(in_mib);
    out[reading::temperature] = state.celsius;
    for (std::size_t i = 0; i < out.size(); ++i)
      note(reading_kinds[i].name, out[i].has_value());
    note("energy_counter", sample.energy_joules.has_value());
    note("tensor_activity", sample.tensor_active.has_value());
    return out;
  }

 private:
  template <class Value>
  Outcome<Value> call(std::string_view name, Outcome<Value> (device::Driver::*function)(unsigned)) {
    const TickMillis start = clock_.tick();
    Outcome<Value> out = (driver_.*function)(chip_);
    const auto known = std::ranges::find(gpu_.calls, name, &DriverCalls::function);
    DriverCalls& calls =
        known != gpu_.calls.end() ? *known : gpu_.calls.emplace_back(DriverCalls{name, {}, {}});
    calls.longest = std::max(calls.longest, clock_.tick() - start);
    if (!out && !calls.failure) calls.failure = out.error();
    return out;
  }

  void note(std::string_view name, bool is_available) {
    if (is_available) gpu_.available.insert(name);
  }

  device::Driver& driver_;
  unsigned chip_;
  SurveyedGpu& gpu_;
  Clock& clock_;
};

/// Keeps the readings that agreed in an earlier round.
void keep_agreements(const Comparison& earlier, Comparison& latest) {
  for (std::size_t card = 0; card < earlier.cards.size(); ++card) {
    for (std::size_t i = 0; i < reading_kinds.size(); ++i) {
      const ReadingComparison& kept = earlier.cards[card].readings[i];
      if (kept.result == Agreement::same) latest.cards[card].readings[i] = kept;
    }
  }
}

bool has_different_reading(const Comparison& comparison) {
  return std::ranges::any_of(comparison.cards, [](const CardComparison& card) {
    return std::ranges::find(card.readings, Agreement::different, &ReadingComparison::result) !=
           card.readings.end();
  });
}

class VendorSurveyor {
 public:
  VendorSurveyor(const device::Vendor& vendor, const SurveyProbes& probes)
      : vendor_(vendor), probes_(probes) {}

  VendorSurvey run() {
    survey_.vendor = vendor_.name;
    if (vendor_.driver) {
      survey_.gpus.resize((*vendor_.driver)->chips());
    } else {
      survey_.library_failure = vendor_.driver.error();
      // The tool would open the driver, and so could block the reset for which it was released.
      if (vendor_.driver.error().error.code == errc::device_released) return std::move(survey_);
    }
    for_each_gpu([](GpuReader& reader, OwnCard& /*card*/) { reader.read_description(); });
    for (SurveyedGpu& gpu : survey_.gpus)
      if (!gpu.card.identity.vendor.empty()) gpu.peak = probes_.peak_of(gpu.card.identity);
    do {
      compare_once();
    } while (survey_.rounds < comparison_rounds_max && !survey_.tool->error &&
             has_different_reading(survey_.comparison));
    return std::move(survey_);
  }

 private:
  void for_each_gpu(void (*work)(GpuReader&, OwnCard&)) {
    std::vector<std::jthread> threads;
    threads.reserve(survey_.gpus.size());
    for (unsigned chip = 0; chip < survey_.gpus.size(); ++chip) {
      threads.emplace_back([this, work, chip] {
        GpuReader reader(**vendor_.driver, chip, survey_.gpus[chip], *probes_.clock);
        work(reader, survey_.gpus[chip].card);
      });
    }
  }

  void compare_once() {
    for_each_gpu([](GpuReader& reader, OwnCard& card) { card.before = reader.read_values(); });
    survey_.tool = probes_.run_tool(vendor_.name);
    if (!survey_.gpus.empty()) probes_.sleep(survey_sample_gap);
    for_each_gpu([](GpuReader& reader, OwnCard& card) { card.after = reader.read_values(); });
    std::vector<OwnCard> own;
    std::ranges::transform(survey_.gpus, std::back_inserter(own), &SurveyedGpu::card);
    Comparison latest = compare_cards(own, survey_.tool->cards);
    keep_agreements(survey_.comparison, latest);
    survey_.comparison = std::move(latest);
    ++survey_.rounds;
  }

  const device::Vendor& vendor_;
  const SurveyProbes& probes_;
  VendorSurvey survey_;
};

}  // namespace

const Failure* SurveyedGpu::failure() const {
  for (const DriverCalls& one : calls)
    if (one.failure && one.failure->error.code != errc::device_unsupported) return &*one.failure;
  return nullptr;
}

Agreement VendorSurvey::result() const {
  const bool has_failure =
      !tool || tool->error ||
      std::ranges::any_of(gpus, [](const SurveyedGpu& gpu) { return gpu.failure() != nullptr; });
  const Agreement compared = comparison.result();
  return has_failure && compared == Agreement::same ? Agreement::not_compared : compared;
}

VendorSurvey survey_vendor(const device::Vendor& vendor, const SurveyProbes& probes) {
  return VendorSurveyor(vendor, probes).run();
}

namespace {

std::string os_release_value(const std::string& text, const std::string& name) {
  const std::size_t line = ("\n" + text).find("\n" + name + "=");
  if (line == std::string::npos) return "";
  const std::string_view rest = std::string_view(text).substr(line + name.size() + 1);
  return std::string(trim(rest.substr(0, rest.find('\n')), "\"' \r"));
}

}  // namespace

SystemInfo read_system_info(const std::string& root) {
  SystemInfo out;
  Outcome<std::string> release = read_text(root + "/etc/os-release");
  if (!release) release = read_text(root + "/usr/lib/os-release");
  out.distribution = os_release_value(release.value_or(""), "ID");
  out.distribution_version = os_release_value(release.value_or(""), "VERSION_ID");
  utsname kernel{};
  if (::uname(&kernel) == 0) {
    out.kernel = kernel.release;
    out.architecture = kernel.machine;
  }
  out.glibc = ::gnu_get_libc_version();
  const std::string mounts = read_text(root + "/proc/self/mounts").value_or("");
  out.has_cgroup_v1 = mounts.contains(" cgroup ");
  out.has_cgroup_v2 = mounts.contains(" cgroup2 ");
  return out;
}

}  // namespace daymark::health
