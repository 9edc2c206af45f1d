#include "daymark/usage/refused_attempt.h"

#include <algorithm>
#include <sstream>

#include <fmt/format.h>

#include "daymark/base/time.h"

namespace daymark::usage {

namespace {

constexpr std::string_view refusal_mark = "refused:";
constexpr std::size_t path_max = 512;

/// Makes the text a single word, because its field in the label ends at a space.
std::string one_word(std::string text) {
  std::ranges::replace_if(text, [](char c) { return (c >= 0 && c <= ' ') || c == '\x7f'; }, '_');
  return text.empty() ? std::string("?") : text;
}

}  // namespace

JobLabel refusal_label(const RefusedAttempt& attempt, const ByteArray<16>& salt) {
  JobLabel out;
  out.salt = salt;
  out.name = fmt::format("{}{} {} times at {} by {} {} in {}", refusal_mark, attempt.device,
                         attempt.times, to_rfc3339(attempt.when), attempt.process,
                         one_word(attempt.program), attempt.group.substr(0, path_max));
  out.user = attempt.user;
  return out;
}

std::optional<RefusedAttempt> refusal_of(const JobLabel& label) {
  if (!label.name.starts_with(refusal_mark)) return std::nullopt;
  RefusedAttempt out;
  std::istringstream words(label.name.substr(refusal_mark.size()));
  std::string when;
  std::string skipped;
  words >> out.device >> out.times >> skipped >> skipped >> when >> skipped >> out.process >>
      out.program >> skipped;
  const Result<UnixMillis> time = from_rfc3339(when);
  if (!words || !time) return std::nullopt;
  out.when = *time;
  std::getline(words >> std::ws, out.group);
  out.user = label.user;
  return out;
}

bool is_refusal(const ledger::UsageRecord& record) {
  return record.use == ledger::Sums{} && record.end - record.start == refusal_span &&
         record.job != JobId{};
}

}  // namespace daymark::usage
