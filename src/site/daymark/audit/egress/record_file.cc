#include "daymark/audit/egress/record_file.h"

#include <array>
#include <filesystem>

#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {

Record new_record(const std::string& cgroup, Millis duration) {
  Record out;
  std::array<char, 256> host{};
  if (::gethostname(host.data(), host.size() - 1) == 0) out.host = sanitise(host.data());
  out.group = sanitise(utf8_prefix(cgroup, unit_size_max));
  out.asked = duration;
  return out;
}

Outcome<SignedRecord> read_record_file(const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, record_size_max));
  return about(verify_record(content), path);
}

Outcome<Record> resume_record(const std::string& path, Record fresh, const crypto::PublicKey& key,
                              UnixMillis now) {
  if (!path_exists(path)) return fresh;
  DAYMARK_TRY(SignedRecord saved, read_record_file(path));
  if (saved.key != key) return refuse(errc::egress_other_key, path);
  if (saved.record.group != fresh.group) return refuse(errc::egress_other_scope, path);
  const UnixMillis end = saved.record.periods.front().from + saved.record.asked;
  if (end <= now) return refuse(errc::egress_finished, path);
  return std::move(saved.record);
}

Outcome<std::string> record_directory(const std::string& path) {
  std::string out = std::filesystem::absolute(path).parent_path().string();
  std::error_code ignored;
  if (std::filesystem::is_directory(out, ignored)) return out;
  return refuse(errc::file_not_written, path, "there is no directory " + out);
}

Outcome<RecordKey> ensure_record_key(const std::string& directory, Random& random) {
  RecordKey out{directory + "/egress.key"};
  out.is_new = !path_exists(out.file);
  if (out.is_new) {
    DAYMARK_CHECK(crypto::write_keys(crypto::generate_keys("egress", random), directory));
  }
  return out;
}

}  // namespace daymark::egress
