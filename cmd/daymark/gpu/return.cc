// daymark gpu return: signs a record that a board was returned to its maker.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/inventory/census/board_return.h"

namespace daymark::cli {

namespace {

struct ReturnOptions {
  census::BoardReturn record;
  std::string at;
  std::string key;
  std::string charter;
  std::string file;
};

Outcome<Exit> sign_return(ReturnOptions options, const Session& session) {
  options.record.returned = session.clock()->now();
  if (!options.at.empty()) {
    DAYMARK_TRY(options.record.returned, time_argument("--at", options.at));
  }
  if (options.charter.empty()) {
    DAYMARK_TRY(const auto home, home_context());
    if (!home) {
      return refuse(
          errc::usage_wrong, "--charter",
          "Pass the charter with --charter. It is needed to identify who signs this record.");
    }
    options.charter = home->charter;
  }
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(options.charter, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), options.charter));
  options.record.fleet = charter.fleet;
  Signers signers;
  DAYMARK_TRY(const auto signer, signers.open(options.key));
  DAYMARK_TRY(const std::vector<Byte> file, census::sign_board_return(options.record, *signer));
  DAYMARK_TRY(const census::SignedReturn checked,
              about(census::open_board_return(file, charter), options.key));
  DAYMARK_CHECK(write_new_file(options.file, file));
  session.print(
      {{"file", options.file},
       {"serial", options.record.serial},
       {"successor", options.record.successor},
       {"signer", checked.signer()}},
      fmt::format(
          "{}: signed by {}. To add it to the inventory, run `daymark audit import {} --apply`.\n",
          options.file, checked.signer(), options.file));
  return Exit::success;
}

}  // namespace

void define_gpu_return(CLI::App& command, Session& session) {
  auto options = std::make_shared<ReturnOptions>();
  add_required(command, "serial", options->record.serial, "Serial number of the returned board");
  command.add_option("--successor", options->record.successor,
                     "Serial number of the replacement board");
  command.add_option("--reference", options->record.reference, "The maker's case (RMA) number");
  command.add_option("--at", options->at, "When the board was returned (RFC 3339; default: now)");
  add_key_option(command, options->key, "The owner's or the maker's key")->required();
  command.add_option("--charter", options->charter, "Charter file (default: the installation's)");
  add_required(command, "--out", options->file, "Record file to write");
  command.footer(
      "Example: daymark gpu return 1653922012345 --successor 1653922099999 --reference 'RMA 4711' "
      "--key owner.key --out gpu3.returned");
  session.on_run(command, [options, &session] { return sign_return(*options, session); });
}

}  // namespace daymark::cli
