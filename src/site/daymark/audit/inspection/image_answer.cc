#include "daymark/audit/inspection/image_answer.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/image_collector.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/models.h"

namespace daymark::inspection {

namespace {

std::string collector_text(const net::HttpResponse& response) {
  return sanitise(utf8_prefix(trim(response.body), 300), {.replacement = ' '});
}

std::unexpected<Failure> collector_failure(const net::HttpResponse& response) {
  return refuse(errc::image_collector, fmt::format("HTTP {}", response.status),
                collector_text(response));
}

class ImageAnswerer {
 public:
  explicit ImageAnswerer(const ImageEnvironment& environment) : with_(environment) {}

  Outcome<Delivery> run() {
    with_.progress("Downloading the challenge.");
    DAYMARK_TRY(const std::vector<Byte> file, ask("/challenge", {}));
    DAYMARK_TRY(request_.challenge, about(stocktake::parse_challenge(file), "challenge"));
    request_.digest = stocktake::digest_of_challenge(file);
    with_.progress("Proving that the signing key is in this TPM.");
    DAYMARK_CHECK(activate());
    const AnswerSteps steps{std::bind_front(&ImageAnswerer::list_gpus, this),
                            [](ByteView) { return refuse(errc::inspection_unasked, ""); },
                            std::bind_front(&ImageAnswerer::measure, this),
                            std::bind_front(&ImageAnswerer::quote, this)};
    DAYMARK_TRY(const HostAnswer answer, build_answer(request_, steps, with_.random));
    if (std::ranges::all_of(answer.timings, [](const BeaconTiming& one) { return !one.outcome; }))
      return refuse(errc::image_no_beacon, "");
    with_.progress("Delivering the answer.");
    DAYMARK_TRY(const net::HttpResponse reply, with_.call("/answer", answer.file));
    if (reply.status != 200 && reply.status != rejected_answer_status)
      return collector_failure(reply);
    return Delivery{reply.status == 200, collector_text(reply)};
  }

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> ask(const std::string& path, ByteView body) const {
    DAYMARK_TRY(const net::HttpResponse reply, with_.call(path, body));
    if (reply.status != 200) return collector_failure(reply);
    return std::vector<Byte>(reply.body.begin(), reply.body.end());
  }

  Outcome<void> activate() {
    stocktake::CredentialRequest keys;
    keys.certificate = with_.tpm.endorsement_certificate().value_or(std::vector<Byte>());
    DAYMARK_TRY(keys.endorsement, with_.tpm.endorsement_public());
    DAYMARK_TRY(keys.attestation, with_.tpm.attestation_public());
    DAYMARK_TRY(const Digest fingerprint, stocktake::endorsement_fingerprint(keys.endorsement));
    request_.host = "tpm-" + to_hex(ByteView(fingerprint).first(8));
    DAYMARK_TRY(const auto offer, ask("/credential", stocktake::print_credential_request(keys)));
    DAYMARK_TRY(evidence::TpmActivation activation, evidence::parse_tpm_activation(offer));
    DAYMARK_TRY(std::vector<Byte> secret, with_.tpm.activate(activation.credential));
    secret.resize(sizeof(Digest));
    activation.answer = array_of<sizeof(Digest)>(secret);
    DAYMARK_TRY(activation_, ask("/activation", evidence::print_tpm_activation(activation)));
    return {};
  }

  /// The PCI bus describes the devices of each vendor whose driver lists none.
  [[nodiscard]] Survey list_gpus(const Digest& nonce) const {
    with_.progress("Listing the accelerators.");
    Survey out = survey_host(with_.vendors, nonce);
    std::set<std::string> with_driver;
    for (const Accelerator& one : out.accelerators)
      with_driver.insert(one.vendor);
    for (const device::PciAccelerator& one : with_.bus) {
      if (one.is_virtual_function || with_driver.contains(one.vendor)) continue;
      device::Identity identity;
      identity.model = stocktake::model_of_pci_id(one.pci_id);
      identity.pci = one.address;
      out.accelerators.push_back({one.vendor,
                                  describe_device(identity, request_.host + "/" + one.address),
                                  refuse(errc::inspection_unasked, "")});
    }
    for (const Accelerator& one : out.accelerators) {
      with_.progress(fmt::format("  {}  {}  {}", one.described.pci, one.described.product,
                                 one.described.serial));
    }
    if (out.accelerators.empty())
      with_.progress("  No NVIDIA, AMD Instinct or Ascend device was found.");
    for (const Failure& failure : out.left_out)
      with_.progress("  " + describe(failure));
    return out;
  }

  [[nodiscard]] Outcome<void> quote(stocktake::HostStatement& statement) const {
    with_.progress("Signing the findings with the TPM.");
    stocktake::BootEvidence boot;
    boot.activation = activation_;
    DAYMARK_TRY(const std::vector<Digest> pcrs, with_.tpm.read_pcrs(stocktake::boot_pcr_mask));
    std::ranges::copy(std::span(pcrs).first(boot.firmware.size()), boot.firmware.begin());
    std::ranges::copy(std::span(pcrs).last(boot.image.size()), boot.image.begin());
    DAYMARK_TRY(boot.quote,
                with_.tpm.quote(stocktake::boot_pcr_mask, stocktake::findings_digest(statement)));
    statement.boot = std::make_shared<const stocktake::BootEvidence>(std::move(boot));
    return {};
  }

  [[nodiscard]] std::vector<BeaconTiming> measure(const SignedStatement& statement) const {
    with_.progress("Measuring the round trips to the beacons.");
    auto out = time_statement(statement, request_.challenge.beacons, with_.random, with_.patience);
    for (const BeaconTiming& one : out) {
      const std::string result =
          one.outcome ? fmt::format("at most {:.0f} km away",
                                    std::ceil(km_most(one.outcome->said.least_round_trip)))
                      : describe(one.outcome.error());
      with_.progress(sanitise(fmt::format("  {}: {}", one.beacon, result)));
    }
    return out;
  }

  const ImageEnvironment& with_;
  AnswerRequest request_;
  std::vector<Byte> activation_;
};

}  // namespace

Outcome<MachineIdentity> read_machine_identity(tpm::Tpm& tpm) {
  MachineIdentity out;
  DAYMARK_TRY(const std::vector<Byte> key, tpm.endorsement_public());
  DAYMARK_TRY(out.endorsement_key, stocktake::endorsement_fingerprint(key));
  DAYMARK_TRY(out.firmware, tpm.read_pcrs(0b1111));
  return out;
}

Outcome<Delivery> answer_from_image(const ImageEnvironment& environment) {
  return ImageAnswerer(environment).run();
}

}  // namespace daymark::inspection
