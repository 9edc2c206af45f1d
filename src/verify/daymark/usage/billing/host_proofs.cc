#include "daymark/usage/billing/host_proofs.h"

#include "daymark/base/text.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/disclosure/disclosure_excerpt.h"

namespace daymark::billing {

namespace {

/// The fleet's proof also has a record on each side, which shows that none is left out.
std::vector<std::size_t> places_to_show(std::span<const ledger::UsageRecord> records,
                                        const usage::JobLabels& labels, const TimeRange& counted,
                                        const std::optional<std::string>& account) {
  std::vector<std::size_t> out;
  std::map<JobId, bool> is_own{{JobId{}, false}};
  for (std::size_t i = 0; i < records.size(); ++i) {
    const bool is_inside = !TimeRange{records[i].start, records[i].end}.within(counted).empty();
    const bool is_near = (i + 1 == records.size() || records[i + 1].start > counted.start) &&
                         (i == 0 || records[i - 1].end < counted.end);
    if (!account && is_near) out.push_back(i);
    if (!account || !is_inside) continue;
    const auto [job, is_new] = is_own.try_emplace(billed_job(records[i]));
    if (is_new) job->second = label_of(job->first, labels).account == *account;
    if (job->second) out.push_back(i);
  }
  return out;
}

}  // namespace

Outcome<void> HostProofs::add(std::string name, std::vector<Byte> file) {
  DAYMARK_TRY(usage::UsageProof proof, about(usage::verify_usage_proof(file), name));
  for (const usage::ProvenRecords& proven : proof.chips) {
    if (!proven.hidden.empty() && time_shown(proven).empty()) {
      return refuse(errc::usage_proof_form, name,
                    "It shows only selected records. Use a file from `daymark usage export`.");
    }
  }
  for (usage::ProvenRecords& proven : proof.chips) {
    std::vector<Source>& sources = sources_[proven.id];
    const TimeRange shown = time_shown(proven);
    sources.push_back({files_.size(), std::move(proven), shown});
    std::ranges::stable_sort(sources, {}, [](const Source& one) { return one.shown.start; });
  }
  files_.push_back({std::move(name), std::move(file), std::move(proof.labels)});
  return {};
}

std::vector<Export> HostProofs::exports_within(const TimeRange& range) const {
  std::vector<Export> out;
  for (const auto& [chip, sources] : sources_) {
    TimeRange left = range;
    for (const Source& source : sources) {
      const TimeRange time = source.shown.within(left);
      if (time.empty()) continue;
      const usage::ChipRecords& records = source.proven.chip;
      out.push_back({chip, time, metered_by(records.records, time), records.ledger.root});
      left.start = time.end;
    }
  }
  return out;
}

Result<std::vector<Byte>> HostProofs::excerpt(const Export& source, const TimeRange& counted,
                                              const std::optional<std::string>& account) {
  std::vector<Source>& sources = sources_[source.chip];
  const auto found = std::ranges::find_if(sources, [&](const Source& one) {
    return one.proven.chip.ledger.root == source.ledger &&
           one.shown.within(source.time) == source.time;
  });
  if (found == sources.end()) return fail(errc::usage_proof_chip);
  found->is_used = true;
  const File& file = files_[found->file];
  const std::vector<ledger::UsageRecord>& records = found->proven.chip.records;
  const std::vector<std::size_t> places = places_to_show(records, file.labels, counted, account);
  if (account && places.empty()) return std::vector<Byte>{};
  usage::JobLabels labels;
  for (const std::size_t place : places) {
    const auto label = file.labels.find(billed_job(records[place]));
    if (label != file.labels.end()) labels.insert(*label);
  }
  return usage::excerpt_usage_proof(file.content, source.chip, places, labels);
}

std::vector<std::string> HostProofs::unused() const {
  std::vector<std::string> out;
  for (const auto& [chip, sources] : sources_) {
    for (const Source& one : sources) {
      if (!one.is_used)
        out.push_back(files_[one.file].name + ": " + sanitise(one.proven.chip.name));
    }
  }
  std::ranges::sort(out);
  return out;
}

}  // namespace daymark::billing
