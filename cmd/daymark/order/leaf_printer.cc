#include "order/leaf_printer.h"

#include "common/data_files.h"
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/order/batch_summary.h"

namespace daymark::cli {

namespace {

/// The terms of a licence.
nlohmann::ordered_json terms_json(const order::Leaf& leaf) {
  return {{"not_before", to_rfc3339(leaf.not_before)},
          {"allowance_teraops", std::to_string(leaf.allowance.value)},
          {"cluster_max", leaf.cluster_max},
          {"link_megabytes_per_second", leaf.link_megabytes_per_second},
          {"fenced", leaf.has_fence},
          {"program_root", leaf.program_root == Digest{} ? "" : to_hex(leaf.program_root)},
          {"level_least", leaf.level_least},
          {"job_classes", leaf.job_classes}};
}

}  // namespace

LeafPrinter::LeafPrinter(const std::string& file, const authority::AuthorityClient& server,
                         const order::Charter& charter, const Session& session)
    : session_(session), geofences_(server, charter, data_path("borders/countries.txt")) {
  const std::string name = print_json(nlohmann::json(file));
  if (session_.json()) fmt::print("{{\"file\": {}, \"leaves\": [", name);
}

Outcome<void> LeafPrinter::print(const order::Leaf& leaf) {
  const bool licence = leaf.kind == order::LeafKind::licence;
  const std::string chip = to_hex(leaf.chip.view());
  const std::string until = licence ? to_rfc3339(leaf.not_after) : "";
  const client::ReviewedGeofence* const geofence = geofences_.of(leaf);
  if (session_.json()) {
    nlohmann::ordered_json item{{"chip", chip},
                                {"kind", licence ? "licence" : "denial"},
                                {"id", leaf.id},
                                {"until", until},
                                {"reason", leaf.denial_reason}};
    if (licence) item["terms"] = terms_json(leaf);
    if (geofence != nullptr)
      item["terms"]["geofence"] = client::geofence_json(leaf.fence, *geofence);
    fmt::print("{}\n  {}", count_ == 0 ? "" : ",", print_json(item));
  } else {
    fmt::print("{} {} {}{}\n", chip, leaf.id,
               licence ? order::describe_licence(leaf, Language::english,
                                                 geofence == nullptr ? "" : geofence->label)
                       : "denial: ",
               sanitise(leaf.denial_reason));
  }
  ++count_;
  return {};
}

void LeafPrinter::finish(const std::string& last_line) const {
  if (session_.json()) {
    fmt::print("\n], \"count\": {}}}\n", count_);
  } else {
    fmt::print("{}{}\n", geofences_.text(), last_line);
  }
}

}  // namespace daymark::cli
