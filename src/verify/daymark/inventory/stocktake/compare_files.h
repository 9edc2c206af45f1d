// Runs the comparison of compare.h on files, as `daymark audit compare` does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/output_files.h"

namespace daymark::stocktake {

/// The strings are paths, and only `files` is required. With a record as input, `tpm_keys` are
/// added to its keys, and the other settings override what it stores.
struct CompareFilesOptions {
  std::vector<std::string> files;  ///< See open_stocktake.
  std::vector<std::string> lists;
  std::vector<std::string> tpm_keys;
  std::string tpm_authorities;
  std::string before;           ///< The previous result, as JSON or as a record.
  std::string simulation_root;  ///< A root certificate to use instead of NVIDIA's.
  std::string ascend_root;      ///< The root certificates for Ascend quotes.
  std::string record;           ///< Where to write the record of this stocktake.
  CopyNotice on_copy;           ///< Called if the record replaces another file.
  /// When certificates must be valid. The default is the end of the window, or now if that is
  /// earlier, so that verifying the same files years later gives the same result.
  std::optional<UnixMillis> as_of;
  /// The SHA-256 of challenges that the reader made, and the public key files of beacons.
  std::vector<std::string> trust;
  ReaderChoices reader;  ///< The comparison adds `trust` and the time to it.
};

/// Errors: errc::stocktake_rehearsal for the record of a simulation without `simulation_root`,
/// errc::stocktake_windows, errc::stocktake_before, errc::stocktake_trust,
/// errc::stocktake_trust_other, and those of open_stocktake and of the files.
[[nodiscard]] Outcome<StocktakeResult> compare_files(const CompareFilesOptions& options,
                                                     UnixMillis now);

}  // namespace daymark::stocktake
