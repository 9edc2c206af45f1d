#include "daymark/usage/billing/billing_testing.h"

#include <spanstream>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"
#include "daymark/order/voucher.h"
#include "daymark/usage/billing/commitment.h"
#include "daymark/usage/billing/proof_writer.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"

namespace daymark::billing::testing {

namespace {

governor::OrderParts parts_of_logged(const order::testing::Logged& logged) {
  return {logged.envelope, logged.proof, logged.salt, logged.content};
}

std::vector<Byte> attestation_by(const order::testing::Chip& chip, governor::Attestation claims) {
  const ByteArray<8> nonce{};
  claims.nonce = nonce;
  claims.chip = chip.key;
  governor::DocumentScratch space{};
  return cbor::sign1(governor::write_attestation(claims, space).value(),
                     governor::attestation_purpose, chip.secret);
}

}  // namespace

std::vector<Byte> Recording::exported(const TimeRange& shown, UnixMillis now) const {
  usage::AttestedRecords all;
  usage::ShownRecords chosen{&all, {}};
  ledger::SumTree tree(usage::internal::any_peak);
  for (const ledger::UsageRecord& record : records) {
    if (record.end > now) break;
    EXPECT_TRUE(tree.append(record));
    if (shown.start <= record.start && record.start < shown.end)
      chosen.places.push_back(all.chip.records.size());
    all.chip.records.push_back(record);
  }
  governor::Attestation claims;
  claims.ledger = all.chip.ledger = tree.head();
  claims.clock = {true, now, now};
  all.chip.name = "gpu0";
  all.key = chip.key;
  all.attestation = attestation_by(chip, claims);
  return usage::print_usage_proof({&chosen, 1}, "", labels).value();
}

void Recording::run(UnixMillis start, Millis length, const std::vector<std::string>& accounts) {
  const std::int64_t slice = minutes(1).value / std::ssize(accounts);
  for (UnixMillis minute = start; minute < start + length; minute = minute + minutes(1)) {
    activity.push_back({{minute, minute + minutes(1)}, {minutes(1), seconds(30), {}}});
    UnixMillis at = minute;
    for (const std::string& account : accounts) {
      const usage::JobLabel label{{7}, "job-of-" + account, "user-of-" + account, account, {}};
      ledger::UsageRecord& record = records.emplace_back();
      record.chip = chip.id;
      record.start = at;
      record.end = at = &account == &accounts.back() ? minute + minutes(1) : at + Millis{slice};
      record.use.chip_millis.value = static_cast<std::uint64_t>((record.end - record.start).value);
      record.use.joules.value = record.use.chip_millis.value * 6 / 10;
      if (!account.empty()) labels[record.job = usage::job_id(label)] = label;
    }
  }
}

std::vector<Byte> upload_of(const Summary& summary, const order::testing::Chip& chip,
                            const crypto::ExchangePublicKey& reader, Random& random) {
  const std::vector<Byte> claim = summary_claim(head_hash(print_head(summary.head)));
  governor::Attestation claims;
  claims.submodules = claim;
  return print_upload(summary, attestation_by(chip, claims), {reader, random}, random);
}

CollectedFleet::Gpu& CollectedFleet::add(const Recording& recording) {
  const auto logged = world.prove(world.enrol(recording.chip, Digest{1}), {"owner", "authority"});
  const order::ChipLabel label =
      order::parse_chip_label(order::parse_enrol(logged.content)->voucher).value();
  Member member{recording.chip.key,
                fmt::format("node{}/gpu0", gpus.size() + 1),
                std::string(label.model),
                world.now,
                {},
                parts_of_logged(logged)};
  return gpus.emplace_back(
      Gpu{std::move(member), extend_summaries({}, recording.input()), recording.chip});
}

void CollectedFleet::retire(Gpu& gpu) {
  const order::OrderFile file =
      world.scope_order(order::OrderKind::release, {{gpu.chip.id, 2, Digest{1}}});
  gpu.member.departure = parts_of_logged(world.prove(file, {"owner", "maker", "regulator-a"}));
  gpu.member.left = world.now;
}

void CollectedFleet::amend() {
  const order::Charter next = world.successor();
  charters.amendments.push_back(
      parts_of_logged(world.prove(world.amend(next), {"owner", "regulator-a"})));
  world.set_charter(next);
}

std::string CollectedFleet::proof(const DateRange& dates, const std::optional<std::string>& account,
                                  Millis offset) {
  Scope scope{period_of(dates, "Test/Zone", [&](UnixMillis) { return offset; }), {}};
  scope.until = std::min(world.now, scope.period.range().end);
  scope.exports = included.exports_within(scope.range());
  std::string out(proof_magic);
  crypto::SeriesOpener opener({key_.open});
  ProofWriter writer(scope, account, opener, included, [&](const ProofItem& item) {
    out += text_of(print_item(item));
    return Outcome<void>{};
  });
  EXPECT_TRUE(writer.begin(print_charter_line(charters)));
  for (const Gpu& gpu : gpus) {
    if (gpu.member.in_fleet(scope.range()).empty()) continue;
    std::vector<std::vector<Byte>> uploads;
    for (const Summary& day : gpu.days) {
      if (day.head.day < day_of(scope.range().start)) continue;
      uploads.push_back(upload_of(day, gpu.chip, crypto::x25519_public(key_.open), world.random()));
      if (day.head.until >= gpu.member.in_fleet(scope.range()).end) break;
    }
    EXPECT_TRUE(writer.add_gpu(print_member(gpu.member),
                               std::vector<ByteView>(uploads.begin(), uploads.end())));
  }
  const std::vector<Byte> entry =
      print_commitment({world.charter().fleet, scope.range(), writer.root()});
  EXPECT_TRUE(writer.finish(world.log_and_prove(entry, world.now)));
  return out;
}

Outcome<ProvenStatement> verified(const std::string& proof, StatementRequest request) {
  std::ispanstream input(std::string_view(proof).substr(proof_magic.size()));
  return verify_proof_items(input, std::move(request));
}

std::map<std::string, std::int64_t> minutes_of(const Statement& statement) {
  std::map<std::string, std::int64_t> out;
  for (const Line& line : statement.tables.front().lines) {
    const std::string names = fmt::format("{}", fmt::join(line.names, " "));
    out[line.state == State::allocated ? names : std::string(name_of(line.state))] +=
        (line.use.held + seconds(30)).value / minutes(1).value;
  }
  return out;
}

}  // namespace daymark::billing::testing
