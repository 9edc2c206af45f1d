// daymark usage fleet: one report for all hosts, from the proofs that they exported.
#include <algorithm>
#include <map>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "usage/phrases.h"
#include "usage/records.h"
#include "usage/report.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/usage/fleet_usage.h"

namespace daymark::cli {

namespace {

struct FleetReportOptions {
  std::vector<std::string> files;
  std::vector<std::string> chips;
  AuthorityAccess authority;
  StatementShape shape;
};

Outcome<std::vector<usage::FleetGpu>> reported_gpus(const FleetReportOptions& options) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::string body, client.list("/chips"));
  DAYMARK_TRY(std::vector<usage::FleetGpu> all, about(usage::parse_fleet_gpus(body), client.url()));
  // An authority of an earlier release does not have this list.
  if (const Outcome<std::string> memberships = client.list("/memberships")) {
    DAYMARK_CHECK(about(usage::add_memberships(*memberships, all), client.url()));
  } else if (memberships.error().error.code != errc::authority_not_found) {
    return std::unexpected(memberships.error());
  }
  if (options.chips.empty()) return all;
  std::vector<usage::FleetGpu> out;
  for (const std::string& text : options.chips) {
    DAYMARK_TRY(const ChipId id, resolve_chip(text, options.authority));
    const auto found = std::ranges::find(all, id, &usage::FleetGpu::id);
    if (found == all.end()) {
      return refuse(errc::usage_wrong, "--gpu",
                    text + " is not enrolled in this fleet. See `daymark gpu list`.");
    }
    out.push_back(*found);
  }
  return out;
}

/// Writes the notes that list the proofs of a fleet's report and the GPUs that it lacks.
class FleetNotes {
 public:
  FleetNotes(const usage::FleetUsage& fleet, Language language)
      : fleet_(fleet), language_(language) {}

  std::vector<std::string> write() && {
    add_summary();
    for (std::size_t i = 0; i < fleet_.proofs().size(); ++i)
      add_proof(i);
    add_gaps();
    const usage::SignedLabels labels = fleet_.labels();
    if (const std::size_t count = usage::count_unsigned(labels); count > 0) {
      add(usage_phrase::fleet_labels_unsigned, count, labels.size());
    } else {
      add(usage_phrase::fleet_labels_signed);
    }
    return std::move(notes_);
  }

 private:
  using NamesByHost = std::map<std::string, std::vector<std::string>>;

  void add(const Phrase& text, const auto&... values) {
    notes_.push_back(sanitise(text.format(language_, values...)));
  }

  static std::string listed(const std::vector<std::string>& names) {
    return fmt::format("{}", fmt::join(names, ", "));
  }

  void add_summary() {
    std::size_t counted = 0;
    std::size_t simulated = 0;
    std::size_t expected = 0;
    for (const usage::FleetGpu& gpu : fleet_.gpus()) {
      if (fleet_.was_in_fleet(gpu) || fleet_.usage_of(gpu.id) != nullptr) ++expected;
      if (fleet_.usage_of(gpu.id) == nullptr) continue;
      ++counted;
      if (gpu.is_simulated) ++simulated;
    }
    add(usage_phrase::fleet_coverage, counted, expected);
    if (simulated > 0) add(usage_phrase::fleet_simulated, simulated);
  }

  void add_proof(std::size_t index) {
    constexpr std::size_t digest_digits = 16;
    const usage::ProofFile& proof = fleet_.proofs()[index];
    if (proof.refusal) {
      add(usage_phrase::fleet_refused, proof.name, sentence(proof.refusal->code, language_));
    }
    const std::vector<usage::FleetGpu> counted = fleet_.counted_from(index);
    NamesByHost hosts;
    std::vector<UnixMillis> times;
    for (const usage::FleetGpu& gpu : counted) {
      hosts[gpu.host].push_back(gpu.name);
      times.push_back(fleet_.usage_of(gpu.id)->covered_until);
    }
    for (const auto& [host, names] : hosts) {
      add(usage_phrase::fleet_proof, host, proof.name,
          to_hex(proof.digest).substr(0, digest_digits), listed(names),
          to_rfc3339(std::ranges::min(times)));
    }
    const std::size_t duplicates = proof.signers.size() - counted.size();
    if (duplicates > 0) add(usage_phrase::fleet_duplicates, proof.name, duplicates);
    if (!proof.others.empty()) add(usage_phrase::fleet_others, proof.name, proof.others.size());
  }

  void add_gaps() {
    NamesByHost missing;
    NamesByHost retired;
    NamesByHost partial;
    NamesByHost early;
    for (const usage::FleetGpu& gpu : fleet_.gpus()) {
      if (!fleet_.was_in_fleet(gpu)) continue;
      const usage::GpuUsage* const found = fleet_.usage_of(gpu.id);
      if (found == nullptr) {
        (gpu.is_retired ? retired : missing)[gpu.host].push_back(gpu.name);
      } else if (!found->statement.chips.front().is_complete) {
        partial[gpu.host].push_back(gpu.name);
      } else if (!fleet_.reaches_end(gpu)) {
        early[gpu.host].push_back(gpu.name);
      }
    }
    add_each(usage_phrase::fleet_missing, missing);
    add_each(usage_phrase::fleet_missing_retired, retired);
    add_each(usage_phrase::fleet_partial, partial);
    add_each(usage_phrase::fleet_early, early);
  }

  void add_each(const Phrase& text, const NamesByHost& hosts) {
    for (const auto& [host, names] : hosts)
      add(text, host, listed(names));
  }

  const usage::FleetUsage& fleet_;
  Language language_;
  std::vector<std::string> notes_;
};

Outcome<Exit> report_fleet(FleetReportOptions options, const Session& session) {
  DAYMARK_CHECK(month_argument(options.shape.month));
  DAYMARK_TRY(std::vector<usage::FleetGpu> gpus, reported_gpus(options));
  usage::FleetUsage fleet(std::move(gpus), options.shape.month);
  for (const std::string& name : options.files) {
    DAYMARK_TRY(const std::vector<Byte> file, read_file(name, usage::usage_proof_max));
    DAYMARK_CHECK(fleet.add(name, file));
  }
  options.shape.notes = FleetNotes(fleet, session.language()).write();
  const auto state = [&](const usage::StatementOptions& how) { return fleet.statement(how); };
  DAYMARK_TRY(const usage::Statement statement,
              shaped_statement(options.shape, state, session.language()));
  usage::Statement table = statement;
  table.chips.clear();  // The notes cover them by host.
  session.print_text(
      usage::to_json(fleet, statement),
      fmt::format("{}{}", usage::to_text(table), fmt::join(options.shape.notes, "\n")));
  if (fleet.has_refused_proof()) return Exit::negative;
  return fleet.is_complete() ? Exit::success : Exit::not_done;
}

}  // namespace

void define_usage_fleet(CLI::App& command, Session& session) {
  auto options = std::make_shared<FleetReportOptions>();
  options->shape.by = {"program", "user", "account"};
  options->shape.has_hosts = true;
  add_required(command, "proof", options->files, "Proofs from `daymark usage export`");
  add_repeatable(command, "--gpu", options->chips,
                 "Report only these GPUs, separated by commas: HOST/gpu0, a serial number or the "
                 "start of a chip ID")
      ->delimiter(',');
  add_shape_options(command, options->shape);
  add_authority_options(command, options->authority);
  command.footer(
      "The exit status is 1 if a proof is not valid, and 3 if a GPU that was in the fleet has no "
      "proof, or its proof is partial or ends before the month does.\n"
      "Example: daymark usage fleet proofs/*.proof --by host,account --csv december.csv");
  session.on_run(command, [options, &session] { return report_fleet(*options, session); });
}

}  // namespace daymark::cli
