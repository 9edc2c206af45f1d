#include "daymark/audit/egress/recorder.h"

#include <algorithm>

#include "daymark/egress/errors.h"

namespace daymark::egress {

Recorder::Recorder(Record before) : record_(std::move(before)) {
  for (const Flow& flow : record_.flows)
    table_.add(flow);
  record_.flows.clear();
}

void Recorder::open_period(UnixMillis now) {
  std::vector<Period>& periods = record_.periods;
  // Periods must not overlap, even if the clock has been set back.
  if (!periods.empty()) now = std::max(now, periods.back().until);
  // The dropped period is then reported as a gap, and its flows are kept.
  if (periods.size() == egress::periods_max) periods.pop_back();
  periods.push_back({now, now, way_, errc::egress_untold});
}

void Recorder::begin(const Source& source, UnixMillis now) {
  way_ = source.way();
  open_period(now);
  for (const Errc code : source.unseen())
    record_.unseen.push_back(code);
  std::ranges::sort(record_.unseen);
  const auto duplicates = std::ranges::unique(record_.unseen);
  record_.unseen.erase(duplicates.begin(), duplicates.end());
}

void Recorder::take(const Sample& look, const std::vector<Interface>& interfaces, UnixMillis now) {
  const UnixMillis before = record_.periods.back().until;
  if (way_ == CountingMethod::tables && now - before > silence_max) {
    end(errc::egress_asleep);
    open_period(now);
  }
  Period& period = record_.periods.back();
  // If the counters were detached, we don't know when, so the period ends at the previous sample.
  if (!look.is_removed) period.until = std::max(now, period.until);
  for (Flow flow : look.flows) {
    flow.first = flow.last = period.until;
    table_.add(flow);
  }
  record_.loopback += look.loopback;
  record_.unheld += look.unheld;
  record_.small += table_.take_small();
  for (const Interface& one : interfaces) {
    const auto known = std::ranges::find(record_.interfaces, one.name, &Interface::name);
    if (known != record_.interfaces.end()) {
      known->bytes += one.bytes;
    } else if (record_.interfaces.size() < egress::interfaces_max) {
      record_.interfaces.push_back(one);
    }
  }
}

void Recorder::end(Errc reason) {
  record_.periods.back().ending = reason;
}

Record Recorder::record() const {
  Record out = record_;
  out.flows = table_.flows();
  std::ranges::stable_sort(out.interfaces, std::ranges::greater(), &Interface::bytes);
  return out;
}

UnixMillis Recorder::planned_end() const {
  return record_.periods.front().from + record_.asked;
}

}  // namespace daymark::egress
