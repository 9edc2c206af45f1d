// daymark seal: encrypts data for GPUs that meet a policy.
#include "common/commands.h"
#include "seal/data.h"
#include "seal/subcommands.h"

#include "daymark/base/errors.h"

namespace daymark::cli {

void add_seal(CLI::App& app, Session& session) {
  auto options = std::make_shared<SealOptions>();
  CLI::App* command = app.add_subcommand(
      "seal", "Encrypt data so that its key is released only to GPUs that meet your policy");
  CLI::Option* data = command->add_option("data", options->data, "File or directory to encrypt");
  command->add_option(
      "--policy", options->policy,
      "Policy that defines which GPUs may receive the key (JSON; see docs/spec/sealed-data.md)");
  command->add_option("--out", options->out,
                      "Sealed file to write (default: next to the data, ending in .sealed)");
  command->add_option("--key", options->key,
                      "Key file to write (default: next to the sealed file, ending in .key)");
  command->footer(
      "Example: daymark seal records/ --policy policy.json --out records.sealed\n"
      "Example policy: {\"charter\": \"3ba5…\", \"licence\": true, \"lasts\": \"8h\",\n"
      "  \"zone\": {\"near\": \"1.35,103.82\", \"within_km\": 500}}");
  add_seal_release(*command, session);
  add_seal_log(*command, session);
  add_seal_serve(*command, session);
  // Otherwise an extra argument after a subcommand would be taken as the data to seal.
  for (CLI::App* const other : command->get_subcommands({}))
    other->excludes(data);
  command->callback([options, command, &session] {
    if (!command->get_subcommands().empty()) return;
    if (options->data.empty() || options->policy.empty()) {
      throw CLI::RequiredError("A file or directory to seal, together with --policy,");
    }
    session.run([&] { return seal_data(*options, session); });
  });
}

}  // namespace daymark::cli
