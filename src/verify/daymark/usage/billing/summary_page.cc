#include "daymark/usage/billing/summary_page.h"

#include "daymark/usage/billing/period.h"

namespace daymark::billing {

Result<SummaryPage> parse_summary_page(ByteView page) {
  cbor::Reader in(page);
  SummaryPage out;
  while (in.peek() == cbor::Type::array) {
    SummaryPage::Gpu& gpu = out.gpus.emplace_back();
    DAYMARK_TRY(const std::size_t count, in.enter_array(period_days_max + 4));
    DAYMARK_TRY(gpu.member, in.read_bytes(1, page.size()));
    while (gpu.uploads.size() + 1 < count) {
      DAYMARK_TRY(gpu.uploads.emplace_back(), in.read_bytes(1, page.size()));
    }
  }
  if (in.next_is_null()) return out;
  DAYMARK_TRY(out.next, in.read_unsigned());
  return out;
}

}  // namespace daymark::billing
