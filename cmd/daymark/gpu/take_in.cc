// daymark gpu take-in: accepts a GPU that another fleet has transferred to this one.
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/authority/client/transfer.h"

namespace daymark::cli {

namespace {

struct TakeInOptions {
  std::string chip;
  AuthorityAccess authority;
  AuthorityAccess former;
  std::string charter;
};

Outcome<Exit> take_in(const TakeInOptions& options, const Session& session) {
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, options.former));
  DAYMARK_TRY(const authority::AuthorityClient former, client_of(options.former));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const auto charter, optional_charter(options.charter));
  DAYMARK_TRY(const authority::Handover handover, client::fetch_transfer(former, chip, charter));
  DAYMARK_TRY(const std::string answer, client.take_in(handover));
  session.print_text(answer, fmt::format("GPU {} is now licensed by this fleet", options.chip));
  return Exit::success;
}

}  // namespace

void define_gpu_take_in(CLI::App& command, Session& session) {
  auto options = std::make_shared<TakeInOptions>();
  command.add_option("chip", options->chip, std::string("The GPU's ") + chip_help)->required();
  add_authority_options(command, options->authority);
  add_other_authority(command, options->former, "from", "URL of the former fleet's authority")
      ->required();
  command.add_option(
      "--charter", options->charter,
      "The former fleet's charter at the time of the transfer, if it has been amended since");
  command.footer("Example: daymark gpu take-in ID --former-authority OLD_URL --authority URL");
  session.on_run(command, [options, &session] { return take_in(*options, session); });
}

}  // namespace daymark::cli
