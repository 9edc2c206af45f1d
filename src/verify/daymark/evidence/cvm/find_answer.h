// Finds the evidence in a cloud's answer by its content, and groups it by virtual machine. A part
// belongs to the nearest quote in the smallest container that has any. Nothing is verified here.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "daymark/evidence/cvm/quotes.h"
#include "daymark/evidence/cvm/rtmr_log.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/tpm/tpm_quote.h"

namespace daymark::evidence::cvm {

inline constexpr std::size_t answer_quotes_max = 256;

/// A value that the answer states, and to which a quote's report data may commit.
struct StatedValue {
  std::string path;
  std::string text;
  std::vector<Byte> bytes;
};

/// The values are listed by the names of their members.
using StatedValues = std::map<std::string, StatedValue, std::less<>>;

struct DeviceReport {
  std::string name;  ///< The file, with "#N" if it has several reports.
  std::string path;
  EvidenceItem item;
};

/// A JSON object whose hash may be in the report data.
struct HashedSection {
  std::string path;
  std::array<Digest, 2> hashes{};  ///< Of its exact text, and of that without white space.
};

/// One quote with all that belongs to it, or the devices that belong to no quote.
struct EvidenceGroup {
  /// The file, and then the JSON path after a colon. It is empty if there is no quote.
  std::string quote_path;
  std::optional<Platform> platform;  ///< It is empty if the quote cannot be read.
  std::vector<Byte> quote;
  std::vector<VendorCertificate> certificates;  ///< AMD's.
  std::vector<Result<Rtmrs>> logs;
  std::vector<Byte> azure_report;
  std::optional<Result<TpmQuoteEvidence>> tpm;
  std::vector<DeviceReport> devices;
  std::vector<std::vector<Byte>> nonces;  ///< Those that the answer states, nearest first.
  std::map<std::vector<Byte>, std::string> nonce_paths;
  StatedValues values;
  std::map<std::string, HashedSection, std::less<>> sections;
};

struct FoundAnswer {
  std::vector<EvidenceGroup> groups;  ///< It is empty if nothing in the file can be read.
  std::vector<std::string> unread;    ///< The paths of the largest parts that are in no group.
  /// What each object states that is equally near to several quotes.
  std::vector<StatedValues> shared_values;

  [[nodiscard]] bool has_quote() const;
};

/// Reads JSON, or one quote or report that is raw, hexadecimal or base64. What the file repeats in
/// another place is returned once. Errors: those of JsonTree::parse and find_reports.
[[nodiscard]] Result<FoundAnswer> find_answer(const std::string& name, ByteView content);

/// Recognises the usual mistakes in saving an answer. Returns an empty text for any other file.
[[nodiscard]] std::string_view mistake_in(ByteView content);

using Nonce = std::vector<Byte>;

/// What the report data of a quote commits to (binding.cc).
struct Binding {
  std::string_view layout;              ///< It is empty if no known layout explains the data.
  std::optional<Nonce> nonce = {};      ///< The client's nonce, which the data commits to.
  std::optional<Nonce> gpu_nonce = {};  ///< What the devices must then have answered.
  std::set<std::string> values = {};    ///< The names of the stated values that it commits to.
  std::vector<std::string> covered_paths = {};  ///< The sections whose hashes it commits to.
  /// Errors: errc::answer_key, errc::answer_key_unknown, errc::answer_gpus_changed.
  Result<void> consistency = ok();
  /// Whether it answers the expected nonce, if there is one.
  /// Errors: errc::answer_nonce, errc::answer_nonce_unknown.
  Result<void> freshness = ok();
};

/// `data` is padded with zeros if it is shorter. `answered` is the nonce in the devices' reports.
[[nodiscard]] Binding find_binding(ByteView data, const EvidenceGroup& group,
                                   const std::optional<Nonce>& expected,
                                   const std::optional<Nonce>& answered);

}  // namespace daymark::evidence::cvm
