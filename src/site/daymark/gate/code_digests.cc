#include "daymark/gate/code_digests.h"

#include <array>
#include <charconv>
#include <optional>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/file_digest.h"

namespace daymark::gate {

namespace {

constexpr std::string_view first_line = "daymark-code-digests v1\n";
constexpr std::size_t cache_max = 64UL << 20;
constexpr std::size_t digest_digits = 2 * sizeof(Digest);

std::optional<FileMark> mark_of(int file) {
  constexpr std::int64_t second = 1'000'000'000;
  struct stat status{};
  if (::fstat(file, &status) != 0) return std::nullopt;
  return FileMark{status.st_dev, status.st_ino, static_cast<std::uint64_t>(status.st_size),
                  status.st_mtim.tv_sec * second + status.st_mtim.tv_nsec,
                  status.st_ctim.tv_sec * second + status.st_ctim.tv_nsec};
}

/// Parses exactly five numbers, each preceded by a space.
std::optional<FileMark> parse_mark(std::string_view text) {
  std::array<std::int64_t, 5> numbers{};
  for (std::int64_t& number : numbers) {
    if (!text.starts_with(' ')) return std::nullopt;
    const auto [end, problem] = std::from_chars(text.data() + 1, text.data() + text.size(), number);
    if (problem != std::errc()) return std::nullopt;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  }
  if (!text.empty()) return std::nullopt;
  return FileMark{static_cast<std::uint64_t>(numbers[0]), static_cast<std::uint64_t>(numbers[1]),
                  static_cast<std::uint64_t>(numbers[2]), numbers[3], numbers[4]};
}

}  // namespace

CodeDigests::CodeDigests(std::string cache) : cache_(std::move(cache)) {
  if (cache_.empty()) return;
  // Anyone who could write to the cache could forge digests.
  const auto content = read_secret(cache_, cache_max);
  if (content) read(text_of(*content));
}

void CodeDigests::read(std::string_view text) {
  if (!text.starts_with(first_line)) return;
  text.remove_prefix(first_line.size());
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.size() < digest_digits) continue;
    const auto digest = from_hex_fixed<sizeof(Digest)>(line.substr(0, digest_digits));
    const auto mark = parse_mark(line.substr(digest_digits));
    if (digest && mark) digests_[*mark] = *digest;
  }
}

Outcome<Digest> CodeDigests::digest_of(int file, const std::string& path,
                                       const std::atomic<bool>& stop) {
  const auto before = mark_of(file);
  if (!before) return refuse(errc::file_not_read, path);
  const auto known = digests_.find(*before);
  if (known != digests_.end()) return known->second;
  DAYMARK_TRY(const Digest digest, crypto::sha256_of_file(file, path, &stop));
  // A file that changed while it was being read is not cached.
  if (mark_of(file) == before) {
    digests_[*before] = digest;
    is_changed_ = true;
  }
  return digest;
}

Outcome<void> CodeDigests::save() {
  if (cache_.empty() || !is_changed_) return {};
  std::string text(first_line);
  for (const auto& [mark, digest] : digests_) {
    text += fmt::format("{} {} {} {} {} {}\n", to_hex(digest), mark.device, mark.inode, mark.size,
                        mark.modified_ns, mark.changed_ns);
  }
  is_changed_ = false;
  return write_text(cache_, text, FileMode::secret);
}

}  // namespace daymark::gate
