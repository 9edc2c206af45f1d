// The authority's tables in PostgreSQL, all in the schema "daymark".
#pragma once

#include <span>

#include "daymark/store/postgres.h"

namespace daymark::authority::postgres {

inline constexpr std::string_view schema_name = "daymark";

/// After an additive step, replicas of the previous version can keep running beside the new ones.
[[nodiscard]] std::span<const store::SchemaStep> schema_steps();

}  // namespace daymark::authority::postgres
