#include "usage/records.h"

#include <algorithm>
#include <filesystem>

#include "common/home.h"

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/governor/client.h"
#include "daymark/net/errors.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_list.h"

namespace daymark::cli {

namespace {

/// Asks the GPU's governor to sign its ledger. The result has no records yet.
Outcome<usage::AttestedRecords> attest_ledger(const installation::ContextChip& chip) {
  crypto::SystemRandom random;
  governor::Client client(agent::socket_transport(chip.governor));
  usage::AttestedRecords out;
  DAYMARK_TRY(const governor::Identity identity, client.identify());
  out.key = identity.chip;
  DAYMARK_TRY(auto attested, client.attest(random.draw<sizeof(Digest)>()));
  out.chip.name = chip.name;
  out.chip.ledger = attested.content.ledger;
  if (attested.content.standing != governor::Standing::released)
    out.chip.in_fleet_at = attested.content.clock.earliest;
  out.attestation = std::move(attested.bytes);
  return out;
}

}  // namespace

void add_label_options(CLI::App& command, usage::LabelFiles& files) {
  command.add_option(
      "--labels", files.labels,
      "File of additional job labels, such as a saved copy of an installation's usage.labels");
  command.add_option(
      "--sacct", files.sacct,
      "File with the output of `sacct -P`, used to fill in user, account and partition");
  command.add_option("--encoding", files.sacct_encoding,
                     "Encoding of the --sacct file, such as GB18030 or Big5 (default: detected)");
}

Outcome<usage::CollectedUsage> home_usage(const usage::LabelFiles& files,
                                          const std::optional<usage::Month>& month) {
  DAYMARK_TRY(const auto home, home_context());
  if (!home) {
    return refuse(errc::usage_wrong, home_folder(),
                  "There is no installation in this directory. Create one with `daymark up`, or "
                  "set DAYMARK_HOME.");
  }
  const installation::Directory folder(home_folder());
  std::vector<installation::ContextChip> chips = home->chips;
  // A GPU that has just been retired may still be in the context.
  for (installation::ContextChip& retired : installation::retired_gpus(folder)) {
    if (std::ranges::find(chips, retired.name, &installation::ContextChip::name) == chips.end())
      chips.push_back(std::move(retired));
  }
  if (std::error_code none; chips.empty() && !std::filesystem::exists(folder.settings(), none)) {
    return refuse(errc::usage_wrong, home_folder(),
                  "This machine meters no GPUs. Run the command on a GPU host, or ask the operator "
                  "for a usage statement.");
  }
  usage::CollectedUsage out;
  for (const installation::ContextChip& chip : chips) {
    Outcome<usage::AttestedRecords> attested = attest_ledger(chip);
    if (!attested && attested.error().error.code == errc::net_unreachable) {
      return refuse(errc::net_unreachable, home_folder(),
                    "Daymark is not running in this directory. Start it with `daymark up`.");
    }
    if (!attested) return std::unexpected(attested.error());
    DAYMARK_CHECK(out.read_chip(*std::move(attested), folder.records(chip.name), month));
  }
  DAYMARK_CHECK(out.read_labels(folder.root() + "/usage.labels", files));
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
