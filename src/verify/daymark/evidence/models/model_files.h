// The files of a model: listed without following links, and hashed in parallel.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::evidence {

/// The maximum number of files in one model.
inline constexpr std::size_t model_files_max = 1UL << 20;

struct ModelFile {
  /// Relative, '/' between its parts; "." where the model is one file.
  std::string name;
  std::uint64_t size = 0;
  std::int64_t modified_ns = 0;
  std::int64_t changed_ns = 0;
  std::uint64_t inode = 0;

  friend bool operator==(const ModelFile&, const ModelFile&) = default;
};

/// Whether a name of a signed list is plain: relative, without empty parts, "." and "..", NUL or
/// line ends. "." alone is plain: a model of one file.
[[nodiscard]] bool is_plain_path(std::string_view name);

/// Whether the name is one of `ignored`, or lies below one.
[[nodiscard]] bool is_left_out(std::string_view name, std::span<const std::string> ignored);

/// Lists the files in the directory, sorted bytewise by name, except those at or below `ignored`. A
/// link, device or pipe that is not ignored is an error. If the path is a file, the model has only
/// that file. Errors, with the name as the subject: errc::model_symlink, errc::model_path for a
/// name that is not plain, errc::file_not_opened, errc::file_too_large for too many files.
[[nodiscard]] Outcome<std::vector<ModelFile>> list_model(const std::string& folder,
                                                         std::span<const std::string> ignored);

struct HashOptions {
  /// 0: as many as the machine has cores.
  unsigned threads = 0;
  /// The path of a cache of digests that lets an interrupted run resume, or empty. A digest is
  /// reused only for the same path, size, times and inode. The cache is written atomically, every
  /// few seconds and at the end.
  std::string cache;
  /// Called periodically on the calling thread, with the bytes hashed and the total.
  std::function<void(std::uint64_t done, std::uint64_t total)> progress;
};

/// SHA-256 of each file, in the same order. No part of a path may be a link, and a file must be the
/// one that was listed before and after it was read.
/// Errors: errc::model_symlink, errc::model_missing, errc::model_changed, errc::file_not_read,
/// errc::file_not_written for the cache; the subject is the name.
[[nodiscard]] Outcome<std::vector<Digest>> hash_model(const std::string& folder,
                                                      std::span<const ModelFile> files,
                                                      const HashOptions& options);

}  // namespace daymark::evidence
