// Real governors by the thousand in the fleet of a running `daymark up`, which has at most 64 of
// its own: many_chips FOLDER CLOCK_FILE CHIPS
//
// Enrols them, then reads a number from each line of its input and gives so many of them one round
// with beacon and authority. Prints "done" after the enrolment and after each round.
//
// A line "day N" instead moves the clock file through the 25 hours before the true time, in which
// the first N GPUs work and attest. From then on, they also work between rounds.
#include <cmath>
#include <deque>
#include <iostream>
#include <numbers>
#include <thread>

#include <fmt/format.h>

#include "daymark/agent/enrolment.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/sim/fleet/fleet_chip.h"

namespace daymark {
namespace {

/// So many chips share a credential: their requests stay within its burst.
constexpr std::size_t rack_size = 40;
constexpr std::size_t host_size = 8;

/// A host's load follows the time of day, and some hosts are much busier than others.
governor::UsageRequest work_of(std::size_t host, UnixMillis start, UnixMillis end) {
  const double span_s = static_cast<double>((end - start).value) / 1000;
  const double angle =
      2 * std::numbers::pi * (static_cast<double>(start.value) / 1000 + span_s / 2) / 86'400;
  const double load = (0.62 + 0.2 * std::sin(angle) + 0.16 * std::sin(3 * angle)) *
                      (1 - 0.04 * static_cast<double>(host * 7 % 11));
  const auto total = [&](double rate) { return static_cast<std::uint64_t>(rate * span_s); };
  const ledger::Sums use{
      {total(800 * load)}, {total(980 * load)}, {total(80 + 420 * load)}, {total(1000)}};
  return {start, end, use, Level::host_signed, {}};
}

template <class T>
T must(Outcome<T> outcome) {
  if (!outcome) throw std::runtime_error(describe(outcome.error()));
  return *std::move(outcome);
}

class Hall {
 public:
  Hall(const std::string& folder, const std::string& clock_file)
      : folder_(folder), clock_file_(clock_file), truth_(clock_file) {
    const std::vector<Byte> encoded = must(read_file(folder_.charter()));
    beacon_ = {key("beacon"), order::parse_charter(encoded).value().beacons[0].place};
  }

  void enrol() {
    const std::size_t number = chips_.size();
    if (number % rack_size == 0) {
      operators_.push_back(client(authority::Role::fleet_operator));
      agents_.push_back(client(authority::Role::agent));
    }
    sim::FleetChip& chip = chips_.emplace_back(number + 1, maker_.public_key(), clock_);
    must(about(chip.restart(), "governor"));
    must(agent::enrol_chip({&chip.client(), &operators_.back(), &truth_, &random_},
                           {&maker_, &owner_, {&owner_, &authority_}}, label(number)));
    chip.add_agent(agents_.back());
    const std::string name =
        fmt::format(R"({{"host": "node{:03}", "chips": {{"{}": "gpu{}"}}}})",
                    number / host_size + 1, to_hex(chip.id().view()), number % host_size);
    must(agents_.back().post("/names", bytes_of(name), "application/json"));
    const auto degrees_away = static_cast<double>(number / rack_size % 3);
    chip.place = geo::LatLon::of(beacon_.place.latitude * 1e-7 + 2 * degrees_away,
                                 beacon_.place.longitude * 1e-7)
                     .value();
  }

  void round(std::size_t count) {
    for (std::size_t i = 0; i < std::min(count, chips_.size()); ++i)
      visit(i);
  }

  /// To save time, hosts take turns and attest only every five hours.
  void work_for_a_day(std::size_t count) {
    constexpr std::size_t steps = 75;
    constexpr std::size_t turns = 15;
    for (std::size_t step = 0; step <= steps; ++step) {
      const Millis ago = minutes(20 * static_cast<std::int64_t>(steps - step));
      must(write_file(clock_file_, bytes_of(std::to_string(-ago.value))));
      if (step == 1) await_allowance(chips_.at(count - 1).id());
      for (std::size_t i = 0; i < std::min(count, chips_.size()); ++i) {
        const bool is_round = step == 0 || step == steps;
        if (is_round) visit(i);
        if (!is_round && i / host_size % turns == step % turns) attest(i);
        worked_until_.try_emplace(i, clock_.now());
      }
    }
  }

 private:
  /// The authority counts in the background, and would otherwise miss the start of the day.
  void await_allowance(const ChipId& chip) const {
    for (int tries = 0; !must(operators_.front().get("/usage")).contains(to_hex(chip.view()));
         ++tries) {
      if (tries == 300) throw std::runtime_error("the GPUs' licences are not in force");
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
  }

  void catch_up(std::size_t i) {
    clock_.step(truth_.now() - clock_.now());
    if (!worked_until_.contains(i)) return;
    const UnixMillis start = std::exchange(worked_until_[i], clock_.now());
    must(chips_[i].client().record_usage(work_of(i / host_size, start, clock_.now())));
  }

  void attest(std::size_t i) {
    catch_up(i);
    must(agents_[i / rack_size].post_attestation(must(chips_[i].client().attest(Digest{})).bytes));
  }

  void visit(std::size_t i) {
    catch_up(i);
    sim::FleetChip& chip = chips_[i];
    chip.range({&beacon_, 1});
    chip.run_agents();
    must(agents_[i / rack_size].post_ranging(chip.id(), chip.rangings()));
  }

  /// One chip bears what a page or a spreadsheet might take for more than text.
  static agent::ChipLabel label(std::size_t number) {
    if (number == 77) return {"<img src=x onerror=alert(1)>", R"(=1+1,"two")"};
    return {number % 4 == 3 ? "simulated Ascend 910C" : "simulated H20",
            fmt::format("rack{:03}-{:02}", number / rack_size, number % rack_size)};
  }

  [[nodiscard]] crypto::SecretKey key(const char* name) const {
    return must(crypto::read_key_pair(folder_.secret_key(name))).sign;
  }

  authority::AuthorityClient client(authority::Role role) {
    net::HttpAccess access;
    access.bearer = authority::make_credential(random_);
    const Digest hash = authority::credential_hash(access.bearer).value();
    must(authority::GrantFolder(folder_.part("authority")).grant({{role, {}}, hash, truth_.now()}));
    const auto context = installation::parse_context(must(read_text(folder_.context())));
    return authority::AuthorityClient(context.value().authority, access);
  }

  installation::Directory folder_;
  std::string clock_file_;
  ControlledClock truth_;
  sim::SteppedClock clock_{truth_.now()};
  crypto::SystemRandom random_;
  crypto::SecretKey maker_key_ = key("maker");
  crypto::SecretKey owner_key_ = key("owner");
  crypto::SecretKey authority_key_ = key("authority");
  crypto::SecretSigner maker_{maker_key_};
  crypto::SecretSigner owner_{owner_key_};
  crypto::SecretSigner authority_{authority_key_};
  sim::FleetBeacon beacon_;
  std::deque<authority::AuthorityClient> operators_;
  std::deque<authority::AuthorityClient> agents_;
  std::deque<sim::FleetChip> chips_;
  std::map<std::size_t, UnixMillis> worked_until_;
};

}  // namespace
}  // namespace daymark

int main(int count, char** words) try {
  const std::vector<std::string> arguments(words, words + count);
  daymark::Hall hall(arguments.at(1), arguments.at(2));
  for (std::size_t left = std::stoul(arguments.at(3)); left > 0; --left)
    hall.enrol();
  for (std::string line; std::cout << "done\n" << std::flush && std::getline(std::cin, line);) {
    if (line.starts_with("day ")) {
      hall.work_for_a_day(std::stoul(line.substr(4)));
    } else {
      hall.round(std::stoul(line));
    }
  }
  return 0;
} catch (const std::exception& failure) {
  std::cerr << "many_chips: " << failure.what() << '\n';
  return 3;
}
