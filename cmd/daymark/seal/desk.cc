#include "seal/desk.h"

#include <filesystem>

#include "seal/files.h"
#include <fcntl.h>
#include <sys/file.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/usage/append_internal.h"

namespace daymark::cli {

namespace {

Outcome<std::vector<Byte>> release_log_in(const std::string& file, ByteView header) {
  std::error_code none;
  if (!std::filesystem::exists(file, none)) return sealing::begin_log(header);
  return read_file(file, sealing::log_size_max);
}

}  // namespace

std::string release_log_of(const std::string& key_file) {
  return with_ending(key_file, ".releases");
}

Outcome<OwnerDesk> OwnerDesk::open(const std::string& key_file) {
  OwnerDesk out;
  DAYMARK_TRY(const std::vector<Byte> key, read_secret(key_file, sealing::owner_key_size_max));
  DAYMARK_TRY(out.key_, about(sealing::parse_owner_key(key), key_file));
  out.key_file_ = key_file;
  out.log_file_ = release_log_of(key_file);
  DAYMARK_CHECK(out.catch_up());
  return out;
}

/// Reads and verifies the log, unless it is as this desk left it.
Outcome<void> OwnerDesk::catch_up() {
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(log_file_, missing);
  if (log_ && !missing && size == size_) return {};
  log_.reset();
  pieces_.clear();
  DAYMARK_TRY(pieces_.emplace_back(), release_log_in(log_file_, key_.header));
  Outcome<sealing::ReleaseLog> log = sealing::read_log(pieces_.back());
  if (!log) {
    log.error().subject = log_file_ + ": " + log.error().subject;
    return std::unexpected(log.error());
  }
  log_ = *std::move(log);
  size_ = pieces_.back().size();
  return {};
}

Outcome<sealing::ReleaseAnswer> OwnerDesk::answer(const Question& question) {
  // Two at once would give two releases one number.
  const net::Descriptor lock(::open(key_file_.c_str(), O_RDONLY | O_CLOEXEC));
  if (::flock(lock.get(), LOCK_EX) != 0) {
    return refuse(errc::file_not_opened, key_file_, net::os_error_text());
  }
  DAYMARK_CHECK(catch_up());
  sealing::ReleaseLog* const log = &log_.value();
  const std::string& text = question.policy.empty() ? log->sealed.header.policy : question.policy;
  DAYMARK_TRY(const sealing::ReleasePolicy policy, sealing::parse_policy(text));
  DAYMARK_TRY(const auto zone, ranged_zone(policy));
  const sealing::JudgeQuestion judged{policy, log->sealed.id, question.now, zone,
                                      question.challenge};
  crypto::SystemRandom random;
  DAYMARK_TRY(sealing::ReleaseAnswer out,
              sealing::answer_request(question.request, {key_.sign, key_.data, *log, text, judged},
                                      random));
  if (size_ + out.entry.size() > sealing::log_size_max) {
    return refuse(errc::file_too_large, log_file_);
  }
  if (log->entries.empty()) DAYMARK_CHECK(write_file(log_file_, pieces_.front(), FileMode::secret));
  if (const Outcome<void> written = usage::append_to_file(log_file_, out.entry); !written) {
    std::error_code ignored;
    std::filesystem::resize_file(log_file_, size_, ignored);
    return std::unexpected(written.error());
  }
  size_ += out.entry.size();
  DAYMARK_CHECK(sealing::extend_log(*log, pieces_.emplace_back(out.entry)));
  return out;
}

}  // namespace daymark::cli
