#include "daymark/sealing/release_service.h"

#include <filesystem>
#include <utility>

#include <fcntl.h>
#include <sys/file.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/sealing/sealed_file.h"
#include "daymark/usage/append_internal.h"

namespace daymark::sealing {

namespace {

Outcome<std::vector<Byte>> read_or_begin_log(const std::string& file, ByteView header) {
  if (!path_exists(file)) return begin_log(header);
  return read_file(file, log_size_max);
}

}  // namespace

std::string release_log_of(const std::string& key_file) {
  return with_extension(key_file, ".releases");
}

Outcome<ReleaseService> ReleaseService::open(const std::string& key_file, ZoneOf zones) {
  ReleaseService out;
  DAYMARK_TRY(const std::vector<Byte> key, read_secret(key_file, owner_key_size_max));
  DAYMARK_TRY(out.key_, about(parse_owner_key(key), key_file));
  out.key_file_ = key_file;
  out.zones_ = std::move(zones);
  out.log_file_ = release_log_of(key_file);
  DAYMARK_CHECK(out.reload_if_changed());
  return out;
}

Outcome<void> ReleaseService::reload_if_changed() {
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(log_file_, missing);
  if (log_ && !missing && size == size_) return {};
  log_.reset();
  buffers_.clear();
  DAYMARK_TRY(buffers_.emplace_back(), read_or_begin_log(log_file_, key_.header));
  Outcome<ReleaseLog> log = read_log(buffers_.back());
  if (!log) {
    log.error().subject = log_file_ + ": " + log.error().subject;
    return std::unexpected(log.error());
  }
  log_ = *std::move(log);
  size_ = buffers_.back().size();
  return {};
}

Outcome<void> ReleaseService::append(ReleaseLog& log, const std::vector<Byte>& entry) {
  if (size_ + entry.size() > log_size_max) return refuse(errc::file_too_large, log_file_);
  if (log.entries.empty()) DAYMARK_CHECK(write_file(log_file_, buffers_.front(), FileMode::secret));
  if (const Outcome<void> written = usage::append_to_file(log_file_, entry); !written) {
    std::error_code ignored;
    std::filesystem::resize_file(log_file_, size_, ignored);
    return std::unexpected(written.error());
  }
  size_ += entry.size();
  return extend_log(log, buffers_.emplace_back(entry));
}

Outcome<ReleaseAnswer> ReleaseService::answer(const KeyRequest& request, Random& random) {
  // Without the lock, two processes could give two releases the same number.
  const net::Descriptor lock(::open(key_file_.c_str(), O_RDONLY | O_CLOEXEC));
  if (::flock(lock.get(), LOCK_EX) != 0) {
    return refuse(errc::file_not_opened, key_file_, net::os_error_text());
  }
  DAYMARK_CHECK(reload_if_changed());
  ReleaseLog& log = log_.value();
  const std::string& text = request.policy.empty() ? log.sealed.header.policy : request.policy;
  DAYMARK_TRY(const ReleasePolicy policy, parse_policy(text));
  DAYMARK_TRY(const auto zone, zones_(policy));
  const JudgeQuestion question{policy, log.sealed.id, request.now, zone, request.challenge};
  DAYMARK_TRY(ReleaseAnswer out,
              answer_request(request.request, {key_.sign, key_.data, log, text, question}, random));
  DAYMARK_CHECK(append(log, out.entry));
  return out;
}

}  // namespace daymark::sealing
