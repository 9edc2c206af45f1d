// The part of OrderDesk that says what restricts a chip, across amendments (PROTOCOL §14.4, §14.5).
#include "daymark/authority/orders/order_desk.h"
#include "daymark/order/finding.h"

namespace daymark::authority {

namespace {

void raise_issue_time(order::IssueTimes& times, order::OrderPlace place, UnixMillis issued) {
  UnixMillis& latest = times[static_cast<std::size_t>(place)];
  latest = std::max(latest, issued);
}

/// The rest of what the chip's enrolment carried is among the fleet's own restrictions.
Outcome<void> add_own_carried(Records& records, const ChipId& chip,
                              std::vector<LoggedRestriction>& out) {
  DAYMARK_TRY(const auto documents, records.documents(DocumentKind::carried, chip));
  for (const Document& document : documents) {
    order::CarriedList carried;
    DAYMARK_CHECK(about(order::parse_carried_into(document.body, carried), "enrolment"));
    Digest charter{};
    if (document.subject.size() == charter.size()) copy_bytes(document.subject, charter);
    for (const order::Restriction& one : carried.list())
      if (one.is_for_chip()) out.push_back({one, charter, {}});
  }
  return {};
}

}  // namespace

Digest OrderDesk::lineage_in_force() const {
  return lineage_of(charters_, charters_.in_force(clock_.now()).hash);
}

bool OrderDesk::is_third_edition() const {
  return links_until(charters_, clock_.now()).back()->rules.inherits();
}

Outcome<void> OrderDesk::refresh_denials() const {
  return denials_.refresh(records_, charters_, clock_.now());
}

order::IssueTimes OrderDesk::issue_times(const std::optional<ChipId>& chip) const {
  const Digest& charter = charters_.in_force(clock_.now()).hash;
  const Digest lineage = lineage_of(charters_, charter);
  const MutexLock lock(index_mutex_);
  return index_.issue_times_under(lineage, charter, chip);
}

order::IssueTimes OrderDesk::inherited_issue_times(const std::optional<ChipId>& chip) const {
  const UnixMillis now = clock_.now();
  const auto links = links_until(charters_, now);
  const Digest& charter = links.back()->charter.hash;
  const Digest lineage = lineage_of(charters_, charter);
  const MutexLock lock(index_mutex_);
  order::IssueTimes out = index_.issue_times_under(lineage, charter, chip);
  if (lineage == charter) return out;
  for (const auto& [one, named, logged] :
       standing_restrictions(links, index_.counting_apart(lineage, chip), {}, now)) {
    const auto suspension =
        chip ? order::OrderPlace::chip_suspension : order::OrderPlace::fleet_suspension;
    raise_issue_time(out, one.is_suspension() ? suspension : order::OrderPlace::policy, one.issued);
  }
  return out;
}

UnixMillis OrderDesk::latest_issued() const {
  const Digest lineage = lineage_in_force();
  const UnixMillis decided = denials_.latest_decided();
  const MutexLock lock(index_mutex_);
  return std::max(decided, index_.latest_issued(lineage));
}

Outcome<std::vector<LoggedRestriction>> OrderDesk::restrictions_on(
    const std::optional<ChipId>& chip) const {
  const UnixMillis now = clock_.now();
  const auto links = links_until(charters_, now);
  const Digest lineage = lineage_of(charters_, links.back()->charter.hash);
  std::vector<LoggedRestriction> others = denials_.of(chip);
  if (chip && links.back()->rules.inherits())
    DAYMARK_CHECK(add_own_carried(records_, *chip, others));
  const MutexLock lock(index_mutex_);
  return standing_restrictions(
      links, chip ? index_.counting(lineage, *chip) : index_.counting_apart(lineage, {}), others,
      now);
}

Outcome<std::set<ChipId>> OrderDesk::restricted_chips() const {
  DAYMARK_TRY(const auto documents, records_.documents_of_all(DocumentKind::carried));
  std::set<ChipId> out;
  std::ranges::transform(documents, std::inserter(out, out.end()), &Document::chip);
  std::ranges::copy(denials_.named(), std::inserter(out, out.end()));
  const Digest lineage = lineage_in_force();
  const MutexLock lock(index_mutex_);
  std::ranges::copy(index_.named(lineage), std::inserter(out, out.end()));
  return out;
}

UnixMillis OrderDesk::findings_until(const std::optional<ChipId>& chip) const {
  UnixMillis out;
  for (const LoggedRestriction& denial : denials_.of(chip))
    out = std::max(out, denial.restriction.issued);
  const Digest lineage = lineage_in_force();
  const MutexLock lock(index_mutex_);
  return std::max(out, latest_restoration(chip ? index_.counting(lineage, *chip)
                                               : index_.counting_apart(lineage, {})));
}

Outcome<std::optional<HandedOrder>> OrderDesk::handed_entry(const Digest& hash) const {
  DAYMARK_TRY(const auto stored, records_.order(hash));
  if (stored) return handed(*stored);
  DAYMARK_TRY(const auto finding, records_.finding(hash));
  if (!finding) return std::nullopt;
  DAYMARK_TRY(const auto file, about(order::parse_finding_file(finding->file), "finding"));
  DAYMARK_TRY(std::vector<Byte> envelope, about(order::finding_envelope(file), "finding"));
  return HandedOrder{std::move(envelope), finding->proof, file.salt, file.content};
}

}  // namespace daymark::authority
