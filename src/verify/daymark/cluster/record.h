// The log of pods in one file, for whoever judges it (judge.h).
//
//   record  = ["daymark-pods-record-v1", log: vkey, head: checkpoint, [* entry: bstr], [* opening]]
//   opening = [job, salt, name, [* [chip's key, permit]]]
//
// The name of a job is empty where it is not to be shown. docs/spec/cluster-quota.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/cluster/signature.h"

namespace daymark::cluster {

inline constexpr std::size_t record_size_max = 1UL << 30;

/// What is known of a pod besides its entries.
struct AllocationDetails {
  JobId job;
  Digest salt{};     ///< zeros where the name is not shown
  std::string name;  ///< empty where it is not shown
  std::vector<ChipSignature> signatures;
};

void put_opening(cbor::Writer& out, const AllocationDetails& opening);
/// Errors: errc::pod_form, errc::cbor_*.
[[nodiscard]] Result<AllocationDetails> read_opening(cbor::Reader& in);

struct Record {
  std::string vkey;                        ///< of the register's log
  std::string head;                        ///< a signed checkpoint of all entries
  std::vector<std::vector<Byte>> entries;  ///< all that the log ever had
  std::vector<AllocationDetails> openings;
};

[[nodiscard]] std::vector<Byte> write_record(const Record& record);
/// Form alone. Errors: errc::pod_form, errc::cbor_*.
[[nodiscard]] Result<Record> parse_record(ByteView file);

/// Whether a file begins as a record.
[[nodiscard]] bool is_record_file(ByteView file);

}  // namespace daymark::cluster
