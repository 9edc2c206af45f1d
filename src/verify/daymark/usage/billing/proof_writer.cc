#include "daymark/usage/billing/proof_writer.h"

namespace daymark::billing {

namespace {

Share hidden_share(const Share& share, std::span<const Digest> labels) {
  return {share.time, 0, {share.use.held}, share_hash(share, labels)};
}

Hour hidden_hour(const Hour& hour, std::span<const Digest> labels) {
  return {{}, hour_hash(hour, labels)};
}

/// Hides every share that is not the account's within `range`, and returns the labels that remain.
std::vector<Label> hide_others(Hours& hours, const HashedLabels& all, const std::string& account,
                               const TimeRange& range) {
  std::vector<Label> out;
  std::vector<std::uint32_t> numbers(all.labels.size() + 1);
  const auto is_own = [&](const Share& share) {
    return share.job != 0 && all.labels[share.job - 1].account == account &&
           !share.time.within(range).empty();
  };
  const auto new_number = [&](std::uint32_t job) {
    if (numbers[job] != 0) return numbers[job];
    out.push_back(all.labels[job - 1]);
    return numbers[job] = static_cast<std::uint32_t>(out.size());
  };
  for (Hour& hour : hours) {
    if (std::ranges::none_of(hour.shares, is_own)) hour = hidden_hour(hour, all.hashes);
    for (Share& share : hour.shares) {
      share = is_own(share) ? Share{share.time, new_number(share.job), share.use}
                            : hidden_share(share, all.hashes);
    }
  }
  return out;
}

}  // namespace

ProofWriter::ProofWriter(Scope scope, std::optional<std::string> account,
                         crypto::SeriesOpener& opener, HostProofs& proofs, ItemSink sink)
    : scope_(std::move(scope)),
      account_(std::move(account)),
      opener_(opener),
      proofs_(proofs),
      sink_(std::move(sink)) {}

Outcome<void> ProofWriter::begin(ByteView charters) {
  DAYMARK_TRY(const CharterLine line, about(parse_charter_line(charters), "charters"));
  first_charter_ = crypto::sha256(line.first);
  const std::vector<Byte> scope = print_scope(scope_);
  return sink_(ProofHeader{scope, charters, account_});
}

Result<ProofWriter::ShownDay> ProofWriter::show(const Upload& upload, const TimeRange& in_fleet) {
  constexpr std::size_t accounts_max = 1000;
  const Day day = upload.head.head.day;
  if (range_of_day(day).within(in_fleet).empty()) return ShownDay{};
  if (!account_) {
    // The labels are passed on as they were encrypted, and the verifier checks them.
    ShownDay whole{print_labels({}), {upload.hours.begin(), upload.hours.end()}};
    if (upload.labels.empty()) return whole;
    DAYMARK_TRY(whole.labels, opener_.open(upload.sealed_key, upload.sealed_labels));
    return whole;
  }
  DAYMARK_TRY(std::vector<Label> labels, open_labels(upload, opener_));
  for (const Label& label : labels)
    if (accounts_.size() < accounts_max && !label.account.empty()) accounts_.insert(label.account);
  if (std::ranges::count(labels, *account_, &Label::account) == 0) return ShownDay{};
  DAYMARK_TRY(Hours hours, parse_hours(upload.hours, day, labels.size()));
  labels = hide_others(hours, {std::move(labels), upload.labels}, *account_, in_fleet);
  if (labels.empty()) return ShownDay{};
  return ShownDay{print_labels(labels), print_hours(hours, day)};
}

Result<std::vector<std::vector<Byte>>> ProofWriter::excerpts_of(const Member& member,
                                                                std::span<const HashedHead> days) {
  std::vector<std::vector<Byte>> out;
  for (const Export& source : scope_.exports_of(member.key)) {
    const TimeRange counted = source.time.within(time_after_summaries(member, days, scope_));
    out.emplace_back();
    if (counted.empty()) continue;
    DAYMARK_TRY(out.back(), proofs_.excerpt(source, counted, account_));
  }
  return out;
}

Outcome<void> ProofWriter::add_gpu(ByteView member, std::span<const ByteView> uploads) {
  DAYMARK_TRY(const Member listed, about(parse_member(member), "the list of GPUs"));
  const TimeRange in_fleet = listed.in_fleet(scope_.range());
  ProofGpu out{member, {}};
  std::vector<HashedHead> heads;
  std::vector<ShownDay> shown(uploads.size());
  for (const ByteView encoded : uploads) {
    DAYMARK_TRY(Upload upload, about(parse_upload(encoded), name_of(listed)));
    Result<ShownDay> day = show(upload, in_fleet);
    if (!day) return std::unexpected(Failure(day.error(), name_of(listed, upload.head.head.day)));
    if (!heads.empty() && upload.head.head.previous == heads.back().hash)
      out.days.back().attestation = {};
    const ShownDay& kept = shown[heads.size()] = *std::move(day);
    out.days.push_back({upload.encoded_head, upload.attestation, kept.labels, kept.hours});
    heads.push_back(std::move(upload.head));
  }
  const Digest hash = gpu_hash(member, heads);
  head_.add(hash);
  coverage_.add(coverage_of(listed, heads, scope_));
  DAYMARK_TRY(const auto excerpts, about(excerpts_of(listed, heads), name_of(listed)));
  out.excerpts.assign(excerpts.begin(), excerpts.end());
  const auto is_empty = [](const ShownDay& day) { return day.hours.empty(); };
  if (account_ && std::ranges::all_of(shown, is_empty) &&
      std::ranges::all_of(excerpts, std::ranges::empty))
    return sink_(HiddenGpu{hash});
  return sink_(std::move(out));
}

Outcome<void> ProofWriter::finish(std::string_view log_proof) {
  const std::vector<Byte> coverage = print_coverage(coverage_);
  return sink_(ProofTrailer{coverage, log_proof});
}

}  // namespace daymark::billing
