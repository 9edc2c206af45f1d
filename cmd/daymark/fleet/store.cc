// The options that select where an authority stores its fleet, and `daymark fleet move`.
#include "fleet/store.h"

#include <cstdlib>

#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/authority/storage/move.h"
#include "daymark/base/errors.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

namespace {

Outcome<Exit> move_store(const std::string& from, const std::string& to, const Session& session) {
  SystemClock clock;
  crypto::SystemRandom random;
  DAYMARK_TRY(const authority::MoveReport moved, authority::move_fleet(from, to, clock, random));
  session.print({{"from", moved.from},
                 {"to", moved.to},
                 {"orders", moved.orders},
                 {"chips", moved.chips},
                 {"paused_ms", moved.paused.value}},
                fmt::format("{}: now contains the fleet from {}, with {} GPUs and {} orders; "
                            "writes were paused for {} ms",
                            moved.to, moved.from, moved.chips, moved.orders, moved.paused.value));
  return Exit::success;
}

}  // namespace

void add_store_options(CLI::App& command, std::string& directory, std::string& store) {
  command.add_option("--data-dir", directory,
                     "The authority's directory, which contains its database, log and credentials");
  command.add_option(
      "--store", store,
      "The authority's PostgreSQL database, as postgres://USER@HOST/NAME. If --data-dir is also "
      "given, "
      "the one that contains the fleet is used. If neither is given, DAYMARK_STORE is used");
}

Outcome<std::string> store_to_use(const std::string& directory, const std::string& store) {
  if (!directory.empty() || !store.empty()) return store;
  const char* const named = ::secure_getenv("DAYMARK_STORE");
  if (named != nullptr && *named != '\0') return named;
  return refuse(errc::usage_wrong, "--data-dir",
                "Specify the authority's directory with --data-dir, or its database with --store.");
}

void define_fleet_move(CLI::App& command, Session& session) {
  auto from = std::make_shared<std::string>();
  auto to = std::make_shared<std::string>();
  add_required(command, "--from-store", *from,
               "Directory or postgres:// URL that contains the fleet");
  add_required(command, "--to-store", *to,
               "Directory or postgres:// URL to move to. It must be empty, or one that a fleet was "
               "moved out of");
  command.footer(
      "`daymark up` cannot run a fleet in PostgreSQL, so you must then run its services yourself.\n"
      "Example: daymark fleet move --from-store auth --to-store postgres://daymark@db1,db2/fleet");
  session.on_run(command, [from, to, &session] { return move_store(*from, *to, session); });
}

}  // namespace daymark::cli
