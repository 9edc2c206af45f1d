// The load generator of bench/hosts.sh.
//
//   bench_hosts grant DIR HOSTS own|any   adds their credentials to an authority's directory
//   bench_hosts insert DIR HOSTS          adds their GPUs to its database, as if enrolled
//   bench_hosts run URL HOSTS PIN CHARTER BEACON_KEY…
//
// `run` reads commands from its standard input, and prints a line when each is done.
#include <deque>
#include <iostream>
#include <sstream>

#include "chip_rows.h"
#include "done.h"
#include "load_host.h"
#include <sys/prctl.h>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/storage/records.h"
#include "daymark/authority/work_queue.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/store/sqlite.h"

namespace daymark::bench {

namespace {

authority::Grant host_grant(std::size_t host) {
  return {authority::GrantScope::of_host(authority::Purpose::host),
          authority::credential_hash(host_credential(host)).value(),
          {}};
}

/// cff2357 has no credentials for a host's own GPUs.
void grant_hosts(const std::string& directory, std::size_t hosts, bool is_for_any_gpu) {
  const authority::GrantFolder stored(directory);
  authority::Grants grants = done(stored.read());
  for (std::size_t host = 0; host < hosts; ++host) {
    authority::Grant grant = host_grant(host);
    if (is_for_any_gpu) grant.scope = {authority::Role::agent, {}};
    require(grants.add(grant).has_value(), "a host has a credential already");
  }
  done(write_text(stored.file(), grants.print(), FileMode::secret));
}

void insert_gpus(const std::string& directory, std::size_t hosts) {
  const ChipSwarm swarm(hosts * gpus_per_host);
  store::Database database = done(store::Database::open(directory + "/authority.db"));
  store::Transaction work = done(database.begin());
  put_chips(swarm, 0, std::bind_front(&store::Database::run_with, &database));
  for (std::size_t gpu = 0; gpu < swarm.size(); ++gpu) {
    done(database.run(
        "INSERT INTO documents(kind, chip, subject, body, received) VALUES(?, ?, x'', ?, 0)",
        {static_cast<int>(authority::DocumentKind::host), crypto::chip_id(swarm.key(gpu)).view(),
         bytes_of(host_grant(gpu / gpus_per_host).id())}));
  }
  done(work.commit());
}

void wait_until(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(5);
  while (!condition()) {
    require(std::chrono::steady_clock::now() < deadline, "some GPUs were not served in 5 minutes");
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

/// Each host syncs on a thread of its own. Their rounds share a few hundred threads.
class Load {
 public:
  Load(LoadFleet& fleet, std::size_t hosts) : fleet_(fleet) {
    for (std::size_t i = 0; i < hosts; ++i)
      hosts_.emplace_back(fleet, i);
    for (std::size_t i = 0; i < 256; ++i)
      workers_.emplace_back(std::bind_front(&Load::work, this));
  }

  /// Returns a count for the commands that have one.
  std::size_t obey(const std::string& command, double span_s, const std::string& url) {
    if (command == "flood") return flood(span_s, url);
    const std::map<std::string, std::function<void()>> commands{
        {"sync", [&] { start_syncing(); }},
        {"request", [&] { on_all(&LoadHost::open_requests); }},
        {"attest", [&] { on_all(&LoadHost::sign_attestations); }},
        {"range", [&] { on_all(&LoadHost::measure_round_trips); }},
        {"apply", [&] { on_all(&LoadHost::apply); }},
        {"round", [&] { on_all(&LoadHost::run_round); }},
        {"renew", [&] { on_all(&LoadHost::renew_all); }},
        {"helpers", [&] { on_all(&LoadHost::fetch_helpers); }},
        {"idle", [&] { idle(span_s); }},
        {"attest-licences", [&] { fleet_.attests_licences = true; }},
        {"expect-order", [&] { fleet_.expects_order = true; }},
        {"await-receipts", [&] { await_count(fleet_.receipted, fleet_.swarm.size()); }},
        {"await-rounds", [&] { await_rounds(); }},
        {"await-licences", [&] { await_count(fleet_.unlicensed, 0); }},
        {"await-enrolments", [&] { await_count(fleet_.unenrolled, 0); }},
        {"await-order", [&] { await_count(fleet_.ordered, fleet_.swarm.size()); }}};
    commands.at(command)();
    return 0;
  }

 private:
  using Step = void (LoadHost::*)();
  using Task = std::pair<LoadHost*, Step>;

  void work(const std::vector<Task>& tasks) {
    for (const auto& [host, step] : tasks) {
      (host->*step)();
      --unfinished_;
    }
  }

  /// cff2357 refuses requests while 12 are waiting.
  void schedule(std::size_t host, Step step) {
    ++unfinished_;
    workers_[host % (is_syncing_ ? workers_.size() : 4)].push({&hosts_[host], step});
  }

  static void await_count(const std::atomic<std::size_t>& count, std::size_t wanted) {
    wait_until([&] { return count == wanted; });
  }

  void await_rounds() { await_count(unfinished_, 0); }

  void on_all(Step step) {
    for (std::size_t host = 0; host < hosts_.size(); ++host)
      schedule(host, step);
    await_rounds();
  }

  void start_syncing() {
    is_syncing_ = true;
    for (std::size_t host = 0; host < hosts_.size(); ++host)
      hosts_[host].start_syncing([this, host] { schedule(host, &LoadHost::run_round); });
  }

  /// Each host measures round trips and attests once an hour, and they do so evenly spread.
  void idle(double span_s) {
    const auto start = std::chrono::steady_clock::now();
    const double interval_s = 3600 / static_cast<double>(hosts_.size());
    for (std::size_t turn = 0; static_cast<double>(turn) * interval_s < span_s; ++turn) {
      std::this_thread::sleep_until(
          start + std::chrono::duration<double>(static_cast<double>(turn) * interval_s));
      for (const Step step :
           {&LoadHost::measure_round_trips, &LoadHost::sign_attestations, &LoadHost::run_round})
        schedule(turn * 7919 % hosts_.size(), step);
    }
    std::this_thread::sleep_until(start + std::chrono::duration<double>(span_s));
  }

  /// The request of a host that has all the news, and does not want to wait.
  std::vector<Byte> empty_sync(std::size_t host) {
    authority::sync::Mailbox mailbox({});
    for (std::size_t i = 0; i < gpus_per_host; ++i) {
      (void)mailbox.orders_for(crypto::chip_id(fleet_.swarm.key(host * gpus_per_host + i)),
                               fleet_.charter.hash);
    }
    const authority::sync::Request first = mailbox.next_request();
    const std::string body =
        done(hosts_[host].direct().post("/sync", print_request(first), "application/cbor"));
    (void)mailbox.receive(first, authority::sync::parse_response(bytes_of(body)).value(), {});
    return print_request(mailbox.next_request());
  }

  void flood_from(const std::stop_token& stop, std::size_t host, const std::string& url) {
    const bool syncs = url.ends_with("/sync");
    const std::vector<Byte> body = syncs ? empty_sync(host) : std::vector<Byte>();
    net::HttpConnection connection(hosts_[host].direct().access());
    for (; !stop.stop_requested(); ++responses_) {
      const auto response =
          done(connection.send({syncs ? "POST" : "GET", url, {text_of(body), "application/cbor"}}));
      require(response.status == 200 && response.body.size() < 16, "a response is not empty");
    }
  }

  /// Sends requests without a pause on 64 connections, and returns how many.
  std::size_t flood(double span_s, const std::string& url) {
    std::vector<std::jthread> clients(std::min<std::size_t>(64, hosts_.size()));
    for (std::size_t host = 0; host < clients.size(); ++host)
      clients[host] = std::jthread(std::bind_front(&Load::flood_from, this), host, url);
    std::this_thread::sleep_for(std::chrono::duration<double>(span_s));
    clients.clear();
    return responses_.exchange(0);
  }

  LoadFleet& fleet_;
  std::deque<LoadHost> hosts_;
  std::deque<authority::WorkQueue<Task>> workers_;
  std::atomic<std::size_t> unfinished_ = 0;
  std::atomic<std::size_t> responses_ = 0;
  bool is_syncing_ = false;
};

void run_load(const std::vector<std::string>& words, std::size_t hosts) {
  const ChipSwarm swarm(hosts * gpus_per_host);
  const std::vector<Byte> encoded = done(read_file(words.at(4)));
  // Recent kernels size a process's futex table by its cores, which is far too small for these
  // threads.
  constexpr int pr_futex_hash = 78;
  constexpr unsigned long set_slots = 1;
  (void)::prctl(pr_futex_hash, set_slots, 65'536UL, 0UL, 0UL);
  const order::Charter charter = order::parse_charter(encoded).value();
  LoadFleet fleet{swarm, charter, words.at(1), words.at(3)};
  for (const std::string& file : std::span(words).subspan(5))
    fleet.beacons.push_back(done(crypto::read_key_pair(file)).sign);
  Load load(fleet, hosts);
  for (std::string line; std::getline(std::cin, line);) {
    std::string command;
    std::string url;
    double span_s = 0;
    std::istringstream(line) >> command >> span_s >> url;
    std::cout << load.obey(command, span_s, url) << '\n' << std::flush;
  }
  // The hosts and their workers call one another, so neither can be destroyed first.
  std::_Exit(0);
}

}  // namespace

}  // namespace daymark::bench

int main(int argc, char** argv) try {
  namespace bench = daymark::bench;
  const std::vector<std::string> words(argv + 1, argv + argc);
  const std::size_t hosts = std::stoul(words.at(2));
  if (words[0] == "grant") {
    bench::grant_hosts(words[1], hosts, words.at(3) == "any");
  } else if (words[0] == "insert") {
    bench::insert_gpus(words[1], hosts);
  } else {
    bench::run_load(words, hosts);
  }
} catch (const std::exception& error) {
  std::cerr << "bench_hosts: " << error.what() << ". Run it through bench/hosts.sh.\n";
  return 1;
}
