#include "daymark/gate/approved_code.h"

#include <algorithm>
#include <vector>

#include "daymark/base/file.h"
#include "daymark/crypto/ports.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/library_list.h"
#include "daymark/order/order.h"

namespace daymark::gate {

namespace {

constexpr std::size_t programs_file_max = 65'536;

/// The list roots that the governor requires. A root of all zeros means that no list is required.
std::vector<Digest> roots_asked(const governor::Status* status) {
  if (status == nullptr) return {};
  std::vector<Digest> out{status->current.program_root, status->policy_root,
                          status->queued.program_root};
  std::erase(out, Digest{});
  return out;
}

Outcome<std::set<Digest>> read_libraries(const std::string& file, const Digest& digest) {
  DAYMARK_TRY(const std::string text, read_text(file, library_list_max));
  if (crypto::sha256(bytes_of(text)) != digest) return refuse(errc::gate_libraries_other, file);
  return about(parse_library_list(text), file);
}

}  // namespace

Outcome<ApprovedCode> ApprovedCode::read(std::span<const std::string> files,
                                         const governor::Status* status) {
  const std::vector<Digest> asked = roots_asked(status);
  ApprovedCode out;
  for (const std::string& file : files)
    DAYMARK_CHECK(out.add(file, asked));
  return out;
}

Outcome<void> ApprovedCode::add(const std::string& file, std::span<const Digest> asked) {
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(file, programs_file_max));
  DAYMARK_TRY(const order::ProgramList list, about(order::parse_programs(encoded), file));
  const bool counts =
      asked.empty() || std::ranges::find(asked, order::program_root(list)) != asked.end();
  for (const order::Program& entry : std::span(list.entries).first(list.count)) {
    std::set<Digest> approved{entry.digest};
    if (entry.name == libraries_name) {
      DAYMARK_TRY(approved, read_libraries(library_list_beside(file), entry.digest));
    }
    if (counts) digests_.merge(approved);
  }
  return {};
}

}  // namespace daymark::gate
