#include "large_folder.h"

#include <algorithm>

#include "chip_rows.h"
#include "done.h"

#include "daymark/authority/licences/request_book.h"
#include "daymark/store/sqlite.h"
#include "daymark/tlog/log_store.h"

namespace daymark::bench {

namespace {

constexpr std::size_t chips_at_once = 1024;

void add_rows(const std::string& folder, const ChipSwarm& swarm) {
  store::Database database = done(store::Database::open(folder + "/authority.db"));
  store::Transaction work = done(database.begin());
  const auto enrolled =
      static_cast<std::uint64_t>(done(database.number("SELECT count(*) FROM chips")));
  put_chips(swarm, enrolled, std::bind_front(&store::Database::run_with, &database));
  done(
      database.run("INSERT INTO orders(hash, kind, file, log_index, proof, logged_at, binds_at) "
                   "SELECT key, kind, file, log_index, proof, logged_at, binds_at "
                   "FROM chips, (SELECT * FROM orders WHERE number = 1) WHERE slot >= ?",
                   {enrolled}));
  done(database.run(
      "INSERT INTO places(chip, seq, hash) SELECT chip, 1, key FROM chips WHERE slot >= ?",
      {enrolled}));
  done(work.commit());
}

void add_entries(tlog::LogStore& log, const ChipSwarm& swarm, std::size_t first,
                 std::size_t count) {
  std::vector<std::vector<Byte>> entries(count, done(log.entry({0})));
  for (std::size_t i = 0; i < count; ++i)
    std::ranges::copy(swarm.key(first + i).bytes, entries[i].begin());
  done(log.append(std::vector<ByteView>(entries.begin(), entries.end())));
  done(log.publish(done(log.sign_checkpoint())));
}

}  // namespace

void enlarge_folder(const std::string& folder, const tlog::NoteSigner& log,
                    const ChipSwarm& swarm) {
  add_rows(folder, swarm);
  tlog::LogStore store = done(tlog::LogStore::open(folder + "/log", log));
  authority::RequestBook book(std::make_unique<tlog::FolderDisk>(folder));
  done(book.open([](ByteView) {}));
  for (std::size_t first = 0; first < swarm.size(); first += chips_at_once) {
    const std::size_t count = std::min(chips_at_once, swarm.size() - first);
    add_entries(store, swarm, first, count);
    done(book.add(swarm.requests(first, count, 1).views()));
  }
}

}  // namespace daymark::bench
