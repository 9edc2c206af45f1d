#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/examine/firmware_findings_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/inventory/firmware/comparison_print.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::dossier::internal {

namespace {

using evidence::Basis;

/// `daymark audit firmware` names all of them.
constexpr std::size_t odd_gpus_shown_max = 16;

void name_odd_gpu(const measurements::Member& member, Finding& finding) {
  const std::size_t count = finding.supports.size();
  if (count == 1) add_line(finding.words, sentences_of(errc::measurements_cause));
  if (count <= odd_gpus_shown_max) add_line(finding.words, describe(member));
  if (count == odd_gpus_shown_max + 1) add_line(finding.words, in_every_language("…"));
}

}  // namespace

void FirmwareFindings::add_gpu(const stocktake::GpuResult& gpu, const std::string& name,
                               Exhibit& stocktake) {
  if (!gpu.measurements || !gpu.proof || gpu.time > options_.as_of) return;
  reports_.emplace_back(measurements::report_of(gpu, name, stocktake.name)).measurements =
      pool_.share(gpu.measurements);
  stocktakes_[stocktake.name] = &stocktake;
}

Exhibit& FirmwareFindings::exhibit_of(const measurements::Report& report) const {
  return *stocktakes_.at(report.file);
}

void FirmwareFindings::add_list(ByteView content, Exhibit& out) {
  const auto list =
      measurements::parse_list(content, out.name, options_.files.simulation_root.has_value());
  if (!list) {
    out.problem = list.error().error.code;
    out.problem_words = list.error().detail;
    return;
  }
  list_.insert(list_.end(), list->begin(), list->end());
  list_files_.push_back(out.name);
}

void FirmwareFindings::add_findings(const measurements::Group& group) const {
  std::map<std::pair<Exhibit*, Errc>, Finding> findings;
  for (const measurements::Member& member : group.members) {
    for (const measurements::Report* report : member.reports) {
      const Basis basis = basis_of(group, member, *report);
      Finding& finding = findings[{&exhibit_of(*report), member.reason}];
      if (finding.supports.empty())
        finding = finding_of(Proof::same_firmware, Bearing::open, member.reason, basis.level());
      support(finding, {report->name}, basis);
      if (member.match() == measurements::Match::different) name_odd_gpu(member, finding);
    }
  }
  for (auto& [key, finding] : findings) {
    add_line(finding.words, phrase::in_group.format_all(finding.supports.size(), describe(group)));
    if (list_.empty()) add_line(finding.words, phrase::no_list_text);
    finding.files = list_files_;
    key.first->findings.push_back(std::move(finding));
  }
}

void FirmwareFindings::finish() const {
  const std::vector<measurements::Group> groups = measurements::compare(reports_, list_);
  std::size_t unlike_list = 0;
  std::set<Exhibit*> with_unlike_list;
  std::set<Exhibit*> with_changes;
  for (const measurements::Group& group : groups) {
    add_findings(group);
    for (const measurements::Member& member : group.members) {
      Exhibit* const exhibit = &exhibit_of(*member.reports.front());
      if (member.has_changed || member.differed_before) with_changes.insert(exhibit);
      if (member.unlike_list.empty()) continue;
      ++unlike_list;
      with_unlike_list.insert(exhibit);
    }
  }
  // Such a difference only makes the check "not shown", which a reader could take for a gap.
  for (Exhibit* exhibit : with_unlike_list)
    exhibit->notes.push_back(phrase::unlike_list_note.format_all(unlike_list));
  for (Exhibit* exhibit : with_changes)
    exhibit->notes.push_back(describe_changes(groups));
}

}  // namespace daymark::dossier::internal
