// The list of firmware measurements that one party exports for another (docs/spec/reports.md). It
// is not signed, so it is only the claim of whoever supplies it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::measurements {

inline constexpr std::size_t list_size_max = 8UL << 20;

/// GPUs with equal configurations should have equal measurements. Unknown values are empty.
struct Configuration {
  std::string signer;  ///< The chip's name in its certificate.
  /// The model that most GPUs of the group claim, or empty if the versions are signed. It separates
  /// no groups, because a VBIOS is made for one model, and a GPU must not escape a comparison by
  /// its name.
  std::string model;
  std::string driver;
  std::string vbios;
  std::string mode;
  std::string decoder;  ///< The status of the video decoder: "on", "off", or else hexadecimal.
  bool are_versions_signed = true;

  friend auto operator<=>(const Configuration&, const Configuration&) = default;
};

/// Hashes by the index of their SPDM measurement block.
using Hashes = std::map<unsigned, std::vector<Byte>>;

struct ListEntry {
  Configuration configuration;
  std::size_t gpus = 0;
  Hashes hashes;

  friend bool operator==(const ListEntry&, const ListEntry&) = default;
};

using MeasurementList = std::vector<ListEntry>;

/// True if the format's name appears near the start of the file.
[[nodiscard]] bool is_list_file(std::string_view text);

[[nodiscard]] std::string print_list(const MeasurementList& list, bool is_simulation);

/// The result is never empty. Errors: errc::measurements_list, and errc::measurements_simulation
/// if the list was written with another value of `is_simulation`.
[[nodiscard]] Outcome<MeasurementList> parse_list(ByteView content, const std::string& file,
                                                  bool is_simulation);

[[nodiscard]] nlohmann::ordered_json to_json(const Configuration& configuration);

}  // namespace daymark::measurements
