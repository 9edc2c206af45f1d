// Sealed data and what lies beside them, as the commands of both sides find and write them.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/base/file_calls.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/judge.h"
#include "daymark/sealing/sealed_data.h"

namespace daymark::cli {

/// Sealed data that are open for reading.
struct SealedFile {
  std::string path;
  net::Descriptor file;  ///< behind the header
  sealing::FoundHeader found;

  /// The chunks, in order.
  [[nodiscard]] sealing::Source chunks() const;
};

/// Errors: errc::file_not_opened, errc::sealing_form.
[[nodiscard]] Outcome<SealedFile> open_sealed(const std::string& path);

/// A file that has to be in memory whole; one of another kind is told by it, however large it is.
/// Errors: errc::sealing_form in place of errc::file_too_large, those of read_file.
[[nodiscard]] Outcome<std::vector<Byte>> read_sealing_file(const std::string& path,
                                                           std::size_t limit);

/// The area that round trips have to show, by the borders that are shipped; none where the policy
/// asks for no such.
[[nodiscard]] Outcome<std::optional<geo::Zone>> ranged_zone(const sealing::ReleasePolicy& policy);

/// `path` with another ending: "data.sealed" and ".key" give "data.key".
[[nodiscard]] std::string with_ending(const std::string& path, const char* ending);

/// A file or folder on its way to its name. What is not finished goes, and what has the name
/// already stays.
class PartOfFile {
 public:
  explicit PartOfFile(std::string target);

  PartOfFile(const PartOfFile&) = delete;
  PartOfFile& operator=(const PartOfFile&) = delete;
  PartOfFile(PartOfFile&&) = delete;
  PartOfFile& operator=(PartOfFile&&) = delete;
  ~PartOfFile();

  /// Beside the target, and nobody's yet.
  [[nodiscard]] const std::string& path() const { return path_; }

  /// Everything is written out, and then it has its name. Errors: errc::file_exists,
  /// errc::file_not_written.
  [[nodiscard]] Outcome<void> finish();

 private:
  [[nodiscard]] Outcome<void> take_name() const;

  std::string target_;
  std::string path_;
  bool finished_ = false;
};

}  // namespace daymark::cli
