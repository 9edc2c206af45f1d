#include "audit/translate.h"

#include <array>
#include <utility>

#include "daymark/inventory/list/phrases_internal.h"

namespace daymark::cli {

namespace {

constexpr auto audit_table = std::to_array<Phrase>({
#define DAYMARK_PHRASE(name, english, simplified, traditional) stocktake_phrase::name,
#include "audit/phrases.def"
#undef DAYMARK_PHRASE
    // These explain why an inventory file has no GPUs.
    census::list_phrase::input_only_machines,
    census::list_phrase::input_no_rows,
    census::list_phrase::input_all_rows_skipped,
    census::list_phrase::netbox_devices_only,
});

}  // namespace

Phrasebook audit_phrases(const Session& session) {
  return {audit_table, session.language()};
}

stocktake::CopyNotice copy_notice(const Session& session) {
  return [&session](const std::string& file, const std::string& copy) {
    session.log(audit_phrases(session)(stocktake_phrase::kept_old_file, file, copy));
  };
}

void on_run_translated(Session& session, CLI::App& command, std::function<Outcome<Exit>()> work) {
  session.on_run(command, [&session, work = std::move(work)] {
    Outcome<Exit> out = work();
    if (!out) out.error().detail = audit_phrases(session).translate(out.error().detail);
    return out;
  });
}

}  // namespace daymark::cli
