// Linked in place of the sources that the demo's build leaves out (see CMakeLists.txt). Each of
// their commands keeps its name and says how to build it.
#include <initializer_list>
#include <string>

#include "allocation/watch.h"
#include "audit/egress.h"
#include "audit/firmware.h"
#include "common/commands.h"
#include "evidence/fetch.h"
#include "gate/ask.h"
#include "gate/job.h"
#include "locate/options.h"
#include "service/host_stocktake.h"
#include "verify/file_kind.h"

#include "daymark/base/errors.h"

namespace daymark::cli {

namespace {

void add_omitted(CLI::App& parent, Session& session, std::initializer_list<const char*> names) {
  for (const char* const name : names) {
    CLI::App* command = parent.add_subcommand(name, "(not built yet: run script/build)");
    // Whatever follows the name, --help included, leads to the same message.
    command->set_help_flag();
    command->fallthrough(false)->allow_extras();
    const std::string words =
        parent.get_parent() == nullptr ? name : parent.get_name() + " " + name;
    session.on_run(*command,
                   [words]() -> Outcome<Exit> { return refuse(errc::command_not_built, words); });
  }
}

}  // namespace

void add_audit(CLI::App& app, Session& session) {
  add_omitted(app, session, {"audit"});
}

void add_catalog(CLI::App& app, Session& session) {
  add_omitted(app, session, {"catalog"});
}

void add_conformance(CLI::App& app, Session& session) {
  add_omitted(app, session, {"conformance"});
}

void add_demo(CLI::App& app, Session& session) {
  add_omitted(app, session, {"demo"});
  add_omitted(*app.get_subcommand("verify"), session, {"supernode"});
}

void add_dossier(CLI::App& app, Session& session) {
  add_omitted(app, session, {"dossier"});
}

void add_fleet(CLI::App& app, Session& session) {
  add_omitted(app, session, {"fleet"});
}

void add_pod(CLI::App& app, Session& session) {
  add_omitted(app, session, {"pod"});
}

void add_redteam(CLI::App& app, Session& session) {
  add_omitted(app, session, {"redteam"});
}

void add_seal(CLI::App& app, Session& session) {
  add_omitted(app, session, {"seal"});
}

void add_stocktake(CLI::App& app, Session& session) {
  add_omitted(app, session, {"stocktake"});
}

void add_twin(CLI::App& app, Session& session) {
  add_omitted(app, session, {"twin"});
}

void add_unseal(CLI::App& app, Session& session) {
  add_omitted(app, session, {"unseal"});
}

void add_watch(CLI::App& app, Session& session) {
  add_omitted(app, session, {"watch"});
}

void add_evidence_compare(CLI::App& evidence, Session& session) {
  add_omitted(evidence, session, {"compare"});
}

void add_evidence_fetch(CLI::App& evidence, Session& session) {
  add_omitted(evidence, session, {"fetch"});
}

void add_gate_ask(CLI::App& family, Session& session) {
  add_omitted(family, session, {"ask", "levels"});
}

void add_gate_container(CLI::App& family, Session& session) {
  add_omitted(family, session, {"hook", "cdi"});
}

void add_gate_enforce(CLI::App& family, Session& session) {
  add_omitted(family, session, {"enforce"});
}

void add_gate_holders(CLI::App& family, Session& session) {
  add_omitted(family, session, {"holders"});
}

void add_gate_admin(CLI::App& family, Session& session) {
  add_omitted(family, session, {"admin"});
}

void add_gate_open(CLI::App& family, Session& session) {
  add_omitted(family, session, {"open"});
}

void add_gate_webhook(CLI::App& family, Session& session) {
  add_omitted(family, session, {"webhook", "kueue"});
}

void add_locate_probe(CLI::App& locate, Session& session) {
  add_omitted(locate, session, {"probe"});
}

void add_locate_respond(CLI::App& locate, Session& session) {
  add_omitted(locate, session, {"respond"});
}

void add_log_monitor(CLI::App& family, Session& session) {
  add_omitted(family, session, {"monitor"});
}

void add_usage_classify(CLI::App& family, Session& session) {
  add_omitted(family, session, {"classify"});
}

void add_usage_learn(CLI::App& family, Session& session) {
  add_omitted(family, session, {"learn"});
}

void add_verify_egress(CLI::App& family, Session& session) {
  add_omitted(family, session, {"egress"});
}

void add_verify_pods(CLI::App& family, Session& session) {
  add_omitted(family, session, {"pods"});
}

void add_verify_releases(CLI::App& family, Session& session) {
  add_omitted(family, session, {"releases"});
}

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

const FileKind* kind_of_optional_file(ByteView /*content*/) {
  return nullptr;
}

std::optional<permits::JobRecord> own_job() {
  return std::nullopt;
}

std::jthread answer_stocktakes(const HostStocktakeOptions& options, const Session& session) {
  if (!options.folder.empty()) {
    session.log(describe(Failure(errc::command_not_built, "stocktake"), session.language()));
  }
  return {};
}

}  // namespace daymark::cli
