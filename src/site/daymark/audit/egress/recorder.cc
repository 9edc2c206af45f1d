#include "daymark/audit/egress/recorder.h"

#include <algorithm>

#include "daymark/egress/errors.h"

namespace daymark::egress {

Recorder::Recorder(outflow::Record before) : record_(std::move(before)) {
  for (const outflow::Flow& flow : record_.flows)
    table_.add(flow);
  record_.flows.clear();
}

void Recorder::open_period(UnixMillis now) {
  std::vector<outflow::Period>& periods = record_.periods;
  // A clock that was set back must not make two periods overlap.
  if (!periods.empty()) now = std::max(now, periods.back().until);
  // Its time is then a gap, which hides nothing.
  if (periods.size() == outflow::periods_max) periods.pop_back();
  periods.push_back({now, now, way_, errc::egress_untold});
}

void Recorder::begin(const Source& source, UnixMillis now) {
  way_ = source.way();
  open_period(now);
  for (const Errc code : source.unseen())
    record_.unseen.push_back(code);
  std::ranges::sort(record_.unseen);
  const auto again = std::ranges::unique(record_.unseen);
  record_.unseen.erase(again.begin(), again.end());
}

void Recorder::take(const Look& look, const std::vector<outflow::Interface>& interfaces,
                    UnixMillis now) {
  const UnixMillis before = record_.periods.back().until;
  if (way_ == outflow::Way::tables && now - before > silence_max) {
    end(errc::egress_asleep);
    open_period(now);
  }
  outflow::Period& period = record_.periods.back();
  // When in between the counting was taken away nobody knows.
  if (!look.is_removed) period.until = std::max(now, period.until);
  for (outflow::Flow flow : look.flows) {
    flow.first = flow.last = period.until;
    table_.add(flow);
  }
  record_.loopback += look.loopback;
  record_.unheld += look.unheld;
  record_.small += table_.take_small();
  for (const outflow::Interface& one : interfaces) {
    const auto known = std::ranges::find(record_.interfaces, one.name, &outflow::Interface::name);
    if (known != record_.interfaces.end()) {
      known->bytes += one.bytes;
    } else if (record_.interfaces.size() < outflow::interfaces_max) {
      record_.interfaces.push_back(one);
    }
  }
}

void Recorder::end(Errc reason) {
  record_.periods.back().ending = reason;
}

outflow::Record Recorder::record() const {
  outflow::Record out = record_;
  out.flows = table_.flows();
  std::ranges::stable_sort(out.interfaces, std::ranges::greater(), &outflow::Interface::bytes);
  return out;
}

UnixMillis Recorder::planned_end() const {
  return record_.periods.front().from + record_.asked;
}

}  // namespace daymark::egress
