// daymark audit attest: the program that the audit image runs.
#include <cstdio>

#include "common/commands.h"
#include <fmt/format.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/image_answer.h"
#include "daymark/audit/inspection/tpm_quote.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/net/http/http_client.h"
#include "daymark/node/installation/gpus/gpu_survey.h"

namespace daymark::cli {

namespace {

struct AttestMachineOptions {
  std::string collector;
  std::string tpm;
};

Outcome<Exit> show_machine_identity(tpm::Tpm& tpm, const Session& session) {
  DAYMARK_TRY(const auto identity, inspection::read_machine_identity(tpm));
  nlohmann::ordered_json document{{"endorsement_key", to_hex(identity.endorsement_key)}};
  std::string text = fmt::format("Endorsement key: {}\n", to_hex(identity.endorsement_key));
  for (std::size_t i = 0; i < identity.firmware.size(); ++i) {
    document["firmware_pcrs"].push_back(to_hex(identity.firmware[i]));
    text += fmt::format("PCR {}: {}\n", i, to_hex(identity.firmware[i]));
  }
  session.print(document, text);
  return Exit::success;
}

Outcome<Exit> attest_machine(const AttestMachineOptions& options, const Session& session) {
  Outcome<tpm::Tpm> opened = inspection::open_tpm(options.tpm);
  if (!opened && opened.error().error.code == errc::inspection_no_tpm)
    return refuse(errc::image_no_tpm, "");
  DAYMARK_TRY(tpm::Tpm tpm, std::move(opened));
  if (options.collector.empty()) return show_machine_identity(tpm, session);
  const auto call = [&](const std::string& path, ByteView body) {
    // A challenge for a million GPUs has 32 MB.
    const net::HttpLimits limits{seconds(15), minutes(2), 40UL << 20};
    const std::string url = std::string(trim_right(options.collector, "/")) + path;
    return body.empty() ? net::http_get(url, limits) : net::http_post(url, {text_of(body)}, limits);
  };
  const std::unique_ptr<Clock> clock = session.clock();
  const std::vector<device::Vendor> vendors = device::open_isolated_vendors(*clock, {});
  crypto::SystemRandom random;
  DAYMARK_TRY(const inspection::Delivery delivery,
              inspection::answer_from_image(
                  {tpm, vendors, device::list_pci_accelerators(installation::sysfs_root()), call,
                   random, [](const std::string& line) { fmt::print(stderr, "{}\n", line); }}));
  session.print({{"accepted", delivery.is_accepted}, {"message", delivery.message}},
                delivery.message + "\n");
  return exit_of(delivery.is_accepted);
}

}  // namespace

void define_audit_attest(CLI::App& command, Session& session) {
  auto options = std::make_shared<AttestMachineOptions>();
  command.add_option("--collector", options->collector,
                     "URL of the auditor's collector; the answer counts only if this machine "
                     "booted the approved image");
  command
      .add_option("--tpm", options->tpm, "TPM to use: swtpm:… or device:… (default: /dev/tpmrm0)")
      ->envname("DAYMARK_TPM");
  command.footer(
      "Example: daymark audit attest\n"
      "Exit status with --collector: 0 if the answer was accepted, 1 if it was rejected, and "
      "higher if it was not delivered");
  session.on_run(command, [options, &session] { return attest_machine(*options, session); });
}

}  // namespace daymark::cli
