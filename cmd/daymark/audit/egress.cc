// daymark audit egress and daymark verify egress: record and verify outbound traffic.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/signers.h"
#include "common/stop_flag.h"
#include <fmt/format.h>

#include "daymark/audit/egress/kernel_source.h"
#include "daymark/audit/egress/polling_source.h"
#include "daymark/audit/egress/record_file.h"
#include "daymark/audit/egress/recording.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/egress/destinations.h"
#include "daymark/egress/errors.h"
#include "daymark/egress/record_print.h"
#include "daymark/net/signals.h"
#include "daymark/os/cgroup.h"

namespace daymark::cli {

namespace {

struct EgressOptions {
  std::string span = "24h";
  std::string out;
  std::string group;
  std::string key;
  std::string save_every = "1m";
  bool only_tables = false;
  std::string show;
  std::string csv;
  std::string allow;
};

void add_egress_allow(CLI::App& command, std::string& file) {
  // An unset shell variable must not skip the comparison and exit with status 0.
  command
      .add_option("--allow", file,
                  "File of allowed destinations, one per line, such as 10.0.0.0/8 or tcp "
                  "192.0.2.1:443. All other traffic is reported. The exit status is 1 if there is "
                  "any, or if the record is incomplete")
      ->check(
          [](const std::string& name) { return name.empty() ? "The file name is empty." : ""; });
}

Outcome<std::optional<egress::AllowList>> read_allow_option(const std::string& file) {
  if (file.empty()) return std::nullopt;
  DAYMARK_TRY(std::string content, read_text(file, egress::allow_list_size_max));
  return egress::parse_allow_list(std::move(content), file);
}

/// Prints a record, then the result of its verification and its comparison with `allowed`, if any.
Exit print_egress(const egress::SignedRecord& record,
                  const std::optional<egress::AllowList>& allowed, const Session& session,
                  std::string_view result = {}, std::string_view advice = {}) {
  const Language language = session.language();
  auto json = printed_json(egress::to_json(record, language));
  std::string text = egress::to_text(record, language);
  if (!result.empty()) {
    json["result"] = result;
    text += fmt::format("{}{}\n", result, advice);
  }
  Exit status = Exit::success;
  if (allowed) {
    const egress::DestinationCheck check = egress::check_destinations(record.record, *allowed);
    json["destinations"] = printed_json(egress::to_json(check, language));
    text += egress::to_text(check, record.record, language);
    status = exit_of(check.result == egress::DestinationResult::declared);
  }
  session.print(json, text);
  return status;
}

/// Returns --key, or else the key next to the record.
Outcome<std::string> signing_key(const EgressOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string directory, egress::record_directory(options.out));
  if (!options.key.empty()) return options.key;
  crypto::SystemRandom random;
  DAYMARK_TRY(const egress::RecordKey key, egress::ensure_record_key(directory, random));
  if (key.is_new) {
    session.log(
        fmt::format("created {} to sign the record. Keep it secret, and give egress.pub to "
                    "anyone who verifies the record.",
                    key.file));
  }
  return key.file;
}

/// Prefers eBPF and falls back to polling, which cannot be limited to one cgroup.
Outcome<std::unique_ptr<egress::Source>> open_source(const EgressOptions& options,
                                                     const Session& session) {
  if (options.only_tables) return egress::open_table_source();
  auto counted = egress::open_kernel_source({os::cgroup_mount(), options.group});
  if (counted || !options.group.empty()) return counted;
  session.log(describe(counted.error(), session.language()));
  session.log("polling the machine's TCP sockets once a second instead, which records less detail");
  return egress::open_table_source();
}

Outcome<Millis> recording_duration(const EgressOptions& options) {
  DAYMARK_TRY(const Millis out, duration_argument("--for", options.span));
  if (out > Millis{0}) return out;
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
  DAYMARK_TRY(const Millis duration, recording_duration(options));
  DAYMARK_TRY(const auto allowed, read_allow_option(options.allow));
  DAYMARK_TRY(const std::string key, signing_key(options, session));
  Signers signers;
  DAYMARK_TRY(const auto signer, signers.open(key));
  DAYMARK_TRY(egress::Record record,
              egress::resume_record(options.out, egress::new_record(options.group, duration),
                                    signer->public_key(), clock->now()));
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
  return print_egress({recorder.record(), signer->public_key()}, allowed, session);
}

Outcome<Exit> show_egress(const EgressOptions& options, const Session& session) {
  DAYMARK_TRY(const egress::SignedRecord record, egress::read_record_file(options.show));
  DAYMARK_TRY(const auto allowed, read_allow_option(options.allow));
  if (!options.csv.empty()) DAYMARK_CHECK(write_text(options.csv, to_csv(record.record)));
  return print_egress(record, allowed, session);
}

Outcome<Exit> verify_egress(const std::string& file, const std::string& signer,
                            const std::string& allow, const Session& session) {
  DAYMARK_TRY(const auto allowed, read_allow_option(allow));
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
  if (!signer.empty()) return print_egress(*record, allowed, session, "verified");
  print_egress(*record, allowed, session, "consistent",
               ": the record matches its signature, but the file can't prove whose key signed it. "
               "Pass the public key that you trust with --signer.");
  return Exit::not_done;
}

}  // namespace

void define_audit_egress(CLI::App& command, Session& session) {
  auto options = std::make_shared<EgressOptions>();
  CLI::Option* out =
      command.add_option("--out", options->out,
                         "Record file to write. An interrupted recording in this file is resumed");
  add_with_default(command, "--for", options->span, "How long to record")->needs(out);
  CLI::Option* group = command.add_option(
      "--cgroup", options->group,
      "Record only the cgroup in this directory and its descendants (default: the whole machine)");
  group->needs(out);
  command
      .add_option(
          "--key", options->key,
          fmt::format(
              "Signing key: {} (default: egress.key next to the record, created if it is missing)",
              signer_help))
      ->needs(out);
  add_with_default(command, "--save-every", options->save_every,
                   "Interval between saves, which is the most that a crash can lose")
      ->needs(out);
  command
      .add_flag(
          "--tables", options->only_tables,
          "Poll the kernel's TCP socket tables even if eBPF is available to count every packet")
      ->needs(out)
      ->excludes(group);
  CLI::Option* show =
      command.add_option("--print", options->show, "Print this record instead of recording")
          ->excludes(out);
  command.add_option("--csv", options->csv, "Also write the record's flows to this CSV file")
      ->needs(show);
  add_egress_allow(command, options->allow);
  command.footer("Example: daymark audit egress --for 24h --out egress.record");
  session.on_run(command, [options, &session]() -> Outcome<Exit> {
    if (!options->show.empty()) return show_egress(*options, session);
    if (!options->out.empty()) return record_egress(*options, session);
    return refuse(errc::usage_wrong, "daymark audit egress",
                  "Use --out FILE to write a record, or --print FILE to read one.");
  });
}

void define_verify_egress(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  auto signer = std::make_shared<std::string>();
  auto allow = std::make_shared<std::string>();
  add_required(command, "file", *file, "Record file from `daymark audit egress`");
  command.add_option("--signer", *signer, "Public key file of the signer that you trust");
  add_egress_allow(command, *allow);
  command.footer("Example: daymark verify egress egress.record --signer egress.pub");
  session.on_run(command, [file, signer, allow, &session] {
    return verify_egress(*file, *signer, *allow, session);
  });
}

}  // namespace daymark::cli
