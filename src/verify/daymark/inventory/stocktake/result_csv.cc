#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/hex.h"
#include "daymark/inventory/stocktake/place_summary_internal.h"
#include "daymark/inventory/stocktake/result_print.h"

namespace daymark::stocktake {

namespace {

std::string csv_line(const GpuResult& one, Language language, std::string_view root,
                     bool has_regions) {
  std::string out =
      fmt::format("{},L{},{},{}", name_of(one.standing), static_cast<unsigned>(one.level), root,
                  entry_of(one.reason.code).name);
  const std::string device = one.device == Digest{} ? "" : to_hex(one.device);
  const std::string reason(sentence(one.reason.code, language));
  for (const std::string& text :
       {one.serial, one.model, one.hall, one.host, one.uuid, device, reason, one.words,
        one.listed_model, one.listed_hall, one.chassis}) {
    out += ',';
    out += csv_cell(text);
  }
  out += one.is_extra ? ",yes" : ",no";
  if (has_regions) out += "," + csv_cell(internal::region_words(one, language));
  return out + "\r\n";
}

}  // namespace

std::string to_csv(const StocktakeResult& result, Language language) {
  std::string out =
      "standing,level,root,rule,serial,model,hall,host,uuid,device,reason,about,"
      "listed_model,listed_hall,chassis,extra";
  const bool has_regions = std::ranges::any_of(
      result.accelerators, [](const GpuResult& one) { return one.location != nullptr; });
  out += has_regions ? ",region\r\n" : "\r\n";
  const std::string_view nvidia_root = result.rehearsal ? "rehearsal" : "NVIDIA";
  for (const GpuResult& one : result.accelerators) {
    out +=
        csv_line(one, language, one.signer == Signer::ascend ? "user" : nvidia_root, has_regions);
  }
  return out;
}

}  // namespace daymark::stocktake
