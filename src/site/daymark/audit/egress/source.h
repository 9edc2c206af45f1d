// The interface through which the recorder samples outbound traffic.
#pragma once

#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

/// The traffic since the previous sample.
struct Sample {
  std::vector<Flow> flows;  ///< Their timestamps are not set.
  Sum loopback;
  Sum unheld;
  /// True if someone has detached the counters, so that later traffic is missing.
  bool is_removed = false;
};

/// Not thread-safe.
class Source {
 public:
  virtual ~Source() = default;
  Source(const Source&) = delete;
  Source& operator=(const Source&) = delete;
  Source(Source&&) = delete;
  Source& operator=(Source&&) = delete;

  [[nodiscard]] virtual CountingMethod way() const = 0;

  /// Returns the source's blind spots in ascending order: errc::egress_unseen_root and the codes
  /// after it.
  [[nodiscard]] virtual std::vector<Errc> unseen() const = 0;

  /// Takes a sample. Errors: errc::bpf_refused, errc::egress_tables.
  [[nodiscard]] virtual Outcome<Sample> look() = 0;

 protected:
  Source() = default;
};

}  // namespace daymark::egress
