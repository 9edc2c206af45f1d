#include "daymark/inventory/stocktake/totals.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/errors.h"
#include "daymark/report/story.h"

namespace daymark::stocktake {

using evidence::Basis;
using evidence::Source;

namespace {

const report::Translated site_limit{
    "The listed site was not checked for {} GPUs, because their hosts named no site or the "
    "challenge uses different site names.",
    "有 {} 张加速卡未核对清单所列机房：其主机未注明机房，或盘点请求使用了其他名称。",
    "有 {} 張加速卡未核對清單所列機房：其主機未註明機房，或盤點請求使用了其他名稱。"};
const report::Translated skipped_limit{
    "Rows of the inventory list that have no serial and are left out of all totals: {}.",
    "资产清单中没有序列号的行未计入任何合计：{} 行。",
    "資產清單中沒有序號的列未計入任何合計：{} 列。"};

bool is_site_unchecked(const GpuResult& one) {
  return !one.listed_hall.empty() && basis_of(one).shown() > 0 &&
         normal_serial(one.listed_hall) != normal_serial(one.hall);
}

/// "H20" and "NVIDIA H20" get the same key.
std::string model_key(const std::string& model) {
  constexpr std::string_view maker = "NVIDIA";
  const std::string out = normal_serial(model);
  return out.starts_with(maker) ? out.substr(maker.size()) : out;
}

}  // namespace

bool is_row(const GpuResult& one) {
  return !one.is_extra && one.standing != GpuStatus::unexpected;
}

Basis basis_of(const GpuResult& one) {
  const Basis reported = Basis::reported(Source::host, one.level, one.time);
  const Basis contradicted = Basis::contradicted(Source::host, one.time);
  switch (one.standing) {
    case GpuStatus::present: return one.proof ? *one.proof : reported;
    case GpuStatus::vouched:
    case GpuStatus::declared: return reported;
    case GpuStatus::twice:
    case GpuStatus::moved:
    case GpuStatus::unexpected: return contradicted;
    case GpuStatus::missing:
    case GpuStatus::elsewhere:
    case GpuStatus::refused: break;
  }
  const bool is_other_model = one.reason.code == errc::stocktake_other_model ||
                              one.reason.code == errc::stocktake_stated_model;
  return is_other_model ? contradicted : Basis::not_shown();
}

Basis basis_of(const StocktakeResult& judgement) {
  Basis out;
  for (const GpuResult& one : judgement.accelerators)
    if (is_row(one)) out += basis_of(one);
  return out;
}

std::size_t total_of(const StocktakeResult& judgement, GpuStatus standing) {
  return static_cast<std::size_t>(std::ranges::count_if(
      judgement.accelerators,
      [&](const GpuResult& one) { return one.standing == standing && !one.is_extra; }));
}

std::string extra_words(const StocktakeResult& judgement, GpuStatus standing, Language language) {
  constexpr std::array<std::string_view, 3> words{" (and {} more that match no row of the list)",
                                                  "（另有 {} 项不对应清单中的任何一行）",
                                                  "（另有 {} 項不對應清單中的任何一列）"};
  const std::size_t extra = count_of(judgement, standing) - total_of(judgement, standing);
  if (extra == 0) return {};
  return fmt::format(fmt::runtime(words.at(static_cast<std::size_t>(language))), extra);
}

std::vector<std::string> caveats_of(const StocktakeResult& judgement, Language language) {
  std::vector<std::string> out;
  const auto add = [&](const report::Translated& text, auto count) {
    if (count == 0) return;
    out.push_back(fmt::format(fmt::runtime(text.at(static_cast<std::size_t>(language))), count));
  };
  add(skipped_limit, judgement.skipped_rows);
  add(site_limit, std::ranges::count_if(judgement.accelerators, is_site_unchecked));
  return out;
}

std::vector<SiteTotal> totals_by_site(const StocktakeResult& judgement) {
  std::map<std::pair<std::string, std::string>, SiteTotal> totals;
  for (const GpuResult& one : judgement.accelerators) {
    if (one.is_extra) continue;
    const bool is_listed = is_row(one) || !one.chassis.empty();
    const std::string& hall = is_listed ? one.listed_hall : one.hall;
    const std::string& model = is_listed ? one.listed_model : one.model;
    const auto key = std::pair(normal_serial(hall), model_key(model));
    SiteTotal& total = totals.try_emplace(key, hall, model).first->second;
    if (is_row(one)) {
      total.rows += basis_of(one);
    } else {
      ++total.unexpected;
    }
  }
  std::vector<SiteTotal> out;
  out.reserve(totals.size());
  for (auto& [key, total] : totals)
    out.push_back(std::move(total));
  return out;
}

}  // namespace daymark::stocktake
