// daymark gpu reseal: keeps a governor's TPM-sealed key usable after the boot state changes.
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/net/unix_socket.h"
#include "daymark/tpm/exchange.h"

namespace daymark::cli {

namespace {

struct ResealOptions {
  std::string governor;
  std::string spare;
};

Outcome<Exit> reseal(const ResealOptions& options, const Session& session) {
  auto client = std::make_shared<net::FrameClient>(options.governor);
  const governor::Transport transport = [client](ByteView request) {
    return client->call(request);
  };
  if (!options.spare.empty()) {
    DAYMARK_TRY(const std::vector<Byte> file, tpm::ask_spare(transport));
    DAYMARK_CHECK(write_new_file(options.spare, file, FileMode::secret));
    session.print({{"spare", options.spare}},
                  fmt::format("{}: copy this file to chip.tpm in the governor's directory to "
                              "unseal the key in any boot state.\nStore it on another machine. "
                              "Anyone with both this file and this machine can obtain the key.\n",
                              options.spare));
    return Exit::success;
  }
  DAYMARK_TRY(const unsigned resets, tpm::ask_next_boots(transport));
  session.print(
      {{"resets", resets}},
      fmt::format(
          "The key can be unsealed in any boot state for the next {} resets. Update and reboot "
          "now. The governor seals the key to the new boot state when it next starts.\n",
          resets));
  return Exit::success;
}

}  // namespace

void define_gpu_reseal(CLI::App& command, Session& session) {
  auto options = std::make_shared<ResealOptions>();
  add_required(command, "--governor", options->governor, "Socket of a governor that uses a TPM");
  command.add_option("--recovery-file", options->spare,
                     "Write a recovery file that can unseal the key after an unplanned update");
  command.footer("Example: daymark gpu reseal --governor g.sock && fwupdmgr update");
  session.on_run(command, [options, &session] { return reseal(*options, session); });
}

}  // namespace daymark::cli
