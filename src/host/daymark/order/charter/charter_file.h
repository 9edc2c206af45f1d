// Compiles a charter from its JSON source file, and saves charters without losing earlier ones.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/random.h"

namespace daymark::order {

/// Returns the encoded charter (docs/spec/charter.md). A failure has the file as its subject and
/// the field in its detail. `owner_controlled` applies owner_profile.h to the quorums that the file
/// leaves out. Errors: errc::usage_wrong if the file contradicts that profile; those of
/// parse_charter_source and charter_new.
[[nodiscard]] Outcome<std::vector<Byte>> compile_charter_file(const std::string& file,
                                                              Random& random,
                                                              bool owner_controlled = false);

/// Writes a charter. An existing file is first copied to FILE.1, FILE.2 and so on. Returns the name
/// of that copy, or an empty string. Errors: errc::file_not_written, those of read_file.
[[nodiscard]] Outcome<std::string> save_charter(const std::string& file, ByteView encoded);

}  // namespace daymark::order
