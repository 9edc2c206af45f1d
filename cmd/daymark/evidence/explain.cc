// daymark evidence explain: prints every field of an evidence file, without verifying it.
#include "daymark/evidence/explain.h"

#include "common/commands.h"
#include "common/options.h"

#include "daymark/base/file.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/verify.h"

namespace daymark::cli {

namespace {

Outcome<Exit> explain(const std::string& file, const Session& session) {
  DAYMARK_TRY(auto written, read_file(file, evidence::evidence_file_max));
  const std::vector<Byte> content = evidence::unwrapped(std::move(written));
  DAYMARK_TRY(const evidence::Explanation words, about(evidence::explain_any(content), file));
  session.print_text(evidence::explanation_json(words), evidence::explanation_text(words));
  return Exit::success;
}

}  // namespace

void define_evidence_explain(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  add_required(command, "file", *file, "File to decode; its contents are not verified");
  command.footer("Example: daymark evidence explain report.hex");
  session.on_run(command, [file, &session] { return explain(*file, session); });
}

}  // namespace daymark::cli
