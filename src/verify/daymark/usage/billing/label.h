// The names of a job in a usage summary. A summary has only a salted hash of each label.
#pragma once

#include <string>
#include <vector>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/usage/job_labels.h"

namespace daymark::billing {

inline constexpr std::size_t label_text_max = 512;
inline constexpr std::size_t labels_max = 8192;

/// A text is empty if it is unknown.
struct Label {
  ByteArray<16> salt{};
  std::string job;
  std::string user = {};
  std::string account = {};
  std::string partition = {};
  std::string program = {};
  std::string pod_namespace = {};
  std::string workload = {};
  bool from_first_step = false;  ///< As in usage::JobLabel.

  friend bool operator==(const Label&, const Label&) = default;
};

/// A job whose label is lost is named by its ID. The result is the same for the same arguments.
[[nodiscard]] Label label_of(const JobId& job, const usage::JobLabels& labels);

/// Labels as they were read, each with the hash of its encoding.
struct HashedLabels {
  std::vector<Label> labels;
  std::vector<Digest> hashes;
};

[[nodiscard]] std::vector<Byte> print_label(const Label& label);
[[nodiscard]] Digest label_hash(const Label& label);

/// A CBOR array of labels. Errors: errc::cbor_*.
[[nodiscard]] std::vector<Byte> print_labels(std::span<const Label> labels);
[[nodiscard]] Result<HashedLabels> parse_labels(ByteView encoded);

}  // namespace daymark::billing
