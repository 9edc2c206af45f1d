// daymark service governor: runs one GPU's governor.

#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/agent/firmware_process.h"
#include "daymark/agent/governor_process.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/usage/account/account.h"

namespace daymark::cli {

namespace {

struct GovernorRunOptions {
  agent::GovernorOptions governor;
  std::string maker_file;
  double peak_tera_ops = 989.4;
  std::string chip;
  std::string firmware;
};

/// Runs the governor as firmware in an emulated machine.
Outcome<Exit> run_firmware(const GovernorRunOptions& options) {
  agent::FirmwareOptions firmware;
  firmware.machine.folder = options.governor.folder;
  firmware.machine.image = options.firmware;
  firmware.machine.page = {options.governor.maker, options.governor.peak};
  firmware.socket = options.governor.socket;
  DAYMARK_TRY(agent::FirmwareProcess process, agent::FirmwareProcess::open(firmware));
  const net::StopSignals signals([&] { process.stop(); });
  fmt::print("governor: chip {} at {} (firmware in a simulated machine, level L1)\n",
             to_hex(crypto::chip_id(process.chip_key()).view()), options.governor.socket);
  std::fflush(stdout);
  DAYMARK_CHECK(process.run());
  return Exit::success;
}

Outcome<Exit> run_governor(GovernorRunOptions options, const Session& session) {
  DAYMARK_TRY(const crypto::PublicKeys maker, crypto::read_public_keys(options.maker_file));
  options.governor.maker = maker.sign;
  usage::AccountOptions account;
  account.peak_tera_ops = options.peak_tera_ops;
  if (!options.chip.empty()) {
    DAYMARK_TRY(account.peak_tera_ops, highest_peak(options.chip));
  }
  options.governor.peak = usage::ledger_peak(account);
  if (!options.firmware.empty()) return run_firmware(options);
  const std::unique_ptr<Clock> clock = session.clock();
  crypto::SystemRandom random;
  DAYMARK_TRY(agent::GovernorProcess process,
              agent::GovernorProcess::open(options.governor, *clock, random));
  const net::StopSignals signals([&] { process.stop(); });
  const std::string tpm = process.tpm_name().empty()
                              ? ""
                              : process.tpm_name() + ", key sealed to the TPM and held in memory, ";
  fmt::print("governor: chip {} at {} (host process, {}level L{})\n",
             to_hex(crypto::chip_id(process.chip_key()).view()), options.governor.socket, tpm,
             static_cast<unsigned>(process.level()));
  if (!tpm.empty()) {
    fmt::print(
        "governor: before you update dbx, shim or the Secure Boot keys, run `daymark gpu "
        "reseal --governor {}`. Otherwise the key can't be unsealed after the reboot.\n",
        options.governor.socket);
  }
  std::fflush(stdout);
  process.run();
  return Exit::success;
}

}  // namespace

void define_service_governor(CLI::App& command, Session& session) {
  auto options = std::make_shared<GovernorRunOptions>();
  add_required(command, "--data-dir", options->governor.folder,
               "Directory for the governor's key and state");
  add_required(command, "--socket", options->governor.socket, "Path of the socket to listen on");
  add_required(command, "--maker", options->maker_file, "The maker's public key file");
  CLI::Option* peak =
      add_with_default(command, "--peak-tera-ops", options->peak_tera_ops,
                       "Peak performance of the GPU, in 10^12 operations per second");
  command
      .add_option("--gpu-model", options->chip,
                  "Take the peak performance from this catalogue model. An unknown model gets the "
                  "highest peak in the catalogue")
      ->excludes(peak);
  CLI::Option* firmware =
      command.add_option("--firmware", options->firmware,
                         "Run this firmware image in QEMU, with its flash storage in --data-dir");
  command
      .add_option("--tpm", options->governor.tcti,
                  "TPM 2.0 to use for the counter and attestations (swtpm:… or "
                  "device:/dev/tpmrm0). The TPM has no Ed25519, so the governor's key is only "
                  "sealed to it: root can read the key from memory while the governor runs")
      ->excludes(firmware);
  add_with_default(command, "--tpm-counter", options->governor.counter_index,
                   "TPM NV index of the counter, which is created at the first start");
  command.footer(
      "Example: daymark service governor --data-dir g --socket g.sock --maker maker.pub");
  session.on_run(command, [options, &session] { return run_governor(*options, session); });
}

}  // namespace daymark::cli
