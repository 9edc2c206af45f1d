// Examines a directory of files that other commands wrote: what each file is, whether it is valid,
// and which checks it answers. It works offline and is deterministic.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/dossier/exhibit.h"
#include "daymark/geo/zone.h"

namespace daymark::evidence {
class NvidiaVerifier;
}  // namespace daymark::evidence

namespace daymark::evidence::cvm {
class AnswerVerifier;
}  // namespace daymark::evidence::cvm

namespace daymark::geo {
class PlaceNames;
}  // namespace daymark::geo

namespace daymark::dossier {

/// The maximum number of files in a directory, and the maximum size of one.
inline constexpr std::size_t files_max = 20'000;
inline constexpr std::size_t file_size_max = 256UL << 20;

/// A signer's public key, in any format that one of the verifiers reads.
struct TrustedKey {
  std::string file;  ///< The file name to use in commands.
  std::vector<Byte> content;
};

/// The signers whose signatures count as proof. Anything else that is signed is only reported.
struct Trust {
  std::vector<Digest> charters;
  std::vector<ChipId> chips;
  std::vector<TrustedKey> keys;
};

/// Files that count only if an option names them, so that evidence cannot supply its own root.
struct OptionFiles {
  std::optional<TrustedKey> simulation_root;  ///< Replaces NVIDIA's root in stocktakes.
  std::optional<TrustedKey> ascend_root;
  std::optional<TrustedKey> allow;  ///< The declared destinations of outbound traffic.

  /// The files that are set, by the name of their option.
  [[nodiscard]] std::map<std::string, TrustedKey> by_option() const;
};

/// The location that the submitter declares for the GPUs.
struct DeclaredPlace {
  geo::Zone zone;
  std::string text;  ///< As it was typed.
};

struct ExamineOptions {
  /// The date of the dossier. Later evidence does not count.
  UnixMillis as_of;
  Trust trust;
  std::optional<DeclaredPlace> place;
  Millis max_age = hours(std::int64_t{24} * 90);  ///< Older evidence does not count.
  /// The GPUs that the dossier covers, as a map from serial to model. A model may be empty. If the
  /// map is empty, the dossier covers all GPUs that the files name.
  std::map<std::string, std::string> serials = {};  // NOLINT(readability-redundant-member-init)
  /// Verifies the reports in stocktakes. If it is null, NVIDIA's root certificate is used.
  const evidence::NvidiaVerifier* reports = nullptr;
  /// Without these, locations are given as coordinates.
  std::shared_ptr<const geo::PlaceNames> place_names = nullptr;
  OptionFiles files = {};  // NOLINT(readability-redundant-member-init)
  /// Verifies the answers of clouds, under the same GPU root as `reports`. If it is null, the
  /// vendors' roots are used, even in a simulation.
  const evidence::cvm::AnswerVerifier* cloud_verifier = nullptr;
};

struct Folder {
  std::vector<std::string> files;
  /// May be called more than once for a file.
  std::function<Outcome<std::vector<Byte>>(const std::string& name)> read;
};

/// Returns one exhibit for each file, in the same order. A file that is unreadable or invalid
/// becomes an exhibit with a problem. Errors: errc::dossier_size, and those of
/// evidence::Verifier::create and of the parsers of `options.files`, which get no exhibit.
[[nodiscard]] Outcome<std::vector<Exhibit>> examine(const Folder& folder,
                                                    const ExamineOptions& options);

}  // namespace daymark::dossier
