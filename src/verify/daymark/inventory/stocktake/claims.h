// The separate claims that a stocktake makes about each GPU, and the evidence for each of them
// (docs/reference/verdicts.md). The stocktake's verdict, `locate`, the firmware comparison and the
// dossier all take them from here.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/device_history.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/locate/gpu/location.h"

namespace daymark::stocktake {

/// What the reader of a stocktake asks about, and whom the reader trusts.
struct ReaderChoices {
  /// If it has `now`, answers that are dated later are refused.
  locate::LocationQuery query;
  /// If this is null, no locations are computed.
  std::shared_ptr<const geo::PlaceNames> place_names;
  std::vector<crypto::PublicKey> beacons;
  std::vector<Digest> challenges;  ///< Those that the reader made.
};

/// Sets `location` and `is_date_proved` for each GPU.
void apply_reader_choices(const ReaderChoices& reader, StocktakeResult& result);

/// The claim that the GPU answered as the list describes it.
[[nodiscard]] evidence::Basis basis_of(const GpuResult& one);
/// The claim that it is the listed model. No certificate names a model, so this is at most
/// reported.
[[nodiscard]] evidence::Basis model_basis_of(const GpuResult& one);
/// The claim that its firmware matches the maker's reference values.
[[nodiscard]] evidence::Basis firmware_basis_of(const GpuResult& one);
/// The claim that it answered at the stated time.
[[nodiscard]] evidence::Basis time_basis_of(const GpuResult& one);
/// The claim that its host is within the radius of its listed site, if the challenges give one.
[[nodiscard]] evidence::Basis site_basis_of(const GpuResult& one, const StocktakeResult& result);
/// The claim that its host is in the zone that the reader asked about or, without one, in any
/// region.
[[nodiscard]] evidence::Basis zone_basis_of(const GpuResult& one);

/// True if the list names a site that could not be compared with the answer.
[[nodiscard]] bool is_site_unchecked(const GpuResult& one);

/// When the first window opened, or the proved time of the last answer if that is earlier.
[[nodiscard]] UnixMillis start_of(const StocktakeResult& result);

/// Names each entry by its serial, or else its UUID. GPUs that are only counted in a listed server
/// have neither, so they are numbered.
[[nodiscard]] std::vector<std::string> gpu_names_of(const StocktakeResult& result);

/// Adds what the stocktake in `file` observed of each GPU, under the names of gpu_names_of.
void add_to_history(const StocktakeResult& result, const std::string& file,
                    evidence::DeviceHistory& history);

}  // namespace daymark::stocktake
