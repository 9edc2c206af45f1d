// Finds chips and systems by the names that people type.
#pragma once

#include <string>
#include <string_view>

#include "daymark/catalog/catalog.h"

namespace daymark::catalog {

/// Exactly one of the two is set. The catalogue must outlive it.
struct NamedEntry {
  const Chip* chip = nullptr;
  const System* system = nullptr;
};

/// Takes an id, a name that Catalog::named_chip() takes, or words that occur in the name of only
/// one system, such as "CloudMatrix 384". Errors: errc::catalog_unknown.
[[nodiscard]] Outcome<NamedEntry> named_entry(const Catalog& catalog, std::string_view name);

/// Like named_entry(), but a chip stands for the first system that is built from it. Errors:
/// errc::catalog_unknown with the ids of all systems.
[[nodiscard]] Outcome<const System*> named_system(const Catalog& catalog, std::string_view name);

/// The vendor and the name, such as "NVIDIA H20 SXM 96GB".
[[nodiscard]] std::string full_name(const Chip& chip);

}  // namespace daymark::catalog
