// daymark audit record-bmc: saves a BMC's resources for a bug report.
#include "audit/bmc_options.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/audit/bmc/bmc_recording.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"

namespace daymark::cli {

namespace {

struct RecordBmcOptions {
  BmcArguments bmcs;
  std::string host;
  std::string out;
};

Outcome<Exit> record_one_bmc(const RecordBmcOptions& options, const Session& session) {
  DAYMARK_TRY(const Millis timeout, bmc_timeout(options.bmcs));
  DAYMARK_TRY(auto bmcs, read_bmcs(options.bmcs));
  const std::string example = bmcs.at(0).host;
  std::erase_if(bmcs, [&](const bmc::Bmc& one) {
    return !options.host.empty() && !equals_ignore_case(one.host, options.host);
  });
  if (bmcs.size() != 1) {
    return refuse(errc::usage_wrong, "--host",
                  "Name one server of the list, such as " + example + ".");
  }
  SystemClock clock;
  bmc::RedfishClient client = client_for(bmcs.front(), options.bmcs.ca_file, timeout, clock);
  DAYMARK_TRY(const bmc::BmcRecording recording, record_bmc(client, bmcs.front()));
  DAYMARK_CHECK(write_text(options.out, print_json(recording.resources, 1) + "\n"));
  for (const Failure& failure : recording.unread)
    session.log(describe(failure, session.language()));
  session.print({{"file", options.out},
                 {"resources", recording.resources.size()},
                 {"unread", recording.unread.size()}},
                fmt::format("Wrote {} resources to {}, without serial numbers or secrets. Read the "
                            "file before you share it.",
                            recording.resources.size(), options.out));
  return exit_of(recording.unread.empty());
}

}  // namespace

void define_audit_record_bmc(CLI::App& command, Session& session) {
  auto options = std::make_shared<RecordBmcOptions>();
  add_bmc_options(command, options->bmcs, "List of BMCs")->required();
  command.add_option("--host", options->host, "Server to record, if the list has several");
  add_required(command, "--out", options->out, "File to write (JSON)");
  command.footer(
      "Example: daymark audit record-bmc --bmcs bmcs.csv --credentials credentials.csv --host "
      "node1 --out bmc.json\n"
      "Exit status: 1 if some resources could not be read");
  session.on_run(command, [options, &session] { return record_one_bmc(*options, session); });
}

}  // namespace daymark::cli
