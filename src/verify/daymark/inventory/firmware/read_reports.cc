#include <filesystem>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/inventory/firmware/comparison.h"
#include "daymark/inventory/firmware/errors.h"
#include "daymark/inventory/stocktake/compare_files.h"
#include "daymark/inventory/stocktake/input_files.h"

namespace daymark::measurements {

namespace {

Outcome<void> add_record_reports(const std::string& file, const std::string& simulation_root,
                                 UnixMillis now, Inputs& out) {
  stocktake::CompareFilesOptions options;
  options.files = {file};
  options.simulation_root = simulation_root;
  DAYMARK_TRY(const stocktake::StocktakeResult result, stocktake::compare_files(options, now));
  const std::vector<std::string> names = gpu_names_of(result);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const stocktake::GpuResult& gpu = result.accelerators[i];
    const std::string& name = names[i];
    if (gpu.measurements) {
      out.reports.emplace_back(report_of(gpu, name, file)).measurements =
          out.pool.share(gpu.measurements);
    } else {
      const bool is_invalid = gpu.standing == stocktake::GpuStatus::refused ||
                              gpu.standing == stocktake::GpuStatus::twice;
      out.skipped.push_back({name, is_invalid ? gpu.reason.code : errc::measurements_none});
    }
  }
  return {};
}

Result<Report> verified_report(const evidence::EvidenceItem& item,
                               const evidence::NvidiaVerifier& verifier, UnixMillis now) {
  if (!item) return fail(item.error());
  if (item->chain.empty()) return fail(errc::measurements_no_chain);
  const evidence::EvidenceVerdict verdict = verifier.verify(*item, {std::nullopt, now});
  if (verdict.genuine.finding != evidence::Finding::held || !verdict.device)
    return fail(verdict.reason);
  if (verdict.device->type == "switch" || verdict.device->type == "network adapter")
    return fail(errc::measurements_not_gpu);
  DAYMARK_TRY(const evidence::SpdmReport report, evidence::parse_report(item->report));
  Report out;
  out.device = verdict.device->certified.device;
  out.measurements = std::make_shared<const stocktake::SignedMeasurements>(
      stocktake::measurements_of(*verdict.device, report));
  return out;
}

Outcome<std::string> read_chain_beside(std::filesystem::path path) {
  const bool is_found = path_exists(path.replace_extension(".pem")) ||
                        path_exists(path.replace_filename("chain.pem"));
  return is_found ? read_text(path.string(), evidence::evidence_file_max) : std::string();
}

Outcome<void> add_evidence_reports(const std::string& file,
                                   const evidence::NvidiaVerifier& verifier, UnixMillis now,
                                   Inputs& out) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, evidence::evidence_file_max));
  auto items = evidence::parse_evidence_file(content);
  if (!items) return refuse(errc::measurements_input, file);
  for (std::size_t i = 0; i < items->size(); ++i) {
    evidence::EvidenceItem& item = (*items)[i];
    if (item && item->chain.empty()) {
      DAYMARK_TRY(item->chain, read_chain_beside(file));
    }
    const std::string name = items->size() == 1 ? file : fmt::format("{}#{}", file, i);
    if (auto report = verified_report(item, verifier, now)) {
      out.reports.emplace_back(*std::move(report)).name = name;
    } else {
      out.skipped.push_back({name, report.error().code});
    }
  }
  return {};
}

}  // namespace

Outcome<Inputs> read_reports(const std::vector<std::string>& files,
                             const std::string& simulation_root, UnixMillis now) {
  Inputs out;
  out.is_simulation = !simulation_root.empty();
  std::string root(evidence::nvidia_device_root());
  if (out.is_simulation) {
    DAYMARK_TRY(root, read_text(simulation_root, evidence::chain_text_max));
  }
  DAYMARK_TRY(auto chains, about(evidence::ChainVerifier::create(root), simulation_root));
  const evidence::NvidiaVerifier verifier(std::move(chains));
  for (const std::string& file : files) {
    if (std::error_code ignored; std::filesystem::is_directory(file, ignored))
      return refuse(errc::measurements_input, file);
    DAYMARK_CHECK(stocktake::is_stocktake_record(file)
                      ? add_record_reports(file, simulation_root, now, out)
                      : add_evidence_reports(file, verifier, now, out));
  }
  // A GPU that one record lacks may be in another, and several records may lack the same GPU.
  std::set<std::string> seen;
  for (const Report& report : out.reports)
    seen.insert(report.name);
  std::erase_if(out.skipped, [&](const Skipped& one) {
    return one.reason == errc::measurements_none && !seen.insert(one.name).second;
  });
  for (Skipped& one : out.skipped)
    if (one.reason != errc::measurements_none) one.is_counted = seen.insert(one.name).second;
  return out;
}

}  // namespace daymark::measurements
