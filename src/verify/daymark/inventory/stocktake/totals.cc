#include "daymark/inventory/stocktake/totals.h"

#include <algorithm>
#include <map>

#include "daymark/inventory/stocktake/image/machines.h"
#include "daymark/inventory/stocktake/phrases_internal.h"

namespace daymark::stocktake {

using evidence::Basis;

namespace {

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

Basis basis_of(const StocktakeResult& result) {
  return total_basis(result, [](const GpuResult& one) { return basis_of(one); });
}

Basis place_basis_of(const StocktakeResult& result) {
  const bool has_radius = std::ranges::all_of(result.challenges, &ChallengeSummary::checks_place);
  return total_basis(result, [&](const GpuResult& one) {
    const Basis site = site_basis_of(one, result);
    if (!result.has_zone) return site;
    return has_radius || site.is_adverse() ? zone_basis_of(one).with(site) : zone_basis_of(one);
  });
}

bool passes(const StocktakeResult& result) {
  const auto is_in_zone = [](const GpuResult& one) {
    return one.location && one.location->holds();
  };
  return (result.image ? is_image_audit_complete(result) : is_complete(result)) &&
         (!result.has_zone || std::ranges::all_of(result.accelerators, is_in_zone));
}

std::size_t total_of(const StocktakeResult& result, GpuStatus status) {
  return static_cast<std::size_t>(std::ranges::count_if(
      result.accelerators,
      [&](const GpuResult& one) { return one.standing == status && !one.is_extra; }));
}

std::string extra_words(const StocktakeResult& result, GpuStatus status, Language language) {
  const std::size_t extra = count_of(result, status) - total_of(result, status);
  if (extra == 0) return {};
  return phrase::extra_entries.format(language, extra);
}

std::vector<std::string> caveats_of(const StocktakeResult& result, Language language) {
  std::vector<std::string> out;
  const auto add = [&](const Phrase& text, auto count) {
    if (count > 0) out.push_back(text.format(language, count));
  };
  add(phrase::skipped_limit, result.skipped_rows);
  add(phrase::site_limit, std::ranges::count_if(result.accelerators, is_site_unchecked));
  return out;
}

std::vector<SiteTotal> totals_by_site(const StocktakeResult& result) {
  std::map<std::pair<std::string, std::string>, SiteTotal> totals;
  for (const GpuResult& one : result.accelerators) {
    if (one.is_extra) continue;
    const bool is_listed = is_row(one) || !one.chassis.empty();
    const std::string& site = is_listed ? one.listed_hall : one.hall;
    const std::string& model = is_listed ? one.listed_model : one.model;
    const auto key = std::pair(normal_site(site), model_key(model));
    SiteTotal& total = totals.try_emplace(key, site, model).first->second;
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
