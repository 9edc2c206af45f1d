#include "daymark/inventory/stocktake/compare_files.h"

#include "daymark/base/progress.h"
#include "daymark/inventory/stocktake/compare_input.h"

namespace daymark::stocktake {

Outcome<StocktakeResult> compare_files(const CompareFilesOptions& options, UnixMillis now) {
  DAYMARK_TRY(StocktakeInput input, open_stocktake(options.files, options.lists));
  const std::string& record = options.record;
  const auto each_answer = std::move(input.each_answer);
  // Each answer is read once, so the record contains exactly what was compared.
  input.each_answer = [&](const StocktakeInput::Visitor& compare) -> Outcome<void> {
    PosixCalls calls;
    RecordWriter writer(calls, record);
    if (!record.empty()) {
      DAYMARK_CHECK(keep_other_record(record, input.head, options.on_copy));
      DAYMARK_CHECK(writer.open(input.head, input.answers));
    }
    Progress progress("stocktake", input.answers);
    std::uint64_t done = 0;
    const auto visit = [&](const std::string& name, ByteView content) -> Outcome<void> {
      if (!record.empty()) DAYMARK_CHECK(writer.add(name, content));
      progress.advance_to(++done);
      return compare(name, content);
    };
    DAYMARK_CHECK(each_answer(visit));
    return record.empty() ? Outcome<void>() : writer.finish();
  };
  return compare_input(input, options, read_from_disk, now);
}

}  // namespace daymark::stocktake
