// daymark simulate distance: relays loopback packets with a delay.
#include "common/commands.h"
#include "common/options.h"

#include "daymark/base/file.h"
#include "daymark/beacon/relay_pairs.h"

namespace daymark::cli {

namespace {

Outcome<Exit> relay(const std::string& file) {
  DAYMARK_TRY(const std::string text, read_text(file, 1UL << 20));
  auto pairs = beacon::parse_relay_pairs(text);
  if (!pairs) {
    return std::unexpected(Failure(pairs.error().error, file, std::move(pairs.error().subject)));
  }
  beacon::RelayOptions options;
  options.pairs = *std::move(pairs);
  DAYMARK_CHECK(beacon::run_delay_relay(options));
  return Exit::success;
}

}  // namespace

void define_simulate_distance(CLI::App& command, Session& session) {
  auto pairs = std::make_shared<std::string>();
  add_required(command, "pairs", *pairs,
               "JSON file with a list of objects that have the fields listen, target and rtt_ms");
  command.footer("Example: daymark simulate distance pairs.json");
  session.on_run(command, [pairs] { return relay(*pairs); });
}

}  // namespace daymark::cli
