// S2 logs through these macros. They discard the text, because formatted streams would add the
// locales to the module. A failed check still traps.
#pragma once

#include <cstdlib>
#include <iostream>

#include <glog/log_severity.h>

namespace std {

struct DiscardedText {
  const DiscardedText& operator<<(const auto&) const { return *this; }

  const DiscardedText& operator<<(ostream& (*)(ostream&)) const { return *this; }
};

inline constexpr DiscardedText discarded_text;

}  // namespace std

// S2's traces are written to std::cout.
#define cout discarded_text

#define DISCARD_AFTER(is_fatal) ((is_fatal) ? std::abort() : void(), std::discarded_text)
#define LOG(severity) DISCARD_AFTER(#severity[0] == 'F')
#define LOG_IF(severity, condition) DISCARD_AFTER(#severity[0] == 'F' && (condition))
#define CHECK(condition) DISCARD_AFTER(!(condition))
#define CHECK_EQ(a, b) CHECK((a) == (b))
#define CHECK_NE(a, b) CHECK((a) != (b))
#define CHECK_LT(a, b) CHECK((a) < (b))
#define CHECK_LE(a, b) CHECK((a) <= (b))
#define CHECK_GT(a, b) CHECK((a) > (b))
#define CHECK_GE(a, b) CHECK((a) >= (b))

#define DLOG(...) \
  while (false)   \
  std::discarded_text
#define DLOG_IF DLOG
#define DCHECK DLOG
#define DCHECK_EQ DLOG
#define DCHECK_NE DLOG
#define DCHECK_LT DLOG
#define DCHECK_LE DLOG
#define DCHECK_GT DLOG
#define DCHECK_GE DLOG
#define VLOG DLOG
#define VLOG_IS_ON(level) false
