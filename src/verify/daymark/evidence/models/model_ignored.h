// The paths in a model's directory that the signer or the caller excludes from verification.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::evidence {

/// A set of paths, each with everything below it. A query takes one lookup for each component.
class IgnoredPaths {
 public:
  IgnoredPaths() = default;

  explicit IgnoredPaths(std::span<const std::string> paths) : paths_(paths.begin(), paths.end()) {}

  /// The path that the name is or lies below; nothing if it isn't ignored.
  [[nodiscard]] std::optional<std::string_view> covering(std::string_view name) const;

 private:
  std::set<std::string, std::less<>> paths_;
};

/// What git and Hugging Face's downloader put into a directory: ".git", ".gitattributes",
/// ".github", ".gitignore", ".cache/huggingface". model_signing leaves out the first four as well.
[[nodiscard]] std::span<const std::string> usual_ignored_paths();

/// Converts paths that a user typed to names within the model. A path may start with "./" or end
/// with '/'. It is relative to the model or, if nothing exists there, to the working directory.
/// Errors: errc::model_path for a path outside the model, with the path as the subject.
[[nodiscard]] Outcome<std::vector<std::string>> names_to_ignore(const std::string& folder,
                                                                std::span<const std::string> paths);

/// The path's name within the directory; empty if it lies elsewhere.
[[nodiscard]] std::string name_within(const std::string& folder, const std::string& path);

}  // namespace daymark::evidence
