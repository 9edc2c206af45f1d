// daymark charter replace-key: replaces a party's lost key.
#include "common/amending.h"
#include "common/commands.h"

namespace daymark::cli {

void define_charter_replace_key(CLI::App& command, Session& session) {
  auto change = std::make_shared<KeyChange>();
  change->keeps_spare = true;
  command.add_option("party", change->party, "Name of the party, such as owner")->required();
  command
      .add_option("public-key", change->key,
                  "The party's new public key file. If only its spare key is lost, give its "
                  "present one")
      ->required();
  command.add_option("--spare", change->spare,
                     "Public key file of a new spare key (default: keep the present spare key)");
  add_key_change_options(command, *change);
  command.footer(
      "Example: daymark charter replace-key owner new/owner.pub --key owner-spare.key\n"
      "If a witness, mirror or beacon lost its key, let a new one join and run `daymark fleet "
      "admit NEW "
      "--replace OLD`. Restore a lost log key from a backup, because the amendment that replaces "
      "it must itself be logged.");
  session.on_run(command, [change, &session] { return change_party_keys(*change, session); });
}

}  // namespace daymark::cli
