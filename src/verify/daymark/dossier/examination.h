// Examines a folder of files that other commands wrote: what each is, whether it holds, and which
// question it answers. Offline; the same files and options give the same exhibits.
#pragma once

#include <functional>
#include <map>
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

namespace daymark::dossier {

/// Most files of one folder, and the largest that is read.
inline constexpr std::size_t files_max = 20'000;
inline constexpr std::size_t file_size_max = 256UL << 20;

/// Of a signer, in any form that some verifier reads.
struct TrustedKey {
  std::string file;  ///< as commands name it
  std::vector<Byte> content;
};

/// Whose signatures prove something. What others signed is their declaration.
struct Trust {
  std::vector<Digest> charters;
  std::vector<ChipId> chips;
  std::vector<TrustedKey> keys;
};

/// Where accelerators are said to be.
struct DeclaredPlace {
  geo::Zone zone;
  std::string text;  ///< as it was named
};

struct ExamineOptions {
  /// The date of the dossier. Evidence from after it does not count.
  UnixMillis as_of;
  Trust trust;
  std::optional<DeclaredPlace> place;
  Millis max_age = hours(std::int64_t{24} * 90);  ///< older evidence does not count
  /// The accelerators that the dossier is about: their models, which may be empty, by serial.
  /// Without any, it is about all that its files name.
  std::map<std::string, std::string> serials = {};  // NOLINT(readability-redundant-member-init)
  /// Verifies the reports in stocktakes; null for NVIDIA's root.
  const evidence::NvidiaVerifier* reports = nullptr;
};

struct Folder {
  std::vector<std::string> files;
  /// May be asked twice for a file.
  std::function<Outcome<std::vector<Byte>>(const std::string& name)> read;
};

/// One exhibit for each file, in their order; one that can't be read or does not hold is an exhibit
/// with a problem. Errors: errc::dossier_size; those of evidence::Verifier::create.
[[nodiscard]] Outcome<std::vector<Exhibit>> examine(const Folder& folder,
                                                    const ExamineOptions& options);

}  // namespace daymark::dossier
