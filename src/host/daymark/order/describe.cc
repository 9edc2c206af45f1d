#include "daymark/order/describe.h"

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/order/carried.h"
#include "daymark/order/carried_text.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order {

namespace {

class Sheet {
 public:
  Sheet(const OrderView& view, Language language) : view_(view), language_(language) {}

  std::string write() {
    out_ = fmt::format("{}: {}\n", name_of(order().kind),
                       order().is_restoration()
                           ? phrase::restoration_deed.format(language_)
                           : std::string(internal::deed_of(order().kind, language_)));
    write_content();
    line(phrase::hash_line, to_hex(order().hash));
    if (charter().binds_unlogged(order().kind)) {
      line(phrase::issued_only_line, to_rfc3339(order().issued));
    } else {
      line(phrase::issued_line, to_rfc3339(order().issued), to_rfc3339(order().expires));
    }
    write_signers();
    write_binding();
    write_end();
    return std::move(out_);
  }

 private:
  [[nodiscard]] const Order& order() const { return *view_.order; }

  [[nodiscard]] const Charter& charter() const { return *view_.charter; }

  template <class... Parts>
  void line(const Phrase& phrase, const Parts&... parts) {
    out_ += phrase.format(language_, parts...) + '\n';
  }

  void write_content() {
    if (view_.content.empty()) return line(phrase::sealed_line);
    switch (order().kind) {
      case OrderKind::suspend:
      case OrderKind::resume:
      case OrderKind::release: return write_scope();
      case OrderKind::license: return write_batch();
      case OrderKind::policy: return write_policy();
      case OrderKind::firmware: return write_firmware();
      case OrderKind::amend: return write_amend();
      case OrderKind::transfer: return write_transfer();
      case OrderKind::enrol: return write_enrol();
    }
  }

  void write_target(const Target& target) {
    out_ += "  ";
    line(phrase::chip_line, to_hex(target.chip.view()));
  }

  void write_scope() {
    const auto scope = parse_scope(view_.content);
    if (!scope) return line(phrase::sealed_line);
    if (scope->target_count == 0) {
      line(phrase::scope_fleet);
    } else {
      line(phrase::scope_chips, scope->target_count);
    }
    for (const Target& target : scope->target_list())
      write_target(target);
    line(phrase::reason_line, sanitise(scope->reason));
    if (!scope->finding.empty()) line(phrase::finding_line, to_hex(scope->finding));
    if (!scope->appeal.empty()) line(phrase::confirms_line, to_hex(scope->appeal));
  }

  void write_batch() {
    line(phrase::batch_line, order().seq, order().count, to_hex(order().batch_root));
  }

  void write_policy() {
    const auto policy = parse_policy(view_.content);
    if (!policy) return;
    line(phrase::scope_fleet);
    line(phrase::policy_duties_line, policy->level_least,
         internal::span_words(policy->reporting, language_));
    const auto list = parse_programs(policy->programs);
    if (!list) return;
    for (const Program& program : std::span(list->entries).first(list->count)) {
      out_ += "  ";
      line(phrase::program_line, sanitise(program.name), to_hex(program.digest));
    }
  }

  void write_firmware() {
    const auto firmware = parse_firmware(view_.content);
    if (!firmware) return;
    line(phrase::scope_fleet);
    line(phrase::image_line, to_hex(firmware->image), firmware->version,
         sanitise(firmware->commit));
  }

  void write_amend() {
    const auto next = parse_charter(view_.content);
    if (!next) return;
    line(phrase::scope_fleet);
    line(phrase::next_charter_line, to_hex(next->hash), next->revision);
  }

  void write_transfer() {
    const auto transfer = parse_transfer(view_.content);
    if (!transfer) return;
    line(phrase::scope_chips, 1);
    write_target(transfer->target);
    line(phrase::new_fleet_line, to_hex(transfer->fleet.view()),
         to_hex(crypto::sha256(transfer->charter)));
  }

  void write_enrol() {
    const auto enrol = parse_enrol(view_.content);
    if (!enrol) return;
    line(phrase::scope_chips, 1);
    write_target({crypto::chip_id(enrol->chip), 1, {}});
    out_ += describe_carried(enrol->carried, language_);
  }

  void write_signers() {
    const std::string names = names_of(charter(), view_.signers);
    line(phrase::signed_line, names.empty() ? phrase::nobody.format(language_) : names);
    const auto quorum = quorum_of(charter(), order().kind);
    if (quorum && quorum->met_by(view_.signers)) return line(phrase::quorum_met);
    line(phrase::quorum_open, internal::sets_text(charter(), order().kind, language_));
  }

  void write_binding() {
    const Bounds& bounds = charter().bounds;
    if (view_.logged_at) {
      line(phrase::logged_line, to_rfc3339(*view_.logged_at));
      return line(phrase::binds_line, to_rfc3339(binding_time(order(), bounds, *view_.logged_at)));
    }
    if (charter().binds_unlogged(order().kind)) return line(phrase::binds_at_once);
    if (order().is_confirmation()) return line(phrase::binds_logged, to_rfc3339(order().issued));
    const UnixMillis earliest =
        order().not_before < order().issued ? order().issued : order().not_before;
    if (!is_restriction(order().kind)) return line(phrase::binds_logged, to_rfc3339(earliest));
    line(phrase::binds_after, internal::span_words(bounds.notice, language_), to_rfc3339(earliest));
  }

  void write_end() {
    if (order().is_restoration()) return;
    if (order().kind != OrderKind::suspend) {
      if (order().until.value != 0) return line(phrase::ends_line, to_rfc3339(order().until));
      if (is_restriction(order().kind)) line(phrase::never_lifted);
      return;
    }
    if (order().is_confirmation()) return;
    line(phrase::ends_line, to_rfc3339(order().until));
    line(phrase::lifted_line, internal::sets_text(charter(), OrderKind::resume, language_));
    line(phrase::appeal_line, internal::span_words(charter().bounds.appeal, language_));
  }

  const OrderView& view_;
  Language language_;
  std::string out_;
};

}  // namespace

std::string describe_carried(ByteView carried, Language language) {
  CarriedList list;
  if (!parse_carried_into(carried, list)) return {};
  std::string out;
  for (const Restriction& one : list.list()) {
    const Phrase& other = one.is_denial() ? phrase::carries_denial : phrase::carries_policy;
    const Phrase& text = one.is_suspension() ? phrase::carries_suspension : other;
    out += text.format(language, to_hex(one.hash), to_rfc3339(one.from), to_rfc3339(one.end()));
    out += '\n';
  }
  return out;
}

std::string describe_order(const OrderView& view, Language language) {
  return Sheet(view, language).write();
}

}  // namespace daymark::order
