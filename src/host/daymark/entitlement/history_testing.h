// Builds histories for tests.
#pragma once

#include <algorithm>
#include <deque>

#include "daymark/entitlement/history.h"

namespace daymark::entitlement::testing {

/// Day 0 is 1 March 2027.
inline UnixMillis day(double number) {
  return {1'803'859'200'000 + static_cast<std::int64_t>(number * 86'400'000)};
}

/// A GPU under the default bounds, which receives every order when it is logged.
class Story {
 public:
  explicit Story(int edition) {
    rules.edition = edition;
    rules.bounds.notice = rules.bounds.grace = days(3);
    rules.bounds.suspension_longest = days(14);
    rules.bounds.suspension_budget = days(30);
    rules.bounds.appeal = days(7);
    rules.silence = {order::OnSilence::lapse, days(30), day(730)};
  }

  template <class What>
  What& add(double on, What what) {
    events_.push_back({std::move(what), day(on), day(on), day(on), {}});
    return std::get<What>(events_.back().what);
  }

  /// A licence for seven days.
  Licence& license(double on, std::uint64_t cluster) {
    Licence& out = add(on, Licence{day(on), day(on + 7), {1'000'000}, {}});
    out.terms[Term::cluster] = cluster;
    return out;
  }

  /// One licence a day.
  void renew(int first_day, int last_day, std::uint64_t cluster) {
    for (int on = first_day; on <= last_day; ++on)
      license(on, cluster);
  }

  [[nodiscard]] History history() const {
    History out{rules, {1000}, {events_.begin(), events_.end()}};
    std::ranges::stable_sort(out.events, {}, &Event::received);
    return out;
  }

  Rules rules;

 private:
  std::deque<Event> events_;
};

}  // namespace daymark::entitlement::testing
