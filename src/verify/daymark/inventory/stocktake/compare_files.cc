#include "daymark/inventory/stocktake/compare_files.h"

#include <algorithm>

#include "daymark/base/file.h"
#include "daymark/base/progress.h"
#include "daymark/evidence/ascend/verify_quote.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/input_files.h"
#include "daymark/inventory/stocktake/result_print.h"

namespace daymark::stocktake {
namespace {

Outcome<evidence::NvidiaVerifier> load_verifier(const std::string& simulation_root) {
  if (simulation_root.empty()) return about(evidence::NvidiaVerifier::create(), "stocktake judge");
  DAYMARK_TRY(const std::string pem, read_text(simulation_root, evidence::chain_text_max));
  DAYMARK_TRY(evidence::ChainVerifier chains,
              about(evidence::ChainVerifier::create(pem), simulation_root));
  return evidence::NvidiaVerifier(std::move(chains));
}

UnixMillis default_time(const StocktakeInput& input, UnixMillis now) {
  const bool is_record = input.head.as_of.value != 0;
  if (is_record) return input.head.as_of;
  for (const LoadedChallenge& one : input.challenges)
    now = std::min(now, one.challenge.until);
  return now;
}

Outcome<InventoryComparison> start_comparison(const StocktakeInput& input,
                                              const CompareOptions& options) {
  const LoadedChallenge& first = input.challenges.front();
  InventoryComparison out(first.challenge, first.digest, first.list, options);
  for (const LoadedChallenge& next : std::span(input.challenges).subspan(1))
    DAYMARK_CHECK(about(out.add(next.challenge, next.digest, next.list), next.challenge.title));
  return out;
}

/// Also writes the answers to `record`, unless that is empty.
Outcome<void> feed_answers(const StocktakeInput& input, const std::string& record,
                           InventoryComparison& comparison) {
  PosixCalls calls;
  RecordWriter writer(calls, record);
  if (!record.empty()) DAYMARK_CHECK(writer.open(input.head, input.answers));
  Progress progress("stocktake", input.answers);
  std::uint64_t done = 0;
  const auto visit = [&](const std::string& name, ByteView content) -> Outcome<void> {
    if (!record.empty()) DAYMARK_CHECK(writer.add(name, content));
    comparison.take(name, content);
    progress.advance_to(++done);
    return {};
  };
  DAYMARK_CHECK(input.each_answer(visit));
  return record.empty() ? Outcome<void>() : writer.finish();
}

class FileComparison {
 public:
  FileComparison(const CompareFilesOptions& options, const evidence::NvidiaVerifier& verifier)
      : options_(options), verifier_(verifier) {}

  [[nodiscard]] Outcome<StocktakeResult> run(UnixMillis now) const {
    DAYMARK_TRY(StocktakeInput input, open_stocktake(options_.files, options_.lists));
    input.head.as_of = options_.as_of.value_or(default_time(input, now));
    DAYMARK_CHECK(add_tpm_files(input.head));
    if (!options_.before.empty()) {
      DAYMARK_TRY(input.head.before, previous_result_json());
    }
    DAYMARK_CHECK(check_root(input.head));
    return compare(input, options_.record);
  }

 private:
  [[nodiscard]] Outcome<void> add_tpm_files(RecordHead& head) const {
    for (const std::string& file : options_.tpm_keys) {
      DAYMARK_TRY(std::vector<Byte> key, read_file(file, evidence::tpm_key_file_max));
      DAYMARK_CHECK(about(evidence::TpmKey::parse(key), file));
      head.tpm_keys.push_back(std::move(key));
    }
    if (const std::string& file = options_.tpm_authorities; !file.empty()) {
      DAYMARK_TRY(head.tpm_authorities, read_text(file, evidence::authorities_text_max));
      DAYMARK_CHECK(about(evidence::parse_pem_authorities(head.tpm_authorities), file));
    }
    return {};
  }

  /// A record can't supply its own root certificate, because its author could then forge GPUs.
  [[nodiscard]] Outcome<void> check_root(RecordHead& head) const {
    const bool has_root = !options_.simulation_root.empty();
    if (head.rehearsal && !has_root)
      return refuse(errc::stocktake_rehearsal, options_.files.front());
    head.rehearsal = has_root;
    return {};
  }

  [[nodiscard]] Outcome<std::string> previous_result_json() const {
    const std::string& file = options_.before;
    if (!is_stocktake_record(file)) return read_text(file, record_size_max);
    DAYMARK_TRY(StocktakeInput input, open_stocktake({file}, {}));
    DAYMARK_CHECK(check_root(input.head));
    DAYMARK_TRY(const StocktakeResult result, compare(input, {}));
    return to_json(result);
  }

  [[nodiscard]] Outcome<StocktakeResult> compare(const StocktakeInput& input,
                                                 const std::string& record) const {
    const RecordHead& head = input.head;
    CompareOptions options{head.as_of, &verifier_,    head.rehearsal,
                           nullptr,    head.tpm_keys, head.tpm_authorities};
    std::optional<evidence::AscendRoots> ascend_roots;
    if (const std::string& file = options_.ascend_root; !file.empty()) {
      DAYMARK_TRY(const std::vector<Byte> content, read_file(file, evidence::ascend_roots_max));
      DAYMARK_TRY(ascend_roots, about(evidence::AscendRoots::parse(content), file));
      options.ascend_roots = &*ascend_roots;
    }
    std::optional<StocktakeResult> before;
    if (!head.before.empty()) {
      const std::string& file = options_.before.empty() ? options_.files.front() : options_.before;
      DAYMARK_TRY(before, about(parse_judgement(head.before), file));
      options.before = &*before;
    }
    DAYMARK_TRY(InventoryComparison comparison, start_comparison(input, options));
    if (!record.empty()) DAYMARK_CHECK(keep_other_record(record, head, options_.on_copy));
    DAYMARK_CHECK(feed_answers(input, record, comparison));
    return std::move(comparison).finish();
  }

  const CompareFilesOptions& options_;
  const evidence::NvidiaVerifier& verifier_;
};

}  // namespace

Outcome<StocktakeResult> compare_files(const CompareFilesOptions& options, UnixMillis now) {
  DAYMARK_TRY(const evidence::NvidiaVerifier verifier, load_verifier(options.simulation_root));
  return FileComparison(options, verifier).run(now);
}

}  // namespace daymark::stocktake
