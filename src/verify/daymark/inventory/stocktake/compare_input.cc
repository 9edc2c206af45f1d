#include "daymark/inventory/stocktake/compare_input.h"

#include <algorithm>
#include <memory>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/ascend/verify_quote.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_key.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/result_print.h"

namespace daymark::stocktake {
namespace {

Outcome<LoadedChallenge> parse_with_list(const ChallengeFiles& files, const std::string& subject) {
  LoadedChallenge out;
  out.digest = digest_of_challenge(files.challenge);
  DAYMARK_TRY(out.challenge, about(parse_challenge(files.challenge), subject));
  DAYMARK_TRY(out.list, about(parse_expected(files.list), subject));
  DAYMARK_CHECK(about(check_list(out.challenge, out.list), subject));
  return out;
}

Outcome<evidence::NvidiaVerifier> load_verifier(const std::string& simulation_root,
                                                const FileReader& read) {
  if (simulation_root.empty()) return about(evidence::NvidiaVerifier::create(), "audit compare");
  DAYMARK_TRY(const std::vector<Byte> pem, read(simulation_root, evidence::chain_text_max));
  DAYMARK_TRY(evidence::ChainVerifier chains,
              about(evidence::ChainVerifier::create(text_of(pem)), simulation_root));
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

bool is_later(const StocktakeResult& other, const StocktakeInput& input) {
  const auto ends_first = [&](const LoadedChallenge& one) {
    return one.challenge.until < start_of(other);
  };
  return !other.challenges.empty() && std::ranges::all_of(input.challenges, ends_first);
}

bool has_any_challenge(const StocktakeInput& input, std::span<const Digest> digests) {
  return std::ranges::find_first_of(input.challenges, digests, {}, &LoadedChallenge::digest) !=
         input.challenges.end();
}

bool has_beacon(const StocktakeInput& input, const crypto::PublicKey& key) {
  return std::ranges::any_of(input.challenges, [&](const LoadedChallenge& one) {
    return std::ranges::count(one.challenge.beacons, key, &ListeningBeacon::key) > 0;
  });
}

class FileComparison {
 public:
  FileComparison(const CompareFilesOptions& options, const FileReader& read,
                 const evidence::NvidiaVerifier& verifier)
      : options_(options), read_(read), verifier_(verifier) {}

  [[nodiscard]] Outcome<StocktakeResult> run(StocktakeInput& input, UnixMillis now) const {
    input.head.as_of = options_.as_of.value_or(default_time(input, now));
    DAYMARK_CHECK(add_tpm_files(input.head));
    if (!options_.before.empty()) {
      DAYMARK_TRY(input.head.before, previous_result_json());
    }
    DAYMARK_CHECK(check_root(input.head, options_.files.front()));
    std::vector<std::string> unused;
    DAYMARK_TRY(const ReaderChoices reader, reader_choices(input, now, unused));
    if (!reader.challenges.empty() && !has_any_challenge(input, reader.challenges))
      return refuse(errc::stocktake_trust_other, options_.files.front());
    DAYMARK_TRY(StocktakeResult out, compare(input, &reader));
    out.unused_trust = std::move(unused);
    return out;
  }

 private:
  [[nodiscard]] Outcome<ReaderChoices> reader_choices(const StocktakeInput& input, UnixMillis now,
                                                      std::vector<std::string>& unused) const {
    constexpr std::size_t key_file_max = 64UL << 10;
    ReaderChoices out = options_.reader;
    out.query.now = std::max(now, options_.as_of.value_or(now));
    for (const std::string& text : options_.trust) {
      if (const auto challenge = from_hex_fixed<sizeof(Digest)>(text)) {
        out.challenges.push_back(*challenge);
        if (!has_any_challenge(input, {&*challenge, 1})) unused.push_back(text);
        continue;
      }
      const auto content = read_(text, key_file_max);
      if (!content) return refuse(errc::stocktake_trust, text);
      const auto keys = crypto::parse_public_keys(text_of(*content));
      if (!keys) return refuse(errc::stocktake_trust, text);
      out.beacons.push_back(keys->sign);
      if (!has_beacon(input, keys->sign)) unused.push_back(text);
    }
    return out;
  }

  [[nodiscard]] Outcome<void> add_tpm_files(RecordHead& head) const {
    for (const std::string& file : options_.tpm_keys) {
      DAYMARK_TRY(std::vector<Byte> key, read_(file, evidence::tpm_key_file_max));
      DAYMARK_CHECK(about(evidence::TpmKey::parse(key), file));
      head.tpm_keys.push_back(std::move(key));
    }
    if (const std::string& file = options_.tpm_authorities; !file.empty()) {
      DAYMARK_TRY(const std::vector<Byte> pem, read_(file, evidence::authorities_text_max));
      head.tpm_authorities = text_of(pem);
      // The whole text goes into the record, which is shared.
      if (head.tpm_authorities.contains("PRIVATE KEY-----")) {
        return refuse(errc::usage_wrong, file,
                      "The file contains a private key. Give only certificates.");
      }
      DAYMARK_CHECK(about(evidence::parse_pem_authorities(head.tpm_authorities), file));
    }
    return {};
  }

  /// A record can't supply its own root certificate, because its author could then forge GPUs.
  [[nodiscard]] Outcome<void> check_root(RecordHead& head, const std::string& file) const {
    const bool has_root = !options_.simulation_root.empty();
    if (head.rehearsal && !has_root) return refuse(errc::stocktake_rehearsal, file);
    head.rehearsal = has_root;
    return {};
  }

  [[nodiscard]] Outcome<std::string> previous_result_json() const {
    const std::string& file = options_.before;
    DAYMARK_TRY(std::vector<Byte> content, read_(file, record_size_max));
    if (!is_record_file(content)) return std::string(text_of(content));
    DAYMARK_TRY(StocktakeInput input, load_record(file, std::move(content)));
    DAYMARK_CHECK(check_root(input.head, file));
    DAYMARK_TRY(const StocktakeResult result, compare(input, nullptr));
    return to_json(result);
  }

  [[nodiscard]] Outcome<StocktakeResult> compare(const StocktakeInput& input,
                                                 const ReaderChoices* reader) const {
    const RecordHead& head = input.head;
    CompareOptions options{head.as_of, &verifier_,    head.rehearsal,
                           nullptr,    head.tpm_keys, head.tpm_authorities};
    options.reader = reader;
    std::optional<evidence::AscendRoots> ascend_roots;
    if (const std::string& file = options_.ascend_root; !file.empty()) {
      DAYMARK_TRY(const std::vector<Byte> content, read_(file, evidence::ascend_roots_max));
      DAYMARK_TRY(ascend_roots, about(evidence::AscendRoots::parse(content), file));
      options.ascend_roots = &*ascend_roots;
    }
    std::optional<StocktakeResult> before;
    if (!head.before.empty()) {
      const std::string& file = options_.before.empty() ? options_.files.front() : options_.before;
      DAYMARK_TRY(before, about(parse_judgement(head.before), file));
      // A stored record must still open, whatever it was compared with.
      if (reader != nullptr && !options_.before.empty() && is_later(*before, input))
        return refuse(errc::stocktake_before_later, file);
      options.before = &*before;
    }
    DAYMARK_TRY(InventoryComparison comparison, start_comparison(input, options));
    const auto take = [&](const std::string& name, ByteView content) -> Outcome<void> {
      comparison.take(name, content);
      return {};
    };
    DAYMARK_CHECK(input.each_answer(take));
    return std::move(comparison).finish();
  }

  const CompareFilesOptions& options_;
  const FileReader& read_;
  const evidence::NvidiaVerifier& verifier_;
};

}  // namespace

Outcome<void> load_challenge(const std::string& file, const std::vector<std::string>& lists,
                             const FileReader& read, StocktakeInput& out) {
  DAYMARK_TRY(const std::vector<Byte> challenge, read(file, record_size_max));
  DAYMARK_CHECK(about(parse_challenge(challenge), file));
  Failure failed(errc::stocktake_other_list, file);
  for (const std::string& name : lists) {
    DAYMARK_TRY(std::vector<Byte> list, read(name, record_size_max));
    ChallengeFiles files{challenge, std::move(list)};
    auto loaded = parse_with_list(files, name);
    if (loaded) {
      out.challenges.push_back(*std::move(loaded));
      out.head.challenges.push_back(std::move(files));
      return {};
    }
    failed = loaded.error();
  }
  return std::unexpected(failed);
}

Outcome<StocktakeInput> load_record(const std::string& file, std::vector<Byte> bytes) {
  const auto content = std::make_shared<const std::vector<Byte>>(std::move(bytes));
  DAYMARK_TRY(Record parsed, about(parse_record(*content), file));
  StocktakeInput out;
  out.head = std::move(parsed.head);
  for (const ChallengeFiles& files : out.head.challenges) {
    DAYMARK_TRY(LoadedChallenge loaded, parse_with_list(files, file));
    out.challenges.push_back(std::move(loaded));
  }
  out.answers = parsed.answers.size();
  out.each_answer = [content, answers = std::move(parsed.answers)](
                        const StocktakeInput::Visitor& visit) -> Outcome<void> {
    for (const auto& [name, answer] : answers)
      DAYMARK_CHECK(visit(name, answer));
    return {};
  };
  return out;
}

Outcome<StocktakeResult> compare_input(StocktakeInput& input, const CompareFilesOptions& options,
                                       const FileReader& read, UnixMillis now) {
  DAYMARK_TRY(const evidence::NvidiaVerifier verifier,
              load_verifier(options.simulation_root, read));
  return FileComparison(options, read, verifier).run(input, now);
}

}  // namespace daymark::stocktake
