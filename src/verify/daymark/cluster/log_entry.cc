#include "daymark/cluster/log_entry.h"

#include "daymark/cbor/encode.h"
#include "daymark/cbor/layout.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

constexpr std::uint64_t entry_version = 1;

constexpr auto entry_layout = cbor::layout<Entry>(
    cbor::items(8, field::pod_entry), DAYMARK_MEMBER(Entry, job, field::pod_job),
    DAYMARK_MEMBER(Entry, name, field::pod_job), DAYMARK_MEMBER(Entry, chips, field::pod_entry),
    DAYMARK_MEMBER(Entry, sum, field::pod_entry),
    DAYMARK_MEMBER(Entry, bound.chips, field::pod_entry),
    DAYMARK_MEMBER(Entry, bound.observed, field::pod_entry),
    DAYMARK_MEMBER(Entry, time, field::pod_entry), DAYMARK_MEMBER(Entry, reason, field::pod_entry));

}  // namespace

std::vector<Byte> write_entry(const Entry& entry) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(2);
    out.put_unsigned(entry_version);
    cbor::put_layout(out, entry_layout, entry);
  });
}

Result<Entry> parse_entry(ByteView entry) {
  cbor::Reader in(entry);
  DAYMARK_CHECK(in.enter_array_of(2, field::pod_entry));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned(field::pod_entry));
  if (version != entry_version) return fail(errc::pod_form, field::pod_entry);
  Entry out;
  DAYMARK_CHECK(cbor::read_layout(in, entry_layout, out));
  DAYMARK_CHECK(in.expect_end());
  if (out.chips > chips_max) return fail(errc::pod_form, field::pod_entry);
  return out;
}

Digest hide_name(const Digest& salt, std::string_view name) {
  const std::array<ByteView, 2> parts{salt, bytes_of(name)};
  return crypto::tagged_hash("daymark pod name v1", parts);
}

bool is_job_name(std::string_view name) {
  if (name.empty() || name.size() > job_name_max) return false;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const auto code = static_cast<Byte>(name[i]);
    // U+0080 to U+009F are control characters too.
    const bool escapes =
        code == 0xC2 && i + 1 < name.size() && static_cast<Byte>(name[i + 1]) < 0xA0;
    if (code < 0x20 || code == 0x7F || escapes) return false;
  }
  return true;
}

}  // namespace daymark::cluster
