#include "daymark/authority/restore/log_recovery.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/tlog/errors.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/policy.h"

namespace daymark::authority {

namespace {

using SignatureLines = std::set<std::string>;

/// Calls `visit` with each witness and mirror of a charter.
void each_cosigner(const order::Charter& charter,
                   const std::function<void(const tlog::Policy&, std::size_t)>& visit) {
  for (const std::string_view text : {charter.log_policy, charter.mirror_policy}) {
    const Result<tlog::Policy> policy = tlog::Policy::parse(text);
    for (std::size_t i = 0; policy && i < policy->member_count(); ++i)
      visit(*policy, i);
  }
}

void add_line_by(const tlog::VerifierKey& key, const tlog::Note& note, SignatureLines& out) {
  const auto lines = note.list();
  const auto found = std::ranges::find_if(lines, [&](const tlog::NoteSignature& line) {
    return line.name == key.name && line.hash == key.hash;
  });
  if (found != lines.end()) out.insert(fmt::format("— {} {}\n", found->name, found->base64));
}

/// Merges checkpoints of one head, all of which the log has signed.
std::string merge_checkpoints(const std::vector<std::string>& texts, const tlog::VerifierKey& log,
                              const order::Charter& charter) {
  std::vector<tlog::Checkpoint> notes;
  notes.reserve(texts.size());
  for (const std::string& text : texts)
    notes.push_back(tlog::parse_checkpoint(text).value());
  const std::string_view body = notes.front().note.body;
  SignatureLines own;
  add_line_by(log, notes.front().note, own);
  SignatureLines cosignatures;
  each_cosigner(charter, [&](const tlog::Policy& policy, std::size_t i) {
    const tlog::VerifierKey& key = policy.witness_key(i);
    const auto cosigned = std::ranges::find_if(notes, [&](const tlog::Checkpoint& note) {
      return note.note.body == body && tlog::verify_cosignature(note, key);
    });
    if (cosigned != notes.end()) add_line_by(key, cosigned->note, cosignatures);
  });
  std::string lines = *own.begin();
  for (const std::string& line : cosignatures)
    lines += line;
  return tlog::make_note(body, lines);
}

}  // namespace

std::string Cosigners::location_of(const tlog::Policy& policy, std::size_t member) const {
  const auto local = std::ranges::find(local_, policy.witness_key(member).key, &LocalCosigner::key);
  return local == local_.end() ? std::string(policy.witness_url(member)) : local->directory;
}

bool Cosigners::add(const order::Charter& charter) {
  const std::size_t before = by_location_.size();
  each_cosigner(charter, [this](const tlog::Policy& policy, std::size_t i) {
    // The authority never contacts one that has no URL. silent() reports any other failure.
    if (!policy.witness_url(i).empty()) (void)add(location_of(policy, i));
  });
  return by_location_.size() != before;
}

Outcome<void> Cosigners::add(const std::string& location) {
  const auto [place, is_new] = by_location_.try_emplace(location);
  Cosigner& cosigner = place->second;
  const auto query = [&]() -> Outcome<void> {
    DAYMARK_TRY(std::string checkpoint, cosigner.source->newest());
    if (checkpoint.empty()) return {};
    DAYMARK_TRY(cosigner.head, head_of(checkpoint));
    cosigner.checkpoint = std::move(checkpoint);
    return {};
  };
  if (is_new) {
    cosigner.location = location;
    cosigner.is_local =
        std::ranges::find(local_, location, &LocalCosigner::directory) != local_.end();
    cosigner.source = open_(location, vkey_);
    if (const Outcome<void> done = query(); !done) cosigner.failure = done.error();
  }
  return cosigner.failure ? std::unexpected(*cosigner.failure) : Outcome<void>{};
}

std::vector<std::string> Cosigners::silent(const order::Charter& charter) const {
  std::set<std::string> out;
  each_cosigner(charter, [&](const tlog::Policy& policy, std::size_t i) {
    const auto found = by_location_.find(location_of(policy, i));
    if (found != by_location_.end() && found->second.failure) out.insert(found->first);
  });
  return {out.begin(), out.end()};
}

bool Cosigners::silent_quorum(const order::Charter& charter) const {
  const Result<tlog::Policy> policy = tlog::Policy::parse(charter.log_policy);
  tlog::MemberSet silent = 0;
  for (std::size_t i = 0; policy && i < policy->member_count(); ++i) {
    const auto found = by_location_.find(location_of(*policy, i));
    if (found != by_location_.end() && found->second.failure && !found->second.is_local) {
      silent |= tlog::MemberSet{1} << i;
    }
  }
  return silent != 0 && policy->met_by(silent);
}

std::string Cosigners::first_from(TreeSize size, const order::Charter& charter) {
  std::map<TreeSize, std::vector<std::string>> by_size;
  for (auto& [location, cosigner] : by_location_) {
    if (cosigner.checkpoint.empty() || cosigner.head.size < size) continue;
    std::string text = cosigner.source->first_from(size).value_or("");
    const Outcome<tlog::TreeHead> head = head_of(text);
    if (head && head->size >= size) by_size[head->size].push_back(std::move(text));
  }
  const Result<tlog::VerifierKey> log = tlog::parse_vkey(vkey_);
  if (by_size.empty() || !log) return {};
  return merge_checkpoints(by_size.begin()->second, *log, charter);
}

Outcome<tlog::TreeHead> Cosigners::head_of(std::string_view checkpoint) const {
  DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(vkey_), vkey_));
  DAYMARK_TRY(const tlog::Checkpoint note, about(tlog::parse_checkpoint(checkpoint), "checkpoint"));
  DAYMARK_CHECK(about(tlog::verify_log_signature(note, key), "checkpoint"));
  return note.head;
}

Outcome<void> LogRecovery::require(const std::string& holder, const std::string& checkpoint) {
  DAYMARK_TRY(const tlog::TreeHead head, cosigners_.head_of(checkpoint));
  required_.push_back({holder, checkpoint, head});
  return {};
}

/// The shortest comes first.
std::vector<LogRecovery::Head> LogRecovery::heads() const {
  std::vector<Head> out = required_;
  for (const auto& [location, cosigner] : cosigners_.all()) {
    if (!cosigner.checkpoint.empty()) out.push_back({location, cosigner.checkpoint, cosigner.head});
  }
  std::ranges::stable_sort(out, {}, [](const Head& one) { return one.head.size; });
  return out;
}

Outcome<void> LogRecovery::extend() {
  for (const Head& target : heads()) {
    if (target.head.size > log_.tree().size()) DAYMARK_CHECK(extend_to(target));
  }
  return {};
}

Outcome<void> LogRecovery::extend_to(const Head& target) {
  for (const tlog::TiledStore& copy : copies_) {
    DAYMARK_TRY(const bool done, copy_from(copy, target));
    if (done) return {};
  }
  for (const auto& [location, cosigner] : cosigners_.all()) {
    if (cosigner.failure) continue;
    DAYMARK_TRY(const bool done, fetch_from(*cosigner.source, target));
    if (done) return {};
  }
  return {};
}

/// An open copy has hashed all its entries, so they can be streamed.
Outcome<bool> LogRecovery::copy_from(const tlog::TiledStore& copy, const Head& target) {
  const TreeSize start = log_.tree().size();
  const bool fits = copy.tree().head_at(target.head.size) == target.head &&
                    copy.tree().head_at(start) == log_.tree().head();
  if (!fits) return false;
  for (TreeSize from = start; from < target.head.size; from = log_.tree().size()) {
    const TreeSize to = std::min(target.head.size, TreeSize{from.value + tlog::tile_width});
    DAYMARK_TRY(const LogEntries entries, read_entries(copy, {from, to}));
    DAYMARK_CHECK(append(entries));
  }
  DAYMARK_CHECK(log_.settle(target.checkpoint));
  return true;
}

Outcome<bool> LogRecovery::fetch_from(LogSource& source, const Head& target) {
  const Outcome<LogEntries> entries = source.entries({log_.tree().size(), target.head.size});
  if (!entries) return false;
  tlog::Tree tree = log_.tree();
  for (const std::vector<Byte>& entry : *entries)
    tree.append(entry);
  if (tree.head() != target.head) return false;
  DAYMARK_CHECK(append(*entries));
  DAYMARK_CHECK(log_.settle(target.checkpoint));
  return true;
}

Outcome<void> LogRecovery::append(const LogEntries& entries) {
  const std::vector<ByteView> views(entries.begin(), entries.end());
  for (std::size_t at = 0; at < views.size(); at += tlog::tile_width) {
    const std::size_t count = std::min<std::size_t>(tlog::tile_width, views.size() - at);
    DAYMARK_CHECK(log_.append(std::span(views).subspan(at, count)));
  }
  return {};
}

Outcome<void> LogRecovery::check_complete() const {
  const tlog::Tree& tree = log_.tree();
  for (const Head& one : heads()) {
    if (one.head.size > tree.size()) {
      return refuse(errc::log_behind, one.holder,
                    fmt::format("it has a checkpoint of {} entries, but only {} could be fetched "
                                "and verified. Name a mirror that has the rest with --mirror-url",
                                one.head.size.value, tree.size().value));
    }
    if (tree.head_at(one.head.size) != one.head) {
      return refuse(errc::log_forked, one.holder,
                    "its checkpoint belongs to another history than those of the backup and the "
                    "other witnesses. Only a second authority can continue the fleet");
    }
  }
  return {};
}

Outcome<bool> LogRecovery::keep_uncosigned() {
  bool all_agree = true;
  for (const tlog::TiledStore& copy : copies_) {
    if (copy.settled_text().empty()) continue;
    DAYMARK_TRY(const tlog::TreeHead head, cosigners_.head_of(copy.settled_text()));
    const bool is_ahead = head.size > log_.tree().size();
    if (is_ahead) DAYMARK_CHECK(copy_from(copy, {{}, copy.settled_text(), head}));
    all_agree = all_agree && log_.tree().head_at(head.size) == head;
  }
  return all_agree;
}

}  // namespace daymark::authority
