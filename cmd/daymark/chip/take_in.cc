// daymark chip take-in: a chip that another fleet transferred to this one.
#include "chip/subcommands.h"
#include "common/arguments.h"
#include "common/authority_access.h"
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/authority/logged_order.h"
#include "daymark/base/file.h"
#include "daymark/base/json_internal.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace {

struct TakeInOptions {
  std::string chip;
  AuthorityAccess authority;
  AuthorityAccess former;
  std::string charter;
};

/// The newest transfer of the chip that its former authority made public.
Outcome<governor::OrderParts> find_transfer(const authority::AuthorityClient& former,
                                            const std::string& chip) {
  DAYMARK_TRY(const std::string body, former.list("/orders"));
  DAYMARK_TRY(const auto document, about(internal::parse_json(body), former.url()));
  std::string newest;
  for (const auto& order : document.value("items", nlohmann::json::array())) {
    const auto chips = order.value("chips", std::vector<std::string>());
    const bool names = std::ranges::find(chips, chip) != chips.end();
    if (names && order.value("kind", "") == "transfer") newest = order.value("hash", "");
  }
  if (newest.empty()) {
    return refuse(errc::usage_wrong, chip,
                  "The former authority has no record of a transfer of this GPU. Check the chip ID "
                  "and --from.");
  }
  return former.message(newest);
}

Outcome<std::vector<Byte>> charter_of(const governor::OrderParts& transfer,
                                      const authority::AuthorityClient& former,
                                      const std::string& file) {
  DAYMARK_TRY(std::vector<Byte> charter,
              file.empty() ? former.charter() : read_file(file, order::charter_size_max));
  DAYMARK_TRY(const auto parsed, authority::reopen(transfer));
  if (crypto::sha256(charter) == parsed->order.charter) return charter;
  return refuse(errc::order_charter, "--charter",
                "specify the charter file under which the transfer was signed");
}

Outcome<Exit> take_in(const TakeInOptions& options, const Session& session) {
  DAYMARK_CHECK(chip_argument(options.chip));
  DAYMARK_TRY(const authority::AuthorityClient former, client_of(options.former));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  authority::Handover handover;
  DAYMARK_TRY(handover.transfer, find_transfer(former, options.chip));
  DAYMARK_TRY(handover.charter, charter_of(handover.transfer, former, options.charter));
  DAYMARK_TRY(const std::string answer, client.take_in(handover));
  session.print_text(answer, fmt::format("GPU {} is now licensed by this fleet", options.chip));
  return Exit::success;
}

}  // namespace

void add_chip_take_in(CLI::App& family, Session& session) {
  auto options = std::make_shared<TakeInOptions>();
  CLI::App* command = family.add_subcommand(
      "take-in", "Accept a GPU that another fleet has transferred to this one");
  command->add_option("chip", options->chip, "Chip ID")->required();
  add_authority_options(*command, options->authority);
  add_other_authority(*command, options->former, "from", "URL of the former fleet's authority")
      ->required();
  command->add_option(
      "--charter", options->charter,
      "The former fleet's charter at the time of the transfer, if it has been amended since");
  command->footer("Example: daymark chip take-in ID --from OLD_URL --authority URL");
  session.on_run(*command, [options, &session] { return take_in(*options, session); });
}

}  // namespace daymark::cli
