// The released signature of check_lawful, whose arena was as large as a Charter was then.
#pragma once

#include "daymark/order/lawful.h"

namespace daymark::order {

/// The arena is too small for today's Charter, so this overload uses its own.
[[nodiscard]] inline Result<Lawful> check_lawful(const OrderCase& what, PolicySpace& policy,
                                                 Arena<2912>& /*rest*/) {
  decltype(ProofScratch::rest) larger;
  return check_lawful(what, policy, larger);
}

}  // namespace daymark::order
