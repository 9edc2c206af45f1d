// What the statements of a bundle come to, for its one chip.
#pragma once

#include "daymark/bundle/verify.h"
#include "daymark/evidence/basis.h"

namespace daymark::bundle {

/// That the chip obeyed the bundle's orders and no others. It rests on the chip's attestation, and
/// has the time of it. Not shown for a bundle that was refused.
[[nodiscard]] evidence::Basis history_of(const BundleVerdict& verdict);

/// That the bundle's orders and licence are in the public log; undated.
[[nodiscard]] evidence::Basis publication_of(const BundleVerdict& verdict);

}  // namespace daymark::bundle
