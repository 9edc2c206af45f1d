// Linked in place of the sources that the demo's build leaves out (see CMakeLists.txt). Each of
// their commands keeps its name and says how to build it.
#include "allocation/watch.h"
#include "common/commands.h"
#include "gate/job.h"
#include "locate/options.h"
#include "service/host_stocktake.h"
#include "verify/file_kind.h"

#include "daymark/base/errors.h"

namespace daymark::cli {

namespace {

void define_omitted(CLI::App& command, Session& session, const char* words) {
  // Whatever follows the name, --help included, leads to the same message.
  command.set_help_flag();
  command.fallthrough(false)->allow_extras();
  command.callback([&command, &session, words] {
    if (!command.get_subcommands().empty()) return;
    session.run([&]() -> Outcome<Exit> { return refuse(errc::command_not_built, words); });
  });
}

}  // namespace

#define DAYMARK_OPTIONAL_COMMAND(function, words, ...) \
  void function(CLI::App& command, Session& session) { \
    define_omitted(command, session, words);           \
  }
#include "commands.def"

Outcome<locate::Observation> observe_results(const LocateOptions& /*options*/,
                                             locate::Speed /*speed*/) {
  return refuse(errc::command_not_built, "locate --results");
}

Outcome<std::vector<locate::Location>> locate_records(const LocateOptions& /*options*/,
                                                      const locate::LocationQuery& /*query*/,
                                                      const geo::PlaceNames& /*names*/,
                                                      const Session& /*session*/) {
  return refuse(errc::command_not_built, "locate --record");
}

std::jthread watch_register_outage(const std::string& /*home*/, Clock& /*clock*/) {
  return {};
}

std::span<const FileKind> optional_file_kinds() {
  return {};
}

std::optional<permits::JobRecord> own_job() {
  return std::nullopt;
}

std::jthread answer_stocktakes(const HostStocktakeOptions& options, const Session& session) {
  if (!options.folder.empty()) {
    session.log(describe(Failure(errc::command_not_built, "audit answer"), session.language()));
  }
  return {};
}

}  // namespace daymark::cli
