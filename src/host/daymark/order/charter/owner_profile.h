// The owner-controlled profile (docs/spec/charter.md). A charter does not record its profile;
// OutsideControl::owner_controlled tells whether it has the profile's properties.
#pragma once

#include "daymark/order/charter/charter_spec.h"

namespace daymark::order {

/// The value of --profile.
inline constexpr const char* owner_profile_name = "owner-controlled";

/// Sets the quorums of `license`, `suspend` and `resume` from the parties in `spec`, and makes
/// silence end in observe-only mode. The default quorums of the other restrictions already need
/// the owner, and custom ones are left unchanged.
void apply_owner_profile(CharterSpec& spec);

}  // namespace daymark::order
