// The content of sealed data: one file, or a directory with everything in it.
//
//   content = CBOR sequence: 1* entry
//   entry   = [kind, name]; for a file, its bytes follow in pieces, and the last piece is empty
//
// The first entry has no name, because it is the file or directory itself. A directory comes before
// its contents. Names, sizes and the number of files are encrypted, but the total size is visible.
#pragma once

#include <functional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/file_calls.h"
#include "daymark/sealing/sealed_data.h"

namespace daymark::sealing {

inline constexpr std::size_t entry_name_max = 4096;

enum class EntryKind : std::uint8_t { folder = 0, file = 1, program = 2 };

struct ContentCount {
  std::uint64_t files = 0;
  std::uint64_t bytes = 0;  ///< Total size of the files.
};

/// Reads the file or directory `path` and writes its encoding to `take`. A symbolic link to a file
/// counts as that file. Errors: errc::sealing_special for a link to a directory, a device, a socket
/// or a pipe; errc::file_not_read; those of `take`.
[[nodiscard]] Outcome<ContentCount> pack(const std::string& path, const Sink& take);

/// Options for unpack. `target` must not exist, and nothing else may write there meanwhile. After
/// an error, part of the output remains. `before_piece` can cancel the work by returning an error.
struct Unpacking {
  FileCalls& calls;
  std::string target;
  std::function<Outcome<void>()> before_piece;
};

/// Errors: errc::sealing_name for a name that escapes the target, occurs twice or has no parent
/// directory; errc::sealing_form; errc::file_not_written; those of `from`.
[[nodiscard]] Outcome<ContentCount> unpack(StreamOpener& from, const Unpacking& how);

}  // namespace daymark::sealing
