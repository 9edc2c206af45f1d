// Where a recorder learns what left.
#pragma once

#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

/// What is new since the look before.
struct Sample {
  std::vector<Flow> flows;  ///< without times
  Sum loopback;
  Sum unheld;
  /// Somebody took the counting away since: what came after is missing.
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

  /// What it can't see, ascending: errc::egress_unseen_root and those behind it.
  [[nodiscard]] virtual std::vector<Errc> unseen() const = 0;

  /// Errors: errc::bpf_refused, errc::egress_tables.
  [[nodiscard]] virtual Outcome<Sample> look() = 0;

 protected:
  Source() = default;
};

}  // namespace daymark::egress
