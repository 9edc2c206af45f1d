#include "daymark/inventory/stocktake/signed_measurements.h"

namespace daymark::stocktake {

SignedMeasurements measurements_of(const evidence::GenuineDevice& device,
                                   const evidence::SpdmReport& report) {
  SignedMeasurements out;
  out.signer = device.certified.model;
  out.driver = device.driver;
  out.vbios = device.vbios;
  out.mode = device.mode;
  out.are_versions_signed = !device.vbios.empty();
  if (const auto status = report.find(evidence::OpaqueType::nvdec0_status))
    out.decoder_status.assign(status->begin(), status->end());
  out.values.reserve(report.blocks.size());
  for (const evidence::MeasurementBlock& one : report.blocks) {
    Measurement& added = out.values.emplace_back(one.index, one.type, one.raw);
    if (!one.raw) added.value.assign(one.value.begin(), one.value.end());
  }
  return out;
}

}  // namespace daymark::stocktake
