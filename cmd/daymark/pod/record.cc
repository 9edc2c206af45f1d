// daymark pod log, verify pods: the register's log for strangers, and their judgement of it.
#include "pod/setting.h"
#include "pod/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/cluster/errors.h"
#include "daymark/cluster/log_verifier.h"
#include "daymark/crypto/key_file.h"
#include "daymark/gate/cluster/allocation_files.h"

namespace daymark::cli {

namespace {

struct PodLogOptions {
  std::string folder;
  std::string out;
  bool names = false;
};

Outcome<Exit> write_log_record(PodLogOptions options, const Session& session) {
  if (options.folder.empty()) options.folder = home_pod_folder();
  DAYMARK_TRY(const cluster::Record record, cluster::export_pods(options.folder, options.names));
  const std::vector<Byte> bytes = cluster::write_record(record);
  DAYMARK_CHECK(write_file(options.out, bytes));
  session.print(
      {{"record", options.out}, {"entries", record.entries.size()}, {"bytes", bytes.size()}},
      fmt::format("{}: {} entries; to verify them, run: daymark verify {}", options.out,
                  record.entries.size(), options.out));
  return Exit::success;
}

struct JudgePodsOptions {
  std::string file;
  std::string before;
  std::string signer;
  std::uint32_t cluster = 0;
};

/// What the reader knows from other sources than the record.
struct KnownPods {
  std::optional<crypto::PublicKey> signer;
  std::optional<cluster::Record> before;
};

Outcome<KnownPods> read_known(const JudgePodsOptions& options) {
  KnownPods out;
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

Result<cluster::Verification> judge_record(ByteView file, std::uint32_t cluster,
                                           const KnownPods& known) {
  DAYMARK_TRY(const cluster::Record record, cluster::parse_record(file));
  DAYMARK_TRY(cluster::Verification out,
              cluster::judge(record, {cluster, known.before ? &*known.before : nullptr}));
  const bool is_other = known.signer && out.signer != *known.signer;
  return is_other ? fail(errc::pod_signer) : Result<cluster::Verification>(std::move(out));
}

Outcome<Exit> verify_pods(const JudgePodsOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.file, cluster::record_size_max));
  DAYMARK_TRY(const KnownPods known, read_known(options));
  const Result<cluster::Verification> judged = judge_record(file, options.cluster, known);
  if (!judged) {
    session.print(
        {{"result", "refused"}, {"reason", error_json(judged.error().code, session.language())}},
        "refused: " + describe(Failure(judged.error(), options.file), session.language()));
    return Exit::negative;
  }
  const bool holds = judged->findings.empty();
  const bool is_known = known.signer.has_value();
  const char* const result = !holds ? "refused" : is_known ? "verified" : "consistent";
  nlohmann::ordered_json json{{"result", result}};
  json.update(nlohmann::ordered_json::parse(cluster::to_json(*judged, session.language())));
  std::string text = cluster::to_text(*judged, session.language()) + result;
  if (holds && !is_known) {
    text +=
        ": the totals are correct, but the file can't prove which quota service signed it. Pass "
        "the public key that you trust with --signer.";
  }
  session.print(json, text);
  if (!holds) return Exit::negative;
  return is_known ? Exit::success : Exit::not_done;
}

}  // namespace

void add_pod_log(CLI::App& family, Session& session) {
  auto options = std::make_shared<PodLogOptions>();
  CLI::App* command = family.add_subcommand(
      "log", "Export the cluster quota service's log to a file that anyone can verify");
  command->add_option("--dir", options->folder,
                      "The quota service's directory, as given to `daymark pod serve`. The service "
                      "can keep running");
  command->add_option("--out", options->out, "Record file to write")->required();
  command->add_flag("--names", options->names, "Include job names in the record");
  command->footer("Example: daymark pod log --out site.pods");
  session.on_run(*command, [options, &session] { return write_log_record(*options, session); });
}

void add_verify_pods(CLI::App& family, Session& session) {
  auto options = std::make_shared<JudgePodsOptions>();
  CLI::App* command = family.add_subcommand(
      "pods", "Verify that no more GPUs worked together than the licence allows");
  command->add_option("file", options->file, "Record file from `daymark pod log`")->required();
  command->add_option(
      "--signer", options->signer,
      "Public key of the quota service that you trust (register.pub in its directory)");
  command->add_option(
      "--cluster", options->cluster,
      "Cluster limit to verify against, regardless of the limit that the hosts reported");
  command->add_option("--before", options->before,
                      "Earlier record from the same quota service, which this record must extend");
  command->footer("Example: daymark verify pods site.pods --cluster 384 --signer register.pub");
  session.on_run(*command, [options, &session] { return verify_pods(*options, session); });
}

}  // namespace daymark::cli
