#include "daymark/order/batch_summary.h"

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order {

namespace {

constexpr std::size_t listed_chips_max = 8;

}  // namespace

std::string describe_licence(const Leaf& leaf, Language language, std::string_view geofence) {
  std::string out = phrase::licence_terms.format(language, to_rfc3339(leaf.not_after),
                                                 leaf.allowance.value, leaf.cluster_max);
  if (leaf.link_megabytes_per_second != 0) {
    out += phrase::licence_links.format(language, leaf.link_megabytes_per_second);
  }
  if (leaf.has_fence) out += phrase::licence_fence.format(language);
  if (leaf.has_fence && !geofence.empty()) out += fmt::format(" ({})", geofence);
  if (leaf.program_root != Digest{}) {
    out += phrase::licence_programs.format(language, to_hex(leaf.program_root));
  }
  if (leaf.level_least != 0) out += phrase::licence_level.format(language, leaf.level_least);
  if (leaf.job_classes != ~std::uint32_t{0}) {
    out += phrase::licence_classes.format(language, fmt::format("{:#x}", leaf.job_classes));
  }
  return out;
}

void BatchSummary::add(const Leaf& leaf, std::string_view geofence) {
  if (leaf.kind == LeafKind::denial) {
    ++denials_;
    return;
  }
  ++licences_;
  Group& group = groups_[describe_licence(leaf, language_, geofence) +
                         phrase::licence_start.format(language_, to_rfc3339(leaf.not_before))];
  if (++group.count <= listed_chips_max) group.first_chips.push_back(leaf.chip);
}

std::string BatchSummary::text(const Charter& charter) const {
  std::string out = phrase::batch_counts.format(language_, licences_, denials_) + '\n';
  for (const auto& [terms, group] : groups_) {
    out += "  " + phrase::batch_group.format(language_, group.count, terms) + '\n';
    if (group.count > listed_chips_max) continue;
    for (const ChipId& chip : group.first_chips)
      out += "    " + phrase::chip_line.format(language_, to_hex(chip.view())) + '\n';
  }
  if (licences_ == 0 || charter.edition == Edition::first) return out;
  const std::string notice = internal::span_words(charter.bounds.notice, language_);
  return out + phrase::batch_narrower.format(language_, notice) + '\n';
}

}  // namespace daymark::order
