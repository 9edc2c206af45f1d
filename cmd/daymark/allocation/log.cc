// daymark allocation log and daymark verify allocations: exports the quota service's log, and
// verifies it.
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/cluster/log_verifier.h"
#include "daymark/crypto/key_file.h"
#include "daymark/gate/cluster/allocation_files.h"
#include "daymark/gate/cluster/quota_settings.h"

namespace daymark::cli {

namespace {

struct AllocationLogOptions {
  std::string directory;
  std::string out;
  bool names = false;
};

Outcome<Exit> write_log_record(AllocationLogOptions options, const Session& session) {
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

struct VerifyAllocationsOptions {
  std::string file;
  std::string before;
  std::string signer;
  std::uint32_t cluster = 0;
};

/// The inputs that the verifier trusts, which do not come from the record itself.
struct TrustedAllocationInputs {
  std::optional<crypto::PublicKey> signer;
  std::optional<cluster::Record> before;
};

Outcome<TrustedAllocationInputs> read_trusted_inputs(const VerifyAllocationsOptions& options) {
  TrustedAllocationInputs out;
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

Result<cluster::Verification> verify_allocation_record(ByteView file, std::uint32_t cluster,
                                                       const TrustedAllocationInputs& known) {
  DAYMARK_TRY(const cluster::Record record, cluster::parse_record(file));
  return cluster::judge(record, {cluster, known.before ? &*known.before : nullptr,
                                 known.signer ? &*known.signer : nullptr});
}

Outcome<Exit> verify_allocations(const VerifyAllocationsOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.file, cluster::record_size_max));
  DAYMARK_TRY(const TrustedAllocationInputs known, read_trusted_inputs(options));
  const Result<cluster::Verification> verified =
      verify_allocation_record(file, options.cluster, known);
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
  auto options = std::make_shared<AllocationLogOptions>();
  command.add_option("--data-dir", options->directory,
                     "The quota service's directory, as given to `daymark service quota`. The "
                     "service can keep running");
  add_required(command, "--out", options->out, "Record file to write");
  command.add_flag("--names", options->names, "Include job names in the record");
  command.footer("Example: daymark allocation log --out site.allocations");
  session.on_run(command, [options, &session] { return write_log_record(*options, session); });
}

void define_verify_allocations(CLI::App& command, Session& session) {
  auto options = std::make_shared<VerifyAllocationsOptions>();
  add_required(command, "file", options->file, "Record file from `daymark allocation log`");
  command.add_option(
      "--signer", options->signer,
      "Public key of the quota service that you trust (register.pub in its directory)");
  command.add_option(
      "--cluster", options->cluster,
      "Cluster limit to verify against, regardless of the limit that the hosts reported");
  command.add_option("--before", options->before,
                     "Earlier record from the same quota service, which this record must extend");
  command.footer(
      "Example: daymark verify allocations site.allocations --cluster 384 --signer register.pub");
  session.on_run(command, [options, &session] { return verify_allocations(*options, session); });
}

}  // namespace daymark::cli
