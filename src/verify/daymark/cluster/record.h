// The cluster quota service's log, exported as one file for verification (log_verifier.h).
//
//   record  = ["daymark-pods-record-v1", log: vkey, head: checkpoint, [* entry: bstr], [* opening]]
//   opening = [job, salt, name, [* [chip's key, permit]]]
//
// A job's name is empty if it is withheld. See docs/spec/cluster-quota.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/cluster/signature.h"

namespace daymark::cluster {

inline constexpr std::size_t record_size_max = 1UL << 30;

/// The data of an allocation that is not in its log entries. The file format calls it an opening.
struct AllocationDetails {
  JobId job;
  Digest salt{};     ///< All zeros if the name is withheld.
  std::string name;  ///< Empty if the name is withheld.
  std::vector<ChipSignature> signatures;
};

void put_opening(cbor::Writer& out, const AllocationDetails& opening);
/// Errors: errc::pod_form, errc::cbor_*.
[[nodiscard]] Result<AllocationDetails> read_opening(cbor::Reader& in);

struct Record {
  std::string vkey;                        ///< The log's verifier key.
  std::string head;                        ///< A signed checkpoint that covers all entries.
  std::vector<std::vector<Byte>> entries;  ///< Every entry since the log was created.
  std::vector<AllocationDetails> openings;
};

[[nodiscard]] std::vector<Byte> write_record(const Record& record);
/// Checks only the syntax. Errors: errc::pod_form, errc::cbor_*.
[[nodiscard]] Result<Record> parse_record(ByteView file);

/// True if the file starts like a record.
[[nodiscard]] bool is_record_file(ByteView file);

}  // namespace daymark::cluster
