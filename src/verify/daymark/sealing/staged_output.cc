#include "daymark/sealing/staged_output.h"

#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/net/descriptor.h"

namespace daymark::sealing {

StagedOutput::StagedOutput(std::string target, Random& random) : target_(std::move(target)) {
  while (target_.size() > 1 && target_.ends_with('/'))
    target_.pop_back();
  path_ = fmt::format("{}.{}.part", target_, to_hex(random.draw<4>()));
}

StagedOutput::~StagedOutput() {
  std::error_code ignored;
  if (!committed_) std::filesystem::remove_all(path_, ignored);
}

Outcome<void> StagedOutput::commit() {
  PosixCalls calls;
  const net::Descriptor disk(calls.open(path_, O_RDONLY));
  if (!disk.is_open() || calls.sync_disk(disk.get()) != 0) {
    return refuse(errc::file_not_written, target_, net::os_error_text());
  }
  DAYMARK_CHECK(rename_to_target());
  committed_ = true;
  const std::string parent = std::filesystem::path(target_).parent_path().string();
  return sync_folder(calls, parent.empty() ? "." : parent);
}

Outcome<void> StagedOutput::rename_to_target() const {
  const auto renamed = [this](unsigned flags) {
    return ::renameat2(AT_FDCWD, path_.c_str(), AT_FDCWD, target_.c_str(), flags) == 0;
  };
  if (renamed(RENAME_NOREPLACE)) return {};
  // Some network file systems lack RENAME_NOREPLACE. There we check first, which is not atomic.
  std::error_code ignored;
  const bool may_rename =
      errno == EINVAL && !exists(std::filesystem::symlink_status(target_, ignored));
  if (may_rename && renamed(0)) return {};
  const bool is_taken = errno == EEXIST || errno == EINVAL;
  return refuse(is_taken ? errc::file_exists : errc::file_not_written, target_,
                net::os_error_text());
}

}  // namespace daymark::sealing
