#include "audit/egress.h"

#include <array>
#include <filesystem>

#include "common/arguments.h"
#include "common/signers.h"
#include "common/stop_flag.h"
#include <fmt/format.h>
#include <unistd.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/audit/egress/kernel_source.h"
#include "daymark/audit/egress/polling_source.h"
#include "daymark/audit/egress/recording.h"
#include "daymark/audit/egress/shown_name.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/egress/errors.h"
#include "daymark/egress/record_print.h"
#include "daymark/net/signals.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;

constexpr const char* own_key = "egress";

struct EgressOptions {
  std::string span = "24h";
  std::string out;
  std::string group;
  std::string key;
  std::string save_every = "1m";
  bool only_tables = false;
  std::string show;
  std::string csv;
};

std::string host_name() {
  std::array<char, 256> out{};
  return ::gethostname(out.data(), out.size() - 1) == 0 ? egress::shown_name(out.data(), 255) : "";
}

/// Checks the directory now, because otherwise the error would appear only after recording has
/// started.
Outcome<std::string> record_folder(const std::string& record) {
  const fs::path folder = fs::absolute(record).parent_path();
  std::error_code none;
  if (!fs::is_directory(folder, none)) {
    return refuse(errc::file_not_written, record, "there is no directory " + folder.string());
  }
  return folder.string();
}

/// Returns the key file next to the record, and creates it if necessary.
Outcome<std::string> key_in(const std::string& folder, const Session& session) {
  std::string file = folder + "/" + own_key + ".key";
  std::error_code none;
  if (fs::exists(file, none)) return file;
  crypto::SystemRandom random;
  DAYMARK_CHECK(crypto::write_keys(crypto::generate_keys(own_key, random), folder));
  session.log(
      fmt::format("created {0}/{1}.key to sign the record. Keep it secret, and give {1}.pub to "
                  "anyone who verifies the record.",
                  folder, own_key));
  return file;
}

/// What stands in the file already, so that a gap shows; else a new record.
Outcome<egress::Record> record_to_go_on(const EgressOptions& options, egress::Record fresh,
                                        const crypto::PublicKey& key, UnixMillis now) {
  std::error_code none;
  if (!fs::exists(options.out, none)) return fresh;
  DAYMARK_TRY(egress::SignedRecord before, read_egress_record(options.out));
  if (before.key != key) return refuse(errc::egress_other_key, options.out);
  if (before.record.group != fresh.group) return refuse(errc::egress_other_scope, options.out);
  const UnixMillis end = before.record.periods.front().from + before.record.asked;
  if (end <= now) return refuse(errc::egress_finished, options.out);
  return std::move(before.record);
}

/// Prefers eBPF and falls back to polling, which cannot be limited to one cgroup.
Outcome<std::unique_ptr<egress::Source>> open_source(const EgressOptions& options,
                                                     const Session& session) {
  if (options.only_tables) return egress::open_table_source();
  auto counted = egress::open_kernel_source({egress::find_group_root(), options.group});
  if (counted || !options.group.empty()) return counted;
  session.log(describe(counted.error(), session.language()));
  session.log("polling the machine's TCP sockets once a second instead, which records less detail");
  return egress::open_table_source();
}

/// Validates the options and returns an empty record for them, without side effects.
Outcome<egress::Record> plan_of(const EgressOptions& options) {
  egress::Record out;
  out.host = host_name();
  out.group = egress::shown_name(options.group, egress::unit_size_max);
  DAYMARK_TRY(out.asked, duration_argument("--for", options.span));
  if (out.asked > Millis{0}) return out;
  return refuse(errc::usage_wrong, "--for",
                "The duration must be greater than zero, such as 24h, not " + options.span);
}

Outcome<Exit> record_egress(const EgressOptions& options, const Session& session) {
  // This must come before any thread starts, or that thread could receive the signals.
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  const std::unique_ptr<Clock> clock = session.clock();
  egress::Recording how;
  DAYMARK_TRY(how.save_every, duration_argument("--save-every", options.save_every));
  DAYMARK_TRY(egress::Record record, plan_of(options));
  DAYMARK_TRY(std::string key, record_folder(options.out));
  DAYMARK_TRY(key, options.key.empty() ? key_in(key, session) : options.key);
  Signers signers;
  DAYMARK_TRY(const auto signer, signers.open(key));
  DAYMARK_TRY(record,
              record_to_go_on(options, std::move(record), signer->public_key(), clock->now()));
  egress::Recorder recorder(std::move(record));
  how.open = [&] {
    auto source = open_source(options, session);
    if (source) {
      session.log("recording to " + options.out + "; press Ctrl-C to stop and save the record");
    }
    return source;
  };
  how.sleep = [&](Millis span) { return stop.sleep(std::chrono::milliseconds(span.value)); };
  how.save = [&](const egress::Record& so_far) -> Outcome<void> {
    DAYMARK_TRY(const std::vector<Byte> file, egress::sign_record(so_far, *signer));
    return write_file(options.out, file, FileMode::secret);
  };
  DAYMARK_CHECK(egress::run_recording(how, recorder, *clock));
  const egress::SignedRecord done{recorder.record(), signer->public_key()};
  session.print_text(egress::to_json(done, session.language()),
                     egress::to_text(done, session.language()));
  return Exit::success;
}

Outcome<Exit> show_egress(const EgressOptions& options, const Session& session) {
  DAYMARK_TRY(const egress::SignedRecord record, read_egress_record(options.show));
  if (!options.csv.empty()) DAYMARK_CHECK(write_text(options.csv, to_csv(record.record)));
  session.print_text(egress::to_json(record, session.language()),
                     egress::to_text(record, session.language()));
  return Exit::success;
}

Outcome<Exit> judge_egress(const std::string& file, const std::string& signer,
                           const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, egress::record_size_max));
  Result<egress::SignedRecord> record = egress::verify_record(content);
  if (record && !signer.empty()) {
    DAYMARK_TRY(const crypto::PublicKeys known, crypto::read_public_keys(signer));
    if (record->key != known.sign) record = fail(errc::egress_signer);
  }
  if (!record) {
    session.print(
        {{"result", "refused"}, {"reason", error_json(record.error().code, session.language())}},
        "refused: " + describe(Failure(record.error(), file), session.language()));
    return Exit::negative;
  }
  const bool is_known = !signer.empty();
  auto json = nlohmann::ordered_json::parse(egress::to_json(*record, session.language()));
  json["result"] = is_known ? "verified" : "consistent";
  session.print(
      json,
      egress::to_text(*record, session.language()) +
          (is_known ? "verified"
                    : "consistent: the record matches its signature, but the file can't prove "
                      "whose key signed it. Pass the public key that you trust with --signer."));
  return is_known ? Exit::success : Exit::not_done;
}

}  // namespace

Outcome<egress::SignedRecord> read_egress_record(const std::string& file) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, egress::record_size_max));
  return about(egress::verify_record(content), file);
}

void add_audit_egress(CLI::App& family, Session& session) {
  auto options = std::make_shared<EgressOptions>();
  CLI::App* command = family.add_subcommand(
      "egress", "Record this machine's outbound traffic by process, destination and bytes");
  CLI::Option* out =
      command->add_option("--out", options->out,
                          "Record file to write. An interrupted recording in this file is resumed");
  command->add_option("--for", options->span, "How long to record")
      ->capture_default_str()
      ->needs(out);
  CLI::Option* group = command->add_option(
      "--cgroup", options->group,
      "Record only the cgroup in this directory and its descendants (default: the whole machine)");
  group->needs(out);
  command
      ->add_option(
          "--key", options->key,
          fmt::format(
              "Signing key: {} (default: egress.key next to the record, created if it is missing)",
              signer_help))
      ->needs(out);
  command
      ->add_option("--save-every", options->save_every,
                   "Interval between saves, which is the most that a crash can lose")
      ->capture_default_str()
      ->needs(out);
  command
      ->add_flag(
          "--tables", options->only_tables,
          "Poll the kernel's TCP socket tables even if eBPF is available to count every packet")
      ->needs(out)
      ->excludes(group);
  CLI::Option* show =
      command->add_option("--show", options->show, "Print this record instead of recording")
          ->excludes(out);
  command->add_option("--csv", options->csv, "Also write the record's flows to this CSV file")
      ->needs(show);
  command->footer("Example: daymark audit egress --for 24h --out egress.record");
  session.on_run(*command, [options, &session]() -> Outcome<Exit> {
    if (!options->show.empty()) return show_egress(*options, session);
    if (!options->out.empty()) return record_egress(*options, session);
    return refuse(errc::usage_wrong, "daymark audit egress",
                  "Use --out FILE to write a record, or --show FILE to read one.");
  });
}

void add_verify_egress(CLI::App& family, Session& session) {
  auto file = std::make_shared<std::string>();
  auto signer = std::make_shared<std::string>();
  CLI::App* command =
      family.add_subcommand("egress", "Verify a record of a machine's outbound traffic");
  command->add_option("file", *file, "Record file from `daymark audit egress`")->required();
  command->add_option("--signer", *signer, "Public key file of the signer that you trust");
  command->footer("Example: daymark verify egress egress.record --signer egress.pub");
  session.on_run(*command,
                 [file, signer, &session] { return judge_egress(*file, *signer, session); });
}

}  // namespace daymark::cli
