// The data and the host's part of bench/statements.sh. Each GPU runs ten jobs a day.
//
//   bench_statements summarise DIR GPUS FIRST_DAY DAYS USAGE.pub
//       adds summaries of the GPUs of bench_hosts to an authority's database
//   bench_statements report DIR
//       times a month's report on a host whose ledger has one month, or three years
#include <iostream>

#include "chip_swarm.h"
#include "done.h"
#include <fmt/format.h>

#include "daymark/authority/storage/records.h"
#include "daymark/base/file.h"
#include "daymark/cbor/encode.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/governor/documents.h"
#include "daymark/store/sqlite.h"
#include "daymark/usage/activity_file.h"
#include "daymark/usage/billing/summary_builder.h"
#include "daymark/usage/billing/upload.h"
#include "daymark/usage/collected_usage.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"
#include "daymark/usage/ledger_checkpoints.h"

namespace daymark::bench {

namespace {

struct RecordedDay {
  std::vector<ledger::UsageRecord> records;
  std::vector<usage::ActivityInterval> activity;
  usage::JobLabels labels;
};

usage::JobLabel random_job(Random& random) {
  const ByteArray<4> drawn = random.draw<4>();
  return usage::bind_label(
      {.name =
           fmt::format("slurm:{}", get_big_endian<std::uint32_t>(ByteView(drawn).first<4>()) >> 8U),
       .user = fmt::format("researcher{}", drawn[3]),
       .account = fmt::format("department{}", drawn[3] % 50),
       .partition = "gpu-large"},
      random.draw<16>());
}

/// The GPU has a record for each minute, and is free for a few minutes after each job.
RecordedDay record_day(const ChipId& chip, billing::Day day, Random& random) {
  constexpr std::int64_t job_minutes = 144;
  RecordedDay out;
  JobId job;
  for (std::int64_t minute = 0; minute < 10 * job_minutes; ++minute) {
    if (minute % job_minutes == 0) {
      const usage::JobLabel label = random_job(random);
      out.labels[job = usage::job_id(label)] = label;
    }
    if (minute % job_minutes == job_minutes - 7) job = {};
    const std::uint64_t load = job == JobId{} ? 0 : 128U + (random.draw<1>()[0] / 2U);
    ledger::UsageRecord& record = out.records.emplace_back();
    record.chip = chip;
    record.job = job;
    record.start = billing::range_of_day(day).start + minutes(minute);
    record.end = record.start + minutes(1);
    record.use = {{load * 100}, {load * 230}, {4000 + (load * 140)}, {60'000}};
    const Millis busy{static_cast<std::int64_t>(load * 230)};
    out.activity.push_back(
        {{record.start, record.end}, {minutes(1), busy, load == 0 ? minutes(1) : Millis{}}});
  }
  return out;
}

std::vector<Byte> attest(const ChipSwarm& swarm, std::size_t gpu, governor::Attestation claims,
                         UnixMillis now) {
  const ByteArray<8> nonce{};
  claims.nonce = nonce;
  claims.chip = swarm.key(gpu);
  claims.clock = {true, now, now};
  claims.standing = governor::Standing::licensed;
  governor::DocumentScratch space{};
  return swarm.sign(gpu, governor::write_attestation(claims, space).value(),
                    governor::attestation_purpose);
}

void store_day(store::Database& database, authority::DocumentKind kind,
               const billing::SummaryHead& head, ByteView body) {
  ByteArray<4> day{};
  put_big_endian(static_cast<std::uint32_t>(head.day), std::span(day));
  done(database.run(
      "INSERT INTO documents(kind, chip, subject, body, received) VALUES(?, ?, ?, ?, 0)",
      {static_cast<int>(kind), head.chip.view(), ByteView(day), body}));
}

/// To save time, the GPUs repeat the jobs of 64 patterns. They are stored day by day, as they
/// arrive.
void summarise(const std::string& directory, std::size_t gpus, billing::Day first,
               std::int64_t day_count, const std::string& reader_file) {
  constexpr std::size_t pattern_count = 64;
  const ChipSwarm swarm(gpus);
  crypto::SeededRandom random(1);
  const crypto::ExchangePublicKey reader = done(crypto::read_public_keys(reader_file)).seal;
  std::vector<crypto::SeriesSealer> sealers;
  while (sealers.size() * 8 < gpus)
    sealers.emplace_back(reader, random);
  store::Database database = done(store::Database::open(directory + "/authority.db"));
  std::vector<Digest> previous(gpus);
  for (billing::Day day = first; day < first + day_count; ++day) {
    std::vector<billing::Summary> patterns;
    while (patterns.size() < std::min(gpus, pattern_count)) {
      const RecordedDay recorded = record_day({}, day, random);
      patterns.push_back(
          billing::extend_summaries({}, {{}, recorded.records, recorded.activity, &recorded.labels})
              .at(0));
    }
    store::Transaction work = done(database.begin());
    for (std::size_t gpu = 0; gpu < gpus; ++gpu) {
      billing::Summary& summary = patterns[gpu % pattern_count];
      billing::SummaryHead& head = summary.head;
      head.chip = crypto::chip_id(swarm.key(gpu));
      head.previous = previous[gpu];
      head.previous_until = day == first ? UnixMillis{} : billing::range_of_day(day).start;
      const std::vector<Byte> encoded = print_head(head);
      const std::vector<Byte> claim =
          billing::summary_claim(previous[gpu] = billing::head_hash(encoded));
      governor::Attestation claims;
      claims.submodules = claim;
      store_day(database, authority::DocumentKind::usage_head, head, encoded);
      store_day(
          database, authority::DocumentKind::usage_summary, head,
          print_upload(summary, attest(swarm, gpu, claims, head.until), sealers[gpu / 8], random));
    }
    done(work.commit());
  }
}

/// Writes the files of one GPU as its host does, with a checkpoint each day.
usage::AttestedRecords write_ledger(const std::string& file, billing::Day first, billing::Day end) {
  const ChipSwarm swarm(1);
  crypto::SeededRandom random(1);
  ledger::SumTree tree(usage::internal::any_peak);
  usage::AttestedRecords out;
  out.key = swarm.key(0);
  std::string records;
  std::string labels;
  for (billing::Day day = first; day < end; ++day) {
    const RecordedDay recorded = record_day(crypto::chip_id(out.key), day, random);
    for (const ledger::UsageRecord& record : recorded.records) {
      ByteArray<ledger::record_size_max> room{};
      const ByteView encoded = ledger::encode(record, room).value();
      (records += static_cast<char>(encoded.size())) += text_of(encoded);
      require(tree.append(record).has_value(), "a record is refused");
    }
    for (const auto& [job, label] : recorded.labels)
      labels += print_job_label(label);
    done(usage::append_activity(usage::activity_file_of(file), recorded.activity));
    governor::Attestation claims;
    claims.ledger = out.chip.ledger = tree.head();
    const UnixMillis now = billing::range_of_day(day).end;
    out.attestation = attest(swarm, 0, claims, now);
    ByteArray<ledger::SumTree::state_size_max> room{};
    const ByteView saved = tree.save(room).value();
    done(usage::append_checkpoint(usage::checkpoint_file_of(file),
                                  {now, {saved.begin(), saved.end()}, out.attestation}));
  }
  done(write_text(file, records));
  done(write_text(file + ".labels", labels));
  return out;
}

/// This is `usage report --month` without its request to the governor.
double report_microseconds(const usage::AttestedRecords& attested, const std::string& file,
                           const usage::Month& month) {
  return microseconds_of([&] {
    usage::CollectedUsage collected;
    done(collected.read_chip(attested, file, month));
    done(collected.read_labels(file + ".labels", {}));
    const auto report = collected.statement({.month = month.name, .by_account = true});
    require(report && report->chips.at(0).is_proven && report->lines.size() == 51,
            "the report is wrong");
  });
}

void compare_reports(const std::string& directory) {
  constexpr std::size_t turns = 9;
  const usage::Month month = usage::month_named("2029-01").value();
  const billing::Day end = billing::day_of(month.end);
  const auto young = write_ledger(directory + "/month", billing::day_of(month.begin), end);
  const auto old = write_ledger(directory + "/years", end - 1096, end);
  std::vector<double> ratios;
  while (ratios.size() < turns) {
    ratios.push_back(report_microseconds(old, directory + "/years", month) /
                     report_microseconds(young, directory + "/month", month));
  }
  print_value({"statements.report_age",
               "a host's report of a month, from three years and from one month", "times", 1.5},
              median(ratios), turns);
}

}  // namespace

}  // namespace daymark::bench

int main(int argc, char** argv) try {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (words.at(0) == "report") {
    daymark::bench::compare_reports(words.at(1));
  } else {
    daymark::bench::summarise(words.at(1), std::stoul(words.at(2)), std::stol(words.at(3)),
                              std::stol(words.at(4)), words.at(5));
  }
} catch (const std::exception& error) {
  std::cerr << "bench_statements: " << error.what() << ". Run it through bench/hosts.sh.\n";
  return 1;
}
