#include "daymark/monitor/monitor.h"

#include <algorithm>
#include <iterator>
#include <limits>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/governor/documents.h"
#include "daymark/monitor/errors.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/proxy.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::monitor {

namespace {

/// Errors that say nothing of what a place holds.
bool is_silence(const Failure& failure) {
  const Errc code = failure.error.code;
  const bool is_server_down = code == errc::net_status && failure.detail.starts_with("50") &&
                              !failure.detail.starts_with("500");
  return code == errc::net_unreachable || code == errc::net_timeout || code == errc::net_closed ||
         entry_of(code).name.starts_with("net_tls_") || is_server_down || net::is_proxy_error(code);
}

bool has_all_cosignatures(const Result<KnownHead>& head) {
  return head && (head->head.size.value == 0 || (head->witnessed_at && head->mirrored));
}

Result<KnownHead> authenticate_under(const order::Charter& charter, const std::string& note,
                                     const std::string& source) {
  DAYMARK_TRY(const tlog::Policy witnesses, tlog::Policy::parse(charter.log_policy));
  DAYMARK_TRY(const tlog::Policy mirrors, tlog::Policy::parse(charter.mirror_policy));
  return HeadBook({&witnesses, &mirrors}).authenticate(note, source);
}

bool is_order_of_kind(ByteView entry, order::OrderKind kind) {
  const Result<order::SignedOrder> read = order::parse_signed_order(entry);
  return read && read->order.kind == kind;
}

Alarm withheld(const KnownHead& head, const std::string& source, std::string detail) {
  Alarm out(errc::monitor_withheld, source);
  out.detail = fmt::format("size {}: {}", head.head.size.value, detail);
  out.evidence = {head.text};
  return out;
}

/// What makes two alarms the same for whoever was told one.
std::string identity_of(const Alarm& alarm) {
  std::string out =
      fmt::format("{}\n{}\n{}", entry_of(alarm.code).name, alarm.subject, alarm.detail);
  if (alarm.order) out += fmt::format("\n{}", alarm.order->entry.value);
  return out;
}

}  // namespace

Outcome<std::unique_ptr<Monitor>> Monitor::open(Memory memory, MonitorOptions options,
                                                Clock& clock) {
  std::unique_ptr<Monitor> out(new Monitor(std::move(memory), clock));
  out->origin_ = std::move(options.origin);
  out->on_alarm_ = options.beside != nullptr ? options.beside->on_alarm_ : options.on_alarm;
  if (options.beside != nullptr && options.beside->fleet_) {
    out->fleet_ = std::make_unique<FleetView>(FleetView::beside(*options.beside->fleet_));
  } else if (!options.charter.empty()) {
    DAYMARK_TRY(FleetView fleet,
                about(FleetView::open(std::move(options.charter), std::move(options.following)),
                      "charter"));
    out->fleet_ = std::make_unique<FleetView>(std::move(fleet));
  }
  if (out->fleet_) out->book_.trust({&out->witnesses_, &out->mirrors_});
  if (options.beside != nullptr) {
    out->log_policy_ = options.beside->log_policy_;
  } else {
    out->log_policy_ = std::move(options.policy);
  }
  DAYMARK_CHECK(out->set_policies());
  DAYMARK_CHECK(out->recall());
  return out;
}

/// The policies in force, in strings of our own: they are views.
Outcome<void> Monitor::set_policies() {
  if (fleet_) {
    log_policy_ = fleet_->charter().log_policy;
    mirror_policy_ = fleet_->charter().mirror_policy;
    DAYMARK_TRY(mirrors_, about(tlog::Policy::parse(mirror_policy_), "mirrors"));
  }
  DAYMARK_TRY(witnesses_, about(tlog::Policy::parse(log_policy_), "policy"));
  return {};
}

/// What was judged before is judged again with the next entries, and told to nobody: another log
/// may bring the charter that it rests on.
Outcome<void> Monitor::recall() {
  DAYMARK_TRY(fresh_, memory_.entries());
  for (const std::vector<Byte>& entry : fresh_)
    tree_.append(entry);
  DAYMARK_TRY(examined_, memory_.examined());
  DAYMARK_TRY(const auto heads, memory_.heads());
  for (const std::string& note : heads) {
    // One that a later charter's log signed can't be judged by the first charter; it comes again.
    auto head = book_.authenticate(note, "a head seen before");
    if (head) DAYMARK_CHECK(raise_all(book_.add(*std::move(head), tree_)));
  }
  return follow_amendments();
}

/// The witnesses of a charter that has just become known may have cosigned the heads, whose times
/// the next amendment needs.
Outcome<void> Monitor::follow_amendments() {
  while (learn()) {
    book_.reauthenticate(
        [&](const KnownHead& head) { return authenticate(head.text, head.source); });
  }
  return set_policies();
}

/// A head keeps the cosignatures of the charter that was in force when it was made. The best result
/// under the charters from `first_revision` on counts.
Result<KnownHead> Monitor::authenticate(const std::string& note, const std::string& source,
                                        std::uint32_t first_revision) const {
  Result<KnownHead> out = book_.authenticate(note, source);
  if (!fleet_) return out;
  for (const order::Charter* const charter : fleet_->charters()) {
    if (has_all_cosignatures(out) || charter->revision < first_revision) break;
    Result<KnownHead> other = authenticate_under(*charter, note, source);
    if (has_all_cosignatures(other) || (other && !out)) out = std::move(other);
  }
  return out;
}

bool Monitor::has_quorum(const std::string& note) const {
  return has_all_cosignatures(authenticate(note, {}, fleet_ ? fleet_->revision_in_use() : 0));
}

bool Monitor::is_mirror(const std::string& url) const {
  return std::ranges::any_of(mirror_urls(), [&](const std::string& mirror) {
    return trim_right(mirror, "/") == trim_right(url, "/");
  });
}

/// Finding an entry's time takes a pass over all heads, which a fleet has many thousands of.
SeenEntry Monitor::fresh_entry(std::size_t position, bool needs_time) const {
  const LeafIndex index{tree_.size().value - fresh_.size() + position};
  constexpr LoggedSpan unknown{{0}, {std::numeric_limits<std::int64_t>::max()}};
  return {index, fresh_[position], needs_time ? book_.logged(index, tree_) : unknown, {}};
}

UnixMillis Monitor::witnessed_at() const {
  UnixMillis out;
  for (const KnownHead& head : book_.heads())
    out = std::max(out, head.witnessed_at.value_or(out));
  return out;
}

std::vector<Alarm> Monitor::take_alarms() {
  return std::exchange(alarms_, {});
}

Outcome<void> Monitor::raise(Alarm alarm) {
  if (said_.contains(identity_of(alarm))) return {};
  if (on_alarm_) DAYMARK_CHECK(on_alarm_(alarm));
  DAYMARK_CHECK(memory_.add_alarm(to_json(alarm, clock_.now())));
  said_.insert(identity_of(alarm));
  alarms_.push_back(std::move(alarm));
  return {};
}

Outcome<void> Monitor::raise_all(std::vector<Alarm> alarms) {
  for (Alarm& alarm : alarms)
    DAYMARK_CHECK(raise(std::move(alarm)));
  return {};
}

Outcome<void> Monitor::add_head(KnownHead head) {
  if (book_.contains(head.head)) return {};
  DAYMARK_CHECK(memory_.add_head(head.head, head.text));
  return raise_all(book_.add(std::move(head), tree_));
}

/// A charter may name several logs, and their mirrors serve whichever they keep.
bool Monitor::follows(const KnownHead& head) const {
  return origin_.empty() || head.origin == origin_;
}

Outcome<void> Monitor::hear(const std::string& note, const std::string& source) {
  DAYMARK_TRY(KnownHead head, about(authenticate(note, source), source));
  return follows(head) ? add_head(std::move(head)) : Outcome<void>{};
}

Outcome<void> Monitor::hear_published(const std::string& note, const std::string& source) {
  Result<KnownHead> head = authenticate(note, source);
  if (!head) return raise({head.error().code, source});
  if (!follows(*head)) return {};
  published_ = std::max(published_.value_or(TreeSize{}), head->head.size);
  return add_head(*std::move(head));
}

/// What the log publishes must be cosigned, and never older than what it published before. A mirror
/// has only its own cosignature, and may lag.
Outcome<void> Monitor::check_shown(const std::string& note, const std::string& source) {
  const Result<KnownHead> known =
      authenticate(note, source, fleet_ ? fleet_->revision_in_use() : 0);
  if (!known || !follows(*known) || (is_mirror(source) && !has_quorum(note))) return {};
  const KnownHead& head = *known;
  if (!has_all_cosignatures(known)) {
    Alarm alarm(errc::monitor_quorum, head.source);
    alarm.cause = head.witnessed_at ? errc::proof_mirrors : errc::proof_quorum;
    alarm.detail = fmt::format("size {}", head.head.size.value);
    alarm.evidence = {head.text};
    DAYMARK_CHECK(raise(std::move(alarm)));
  }
  DAYMARK_TRY(const std::string before, memory_.shown());
  const auto last =
      before.empty() ? fail(errc::checkpoint_malformed) : tlog::parse_checkpoint(before);
  if (last && head.head.size < last->head.size) {
    Alarm alarm(errc::monitor_log_back, head.source);
    alarm.detail = fmt::format("size {} after {}", head.head.size.value, last->head.size.value);
    alarm.evidence = {before, head.text};
    return raise(std::move(alarm));
  }
  return before == head.text ? Outcome<void>{} : memory_.set_shown(head.text);
}

Outcome<void> Monitor::look(LogSource& log, std::span<LogSource* const> mirrors) {
  const Outcome<void> fetched = fetch(log, mirrors);
  DAYMARK_CHECK(examine());
  return fetched;
}

/// A log serves a new head for a moment before its cosignatures are there: it is asked again until
/// they are, or until nobody can take that for a moment.
Outcome<std::string> Monitor::published_head(LogSource& log) const {
  constexpr int looks = 15;
  constexpr Millis between{200};
  Outcome<std::string> out = log.checkpoint();
  for (int i = 1; i < looks && out; ++i) {
    if (has_quorum(*out) || is_mirror(log.name()) || !authenticate(*out, log.name())) break;
    log.wait(between);
    out = log.checkpoint();
  }
  return out;
}

Outcome<void> Monitor::fetch(LogSource& log, std::span<LogSource* const> mirrors) {
  unheard_.clear();
  published_.reset();
  const Outcome<std::string> published = published_head(log);
  if (published) DAYMARK_CHECK(hear_published(*published, log.name()));
  for (LogSource* const mirror : mirrors) {
    const Outcome<std::string> kept = mirror->checkpoint();
    if (!kept) unheard_.push_back(kept.error());
    if (kept) DAYMARK_CHECK(hear_published(*kept, mirror->name()));
  }
  DAYMARK_CHECK(catch_up(log, mirrors));
  // The head may be cosigned under a charter that only the new entries bring.
  DAYMARK_CHECK(follow_amendments());
  return published ? check_shown(*published, log.name()) : std::unexpected(published.error());
}

/// Takes over the largest head first: if the heads tell one history, the others lie within it.
Outcome<void> Monitor::catch_up(LogSource& log, std::span<LogSource* const> mirrors) {
  std::vector<KnownHead> ahead;
  for (const KnownHead& head : book_.heads()) {
    const bool open = head.head.size > tree_.size() && !refuted_.contains(head.text);
    if (open && memory_.has_log()) ahead.push_back(head);
  }
  std::ranges::sort(ahead, std::ranges::greater{}, [](const KnownHead& h) { return h.head.size; });
  for (const KnownHead& head : ahead) {
    if (head.head.size <= tree_.size()) continue;
    const TreeSize before = tree_.size();
    DAYMARK_CHECK(pursue(head, log, mirrors));
    DAYMARK_CHECK(raise_all(book_.compare(tree_, before)));
  }
  return {};
}

Outcome<void> Monitor::pursue(const KnownHead& head, LogSource& log,
                              std::span<LogSource* const> mirrors) {
  DAYMARK_TRY(const Serving own, take_from(log, head));
  if (own == Serving::taken) return {};
  if (own == Serving::other_history) {
    refuted_.insert(head.text);
    const KnownHead* const confirmed = book_.newest_of(tree_);
    Alarm alarm(errc::monitor_history, head.source);
    alarm.detail = fmt::format("size {} is not an extension of size {}", head.head.size.value,
                               tree_.size().value);
    alarm.evidence = {head.text};
    if (confirmed != nullptr) alarm.evidence.push_back(confirmed->text);
    return raise(std::move(alarm));
  }
  if (own == Serving::withheld) {
    DAYMARK_CHECK(raise(withheld(head, log.name(), "the entries are not served")));
  }
  for (LogSource* const mirror : mirrors) {
    DAYMARK_TRY(const Serving other, take_from(*mirror, head));
    if (other == Serving::taken) return {};
  }
  return {};
}

/// Fetches what `head` has and the memory lacks. If that doesn't lead to the head's root, all
/// entries are fetched again: they tell a rewritten history from one that is held back.
Outcome<Monitor::Serving> Monitor::take_from(LogSource& source, const KnownHead& head) {
  auto entries = source.entries({tree_.size(), head.head.size});
  if (!entries) {
    unheard_.push_back(entries.error());
    return is_silence(entries.error()) ? Serving::silent : Serving::withheld;
  }
  const TreeSize before = tree_.size();
  for (const std::vector<Byte>& entry : *entries)
    tree_.append(entry);
  if (tree_.head() == head.head && head.by_log) {
    const Outcome<void> kept = memory_.adopt(*entries, head.text);
    if (!kept) tree_.truncate(before);
    DAYMARK_CHECK(kept);
    for (std::vector<Byte>& entry : *entries)
      fresh_.push_back(std::move(entry));
    return Serving::taken;
  }
  const bool leads = tree_.head() == head.head;
  tree_.truncate(before);
  if (leads) return Serving::withheld;
  const auto all = source.entries({{0}, head.head.size});
  if (!all) return is_silence(all.error()) ? Serving::silent : Serving::withheld;
  tlog::Tree other;
  for (const std::vector<Byte>& entry : *all)
    other.append(entry);
  return other.head() == head.head ? Serving::other_history : Serving::withheld;
}

bool Monitor::learn() {
  bool out = false;
  for (std::size_t i = 0; fleet_ && i < fresh_.size(); ++i) {
    const bool amends = is_order_of_kind(fresh_[i], order::OrderKind::amend);
    if (fleet_->learn(fresh_entry(i, amends))) out = true;
  }
  return out;
}

/// The count is saved after the alarms: after a crash an alarm may be told twice, never not at all.
Outcome<void> Monitor::examine() {
  if (fresh_.empty() && unsaved_.empty()) return {};
  const std::uint64_t first = tree_.size().value - fresh_.size();
  for (std::uint64_t i = 0; fleet_ && i < fresh_.size(); ++i) {
    const bool is_new = first + i >= examined_;
    const bool needs_time = is_new || !is_order_of_kind(fresh_[i], order::OrderKind::license);
    std::vector<Alarm> found = fleet_->take(fresh_entry(i, needs_time));
    if (is_new) std::ranges::move(found, std::back_inserter(unsaved_));
  }
  fresh_.clear();
  DAYMARK_CHECK(set_policies());
  DAYMARK_CHECK(raise_all(unsaved_));
  unsaved_.clear();
  if (examined_ == tree_.size().value) return {};
  examined_ = tree_.size().value;
  return memory_.set_examined(examined_);
}

Outcome<tlog::TreeHead> Monitor::attested_head(ByteView attestation, const std::string& source) {
  DAYMARK_CHECK(examine());
  const auto parsed = cbor::parse_sign1(attestation);
  if (!parsed) return std::unexpected(Failure(parsed.error(), source));
  DAYMARK_TRY(const governor::Attestation stated,
              about(governor::parse_attestation(parsed->payload), source));
  const auto key =
      fleet_ ? fleet_->key_of(crypto::chip_id(stated.chip)) : std::optional<crypto::PublicKey>{};
  if (!key) return refuse(errc::monitor_attester_unknown, source);
  governor::DocumentScratch scratch{};
  DAYMARK_TRY(const governor::Attestation claims,
              about(governor::verify_attestation(attestation, *key, scratch), source));
  return claims.checkpoint;
}

bool Monitor::confirms(const tlog::TreeHead& head) const {
  if (head.size.value == 0) return true;
  const auto own = head.size > tree_.size() ? fail(errc::tlog_index) : tree_.head_at(head.size);
  return own && *own == head;
}

Outcome<void> Monitor::check_attestation(ByteView attestation, const std::string& source) {
  DAYMARK_TRY(const tlog::TreeHead head, attested_head(attestation, source));
  if (confirms(head)) return {};
  Alarm alarm(head.size > tree_.size() ? errc::monitor_withheld : errc::monitor_history, source);
  alarm.detail = fmt::format("the GPU relied on a log head of size {}", head.size.value);
  return raise(std::move(alarm));
}

Outcome<void> Monitor::check_leaf(ByteView file, const std::string& source) {
  if (!fleet_) return refuse(errc::monitor_charter_unknown, source);
  DAYMARK_CHECK(examine());
  DAYMARK_TRY(const order::LeafFile parsed, about(order::parse_leaf_file(file), source));
  DAYMARK_TRY(auto alarms, about(fleet_->check_leaf(parsed, source), source));
  return raise_all(std::move(alarms));
}

Outcome<bool> Monitor::has_leaf(ByteView file, const std::string& source) {
  DAYMARK_CHECK(examine());
  DAYMARK_TRY(const order::LeafFile parsed, about(order::parse_leaf_file(file), source));
  return fleet_ && fleet_->has_leaf(parsed);
}

std::vector<LogName> Monitor::logs() const {
  std::vector<LogName> out;
  for (std::size_t i = 0; i < witnesses_.logs().size(); ++i) {
    const tlog::VerifierKey& key = witnesses_.logs()[i];
    // Several keys of one origin are the log's and its standby's.
    if (std::ranges::find(out, key.name, &LogName::origin) != out.end()) continue;
    out.push_back({std::string(key.name), tlog::format_vkey(key.name, key.type, key.key),
                   std::string(witnesses_.log_url(i))});
  }
  return out;
}

std::vector<std::string> Monitor::mirror_urls() const {
  std::vector<std::string> out;
  if (!fleet_) return out;
  for (const order::Charter* const charter : fleet_->charters()) {
    if (charter->revision >= fleet_->revision_in_use()) add_mirror_urls(*charter, out);
  }
  return out;
}

void add_mirror_urls(const order::Charter& charter, std::vector<std::string>& out) {
  const Result<tlog::Policy> mirrors = tlog::Policy::parse(charter.mirror_policy);
  for (std::size_t i = 0; mirrors && i < mirrors->member_count(); ++i) {
    const std::string_view url = mirrors->witness_url(i);
    if (!url.empty() && std::ranges::count(out, url) == 0) out.emplace_back(url);
  }
}

}  // namespace daymark::monitor
