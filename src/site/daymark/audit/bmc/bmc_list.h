// Reads the list of BMCs to query and their credentials (docs/reference/bmc.md).
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::bmc {

inline constexpr std::size_t bmcs_max = 100'000;
/// The size limit of each of the two files, in bytes.
inline constexpr std::size_t list_size_max = 32UL << 20;

struct Credentials {
  std::string user;
  std::string password;
};

struct Bmc {
  std::string origin;  ///< For example "https://192.0.2.7:443". It is unique in a list.
  std::string host;    ///< The server's name. It is unique in a list, and safe in a file name.
  std::string site;    ///< May be empty.
  std::string pin;     ///< See net::TlsTrust. May be empty.
  Credentials credentials;
};

/// `file` is the subject of errors. Errors: errc::bmc_list, errc::csv_malformed, and those of
/// decode_text.
[[nodiscard]] Outcome<std::vector<Bmc>> parse_bmc_list(std::string content,
                                                       const std::string& file);

/// Gives each BMC the row that names its address or host, or else the default row. No error quotes
/// the content. Errors: errc::bmc_credentials, errc::bmc_no_credentials.
[[nodiscard]] Outcome<void> assign_credentials(std::string content, const std::string& file,
                                               std::span<Bmc> bmcs);

}  // namespace daymark::bmc
