// Reads the files of `daymark locate --results`.
#include <algorithm>
#include <filesystem>

#include "common/home.h"
#include "locate/options.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/input/encoding.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/probes/observe.h"

namespace daymark::cli {

namespace {

Outcome<probes::CertifiedKey> load_certified_key(const std::string& file) {
  DAYMARK_TRY(std::string bytes, read_text(file, probes::certificate_size_max));
  const Outcome<DecodedText> decoded = decode_text(std::move(bytes));
  if (!decoded) return refuse(errc::probe_certificate, file, "It is not text");
  DAYMARK_TRY(const probes::Certificate certificate,
              probes::parse_certificate(decoded->text, file));
  return probes::verify_certificate(certificate, file);
}

/// Only a chip ID is signed, so a name is looked up in the fleet and not in the certificate.
Outcome<void> keep_only_chip(const LocateOptions& options, locate::Observation& observation) {
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, options.authority));
  std::erase_if(observation.gpus, [&](const locate::NamedGpu& gpu) { return gpu.chip != chip; });
  if (observation.gpus.empty()) {
    return refuse(
        errc::usage_wrong, "--gpu",
        fmt::format(
            "The GPU {} did not certify the key in {}, so these results say nothing about it",
            to_hex(chip.view()), options.certificate));
  }
  observation.target = options.chip;
  return {};
}

}  // namespace

Outcome<locate::Observation> observe_results(const LocateOptions& options, locate::Speed speed) {
  probes::ProbeResults results;
  for (const std::string& path : options.results) {
    std::error_code ignored;
    const bool is_directory = std::filesystem::is_directory(path, ignored);
    const std::string file =
        is_directory ? (std::filesystem::path(path) / "results.json").string() : path;
    DAYMARK_TRY(std::string bytes, read_text(file, probes::results_size_max));
    DAYMARK_CHECK(probes::read_results(std::move(bytes), file, results));
  }
  probes::ProbeChecks checks{
      nullptr, {options.excluded_probes.begin(), options.excluded_probes.end()}, speed};
  if (options.certificate.empty()) return probes::observe_probes(results, checks);
  DAYMARK_TRY(const probes::CertifiedKey key, load_certified_key(options.certificate));
  checks.key = &key;
  DAYMARK_TRY(locate::Observation out, probes::observe_probes(results, checks));
  if (!options.chip.empty()) DAYMARK_CHECK(keep_only_chip(options, out));
  return out;
}

}  // namespace daymark::cli
