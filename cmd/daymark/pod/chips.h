// The governors of this machine, to be asked one after another.
#pragma once

#include <memory>
#include <vector>

#include "daymark/governor/client.h"

namespace daymark::cli {

/// Not thread-safe.
class HostChips {
 public:
  /// Those of the installation in the default folder; none where there is none. Errors: those of
  /// home_context.
  [[nodiscard]] static Outcome<HostChips> open();

  [[nodiscard]] const std::vector<governor::Client*>& list() const { return list_; }

 private:
  std::vector<std::unique_ptr<governor::Client>> clients_;
  std::vector<governor::Client*> list_;
};

}  // namespace daymark::cli
