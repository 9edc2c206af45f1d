// Finds a GPU at the authority by its serial number, its "host/name" or a prefix of its chip ID.
// Names are self-reported by hosts, and the authority's answers are not verified. All text in the
// results is safe to print.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/chip_details.h"

namespace daymark::client {

struct ChipMatches {
  std::vector<authority::ChipEntry> chips;
  bool incomplete = false;
};

/// Parses an answer of GET /names. Errors: errc::json_malformed.
[[nodiscard]] Outcome<ChipMatches> parse_chip_matches(std::string_view json);

/// Which GPU is meant if several match. A released GPU is chosen only if no other matches.
enum class Wanted : std::uint8_t {
  enrolled,  ///< Waiting GPUs do not match.
  waiting    ///< A waiting GPU is preferred to an enrolled one.
};

/// Errors: errc::usage_wrong if no GPU matches, or if several do, which are then listed.
[[nodiscard]] Outcome<authority::ChipEntry> choose_chip(const ChipMatches& matches,
                                                        const std::string& text, Wanted wanted);

/// Errors: errc::usage_wrong if the authority is too old to look up names; those of the client.
[[nodiscard]] Outcome<ChipMatches> search_chips(const authority::AuthorityClient& server,
                                                const std::string& text);

/// Errors: those of search_chips and choose_chip.
[[nodiscard]] Outcome<authority::ChipEntry> find_chip(const authority::AuthorityClient& server,
                                                      const std::string& text,
                                                      Wanted wanted = Wanted::enrolled);

/// In the order of enrolment, with waiting GPUs last. Errors: errc::usage_wrong if no GPU has this
/// host, or too many have.
[[nodiscard]] Outcome<std::vector<authority::ChipEntry>> chips_of_host(
    const authority::AuthorityClient& server, const std::string& host);

/// "host/gpu0", or empty if the authority does not know the name or can't be reached.
[[nodiscard]] std::string chip_label(const authority::AuthorityClient& server, const ChipId& chip);

/// Such as "host/gpu0 (serial number 1324, chip ID 5c1f…)".
[[nodiscard]] std::string describe_chip(const authority::ChipEntry& entry);

/// True if the GPU's latest leaf is a denial that cites a finding. Errors: those of the client.
[[nodiscard]] Outcome<bool> has_denial_leaf(const authority::AuthorityClient& server,
                                            const ChipId& chip);

/// What a release or a new chip ID would free this GPU from, such as "is suspended until TIME". It
/// is empty if there is nothing. Errors: those of the client.
[[nodiscard]] Outcome<std::string> restrictions_of(const authority::AuthorityClient& server,
                                                   const authority::ChipEntry& entry);

/// For the signers of a release: a line for each GPU that is restricted or could not be checked.
[[nodiscard]] std::string release_warnings(const authority::AuthorityClient& server,
                                           std::span<const ChipId> chips);

/// For the signers of an enrolment: a line for each other chip ID with the same serial number that
/// is still enrolled or was released under a restriction.
[[nodiscard]] std::string serial_warnings(const authority::AuthorityClient& server,
                                          const authority::Admission& admission);

/// The warnings of each request. For many requests, only serial numbers that are enrolled already
/// are looked up.
[[nodiscard]] std::vector<std::string> serial_warnings_of_all(
    const authority::AuthorityClient& server, std::span<const authority::Admission> admissions);

}  // namespace daymark::client
