// The manifest of a dossier's page: the options that made it, and the names and hashes of its
// files. It is JSON inside a <template> element, which a browser neither shows nor runs. Nothing in
// it is verified; see verify_page() and docs/spec/reports.md.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/dossier/request.h"

namespace daymark::dossier {

/// The maximum size of the manifest's JSON, in bytes.
inline constexpr std::size_t manifest_size_max = 32UL << 20;

struct FileDigest {
  std::string name;
  Digest sha256{};
};

struct Manifest {
  Request options;  ///< Without its files, which the other members stand for.
  std::optional<Digest> own_form;
  std::vector<FileDigest> keys;
  std::optional<FileDigest> simulation_root;
  std::optional<FileDigest> ascend_root;
  std::optional<FileDigest> allow;
  std::vector<FileDigest> evidence;
};

[[nodiscard]] Manifest manifest_of(const Dossier& dossier, const Request& request);

/// Returns the element for the head of the page.
[[nodiscard]] std::string manifest_html(const Manifest& manifest);

/// Errors: errc::dossier_no_manifest, and errc::dossier_manifest naming the field and the rule.
[[nodiscard]] Outcome<Manifest> read_manifest(std::string_view page);

}  // namespace daymark::dossier
