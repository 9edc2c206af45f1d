// daymark allocation log and daymark verify allocations: exports the quota service's log, and
// verifies it.
#include "common/commands.h"
#include "common/home.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/cluster/log_verifier.h"
#include "daymark/crypto/key_file.h"
#include "daymark/gate/cluster/allocation_files.h"
#include "daymark/gate/cluster/quota_settings.h"

namespace daymark::cli {

namespace {

struct PodLogOptions {
  std::string directory;
  std::string out;
  bool names = false;
};

Outcome<Exit> write_log_record(PodLogOptions options, const Session& session) {
  if (options.directory.empty())
    options.directory = cluster::default_service_directory(home_folder());
  DAYMARK_TRY(const cluster::Record record, cluster::export_pods(options.directory, options.names));
  const std::vector<Byte> bytes = cluster::write_record(record);
  DAYMARK_CHECK(write_file(options.out, bytes));
  session.print(
      {{"record", options.out}, {"entries", record.entries.size()}, {"bytes", bytes.size()}},
      fmt::format("{}: {} entries; to verify them, run: daymark verify {}", options.out,
                  record.entries.size(), options.out));
  return Exit::success;
}

struct VerifyPodsOptions {
  std::string file;
  std::string before;
  std::string signer;
  std::uint32_t cluster = 0;
};

/// What the reader knows from other sources than the record.
struct TrustedPodInputs {
  std::optional<crypto::PublicKey> signer;
  std::optional<cluster::Record> before;
};

Outcome<TrustedPodInputs> read_known(const VerifyPodsOptions& options) {
  TrustedPodInputs out;
  if (!options.signer.empty()) {
    DAYMARK_TRY(const crypto::PublicKeys keys, crypto::read_public_keys(options.signer));
    out.signer = keys.sign;
  }
  if (!options.before.empty()) {
    DAYMARK_TRY(const std::vector<Byte> file, read_file(options.before, cluster::record_size_max));
    DAYMARK_TRY(out.before, about(cluster::parse_record(file), options.before));
  }
  return out;
}

Result<cluster::Verification> verify_pod_record(ByteView file, std::uint32_t cluster,
                                                const TrustedPodInputs& known) {
  DAYMARK_TRY(const cluster::Record record, cluster::parse_record(file));
  return cluster::judge(record, {cluster, known.before ? &*known.before : nullptr,
                                 known.signer ? &*known.signer : nullptr});
}

Outcome<Exit> verify_pods(const VerifyPodsOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.file, cluster::record_size_max));
  DAYMARK_TRY(const TrustedPodInputs known, read_known(options));
  const Result<cluster::Verification> verified = verify_pod_record(file, options.cluster, known);
  if (!verified) {
    session.print(
        {{"result", "refused"}, {"reason", error_json(verified.error().code, session.language())}},
        "refused: " + describe(Failure(verified.error(), options.file), session.language()));
    return Exit::negative;
  }
  const bool is_valid = verified->findings.empty();
  const bool is_known = known.signer.has_value();
  const char* const result = !is_valid ? "refused" : is_known ? "verified" : "consistent";
  nlohmann::ordered_json json{{"result", result}};
  json.update(printed_json(cluster::to_json(*verified, session.language())));
  std::string text = cluster::to_text(*verified, session.language()) + result;
  if (is_valid && !is_known) {
    text +=
        ": the totals are correct, but the file can't prove which quota service signed it. Pass "
        "the public key that you trust with --signer.";
  }
  session.print(json, text);
  if (!is_valid) return Exit::negative;
  return is_known ? Exit::success : Exit::not_done;
}

}  // namespace

void define_allocation_log(CLI::App& command, Session& session) {
  auto options = std::make_shared<PodLogOptions>();
  command.add_option(
      "--data-dir", options->directory,
      "The quota service's directory, as given to `daymark service quota`. The service "
      "can keep running");
  command.add_option("--out", options->out, "Record file to write")->required();
  command.add_flag("--names", options->names, "Include job names in the record");
  command.footer("Example: daymark allocation log --out site.pods");
  session.on_run(command, [options, &session] { return write_log_record(*options, session); });
}

void define_verify_allocations(CLI::App& command, Session& session) {
  auto options = std::make_shared<VerifyPodsOptions>();
  command.add_option("file", options->file, "Record file from `daymark allocation log`")
      ->required();
  command.add_option(
      "--signer", options->signer,
      "Public key of the quota service that you trust (register.pub in its directory)");
  command.add_option(
      "--cluster", options->cluster,
      "Cluster limit to verify against, regardless of the limit that the hosts reported");
  command.add_option("--before", options->before,
                     "Earlier record from the same quota service, which this record must extend");
  command.footer(
      "Example: daymark verify allocations site.pods --cluster 384 --signer register.pub");
  session.on_run(command, [options, &session] { return verify_pods(*options, session); });
}

}  // namespace daymark::cli
