// A queue of the receipts that a GPU has signed and the authority has not accepted yet.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::agent {

/// Receipts wait in the order in which they were signed. With a directory they survive a restart,
/// because each is a file `NUMBER.receipt` until it has been accepted. After a crash, or with a
/// second agent on the directory, a receipt may be posted twice, and the authority stores it once.
/// Not thread-safe.
class Outbox {
 public:
  /// Creates an outbox that is kept only in memory.
  Outbox() = default;

  /// Creates the directory, and loads the receipts that an earlier agent left in it. Other files
  /// are ignored. Errors: errc::file_not_written, errc::file_not_opened, errc::file_not_read,
  /// errc::file_too_large.
  [[nodiscard]] static Outcome<Outbox> open(std::string folder);

  /// Adds a receipt. After an error it is still kept in memory. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> add(std::vector<Byte> receipt);

  using Post = std::function<Outcome<void>(ByteView receipt)>;
  /// Posts each receipt and removes those that were accepted. A failure does not block the others.
  /// Errors: the last error of `post`, or errc::file_not_written for a file that can't be removed.
  [[nodiscard]] Outcome<void> send(const Post& post);

  [[nodiscard]] std::size_t size() const { return waiting_.size(); }

 private:
  [[nodiscard]] std::string path_of(std::uint64_t number) const;
  [[nodiscard]] Outcome<void> forget(std::uint64_t number) const;

  std::string folder_;  ///< Empty if the outbox is only in memory.
  std::map<std::uint64_t, std::vector<Byte>> waiting_;
  std::uint64_t next_ = 1;
};

}  // namespace daymark::agent
