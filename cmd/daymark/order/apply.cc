// daymark order apply: gives a signed resume order to this machine's GPUs without the authority.

#include <algorithm>

#include "common/commands.h"
#include "common/governor_access.h"
#include "common/home.h"
#include "common/options.h"
#include "order/order_files.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/governor/client.h"

namespace daymark::cli {

namespace {

struct OrderApplyOptions {
  std::string file;
  GovernorAccess governor;
};

struct ResumedGpu {
  std::string name;
  std::string socket;
};

/// The selected GPU, or else every enrolled GPU of the installation to which the order applies.
Outcome<std::vector<ResumedGpu>> gpus_to_resume(const OrderApplyOptions& options,
                                                const order::OrderFile& file) {
  DAYMARK_TRY(const auto home, home_context());
  const GovernorAccess& selected = options.governor;
  if (!home || !selected.socket.empty() || !selected.chip.empty()) {
    DAYMARK_TRY(const std::string socket, socket_of(selected));
    return std::vector{ResumedGpu{selected.chip.empty() ? socket : selected.chip, socket}};
  }
  DAYMARK_TRY(const order::ScopeContent scope,
              about(order::parse_scope(file.content), options.file));
  std::vector<ResumedGpu> out;
  for (const installation::ContextChip& chip : home->chips) {
    const auto is_this = [&](const order::Target& one) {
      return to_hex(one.chip.view()) == chip.id;
    };
    if (scope.target_count == 0 || std::ranges::any_of(scope.target_list(), is_this))
      out.push_back({chip.name, chip.governor});
  }
  if (!out.empty()) return out;
  return refuse(
      errc::usage_wrong, options.file,
      "This order applies to none of this machine's GPUs. Run the command on their host.");
}

Outcome<Exit> apply_resume(const OrderApplyOptions& options, const Session& session) {
  DAYMARK_TRY(const order::OrderFile file, read_order(options.file));
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), options.file));
  if (parsed.kind != order::OrderKind::resume) {
    return refuse(errc::usage_wrong, options.file,
                  "Only a resume order can be applied from a file. Use `daymark order submit`.");
  }
  governor::OrderParts parts{
      .envelope = {}, .proof = {}, .salt = file.salt, .content = file.content};
  DAYMARK_TRY(parts.envelope, about(order::envelope_of(file), options.file));
  DAYMARK_TRY(const std::vector<ResumedGpu> gpus, gpus_to_resume(options, file));

  // One GPU that fails must not keep the others suspended.
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string text;
  std::size_t accepted = 0;
  for (const ResumedGpu& gpu : gpus) {
    const auto receipt = governor::Client(agent::socket_transport(gpu.socket)).apply(parts);
    const bool is_resumed =
        receipt && receipt->content.outcome == governor::ApplyOutcome::in_effect;
    items.push_back({{"name", gpu.name}, {"resumed", is_resumed}});
    std::string result = is_resumed ? "resumed" : "it has no suspension that this order ends";
    if (receipt) {
      ++accepted;
    } else {
      items.back()["error"] = error_json(receipt.error().error.code, session.language());
      result = describe(receipt.error(), session.language());
    }
    text += fmt::format("{}: {}\n", gpu.name, result);
  }
  if (accepted > 0) {
    text += fmt::format("When the authority is available, run `daymark order submit {}`.\n",
                        options.file);
  }
  session.print({{"order", to_hex(parsed.hash)}, {"chips", items}}, text);
  return accepted == gpus.size() ? Exit::success : Exit::not_done;
}

}  // namespace

void define_order_apply(CLI::App& command, Session& session) {
  auto options = std::make_shared<OrderApplyOptions>();
  add_required(command, "file", options->file, "Order file");
  add_governor_options(command, options->governor);
  command.footer("Example: daymark order apply resume.order");
  session.on_run(command, [options, &session] { return apply_resume(*options, session); });
}

}  // namespace daymark::cli
