#include "usage/records.h"

#include <filesystem>

#include "common/home.h"

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/governor/client.h"
#include "daymark/node/installation/directory.h"
#include "daymark/usage/accounting.h"
#include "daymark/usage/ledger_checkpoints.h"
#include "daymark/usage/record_file.h"

namespace daymark::cli {

namespace {

Outcome<usage::AttestedRecords> records_of(const installation::Directory& folder,
                                           const installation::ContextChip& chip) {
  crypto::SystemRandom random;
  governor::Client client(agent::socket_transport(chip.governor));
  usage::AttestedRecords out;
  DAYMARK_TRY(const governor::Identity identity, client.identify());
  out.key = identity.chip;
  DAYMARK_TRY(auto attested, client.attest(random.draw<sizeof(Digest)>()));
  out.chip.name = chip.name;
  out.chip.ledger = attested.content.ledger;
  out.attestation = std::move(attested.bytes);
  DAYMARK_TRY(out.chip.records, usage::read_intact_records(folder.records(chip.name)));
  const std::uint64_t counted = out.chip.ledger.size.value;
  if (out.chip.records.size() > counted) out.chip.records.resize(counted);
  return out;
}

Outcome<usage::JobLabels> labels_of(const installation::Directory& folder,
                                    const LabelFiles& files) {
  DAYMARK_TRY(usage::JobLabels out, usage::read_job_labels(folder.root() + "/usage.labels"));
  if (!files.labels.empty()) {
    std::error_code none;
    if (!std::filesystem::exists(files.labels, none)) {
      return refuse(errc::file_not_opened, files.labels);
    }
    DAYMARK_TRY(usage::JobLabels more, usage::read_job_labels(files.labels));
    out.merge(more);
  }
  if (!files.sacct.empty()) {
    DAYMARK_TRY(const usage::Accounting accounting, usage::read_sacct(files.sacct));
    usage::complete_labels(accounting, out);
  }
  return out;
}

}  // namespace

void add_label_options(CLI::App& command, LabelFiles& files) {
  command.add_option(
      "--labels", files.labels,
      "File of additional job labels, such as a saved copy of an installation's usage.labels");
  command.add_option(
      "--sacct", files.sacct,
      "File with the output of `sacct -P`, used to fill in user, account and partition");
}

Outcome<HomeUsage> home_usage(const LabelFiles& files) {
  DAYMARK_TRY(const auto home, home_context());
  if (!home) {
    return refuse(errc::usage_wrong, home_folder(),
                  "There is no installation in this directory. Create one with `daymark up`, or "
                  "set DAYMARK_HOME.");
  }
  const installation::Directory folder(home_folder());
  HomeUsage out;
  for (const installation::ContextChip& chip : home->chips) {
    DAYMARK_TRY(usage::AttestedRecords records, records_of(folder, chip));
    DAYMARK_TRY(const auto checkpoints,
                usage::read_checkpoints(usage::checkpoint_file_of(folder.records(chip.name))));
    out.series.push_back(usage::provable_series(records, checkpoints));
    out.chips.push_back(std::move(records));
  }
  DAYMARK_TRY(out.labels, labels_of(folder, files));
  return out;
}

Outcome<std::size_t> write_usage_proof(const std::string& file,
                                       std::span<const usage::ShownRecords> shown,
                                       const std::string& month, const usage::JobLabels& labels) {
  const Result<std::vector<Byte>> proof = usage::print_usage_proof(shown, month, labels);
  if (!proof) {
    return refuse(proof.error().code, file,
                  "records are missing or were changed; run `daymark usage report` to see which "
                  "GPU is affected");
  }
  DAYMARK_CHECK(write_file(file, *proof));
  return proof->size();
}

Outcome<std::optional<usage::Month>> month_argument(const std::string& text) {
  if (text.empty()) return std::optional<usage::Month>();
  std::optional<usage::Month> out = usage::month_named(text);
  if (!out)
    return refuse(errc::usage_wrong, "--month", "Expected a month such as 2026-12, not " + text);
  return out;
}

}  // namespace daymark::cli
