// A register's record has one way to be written, and the judge's sum is that of its last entries,
// whatever they say.
#include <cstdlib>
#include <map>

#include "daymark/cluster/log_verifier.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/tree.h"

namespace {

using namespace daymark;

const tlog::NoteSigner fuzz_signer{"pods.example", {{7}}};

/// Signs what was read, so that the judge looks at its entries.
void sign(cluster::Record& record) {
  tlog::Tree tree;
  for (const std::vector<Byte>& entry : record.entries)
    tree.append(entry);
  const std::string body = tlog::checkpoint_body(fuzz_signer.name, tree.head());
  record.vkey = tlog::format_vkey(fuzz_signer, tlog::type_ed25519);
  record.head = tlog::make_note(body, tlog::sign_body(fuzz_signer, body));
}

std::uint64_t last_sum(const cluster::Record& record) {
  std::map<JobId, std::uint64_t> chips;
  for (const std::vector<Byte>& bytes : record.entries) {
    const auto entry = cluster::parse_entry(bytes);
    if (!entry) std::abort();
    chips[entry->job] = entry->chips;
  }
  std::uint64_t out = 0;
  for (const auto& [job, count] : chips)
    out += count;
  return out;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const ByteView input(data, size);
  auto record = cluster::parse_record(input);
  if (!record) return 0;
  if (!equal(cluster::write_record(*record), input)) std::abort();
  sign(*record);
  const auto judged = cluster::judge(*record);
  if (judged && judged->open_chips != last_sum(*record)) std::abort();
  return 0;
}
