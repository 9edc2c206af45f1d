// Summarises what a bundle shows about its GPU.
#pragma once

#include "daymark/bundle/verify.h"
#include "daymark/evidence/basis.h"

namespace daymark::bundle {

/// The evidence that the GPU obeyed the bundle's orders and no others. It rests on the GPU's
/// attestation, and has that attestation's time. It is "not shown" for a refused bundle.
[[nodiscard]] evidence::Basis history_of(const BundleVerdict& verdict);

/// The evidence that the bundle's orders and licence are in the public log. It is undated.
[[nodiscard]] evidence::Basis publication_of(const BundleVerdict& verdict);

}  // namespace daymark::bundle
