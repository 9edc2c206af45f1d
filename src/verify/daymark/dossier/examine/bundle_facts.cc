#include <algorithm>
#include <memory>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/bundle/charters.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/format.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/examine/bundle_facts_internal.h"
#include "daymark/governor/documents.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/errors.h"
#include "daymark/order/voucher.h"

namespace daymark::dossier::internal {

namespace {

using bundle::Part;
using bundle::PartKind;
using order::OrderKind;

constexpr std::size_t quorums_shown_max = 6;

std::string day_of(UnixMillis time) {
  return to_rfc3339(time).substr(0, 10);
}

std::string signers_in_words(const order::Charter& charter, OrderKind kind) {
  std::vector<std::string> quorums;
  for (const tlog::MemberSet signers : order::minimal_signers(charter, kind))
    quorums.push_back(order::names_of(charter, signers));
  const bool many = quorums.size() > quorums_shown_max;
  if (many) quorums.resize(quorums_shown_max);
  return fmt::format("{}{}", fmt::join(quorums, ", "), many ? ", …" : "");
}

class FactReader {
 public:
  explicit FactReader(const bundle::BundleVerdict& verdict) : verdict_(verdict) {}

  Outcome<BundleFacts> read(const std::vector<Part>& parts) {
    for (const Part& part : parts)
      DAYMARK_CHECK(take(part));
    out_.orders = orders_.text();
    DAYMARK_CHECK(read_charter());
    return std::move(out_);
  }

 private:
  Outcome<void> take(const Part& part) {
    switch (part.kind) {
      case PartKind::charter: return take_charter(part.content);
      case PartKind::order: return take_order(part);
      case PartKind::attestation: return take_attestation(part);
      case PartKind::device_report: out_.has_report = true; break;
      default: break;
    }
    return {};
  }

  Outcome<void> take_charter(ByteView content) {
    DAYMARK_TRY(last_charter_, about(charters_.add({content.begin(), content.end()}), "charter"));
    return {};
  }

  /// The verdict's first statements correspond to the orders, in the same sequence.
  Outcome<void> take_order(const Part& part) {
    DAYMARK_TRY(const governor::OrderParts parts,
                about(bundle::parse_order_part(part.content), part.name));
    DAYMARK_TRY(const order::SignedOrder order,
                about(order::parse_signed_order(parts.envelope), part.name));
    const OrderKind kind = order.order.kind;
    orders_.add(std::string(order::name_of(kind)));
    const UnixMillis time = verdict_.statements.at(order_count_++).as_of;
    DAYMARK_TRY(const ByteView charter, about(bundle::charter_in(kind, parts.content), part.name));
    if (!charter.empty()) DAYMARK_CHECK(take_charter(charter));
    if (kind != OrderKind::enrol && kind != OrderKind::transfer) return {};
    const Digest& under = kind == OrderKind::enrol ? order.order.charter : last_charter_;
    add_holder(charters_.find(under), time);
    if (kind != OrderKind::enrol) return {};
    DAYMARK_TRY(const order::EnrolContent content,
                about(order::parse_enrol(parts.content), part.name));
    key_ = content.chip;
    out_.chip = crypto::chip_id(content.chip);
    DAYMARK_TRY(const order::ChipLabel label,
                about(order::parse_chip_label(content.voucher), part.name));
    out_.serial = name_of_accelerator(std::string(label.serial), to_hex(out_.chip.view()));
    return {};
  }

  void add_holder(const order::Charter* charter, UnixMillis time) {
    if (charter == nullptr) return;
    const order::Party* const owner = charter->owner();
    out_.holders += fmt::format("{}{} ({}), {}", out_.holders.empty() ? "" : " → ", charter->name,
                                owner == nullptr ? "?" : owner->name, day_of(time));
  }

  Outcome<void> take_attestation(const Part& part) {
    const auto scratch = std::make_unique<governor::DocumentScratch>();
    DAYMARK_TRY(const governor::Attestation claims,
                about(governor::verify_attestation(part.content, key_, *scratch), part.name));
    out_.level = std::min(claims.level, Level::host_signed);
    held_ = claims.charter;
    return {};
  }

  Outcome<void> read_charter() {
    const order::Charter* const charter = charters_.find(held_);
    if (charter == nullptr) return refuse(errc::order_charter, "attestation");
    out_.charter_name = charter->name;
    out_.unfair = order::judge_charter(*charter).findings;
    out_.outside_control = outside_control_in(*charter);
    out_.quorum = signers_in_words(*charter, OrderKind::suspend);
    out_.fence_quorum = signers_in_words(*charter, OrderKind::license);
    std::vector<std::string> beacons;
    for (const order::BeaconEntry& entry : charter->beacon_list())
      beacons.push_back(fmt::format("{} ({})", entry.name, entry.operator_name));
    out_.beacons = fmt::format("{}", fmt::join(beacons, ", "));
    return {};
  }

  const bundle::BundleVerdict& verdict_;
  bundle::Charters charters_;
  Digest last_charter_{};
  Digest held_{};
  crypto::PublicKey key_;
  std::size_t order_count_ = 0;
  WordCount orders_;
  BundleFacts out_;
};

}  // namespace

Outcome<BundleFacts> facts_of_bundle(ByteView bytes, const bundle::BundleVerdict& verdict) {
  DAYMARK_TRY(const std::vector<Part> parts, bundle::parse_bundle(bytes));
  DAYMARK_TRY(BundleFacts out, FactReader(verdict).read(parts));
  DAYMARK_TRY(out.observation, locate::observe_bundle(bytes));
  return out;
}

}  // namespace daymark::dossier::internal
