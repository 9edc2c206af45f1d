#include "daymark/audit/bmc/bmc_survey.h"

#include <algorithm>
#include <set>

#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/chassis.h"
#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/base/encode.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/inventory/list/model_kind.h"

namespace daymark::bmc {

using nlohmann::json;

namespace {

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> values) {
  return std::ranges::any_of(values,
                             [&](std::string_view one) { return equals_ignore_case(text, one); });
}

/// Returns the service tag of a Dell system or chassis, or an empty string.
std::string service_tag_of(const json& resource) {
  // Other makers use SKU for a part number, which all servers of a model share.
  const std::string maker = text_at(resource, "/Manufacturer");
  return starts_with_ignore_case(maker, "Dell") ? text_at(resource, "/SKU") : "";
}

/// Returns the property that names an accelerator's model, or an empty string.
std::string accelerator_model(const json& resource) {
  for (const char* property : {"/Model", "/Name", "/Description"}) {
    std::string text = text_at(resource, property);
    const census::ItemClass item = census::classify_item(text);
    if (item.kind == census::ItemKind::accelerator && !item.type.empty()) return text;
  }
  return {};
}

/// The video chip of the BMC itself may be listed as a GPU.
bool is_absent_or_console(const json& resource) {
  const std::string names = ascii_lower(text_at(resource, "/Manufacturer") +
                                        text_at(resource, "/Model") + text_at(resource, "/Name"));
  return text_at(resource, "/Status/State") == "Absent" || names.contains("matrox") ||
         names.contains("aspeed");
}

class InventoryReader {
 public:
  InventoryReader(RedfishClient& client, const Bmc& bmc)
      : client_(client), bmc_(bmc), signing_time_{client.time_left().value / 2} {}

  Outcome<BmcInventory> read() && {
    DAYMARK_TRY(const json root, client_.log_in(bmc_.credentials));
    visit_all(links_of(root, "/Systems"), &InventoryReader::take_system);
    // A BMC that forwards this collection from the GPU board may not link to it.
    const std::string linked = text_at(root, "/ComponentIntegrity/@odata.id");
    visit_all(members_of(linked.empty() ? std::string(integrity_collection) : linked),
              &InventoryReader::take_component);
    has_processors_ = !found_.empty();
    visit_all(links_of(root, "/Chassis"), &InventoryReader::take_chassis);
    for (const json& owner : device_owners_) {
      if (has_time()) visit_all(links_of(owner, "/PCIeDevices"), &InventoryReader::take_device);
    }
    if (found_.empty()) {
      return out_.unread.empty() ? refuse(errc::bmc_no_attestation, "", "it lists no GPU")
                                 : std::unexpected(out_.unread.front());
    }
    for (const json& component : components_)
      attach_signer(component);
    for (Found& one : found_)
      out_.gpus.push_back(std::move(one.gpu));
    return std::move(out_);
  }

 private:
  struct Found {
    BmcGpu gpu;
    std::string collection;
    std::set<std::string> uris;  ///< All resources that describe this GPU.
  };

  using Visitor = void (InventoryReader::*)(const std::string& uri, const json& resource);

  void note(Failure failure) {
    if (is_out_of_time_) return;
    is_out_of_time_ = failure.error.code == errc::bmc_timeout;
    out_.unread.push_back(std::move(failure));
  }

  /// A DGX H100 has almost 200 chassis and PCIe devices. Reading them from a slow BMC must not cost
  /// the signatures of the GPUs that are already known.
  bool has_time() {
    if (has_processors_ && !components_.empty() && client_.time_left() < signing_time_)
      note({errc::bmc_timeout, "Chassis and PCIeDevices"});
    return !is_out_of_time_;
  }

  std::vector<std::string> members_of(const std::string& collection) {
    if (collection.empty()) return {};
    auto out = client_.members(collection);
    if (out) return *std::move(out);
    if (!is_not_offered(out.error())) note(out.error());
    return {};
  }

  /// The property is either a link to a collection or an array of links.
  std::vector<std::string> links_of(const json& resource, const std::string& property) {
    std::vector<std::string> out = members_of(text_at(resource, property + "/@odata.id"));
    for (const json& link : array_at(resource, property))
      out.push_back(text_at(link, "/@odata.id"));
    return out;
  }

  void visit_all(const std::vector<std::string>& uris, Visitor visitor) {
    for (const std::string& uri : uris) {
      if (!visited_.insert(uri).second || !has_time()) continue;
      if (const Outcome<json> resource = client_.get(uri)) {
        (this->*visitor)(uri, *resource);
      } else {
        note(resource.error());
      }
    }
  }

  void take_system(const std::string& /*uri*/, const json& system) {
    add_server_serials(system);
    device_owners_.push_back({{"PCIeDevices", system.value("PCIeDevices", json())}});
    visit_all(links_of(system, "/Processors"), &InventoryReader::take_processor);
  }

  void take_chassis(const std::string& /*uri*/, const json& chassis) {
    // These are parts of a server, or hold many servers.
    if (!is_one_of(
            text_at(chassis, "/ChassisType"),
            {"Component", "Module", "Card", "StorageEnclosure", "Rack", "RackGroup", "Row", "Pod"}))
      add_server_serials(chassis);
    device_owners_.push_back(
        {{"PCIeDevices", chassis.value("PCIeDevices", array_at(chassis, "/Links/PCIeDevices"))}});
  }

  void add_server_serials(const json& resource) {
    for (const std::string& text : {text_at(resource, "/SerialNumber"), service_tag_of(resource)}) {
      std::string serial(trim(text));
      if (!is_real_serial(serial) || std::ranges::count(out_.chassis, serial) > 0) continue;
      if (out_.chassis.size() < evidence::host_chassis_max) {
        out_.chassis.push_back(std::move(serial));
      } else {
        note({errc::redfish_malformed, serial,
              "the server has too many serial numbers, so this one is left out"});
      }
    }
  }

  void take_processor(const std::string& uri, const json& processor) {
    const std::string type = text_at(processor, "/ProcessorType");
    const bool may_be_gpu = !is_one_of(type, {"CPU", "FPGA", "Core", "Thread"});
    if (type == "GPU" || (may_be_gpu && !accelerator_model(processor).empty()))
      add_gpu(uri, processor);
  }

  void take_device(const std::string& uri, const json& device) {
    // Without a serial number, nothing distinguishes it from a GPU that is listed as a processor.
    if (has_processors_ && !is_real_serial(text_at(device, "/SerialNumber"))) return;
    const bool has_model = !accelerator_model(device).empty();
    const std::string names =
        ascii_lower(text_at(device, "/Manufacturer") + text_at(device, "/Name"));
    if (!has_model && !names.contains("nvidia") && !names.contains("gpu")) return;
    const std::string kind = device_class(device);
    if (is_one_of(kind, {"DisplayController", "ProcessingAccelerators", "Coprocessor"}) ||
        (has_model && is_one_of(kind, {"", "Other", "UnclassifiedDevice"})))
      add_gpu(uri, device);
  }

  std::string device_class(const json& device) {
    const auto functions = links_of(
        device, device.contains("PCIeFunctions") ? "/PCIeFunctions" : "/Links/PCIeFunctions");
    if (functions.empty()) return {};
    const Outcome<json> first = client_.get(functions.front());
    if (!first && !is_not_offered(first.error())) note(first.error());
    return first ? text_at(*first, "/DeviceClass") : "";
  }

  void add_gpu(const std::string& uri, const json& resource) {
    if (is_absent_or_console(resource)) return;
    Found next{{sanitise(utf8_prefix(text_at(resource, "/Id"), stocktake::name_size_max)),
                describe_gpu(resource, uri),
                {},
                {}},
               uri.substr(0, trim_right(uri, "/").rfind('/')),
               {uri}};
    if (const std::string device = text_at(resource, "/Links/PCIeDevice/@odata.id");
        !device.empty()) {
      next.uris.insert(device);
      visited_.insert(device);
    }
    // Two GPUs in one collection may share the serial number of their board.
    const auto same = std::ranges::find_if(found_, [&](const Found& other) {
      const std::string& serial = next.gpu.described.serial;
      return other.collection != next.collection && other.gpu.described.serial == serial &&
             (!serial.empty() || other.gpu.name == next.gpu.name);
    });
    if (same != found_.end()) return same->uris.merge(next.uris);
    if (found_.size() == evidence::host_devices_max)
      return note({errc::inspection_many, next.gpu.name});
    found_.push_back(std::move(next));
  }

  [[nodiscard]] evidence::ReportedDevice describe_gpu(const json& resource,
                                                      const std::string& uri) const {
    device::Identity identity;
    identity.model = accelerator_model(resource);
    if (identity.model.empty()) identity.model = text_at(resource, "/Model");
    identity.serial = trim(text_at(resource, "/SerialNumber"));
    if (!is_real_serial(identity.serial)) identity.serial.clear();
    identity.firmware = text_at(resource, "/FirmwareVersion");
    const std::string uuid = ascii_lower(text_at(resource, "/UUID"));
    const auto has_it = [&](const Found& other) {
      return other.gpu.described.uuid == "GPU-" + uuid;
    };
    if (is_real_uuid(uuid) && std::ranges::none_of(found_, has_it)) identity.uuid = "GPU-" + uuid;
    // Answers with the same UUIDs count as one host, so a substitute must differ between servers.
    const std::string place = bmc_.site + " " + bmc_.host + " " + bmc_.origin + uri;
    return inspection::describe_device(
        identity, "BMC-" + to_hex(crypto::sha256(bytes_of(place))).substr(0, 16));
  }

  static std::vector<std::string> protected_by(const json& component) {
    std::vector<std::string> out{text_at(component, "/TargetComponentURI")};
    for (const json& link : array_at(component, "/Links/ComponentsProtected"))
      out.push_back(text_at(link, "/@odata.id"));
    return out;
  }

  /// A component may protect a GPU that no collection lists.
  void take_component(const std::string& /*uri*/, const json& component) {
    if (text_at(component, "/ComponentIntegrityType") != "SPDM") return;
    std::vector<std::string> uris = protected_by(component);
    std::erase_if(uris, [](const std::string& uri) { return !uri.contains("/Processors/"); });
    visit_all(uris, &InventoryReader::take_processor);
    if (component.value("ComponentIntegrityEnabled", json()) != json(false))
      components_.push_back(component);
  }

  void attach_signer(const json& component) {
    const std::vector<std::string> uris = protected_by(component);
    auto found = std::ranges::find_if(found_, [&](const Found& one) {
      return std::ranges::find_first_of(uris, one.uris) != uris.end();
    });
    // NVIDIA's BMCs omit the link if an internal lookup fails, but name the component after its
    // GPU.
    if (found == found_.end()) {
      found = std::ranges::find_if(found_, [&](const Found& one) {
        return one.gpu.name.contains("GPU") &&
               text_at(component, "/Id").ends_with("_" + one.gpu.name);
      });
    }
    // A GPU that has two roots of trust is still one GPU.
    if (found == found_.end() || !found->gpu.action.empty()) return;
    found->gpu.action =
        text_at(component, "/Actions/#ComponentIntegrity.SPDMGetSignedMeasurements/target");
    found->gpu.certificate = text_at(
        component,
        "/SPDM/IdentityAuthentication/ResponderAuthentication/ComponentCertificate/@odata.id");
  }

  RedfishClient& client_;
  const Bmc& bmc_;
  Millis signing_time_;
  bool has_processors_ = false;  ///< Set after all processors have been read, if any is a GPU.
  bool is_out_of_time_ = false;
  std::set<std::string> visited_;
  std::vector<json> device_owners_;
  std::vector<json> components_;  ///< Those that can sign.
  std::vector<Found> found_;
  BmcInventory out_;
};

}  // namespace

bool is_real_serial(const std::string& text) {
  return inspection::is_chassis_serial(text) &&
         !is_one_of(trim(text),
                    {"NA", "N/A", "None", "Null", "Unknown", "Not Available", "Not Specified",
                     "Default string", "To be filled by O.E.M.", "0123456789"});
}

bool is_real_uuid(const std::string& text) {
  constexpr std::size_t uuid_size = 36;
  return text.size() == uuid_size && is_printable_ascii(text) && !trim(text, "0fF-").empty();
}

Outcome<BmcInventory> read_inventory(RedfishClient& client, const Bmc& bmc) {
  return InventoryReader(client, bmc).read();
}

using nlohmann::json;

namespace {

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
