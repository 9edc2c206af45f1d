#include "daymark/audit/bmc/bmc_survey.h"

#include <algorithm>

#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/chassis.h"
#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/base/encode.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/pki/pem.h"

namespace daymark::bmc {

using nlohmann::json;

namespace {

class InventoryReader {
 public:
  InventoryReader(RedfishClient& client, const Bmc& bmc) : client_(client), bmc_(bmc) {}

  Outcome<BmcInventory> read() && {
    DAYMARK_TRY(const json root, client_.log_in(bmc_.credentials));
    // A BMC that forwards this collection from the GPU board may not link to it.
    const std::string linked = text_at(root, "/ComponentIntegrity/@odata.id");
    const auto components =
        client_.members(linked.empty() ? "/redfish/v1/ComponentIntegrity" : linked);
    if (!components && linked.empty() && components.error().error.code == errc::redfish_status)
      return refuse(errc::bmc_no_attestation, "", components.error().detail);
    if (!components) return std::unexpected(components.error());
    for (const std::string& uri : *components)
      note(read_component(uri));
    if (out_.gpus.empty()) {
      return out_.unread.empty() ? refuse(errc::bmc_no_attestation, "")
                                 : std::unexpected(out_.unread.front());
    }
    note(read_server_serials(text_at(root, "/Systems/@odata.id")));
    return std::move(out_);
  }

 private:
  void note(const Outcome<void>& result) {
    if (!result) out_.unread.push_back(result.error());
  }

  /// Returns the URI of the processor that a component protects, or an empty string.
  static std::string processor_of(const json& component) {
    std::vector<std::string> uris{text_at(component, "/TargetComponentURI")};
    for (const json& link : array_at(component, "/Links/ComponentsProtected"))
      uris.push_back(text_at(link, "/@odata.id"));
    const auto found = std::ranges::find_if(
        uris, [](const std::string& uri) { return uri.contains("/Processors/"); });
    return found == uris.end() ? "" : *found;
  }

  Outcome<void> read_component(const std::string& uri) {
    DAYMARK_TRY(const json component, client_.get(uri));
    const std::string processor_uri = processor_of(component);
    if (processor_uri.empty() || text_at(component, "/ComponentIntegrityType") != "SPDM") return {};
    // A GPU that has two roots of trust is still one GPU.
    if (std::ranges::count(processors_, processor_uri) > 0) return {};
    DAYMARK_TRY(const json processor, client_.get(processor_uri));
    if (text_at(processor, "/ProcessorType") != "GPU" ||
        text_at(processor, "/Status/State") == "Absent")
      return {};
    BmcGpu gpu;
    gpu.name = sanitise(utf8_prefix(text_at(processor, "/Id"), stocktake::name_size_max));
    if (out_.gpus.size() == evidence::host_devices_max)
      return refuse(errc::inspection_many, gpu.name);
    gpu.described = describe_gpu(processor, processor_uri);
    if (component.value("ComponentIntegrityEnabled", json()) != json(false)) {
      gpu.action =
          text_at(component, "/Actions/#ComponentIntegrity.SPDMGetSignedMeasurements/target");
    }
    gpu.certificate = text_at(
        component,
        "/SPDM/IdentityAuthentication/ResponderAuthentication/ComponentCertificate/@odata.id");
    processors_.push_back(processor_uri);
    out_.gpus.push_back(std::move(gpu));
    return {};
  }

  [[nodiscard]] evidence::ReportedDevice describe_gpu(const json& processor,
                                                      const std::string& uri) const {
    constexpr std::size_t uuid_size = 36;
    device::Identity identity;
    identity.model = text_at(processor, "/Model");
    identity.serial = text_at(processor, "/SerialNumber");
    identity.firmware = text_at(processor, "/FirmwareVersion");
    const std::string uuid = ascii_lower(text_at(processor, "/UUID"));
    const auto has_it = [&](const BmcGpu& other) { return other.described.uuid == "GPU-" + uuid; };
    const bool is_placeholder =
        uuid.size() != uuid_size || !is_printable_ascii(uuid) || trim(uuid, "0f-").empty();
    if (!is_placeholder && std::ranges::none_of(out_.gpus, has_it)) identity.uuid = "GPU-" + uuid;
    // Answers with the same UUIDs count as one host, so a substitute must differ between servers.
    const std::string place = bmc_.site + " " + bmc_.host + " " + bmc_.origin + uri;
    return inspection::describe_device(
        identity, "BMC-" + to_hex(crypto::sha256(bytes_of(place))).substr(0, 16));
  }

  Outcome<void> read_server_serials(const std::string& collection) {
    if (collection.empty()) return {};
    DAYMARK_TRY(const auto systems, client_.members(collection));
    for (const std::string& uri : systems) {
      if (out_.chassis.size() == evidence::host_chassis_max) break;
      DAYMARK_TRY(const json system, client_.get(uri));
      std::string serial = text_at(system, "/SerialNumber");
      if (inspection::is_chassis_serial(serial)) out_.chassis.push_back(std::move(serial));
    }
    return {};
  }

  RedfishClient& client_;
  const Bmc& bmc_;
  std::vector<std::string> processors_;
  BmcInventory out_;
};

Outcome<device::Attestation> read_attestation(RedfishClient& client, const BmcGpu& gpu,
                                              const json& result, const Digest& nonce) {
  auto report = from_base64(text_at(result, "/SignedMeasurements"));
  if (!report || report->empty())
    return refuse(errc::redfish_malformed, "", "SignedMeasurements is missing or is not base64");
  DAYMARK_TRY(const evidence::SpdmReport parsed, evidence::parse_report(*report));
  if (parsed.requester_nonce != nonce) return refuse(errc::bmc_stale_report, "");
  // NVIDIA's BMCs refresh the certificates together with the measurements, so these are read last.
  const std::string named = text_at(result, "/Certificate/@odata.id");
  DAYMARK_TRY(const json certificate, client.get(named.empty() ? gpu.certificate : named));
  std::string chain = text_at(certificate, "/CertificateString");
  if (chain.size() > stocktake::evidence_size_max)
    return refuse(errc::redfish_malformed, "", "the certificate chain is too long");
  DAYMARK_CHECK(evidence::parse_pem_certificates(chain));
  return device::Attestation{"nvidia-spdm", *std::move(report), std::move(chain)};
}

}  // namespace

Outcome<BmcInventory> read_inventory(RedfishClient& client, const Bmc& bmc) {
  return InventoryReader(client, bmc).read();
}

inspection::Survey collect_reports(RedfishClient& client, const BmcInventory& inventory,
                                   const Digest& nonce) {
  inspection::Survey out{std::string(stocktake::bmc_driver), {}, inventory.unread};
  std::vector<std::pair<std::size_t, Operation>> running;
  const auto update = [&](std::size_t index, Outcome<Operation> operation) {
    const BmcGpu& gpu = inventory.gpus[index];
    Outcome<device::Attestation>& report = out.accelerators[index].report;
    if (!operation) {
      report = std::unexpected(operation.error());
    } else if (const std::optional<json>& result = operation->result) {
      report = read_attestation(client, gpu, *result, nonce);
    } else {
      running.emplace_back(index, *std::move(operation));
    }
    if (!report) report.error().subject = gpu.name;
  };
  for (const BmcGpu& gpu : inventory.gpus) {
    out.accelerators.push_back(
        {"nvidia", gpu.described, refuse(errc::bmc_no_attestation, gpu.name)});
    // By default, the action signs all measurements with the key in slot 0.
    if (!gpu.action.empty())
      update(out.accelerators.size() - 1, client.start(gpu.action, {{"Nonce", to_hex(nonce)}}));
  }
  // The client's timeout ends this loop.
  while (!running.empty()) {
    const auto first =
        std::ranges::min_element(running, {}, [](const auto& one) { return one.second.due; });
    const auto [index, operation] = std::move(*first);
    running.erase(first);
    update(index, client.poll(operation));
  }
  return out;
}

}  // namespace daymark::bmc
