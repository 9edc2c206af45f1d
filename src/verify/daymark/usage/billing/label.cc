#include "daymark/usage/billing/label.h"

#include <algorithm>
#include <array>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/cbor/encode.h"
#include "daymark/crypto/ports.h"

namespace daymark::billing {

namespace {

constexpr std::string_view label_purpose = "daymark usage label v1";
constexpr std::array label_texts{&Label::job,       &Label::user,    &Label::account,
                                 &Label::partition, &Label::program, &Label::pod_namespace,
                                 &Label::workload};
constexpr std::size_t label_size = 1 + label_texts.size();

void put_label(const Label& label, cbor::Writer& out) {
  out.open_array(label_size + (label.from_first_step ? 1 : 0));
  out.put_bytes(label.salt);
  for (const auto text : label_texts)
    out.put_text(label.*text);
  if (label.from_first_step) out.put_bool(true);
}

Result<Label> read_label(cbor::Reader& in) {
  Label out;
  const bool has_flag = cbor::Reader(in).enter_array_of(label_size + 1).has_value();
  DAYMARK_CHECK(in.enter_array_of(label_size + (has_flag ? 1 : 0)));
  DAYMARK_TRY(out.salt, in.read_array_of_bytes<sizeof out.salt>());
  for (const auto text : label_texts) {
    DAYMARK_TRY(out.*text, in.read_text(label_text_max));
  }
  if (has_flag) {
    DAYMARK_TRY(out.from_first_step, in.read_bool());
  }
  return out;
}

}  // namespace

Label label_of(const JobId& job, const usage::JobLabels& labels) {
  const auto found = labels.find(job);
  usage::JobLabel known;
  known.name = to_hex(job.view());
  if (found != labels.end()) known = found->second;
  Label out{{},
            known.name,
            known.user,
            known.account,
            known.partition,
            known.program,
            known.pod_namespace,
            known.workload,
            known.from_first_step};
  for (const auto text : label_texts)
    out.*text = sanitise(utf8_prefix(out.*text, label_text_max));
  // A usage proof can show a job's ID without its label, so the salt needs the label's own secret.
  const std::array<ByteView, 2> secrets{job.view(), known.salt};
  std::ranges::copy_n(crypto::tagged_hash("daymark usage salt v1", secrets).begin(),
                      sizeof out.salt, out.salt.begin());
  return out;
}

std::vector<Byte> print_label(const Label& label) {
  return cbor::encode([&](cbor::Writer& out) { put_label(label, out); });
}

Digest label_hash(const Label& label) {
  return crypto::tagged_hash(label_purpose, print_label(label));
}

std::vector<Byte> print_labels(std::span<const Label> labels) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(labels.size());
    for (const Label& label : labels)
      put_label(label, out);
  });
}

Result<HashedLabels> parse_labels(ByteView encoded) {
  cbor::Reader in(encoded);
  DAYMARK_TRY(const std::size_t count, in.enter_array(labels_max));
  HashedLabels out;
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t start = in.offset();
    DAYMARK_TRY(out.labels.emplace_back(), read_label(in));
    out.hashes.push_back(
        crypto::tagged_hash(label_purpose, encoded.subspan(start, in.offset() - start)));
  }
  DAYMARK_CHECK(in.expect_end());
  return out;
}

}  // namespace daymark::billing
