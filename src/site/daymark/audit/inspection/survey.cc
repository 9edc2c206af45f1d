#include "daymark/audit/inspection/survey.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/device/errors.h"

namespace daymark::inspection {

namespace {

constexpr std::size_t text_max = 128;  // The longest field of a host description.
constexpr const char* not_stated = "not stated";

/// Truncates a field and replaces everything except printable ASCII with a question mark.
std::string plain_text(std::string text, const char* otherwise) {
  text.resize(std::min(text.size(), text_max));
  std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
  return text.empty() ? otherwise : std::move(text);
}

class Surveyor {
 public:
  explicit Surveyor(const Digest& number) : number_(number) {}

  void visit(const device::Vendor& vendor) {
    if (vendor.driver) {
      for (unsigned i = 0; i < (*vendor.driver)->chips(); ++i)
        visit_chip(vendor, i);
    } else if (vendor.driver.error().error.code != errc::device_library_missing) {
      out_.left_out.push_back(vendor.driver.error());
    }
  }

  Survey finish() && {
    out_.driver = plain_text(std::move(out_.driver), not_stated);
    return std::move(out_);
  }

 private:
  void visit_chip(const device::Vendor& vendor, unsigned number) {
    device::Driver& driver = **vendor.driver;
    const std::string name = fmt::format("{} chip {}", vendor.name, number);
    const Outcome<device::Identity> identity = driver.identify(number);
    if (!identity) return out_.left_out.push_back(identity.error());
    evidence::ReportedDevice described = describe_device(*identity, name);
    const Errc why = obstacle_to(described);
    if (why != Errc{}) {
      out_.left_out.emplace_back(why, name, described.uuid);
      return;
    }
    note_driver(vendor.name, identity->driver);
    Outcome<device::Attestation> report = driver.attest(number, number_);
    if (report && report->report.empty()) report = refuse(errc::device_unsupported, name);
    out_.accelerators.push_back({vendor.name, std::move(described), std::move(report)});
  }

  /// Returns why the GPU can't be added to the description, or 0.
  [[nodiscard]] Errc obstacle_to(const evidence::ReportedDevice& described) const {
    const auto has_its_uuid = [&](const Accelerator& other) {
      return other.described.uuid == described.uuid;
    };
    if (std::ranges::any_of(out_.accelerators, has_its_uuid)) return errc::inspection_twin;
    const bool is_full = out_.accelerators.size() >= evidence::host_devices_max;
    return is_full ? errc::inspection_many : Errc{};
  }

  /// With only one vendor, the text is just the driver version, as in NVIDIA's tools.
  void note_driver(const std::string& vendor, const std::string& version) {
    if (version.empty() || std::exchange(driver_of_, vendor) == vendor) return;
    out_.driver += (out_.driver.empty() ? "" : ", " + vendor + " ") + version;
  }

  const Digest& number_;
  std::string driver_of_;  ///< The vendor whose version was added last.
  Survey out_;
};

}  // namespace

evidence::ReportedDevice describe_device(const device::Identity& identity,
                                         const std::string& fallback) {
  evidence::ReportedDevice out;
  out.product = plain_text(identity.model, not_stated);
  out.uuid = plain_text(identity.uuid, fallback.c_str());
  // Drivers repeat the UUID if a board has no serial.
  if (identity.serial != identity.uuid) out.serial = plain_text(identity.serial, "");
  out.pci = plain_text(identity.pci, not_stated);
  out.vbios = plain_text(identity.firmware, not_stated);
  return out;
}

Survey survey_host(const std::vector<device::Vendor>& vendors, const Digest& number) {
  Surveyor surveyor(number);
  for (const device::Vendor& vendor : vendors)
    surveyor.visit(vendor);
  return std::move(surveyor).finish();
}

}  // namespace daymark::inspection
