#include "daymark/node/metrics.h"

#include <array>
#include <set>

#include <fmt/format.h>

#include "daymark/agent/metering/metering_state.h"
#include "daymark/base/exposition.h"

namespace daymark::node {

namespace {

using MetricValue = std::optional<double>;

MetricValue times(MetricValue value, double factor) {
  return value ? MetricValue(*value * factor) : std::nullopt;
}

MetricValue mebibytes(const std::optional<std::uint64_t>& bytes) {
  return bytes ? MetricValue(static_cast<double>(*bytes) / (1 << 20)) : std::nullopt;
}

struct DcgmFamily {
  const char* name;
  const char* help;
  MetricValue (*value)(const agent::ChipReading& reading);
};

using agent::ChipReading;

const std::array dcgm_families{
    DcgmFamily{"DCGM_FI_DEV_SM_CLOCK", "SM clock (MHz)",
               [](const ChipReading& chip) { return chip.sample.clock_mhz; }},
    DcgmFamily{"DCGM_FI_DEV_MEM_CLOCK", "Memory clock (MHz)",
               [](const ChipReading& chip) { return chip.condition.memory_mhz; }},
    DcgmFamily{"DCGM_FI_DEV_GPU_TEMP", "Temperature (C)",
               [](const ChipReading& chip) { return chip.condition.celsius; }},
    DcgmFamily{"DCGM_FI_DEV_MEMORY_TEMP", "Memory temperature (C)",
               [](const ChipReading& chip) { return chip.condition.memory_celsius; }},
    DcgmFamily{"DCGM_FI_DEV_POWER_USAGE", "Power (W)",
               [](const ChipReading& chip) { return chip.sample.watts; }},
    DcgmFamily{"DCGM_FI_DEV_TOTAL_ENERGY_CONSUMPTION",
               "Energy used since the driver was loaded (mJ)",
               [](const ChipReading& chip) { return times(chip.sample.energy_joules, 1000); }},
    DcgmFamily{"DCGM_FI_DEV_GPU_UTIL", "Share of time in which a program was running (%)",
               [](const ChipReading& chip) { return times(chip.sample.busy, 100); }},
    DcgmFamily{"DCGM_FI_DEV_MEM_COPY_UTIL", "Share of time in which memory was read or written (%)",
               [](const ChipReading& chip) { return times(chip.condition.memory_busy, 100); }},
    DcgmFamily{"DCGM_FI_DEV_FB_FREE", "Free memory (MiB)",
               [](const ChipReading& chip) { return mebibytes(chip.condition.memory_free); }},
    DcgmFamily{"DCGM_FI_DEV_FB_USED", "Used memory (MiB)",
               [](const ChipReading& chip) { return mebibytes(chip.condition.memory_used); }},
    DcgmFamily{"DCGM_FI_PROF_PIPE_TENSOR_ACTIVE",
               "Share of time in which the tensor pipes were active (0 to 1)",
               [](const ChipReading& chip) { return chip.sample.tensor_active; }},
};

/// Escapes a label value. Model names come from the driver and can contain anything.
std::string escaped(std::string_view text) {
  std::string out;
  for (const char character : text) {
    if (character == '\\' || character == '"') out += '\\';
    out += character == '\n' ? ' ' : character;
  }
  return out;
}

std::string labels_of(const ChipMetrics& chip, const std::string& host) {
  const device::Identity& identity = chip.reading->identity;
  return fmt::format(
      R"(gpu="{0}",UUID="{1}",pci_bus_id="{2}",device="{3}{0}",modelName="{4}",Hostname="{5}")",
      chip.reading->number, escaped(identity.uuid), escaped(identity.pci), escaped(identity.vendor),
      escaped(identity.model), escaped(host));
}

/// Jobs with the same labels are listed once, because a page must not repeat a series.
std::set<std::string> job_labels_of(const ChipMetrics& chip) {
  std::set<std::string> out;
  for (const JobTags& job : chip.jobs) {
    std::string labels;
    for (const auto& [name, value] : {std::pair{"hpc_job", &job.job},
                                      {"account", &job.account},
                                      {"pod", &job.pod},
                                      {"namespace", &job.pod_namespace}})
      if (!value->empty()) labels += fmt::format(R"(,{}="{}")", name, escaped(*value));
    out.insert(std::move(labels));
  }
  return out.empty() ? std::set<std::string>{""} : out;
}

void add_family(const DcgmFamily& family, std::span<const ChipMetrics> chips,
                const std::string& host, Exposition& out) {
  bool begun = false;
  for (const ChipMetrics& chip : chips) {
    const MetricValue value = chip.reading ? family.value(*chip.reading) : std::nullopt;
    if (!value) continue;
    if (!std::exchange(begun, true)) out.foreign_gauge(family.name, family.help);
    for (const std::string& job : job_labels_of(chip))
      out.sample(*value, labels_of(chip, host) + job);
  }
}

}  // namespace

std::string accelerator_metrics(std::span<const ChipMetrics> chips, const std::string& host) {
  // Gauges are the same in both formats, and the text format has no end marker.
  Exposition out(ExpositionForm::text);
  for (const DcgmFamily& family : dcgm_families)
    add_family(family, chips, host, out);
  if (chips.empty()) return out.finish();
  out.gauge("accelerator_answers", "1 if the GPU can be read, otherwise 0");
  for (const ChipMetrics& chip : chips)
    out.sample(chip.reading ? 1 : 0, fmt::format(R"(name="{}")", escaped(chip.name)));
  out.gauge("gpu_metering_problem",
            "1 if the GPU is not being metered, with the reason as a label");
  for (const ChipMetrics& chip : chips) {
    if (chip.metering) continue;
    out.sample(1, fmt::format(R"(name="{}",reason="{}")", escaped(chip.name),
                              agent::metering_state_name(chip.metering)));
  }
  return out.finish();
}

}  // namespace daymark::node
