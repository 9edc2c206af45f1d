// ControlledClock is separate from time.cc, which is also compiled for targets without files.
#include <array>
#include <atomic>
#include <charconv>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/base/clock_offset.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark {

ControlledClock::ControlledClock(std::string offset_file) : file_(std::move(offset_file)) {}

UnixMillis ControlledClock::now() {
  return system_.now() + offset();
}

TickMillis ControlledClock::tick() {
  return system_.tick() + offset();
}

Millis ControlledClock::offset() {
  const int file = ::open(file_.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return {};
  std::array<char, clock_file_bytes_max> text{};
  const ssize_t size = ::read(file, text.data(), text.size());
  ::close(file);
  const std::atomic_ref last(last_offset_ms_);
  if (size <= 0) return {last.load()};
  const Millis out =
      parse_clock_offset({text.data(), static_cast<std::size_t>(size)}).value_or(Millis{});
  last.store(out.value);
  return out;
}

std::optional<Millis> parse_clock_offset(std::string_view text) {
  text = trim(text, " \t\n\v\f\r");
  if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
  Millis out;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), out.value);
  return error == std::errc{} && end == text.end() ? std::optional(out) : std::nullopt;
}

}  // namespace daymark
