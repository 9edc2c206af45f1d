// daymark gpu show: prints a GPU's record and each of its orders with its proof.
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/authority/client/chip_history.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/text_table.h"

namespace daymark::cli {

namespace {

struct ShowOptions {
  std::string chip;
  AuthorityAccess authority;
  std::string charter;
  std::string proofs;
};

std::string signers_text(const nlohmann::json& order) {
  std::string out;
  for (const auto& name : order.value("signers", nlohmann::json::array()))
    out += (out.empty() ? "" : ", ") + (name.is_string() ? name.get<std::string>() : "?");
  return out;
}

std::string history_text(const std::string& chip, const nlohmann::json& record) {
  TextTable table({{.min_width = 20}, {.min_width = 8}, {}, {Align::right, 4, 1}});
  table.add_line(fmt::format("GPU {}  {} {}", chip, sanitise(text_field(record, "model")),
                             sanitise(text_field(record, "serial"))));
  if (const std::string host = sanitise(text_field(record, "host")); !host.empty()) {
    table.add_line(fmt::format("name: {}/{} (self-reported by the host)", host,
                               sanitise(text_field(record, "name"))));
  }
  for (const nlohmann::json& order : record["orders"]) {
    table.add_row({sanitise(text_field(order, "logged_at")), sanitise(text_field(order, "kind")),
                   "entry", order.contains("index") ? print_json(order["index"]) : "",
                   fmt::format("signed by {}; {}", signers_text(order),
                               sanitise(text_field(order, "proof")))});
  }
  for (const char* part : {"suspension", "denial", "gate_opening"}) {
    const nlohmann::json value = record.value(part, nlohmann::json());
    if (!value.is_null()) table.add_line(fmt::format("{}: {}", part, sanitise(print_json(value))));
  }
  for (const char* part : {"leaf", "attestation"}) {
    if (record.contains(part))
      table.add_line(fmt::format("{}: {}", part, print_json(record[part])));
  }
  return table.str();
}

Outcome<void> save_proofs(const client::ChipHistory& history, const std::string& directory) {
  DAYMARK_CHECK(make_folder(directory));
  for (const auto& [hash, message] : history.messages) {
    DAYMARK_CHECK(write_text(fmt::format("{}/{}.tlog-proof", directory, hash), message.proof));
    DAYMARK_CHECK(write_file(fmt::format("{}/{}.entry", directory, hash), message.envelope));
  }
  return {};
}

Outcome<Exit> show_chip(const ShowOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, server));
  DAYMARK_TRY(const auto trusted, optional_charter(options.charter));
  DAYMARK_TRY(const client::ChipHistory history, client::fetch_chip_history(server, chip, trusted));
  if (!options.proofs.empty()) DAYMARK_CHECK(save_proofs(history, options.proofs));
  session.print_text(print_json(history.record, 2),
                     history_text(to_hex(chip.view()), history.record));
  return Exit::success;
}

}  // namespace

void define_gpu_show(CLI::App& command, Session& session) {
  auto options = std::make_shared<ShowOptions>();
  add_required(command, "gpu", options->chip, std::string("The GPU's ") + chip_help);
  add_authority_options(command, options->authority);
  command.add_option("--charter", options->charter,
                     "Charter file that lists the witnesses you trust (default: the charter that "
                     "the authority reports)");
  command.add_option("--proofs", options->proofs,
                     "Directory to save the log entries and their proofs in");
  command.footer("Example: daymark gpu show node7/gpu0 --authority URL --charter fleet.charter");
  session.on_run(command, [options, &session] { return show_chip(*options, session); });
}

}  // namespace daymark::cli
