#include "daymark/authority/restore/restore.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <limits>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "daymark/authority/orders/logged_order.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/restore/log_recovery.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/folder_copy.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/staging_directory.h"
#include "daymark/net/descriptor.h"
#include "daymark/order/appeal.h"
#include "daymark/order/errors.h"
#include "daymark/order/finding.h"
#include "daymark/store/sqlite.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/policy.h"
#include "daymark/usage/billing/commitment.h"

namespace daymark::authority {

namespace {

struct RecoveryParts {
  Records& records;
  OrderDesk& orders;  ///< Loaded from `records`.
  Cosigners& cosigners;
  const tlog::TiledStore& log;
  const EntryOpener& opener;
  TreeSize backed_up;  ///< The size of the newest cosigned head in `records`.
};

/// Rebuilds the records of the orders, appeals and findings that are in the log but not in a
/// backup. Not thread-safe. The parts must outlive it.
class RecordRecovery {
 public:
  explicit RecordRecovery(const RecoveryParts& parts) : parts_(parts) {}

  /// Records the entries that were appended since the last call. Errors: errc::order_charter if an
  /// entry follows an amendment that could not be proved; those of the records and the log.
  [[nodiscard]] Outcome<void> replay();

  [[nodiscard]] const RecoveredRecords& result() const { return result_; }

 private:
  using CheckProof = std::function<bool(const std::string& proof, const order::Charter& charter)>;

  [[nodiscard]] Outcome<void> replay_order(LeafIndex index, const std::vector<Byte>& entry);
  [[nodiscard]] Outcome<void> record_order(LeafIndex index, ByteView file, bool is_known);
  [[nodiscard]] Outcome<void> record_batch(const ParsedFile& parsed, const Publication& publication,
                                           bool is_known);
  [[nodiscard]] Outcome<void> replay_appeal(LeafIndex index, const std::vector<Byte>& entry);
  [[nodiscard]] Outcome<void> replay_finding(LeafIndex index, const std::vector<Byte>& entry);
  [[nodiscard]] std::string find_proof(LeafIndex index, const DatedCharter& dated,
                                       const CheckProof& check);
  [[nodiscard]] std::string find_proof_under_any_charter(LeafIndex index, const CheckProof& check);

  RecoveryParts parts_;
  LeafIndex next_;
  std::set<LeafIndex> known_findings_;
  RecoveredRecords result_;
};

Outcome<void> RecordRecovery::replay() {
  constexpr Page everything{.after = 0, .limit = std::numeric_limits<std::int32_t>::max()};
  DAYMARK_TRY(const auto findings, parts_.records.findings_page(everything));
  for (const StoredFinding& finding : findings)
    known_findings_.insert(finding.index);
  for (; next_.value < parts_.log.tree().size().value; ++next_.value) {
    DAYMARK_TRY(const std::vector<Byte> entry, parts_.log.entry(next_));
    if (billing::parse_commitment(entry)) continue;
    if (order::is_appeal_entry(entry)) {
      DAYMARK_CHECK(replay_appeal(next_, entry));
    } else if (order::is_finding_entry(entry)) {
      DAYMARK_CHECK(replay_finding(next_, entry));
    } else {
      DAYMARK_CHECK(replay_order(next_, entry));
    }
  }
  return {};
}

Outcome<void> RecordRecovery::replay_order(LeafIndex index, const std::vector<Byte>& entry) {
  DAYMARK_TRY(const order::SignedOrder logged, about(order::parse_signed_order(entry), "entry"));
  DAYMARK_TRY(const auto known, parts_.records.order(logged.order.hash));
  if (known && known->publication) return {};
  const bool is_lost_batch = !known && logged.order.kind == order::OrderKind::license;
  if (is_lost_batch && index.value < parts_.backed_up.value) return {};
  if (is_lost_batch) ++result_.lost_batches;
  const std::optional<std::vector<Byte>> file = known ? known->file : parts_.opener.open(entry);
  // New licences do not depend on a lost batch, so nobody is asked to open one.
  if (!file && !is_lost_batch) result_.sealed.push_back(entry);
  if (!file || !result_.sealed.empty()) return {};
  return record_order(index, *file, known.has_value());
}

Outcome<void> RecordRecovery::record_order(LeafIndex index, ByteView file, bool is_known) {
  DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, parse_file(file));
  const order::Order& order = parsed->order;
  const DatedCharter* const charter = parts_.orders.charters().find(order.charter);
  if (charter == nullptr) {
    return refuse(errc::order_charter, fmt::format("log entry {}", index.value),
                  "the amendment before it could not be proved. Start the witnesses and mirrors "
                  "of the earlier charter, or restore a newer backup");
  }
  governor::OrderParts logged{{}, {}, parsed->file.salt, parsed->file.content};
  DAYMARK_TRY(logged.envelope, about(order::envelope_of(parsed->file), "order"));
  Outcome<Publication> publication;
  const auto proves = [&](const std::string& proof, const order::Charter& under) {
    logged.proof = proof;
    publication = check_logged(logged, under);
    return publication.has_value();
  };
  const bool is_batch = order.kind == order::OrderKind::license;
  if (find_proof(index, *charter, proves).empty()) {
    if (is_known || is_batch) return {};
    // As after a crash, the authority publishes the order when it starts, unless it has expired.
    result_.unproven.push_back(index.value);
    return parts_.records.add_order({order.hash, order.kind, {file.begin(), file.end()}, {}}, {});
  }
  if (is_batch) return record_batch(*parsed, *publication, is_known);
  DAYMARK_CHECK(parts_.orders.adopt(logged));
  ++result_.counts[std::string(order::name_of(order.kind))];
  const TreeSize size =
      tlog::parse_checkpoint(tlog::parse_proof(logged.proof)->checkpoint)->head.size;
  const bool is_first_proof = size.value == index.value + 1;
  if (!is_first_proof && publication->binds_at > publication->logged_at) {
    result_.proven_later.push_back(index.value);
  }
  return {};
}

/// A batch whose leaves are lost is recorded with no slots, so no chip's leaf is looked up in it.
Outcome<void> RecordRecovery::record_batch(const ParsedFile& parsed, const Publication& publication,
                                           bool is_known) {
  const order::Order& order = parsed.order;
  if (!is_known) {
    const StoredOrder stored{order.hash, order.kind, order::print_order_file(parsed.file), {}};
    const Outcome<void> added =
        parts_.records.add_licence(stored, {order.batch_root, order.seq, 0, 0});
    // A stale authority may have given the same number to a batch that it never published.
    if (!added && added.error().error.code == errc::authority_stream_taken) return {};
    DAYMARK_CHECK(added);
  }
  ++result_.counts[std::string(order::name_of(order.kind))];
  return parts_.records.publish_order(order.hash, publication);
}

Outcome<void> RecordRecovery::replay_appeal(LeafIndex index, const std::vector<Byte>& entry) {
  DAYMARK_TRY(const order::Appeal appeal, about(order::read_appeal_entry(entry), "entry"));
  DAYMARK_TRY(const std::vector<StoredAppeal> known, parts_.records.appeals(appeal.order));
  if (!known.empty() || !result_.sealed.empty()) return {};
  StoredAppeal out{appeal.hash, appeal.order, entry, index, {}, {}};
  const auto scratch = std::make_unique<order::ProofScratch>();
  out.proof = find_proof_under_any_charter(
      index, [&](const std::string& proof, const order::Charter& charter) {
        const auto proven = order::prove_appeal({entry, proof}, charter, *scratch);
        if (proven) out.logged_at = proven->logged_at();
        return proven.has_value();
      });
  if (out.proof.empty()) return {};
  ++result_.counts["appeal"];
  return parts_.records.add_appeal(out);
}

Outcome<void> RecordRecovery::replay_finding(LeafIndex index, const std::vector<Byte>& entry) {
  if (known_findings_.contains(index)) return {};
  const std::optional<std::vector<Byte>> file = parts_.opener.open(entry);
  if (!file) result_.sealed.push_back(entry);
  if (!file || !result_.sealed.empty()) return {};
  DAYMARK_TRY(const order::FindingFile parsed, about(order::parse_finding_file(*file), "finding"));
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(parsed), "finding"));
  StoredFinding out{finding.hash, *file, index, {}, {}};
  out.proof = find_proof_under_any_charter(
      index, [&](const std::string& proof, const order::Charter& charter) {
        const Result<UnixMillis> logged_at = order::prove_finding(parsed, proof, charter);
        if (logged_at) out.logged_at = *logged_at;
        return logged_at.has_value();
      });
  if (out.proof.empty()) return {};
  ++result_.counts["finding"];
  return parts_.records.add_finding(out);
}

/// PROTOCOL §2.6: the first witnessed proof counts, so the smallest checkpoints are tried first.
std::string RecordRecovery::find_proof(LeafIndex index, const DatedCharter& dated,
                                       const CheckProof& check) {
  const Result<order::Charter> charter = order::parse_charter(dated.encoded);
  if (!charter) return {};
  parts_.cosigners.add(*charter);
  for (TreeSize size{index.value + 1};; ++size.value) {
    const std::string checkpoint = parts_.cosigners.first_from(size, *charter);
    const Result<tlog::Checkpoint> note = tlog::parse_checkpoint(checkpoint);
    if (!note) return {};
    size = note->head.size;
    const auto path = parts_.log.tree().inclusion_path(index, size);
    if (!path) return {};
    std::string proof = tlog::make_proof(index, *path, checkpoint);
    if (check(proof, *charter)) return proof;
  }
}

/// Appeals and findings do not name their charter. An entry without a proof is noted as unproven.
std::string RecordRecovery::find_proof_under_any_charter(LeafIndex index, const CheckProof& check) {
  for (const CharterLink* const link : std::views::reverse(parts_.orders.charters().links())) {
    std::string proof = find_proof(index, link->charter, check);
    if (!proof.empty()) return proof;
  }
  result_.unproven.push_back(index.value);
  return {};
}

namespace fs = std::filesystem;

/// The verifier key of the log in `directory`, among the logs of the charter.
Outcome<std::string> log_vkey_of(const std::string& directory, const order::Charter& charter) {
  const std::string file = directory + "/log/head.signed";
  DAYMARK_TRY(const std::string text, read_text(file, tlog::note_size_max));
  DAYMARK_TRY(const tlog::Checkpoint head, about(tlog::parse_checkpoint(text), file));
  DAYMARK_TRY(const tlog::Policy policy, about(tlog::Policy::parse(charter.log_policy), "charter"));
  for (const tlog::VerifierKey& log : policy.logs()) {
    if (tlog::verify_log_signature(head, log))
      return tlog::format_vkey(log.name, log.type, log.key);
  }
  return refuse(errc::checkpoint_unsigned, directory,
                "it belongs to another fleet than the charter");
}

/// Copies everything but the log, which is rebuilt.
Outcome<void> copy_records(const std::string& backup, const std::string& staging) {
  std::error_code failed;
  fs::permissions(staging, fs::perms::owner_all, failed);
  for (const char* name : {"batches", "requests", "grants"}) {
    DAYMARK_CHECK(copy_folder(backup + "/" + name, staging + "/" + name));
    fs::permissions(staging + "/" + name, fs::perms::owner_all, failed);
  }
  for (const char* name : {"/authority.db", "/authority.db-wal", "/last-backup"}) {
    if (path_exists(backup + name) && !fs::copy_file(backup + name, staging + name, failed)) {
      return refuse(errc::file_not_written, staging + name, failed.message());
    }
  }
  for (const fs::directory_entry& file : fs::recursive_directory_iterator(staging, failed))
    fs::permissions(file, fs::perms::owner_write, fs::perm_options::add, failed);
  DAYMARK_TRY(store::Database database, store::Database::open(staging + "/authority.db",
                                                              {.mode = store::OpenMode::existing}));
  return database.check();
}

/// The steps of one restore, in a staging directory that has the backup's records.
class Rebuild {
 public:
  Rebuild(const RestoreRequest& request, Records& records, OrderDesk& orders, std::string vkey)
      : request_(request),
        records_(records),
        orders_(orders),
        vkey_(std::move(vkey)),
        origin_(vkey_.substr(0, vkey_.find('+'))),
        cosigners_(vkey_, request.local, request.open_source) {}

  Outcome<RestoreReport> run(const std::string& log_directory) {
    DAYMARK_TRY(LogRecovery log, open_log(log_directory));
    DAYMARK_TRY(const std::uint64_t chips_before, records_.chip_count());
    RecordRecovery recovery(
        {records_, orders_, cosigners_, log.log(), request_.opener, {report_.backup_entries}});
    add_cosigners();
    // An amendment can name further mirrors, which have the entries that follow it.
    do {
      DAYMARK_CHECK(log.extend());
      DAYMARK_CHECK(recovery.replay());
    } while (add_cosigners());
    if (recovery.result().sealed.empty()) {
      DAYMARK_CHECK(check_responses());
      DAYMARK_CHECK(log.check_complete());
      DAYMARK_CHECK(publish(log.log()));
      DAYMARK_TRY(const bool all_kept, log.keep_uncosigned());
      report_.discarded_uncosigned = !all_kept;
      DAYMARK_CHECK(recovery.replay());
    }
    report_.records = recovery.result();
    report_.log_entries = log.log().tree().size().value;
    DAYMARK_TRY(const std::vector<ChipRecord> chips, records_.chips());
    for (const ChipRecord& chip : std::span(chips).subspan(chips_before))
      report_.new_chips.push_back(chip.chip);
    return report_;
  }

 private:
  Outcome<LogRecovery> open_log(const std::string& log_directory) {
    std::vector<tlog::TiledStore> copies;
    DAYMARK_TRY(tlog::TiledStore backed_up, read_log(request_.backup + "/log", vkey_));
    copies.push_back(std::move(backed_up));
    // The directory that is replaced may be damaged, or may have entries that no mirror has.
    if (auto replaced = read_log(request_.directory + "/log", vkey_)) {
      copies.push_back(*std::move(replaced));
    }
    DAYMARK_CHECK(make_folder(log_directory));
    DAYMARK_TRY(tlog::TiledStore log,
                tlog::TiledStore::open(std::make_unique<tlog::FolderDisk>(log_directory), vkey_,
                                       tlog::TiledStore::Missing::start_empty, 0));
    if (copies.front().settled().value == 0)
      DAYMARK_CHECK(log.settle(copies.front().settled_text()));
    LogRecovery out(std::move(log), std::move(copies), cosigners_);
    DAYMARK_CHECK(require_heads(out));
    for (const std::string& mirror : request_.mirrors)
      DAYMARK_CHECK(cosigners_.add(mirror));
    return out;
  }

  Outcome<void> require_heads(LogRecovery& log) {
    DAYMARK_TRY(const std::string cosigned, records_.cosigned_head(origin_));
    if (!cosigned.empty()) {
      DAYMARK_CHECK(log.require(request_.backup, cosigned));
      report_.backup_entries = cosigners_.head_of(cosigned)->size.value;
    }
    for (const std::string& directory : {request_.backup, request_.directory}) {
      const std::string file = directory + "/log/head.seen";
      const std::string seen = read_text(file, tlog::note_size_max).value_or("");
      if (cosigners_.head_of(seen)) DAYMARK_CHECK(log.require(file, seen));
    }
    return {};
  }

  /// Adds those of the charter in force and of the newest one. Returns true if any were new.
  bool add_cosigners() {
    const Result<order::Charter> in_force = orders_.charter();
    const auto newest = order::parse_charter(orders_.charters().links().back()->charter.encoded);
    const bool added = in_force && cosigners_.add(*in_force);
    return (newest && cosigners_.add(*newest)) || added;
  }

  /// A cosigned head that turns up after the log has continued would stop the log for good.
  Outcome<void> check_responses() {
    DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
    report_.skipped = cosigners_.silent(charter);
    const bool is_quorum = cosigners_.silent_quorum(charter);
    if (report_.skipped.empty() || (request_.skip_unreachable && !is_quorum)) return {};
    return refuse(cosigners_.all().at(report_.skipped.front()).failure->error.code,
                  fmt::format("{}", fmt::join(report_.skipped, ", ")),
                  is_quorum
                      ? "these witnesses are a quorum and may know of later entries, so start them"
                      : "these witnesses or mirrors may know of later entries. Start them, or pass "
                        "--skip-unreachable if they are lost for good");
  }

  Outcome<void> publish(tlog::TiledStore& log) {
    DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
    const TreeSize size = log.tree().size();
    if (size.value == 0) return {};
    if (size.value > report_.backup_entries) {
      const std::string merged = cosigners_.first_from(size, charter);
      DAYMARK_CHECK(
          records_.put_cosigned_head(origin_, merged.empty() ? log.settled_text() : merged));
    }
    DAYMARK_TRY(const std::string cosigned, records_.cosigned_head(origin_));
    return log.publish(cosigned);
  }

  const RestoreRequest& request_;
  Records& records_;
  OrderDesk& orders_;
  std::string vkey_;
  std::string origin_;
  Cosigners cosigners_;
  RestoreReport report_;
};

Outcome<RestoreReport> rebuild_in(const std::string& staging, const RestoreRequest& request,
                                  Clock& clock) {
  DAYMARK_TRY(const order::Charter first, about(order::parse_charter(request.charter), "charter"));
  DAYMARK_TRY(std::string vkey, log_vkey_of(request.backup, first));
  DAYMARK_CHECK(make_folder(staging));
  DAYMARK_CHECK(copy_records(request.backup, staging));
  PosixCalls calls;
  DAYMARK_TRY(const auto archive, open_leaf_archive(calls, staging + "/batches"));
  DAYMARK_TRY(const auto records, open_sqlite_records(staging + "/authority.db", archive.get()));
  Publisher without_log({}, *records);
  OrderDesk orders(*records, *archive, without_log, clock, request.charter);
  DAYMARK_CHECK(orders.load());
  return Rebuild(request, *records, orders, std::move(vkey)).run(staging + "/log");
}

/// Returns where the previous directory was moved to.
Outcome<std::string> put_in_place(const std::string& staging, const std::string& directory) {
  const net::Descriptor written(::open(staging.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!written.is_open() || ::syncfs(written.get()) != 0) {
    return refuse(errc::file_not_written, staging, net::os_error_text());
  }
  std::string kept;
  std::error_code failed;
  if (path_exists(directory)) {
    for (int number = 1; kept.empty() || path_exists(kept); ++number)
      kept = fmt::format("{}.replaced-{}", directory, number);
    fs::rename(directory, kept, failed);
    if (failed) return refuse(errc::file_not_written, kept, failed.message());
  }
  fs::rename(staging, directory, failed);
  if (!failed) return kept;
  const std::string why = failed.message();
  if (!kept.empty()) fs::rename(kept, directory, failed);
  return refuse(errc::file_not_written, directory, why);
}

/// Locks the directory of a stopped authority, so that it cannot start meanwhile.
Outcome<std::optional<tlog::FolderLock>> lock_if_used(const std::string& directory) {
  if (!path_exists(directory + "/batches/lock")) return std::nullopt;
  Outcome<tlog::FolderLock> lock = tlog::FolderLock::take(directory + "/batches");
  if (!lock) return refuse(lock.error().error.code, directory, lock.error().detail);
  return *std::move(lock);
}

}  // namespace

Outcome<RestoreReport> restore_authority(const RestoreRequest& request, Clock& clock) {
  if (!path_exists(request.backup + "/authority.db")) {
    return refuse(errc::file_not_opened, request.backup, "it is not a backup of an authority");
  }
  DAYMARK_CHECK(check_folder_usable(request.backup));
  DAYMARK_CHECK(check_folder_usable(request.directory));
  std::error_code none;
  const fs::path resolved = fs::weakly_canonical(fs::absolute(request.directory, none), none);
  const std::string directory = resolved.has_filename() ? resolved : resolved.parent_path();
  const bool is_authoritys =
      path_exists(directory + "/authority.db") || path_exists(directory + "/log/head.signed") ||
      path_exists(directory + "/batches") || path_exists(directory + "/grants");
  if (path_exists(directory) && !is_authoritys && !fs::is_empty(directory, none)) {
    return refuse(errc::file_exists, directory, "it is not an authority's directory");
  }
  DAYMARK_TRY(const auto lock, lock_if_used(directory));
  DAYMARK_TRY(const StagingDirectory place, StagingDirectory::make(directory));
  const std::string staging = place.path();
  Outcome<RestoreReport> out = rebuild_in(staging, request, clock);
  if (out && out->records.sealed.empty()) {
    const Outcome<std::string> replaced = put_in_place(staging, directory);
    if (replaced) out->replaced = *replaced;
    if (!replaced) out = std::unexpected(replaced.error());
  }
  if (!out && out.error().subject.starts_with(staging)) {
    out.error().subject.replace(0, staging.size(), request.backup);
  }
  return out;
}

Outcome<std::optional<std::uint64_t>> cosigned_entries(const std::string& directory,
                                                       const FolderFacts& facts,
                                                       std::vector<LocalCosigner> local) {
  DAYMARK_TRY(const order::Charter oldest,
              about(order::parse_charter(facts.charters.front()), "charter"));
  DAYMARK_TRY(const std::string vkey, log_vkey_of(directory, oldest));
  DAYMARK_TRY(const tlog::TiledStore log, read_log(directory + "/log", vkey));
  Cosigners cosigners(vkey, std::move(local), open_log_source);
  // The newest charter may not be in force yet.
  for (const auto& encoded : facts.charters | std::views::reverse | std::views::take(2)) {
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
    cosigners.add(charter);
  }
  std::optional<std::uint64_t> out;
  for (const auto& [location, cosigner] : cosigners.all()) {
    if (cosigner.checkpoint.empty()) continue;
    out = std::max(out.value_or(0), cosigner.head.size.value);
    const Result<tlog::TreeHead> own = log.tree().head_at(cosigner.head.size);
    if (own && *own != cosigner.head) {
      return refuse(errc::log_forked, directory, "run `daymark fleet restore`");
    }
  }
  return out;
}

}  // namespace daymark::authority
