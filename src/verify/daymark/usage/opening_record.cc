#include "daymark/usage/opening_record.h"

#include <sstream>

#include <fmt/format.h>

#include "daymark/base/time.h"

namespace daymark::usage {

namespace {

constexpr std::string_view opening_mark = "opened:";

}  // namespace

JobLabel opening_label(const RecordedOpening& opening, const ByteArray<16>& seed) {
  JobLabel out;
  out.name = fmt::format("{}{} {} {}", opening_mark, to_rfc3339(opening.from),
                         to_rfc3339(opening.until), opening.reason);
  out.user = opening.user;
  return bind_label(std::move(out), seed);
}

std::optional<RecordedOpening> opening_of(const JobLabel& label) {
  if (!label.name.starts_with(opening_mark)) return std::nullopt;
  std::istringstream words(label.name.substr(opening_mark.size()));
  std::string from_text;
  std::string until_text;
  words >> from_text >> until_text;
  const Result<UnixMillis> from = from_rfc3339(from_text);
  const Result<UnixMillis> until = from_rfc3339(until_text);
  if (!from || !until) return std::nullopt;
  RecordedOpening out{*from, *until, label.user};
  std::getline(words >> std::ws, out.reason);
  return out;
}

bool is_opening(const ledger::UsageRecord& record) {
  return record.use == ledger::Sums{} && record.end - record.start == opening_span &&
         record.job != JobId{};
}

}  // namespace daymark::usage
