#include <algorithm>

#include "daymark/base/text.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/subject_internal.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/models.h"

namespace daymark::dossier::internal {

namespace {

using evidence::Basis;
using evidence::Strength;

std::string short_host_name(const std::string& host) {
  // An IP address has no domain to remove.
  const bool is_address = host.find_first_not_of("0123456789.") == std::string::npos;
  return ascii_lower(is_address ? host : host.substr(0, host.find('.')));
}

}  // namespace

std::string name_of_accelerator(const std::string& serial, const std::string& other_name) {
  const std::string out = stocktake::normal_serial(serial);
  return out.empty() ? other_name : out;
}

Equipment::Equipment(const ExamineOptions& options) {
  for (const auto& [serial, model] : options.serials)
    models_[*asked_.insert(name_of_accelerator(serial, serial)).first] = model;
}

bool Equipment::is_other_model(const std::string& serial, const std::string& stated) const {
  const auto listed = models_.find(serial);
  return listed != models_.end() && stocktake::is_other_model(listed->second, stated);
}

bool Equipment::is_other_chip(const std::string& serial, const std::string& certified) const {
  const auto listed = models_.find(serial);
  return listed != models_.end() && stocktake::is_other_chip(listed->second, certified);
}

void Equipment::add(const Serials& serials) {
  found_.insert(serials.begin(), serials.end());
}

void Equipment::add_host(const std::string& host, const Serials& serials) {
  add(serials);
  hosts_.emplace(short_host_name(host), serials);
}

Serials Equipment::subject() const {
  if (!asked_.empty()) return asked_;
  return found_.empty() ? Serials{unnamed_accelerator} : found_;
}

Serials Equipment::in_host(const std::string& host) const {
  Serials out;
  const auto [first, last] = hosts_.equal_range(short_host_name(host));
  for (auto at = first; at != last && !host.empty(); ++at)
    out.insert(at->second.begin(), at->second.end());
  if (!out.empty()) return out;
  const Serials& all = asked_.empty() ? found_ : asked_;
  if (all.empty()) return {unnamed_accelerator};
  bool is_one_host = all.size() == 1;
  for (const auto& [name, serials] : hosts_) {
    if (!std::ranges::includes(serials, all)) continue;
    if (!name.empty() && !host.empty()) return {};
    is_one_host = true;
  }
  return is_one_host ? all : Serials{};
}

void support(Finding& finding, const Serials& serials, const Basis& basis) {
  constexpr std::array<Bearing, 4> bearings{Bearing::denies, Bearing::open, Bearing::declares,
                                            Bearing::proves};
  finding.bearing = basis.is_adverse() ? Bearing::denies
                                       : bearings.at(static_cast<std::size_t>(basis.strength()));
  if (basis.time().value != 0) finding.as_of = basis.time();
  const auto shared = std::make_shared<const Basis>(basis);
  for (const std::string& serial : serials)
    finding.supports.push_back({serial, shared});
}

void restrict_to_dossier(Finding& finding, const Serials& subject, const ExamineOptions& options) {
  const bool claims = finding.bearing == Bearing::proves || finding.bearing == Bearing::declares;
  if (finding.supports.empty() && !claims) return;
  Errc why = errc::dossier_other_chips;
  std::erase_if(finding.supports, [&](const Support& one) {
    if (!subject.contains(one.serial)) return true;
    const Basis judged = one.basis->judged_at(options.as_of, options.max_age);
    if (!is_worse(judged, *one.basis) && !is_worse(*one.basis, judged)) return false;
    why = one.basis->time() > options.as_of ? errc::dossier_later : errc::dossier_too_old;
    return true;
  });
  if (!finding.supports.empty()) return;
  finding.bearing = Bearing::open;
  finding.reason = why;
}

}  // namespace daymark::dossier::internal
