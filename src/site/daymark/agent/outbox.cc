#include "daymark/agent/outbox.h"

#include <charconv>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"

namespace daymark::agent {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view suffix = ".receipt";
/// This is far larger than any receipt, so an agent cannot have written a larger file.
constexpr std::size_t receipt_size_max = 8192;

std::string name_of(std::uint64_t number) {
  return fmt::format("{:012}{}", number, suffix);
}

/// The inverse of name_of. Returns nothing for any other name.
std::optional<std::uint64_t> number_of(const std::string& name) {
  std::uint64_t number = 0;
  std::from_chars(name.data(), name.data() + name.size(), number);
  return number != 0 && name == name_of(number) ? std::optional(number) : std::nullopt;
}

Outcome<std::vector<std::uint64_t>> numbers_in(const std::string& folder) {
  std::vector<std::uint64_t> out;
  std::error_code failed;
  for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed)) {
    if (const auto number = number_of(at->path().filename())) out.push_back(*number);
  }
  if (failed) return refuse(errc::file_not_opened, folder);
  return out;
}

}  // namespace

Outcome<Outbox> Outbox::open(std::string folder) {
  DAYMARK_CHECK(make_folder(folder));
  Outbox out;
  out.folder_ = std::move(folder);
  DAYMARK_TRY(const std::vector<std::uint64_t> numbers, numbers_in(out.folder_));
  for (const std::uint64_t number : numbers) {
    Outcome<std::vector<Byte>> receipt = read_file(out.path_of(number), receipt_size_max);
    // Another agent may have sent it meanwhile.
    if (!receipt && !path_exists(out.path_of(number))) continue;
    DAYMARK_TRY(out.waiting_[number], std::move(receipt));
  }
  if (!out.waiting_.empty()) out.next_ = out.waiting_.rbegin()->first + 1;
  return out;
}

Outcome<void> Outbox::add(std::vector<Byte> receipt) {
  const auto at = waiting_.emplace(next_++, std::move(receipt)).first;
  if (folder_.empty()) return {};
  Outcome<void> written = write_new_file(path_of(at->first), at->second);
  // Another agent has used this number, and its receipt must not be overwritten.
  const bool taken = !written && written.error().error.code == errc::file_exists;
  if (!taken) return written;
  std::vector<Byte> again = std::move(at->second);
  waiting_.erase(at);
  return add(std::move(again));
}

Outcome<void> Outbox::send(const Post& post) {
  std::optional<Failure> missing;
  std::erase_if(waiting_, [&](const auto& entry) {
    Outcome<void> done = post(entry.second);
    const bool taken = done.has_value();
    if (taken) done = forget(entry.first);
    if (!done) missing = std::move(done).error();
    return taken;
  });
  return missing ? std::unexpected(*missing) : Outcome<void>{};
}

std::string Outbox::path_of(std::uint64_t number) const {
  return (fs::path(folder_) / name_of(number)).string();
}

Outcome<void> Outbox::forget(std::uint64_t number) const {
  if (folder_.empty()) return {};
  std::error_code failed;
  fs::remove(path_of(number), failed);
  if (failed) return refuse(errc::file_not_written, path_of(number));
  return {};
}

}  // namespace daymark::agent
