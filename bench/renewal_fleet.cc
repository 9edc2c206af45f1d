#include "renewal_fleet.h"

#include <fstream>

#include "chip_rows.h"
#include "done.h"
#include "figures.h"

#include "daymark/authority/postgres/lease.h"
#include "daymark/authority/postgres/leaves.h"
#include "daymark/authority/postgres/log_files.h"
#include "daymark/authority/postgres/records.h"
#include "daymark/authority/postgres/requests.h"
#include "daymark/authority/postgres/state.h"
#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/order/leaf_file.h"
#include "daymark/order/proven.h"
#include "daymark/store/sqlite.h"

namespace daymark::bench {

namespace {

constexpr std::string_view batch_terms =
    R"({"validity_s": 604800, "allowance_teraops": 1000000000, "cluster_max": 64,
        "link_megabytes_per_second": 50000})";

/// Writes a leaf file, preceded by its length.
void put_file(std::ofstream& out, ByteView file) {
  ByteArray<4> length{};
  put_big_endian(static_cast<std::uint32_t>(file.size()), std::span(length));
  out << text_of(length) << text_of(file);
}

/// Reads the next leaf file. Returns an empty vector at the end.
std::vector<Byte> read_leaf_file(std::ifstream& in) {
  std::string length(4, '\0');
  if (!in.read(length.data(), 4)) return {};
  std::string file(get_big_endian<std::uint32_t>(bytes_of(length).first<4>()), '\0');
  in.read(file.data(), static_cast<std::streamsize>(file.size()));
  const ByteView bytes = bytes_of(file);
  return {bytes.begin(), bytes.end()};
}

constexpr std::uint64_t leaves_at_once = 1024;

}  // namespace

RenewalFleet::RenewalFleet(Parts parts)
    : key_random_(parts.number),
      parties_(done(sim::FleetParties::create({}, clock_, key_random_))),
      leaves_path_(folder_.path() + "/leaf-files") {
  tlog::LogStore log =
      parts.database ? open_database(*parts.database, *parts.swarm) : open_folder(*parts.swarm);
  if (!parts.request_disk) parts.request_disk = std::make_unique<tlog::FolderDisk>(folder_.path());
  sim::AuthorityStorage storage{
      *archive_,
      std::move(log),
      {records_.get(), std::move(parts.request_disk), std::move(parts.verifier),
       authority::request_segment_bytes, shared_.get()}};
  authority_ = done(sim::DirectAuthority::open(*parties_, std::move(storage), clock_, random_));
}

tlog::LogStore RenewalFleet::open_folder(const ChipSwarm& swarm) {
  const std::string path = folder_.path() + "/authority.db";
  archive_ = done(authority::open_leaf_archive(calls_, folder_.path() + "/batches"));
  records_ = done(authority::open_sqlite_records(path));
  store::Database database = done(store::Database::open(path));
  store::Transaction work = done(database.begin());
  put_chips(swarm, 0, std::bind_front(&store::Database::run_with, &database));
  done(work.commit());
  return done(tlog::LogStore::create(folder_.path() + "/log", parties_->logs().front()));
}

tlog::LogStore RenewalFleet::open_database(const store::PostgresUrl& url, const ChipSwarm& swarm) {
  namespace postgres = authority::postgres;
  session_ = done(postgres::open_home(url));
  SystemClock ticks;
  postgres::Lease lease(session_->database(), ticks, random_);
  done(lease.step({}));
  session_->lead(lease.view().token);
  archive_ = postgres::leaves_in(*session_);
  records_ = postgres::records_in(*session_);
  shared_ = postgres::requests_in(*session_);
  store::Pipeline work;
  put_chips(swarm, 0, [&](std::string_view sql, std::span<const store::Value> values) {
    if (work.add_with(sql, values).bytes() > 1UL << 20)
      done(session_->database().transact(std::exchange(work, {})));
    return Outcome<void>{};
  });
  done(session_->database().transact(work.add("ANALYZE chips")));
  return done(tlog::LogStore::create_on(postgres::log_files_in(*session_), parties_->logs().front(),
                                        postgres::log_fold_bytes));
}

void RenewalFleet::look_up_leaf(std::size_t slot) {
  const auto chip = done(records_->chip(renewals().chips().at(slot)->chip));
  require(chip && done(authority::LeafDesk(*records_, *archive_).newest(*chip)),
          "a leaf is missing");
}

IssueSteps RenewalFleet::issue(Clock clock) {
  IssueSteps out;
  double start = clock();
  const auto lap = [&] {
    const double now = clock();
    return now - std::exchange(start, now);
  };
  const authority::BatchDraft draft = done(authority_->draft_batch(batch_terms));
  out.draft = lap();
  const authority::Acceptance accepted = done(authority_->submit_batch(draft));
  require(accepted.publication.has_value(), "the batch is not public");
  batch_ = accepted.hash;
  out.log = lap();
  write_leaves(draft.content);
  out.leaves = lap();
  return out;
}

void RenewalFleet::write_leaves(const order::BatchContent& batch) {
  std::ofstream out(leaves_path_, std::ios::binary | std::ios::trunc);
  leaf_bytes_ = 0;
  std::uint64_t seen = 0;
  while (seen < batch.leaves) {
    auto page = done(archive_->proven_page(batch.root, {seen, leaves_at_once}));
    require(!page.empty(), "a page of leaves is missing");
    for (authority::ArchivedLeaf& leaf : page) {
      const std::vector<Byte> bytes = order::print_leaf_file(
          {std::move(leaf.leaf), leaf.index, {batch.leaves}, std::move(leaf.path)});
      leaf_bytes_ += bytes.size();
      put_file(out, bytes);
    }
    seen += page.size();
  }
  require(out.flush().good(), "the leaf files can't be written");
}

std::size_t RenewalFleet::count_lost(std::size_t samples) {
  const std::size_t chips = renewals().chips().size();
  const std::size_t stride = std::max<std::size_t>(chips / std::max<std::size_t>(samples, 1), 1);
  std::ifstream in(leaves_path_, std::ios::binary);
  std::size_t lost = 0;
  for (std::size_t slot = 0; slot < chips; ++slot) {
    const std::vector<Byte> file = read_leaf_file(in);
    lost += answers(slot, file) ? 0U : 1U;
    if (slot % stride == 0) prove(file);
  }
  require(read_leaf_file(in).empty(), "there are more leaf files than chips");
  return lost;
}

bool RenewalFleet::answers(std::size_t slot, ByteView file) const {
  const auto parsed = order::parse_leaf_file(file);
  if (!parsed || parsed->index.value != slot) return false;
  const auto leaf = std::make_unique<Result<order::Leaf>>(order::parse_leaf(parsed->leaf));
  const authority::IndexedChip& chip = *renewals().chips().at(slot);
  return leaf->has_value() && (*leaf)->kind == order::LeafKind::licence &&
         (*leaf)->chip == chip.chip && chip.has_asked() && (*leaf)->request == chip.newest.hash;
}

/// Verifies a leaf as a chip does: against the charter, the log, the quorum and its inclusion path.
void RenewalFleet::prove(ByteView file) {
  const governor::OrderParts handed = done(authority_->order(batch_));
  const auto scratch = std::make_unique<order::ProofScratch>();
  const auto proven = order::prove_order(
      {handed.envelope, handed.proof, handed.salt, handed.content}, charter(), *scratch);
  require(proven.has_value(), "the batch is not proven");
  const auto leaf_file = order::parse_leaf_file(file);
  const auto storage = std::make_unique<order::Leaf>();
  require(leaf_file && order::prove_leaf(leaf_file->leaf, leaf_file->where(), *proven, *storage),
          "a leaf is not proven");
}

}  // namespace daymark::bench
