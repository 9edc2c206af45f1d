// Real governors by the thousand in the fleet of a running `daymark up`, which has at most 64 of
// its own: many_chips FOLDER CLOCK_FILE CHIPS
//
// Enrols them, then reads a number from each line of its input and gives so many of them one round
// with beacon and authority. Prints "done" after the enrolment and after each round.
#include <iostream>
#include <list>

#include <fmt/format.h>

#include "daymark/agent/enrolment.h"
#include "daymark/authority/grant_folder.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/sim/fleet/fleet_chip.h"

namespace daymark {
namespace {

/// So many chips share a credential: their requests stay within its burst.
constexpr std::size_t rack_size = 40;

template <class T>
T must(Outcome<T> outcome) {
  if (!outcome) throw std::runtime_error(describe(outcome.error()));
  return *std::move(outcome);
}

class Hall {
 public:
  Hall(const std::string& folder, const std::string& clock_file)
      : folder_(folder), truth_(clock_file) {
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
    const auto degrees_away = static_cast<double>(number / rack_size % 3);
    chip.place = geo::LatLon::of(beacon_.place.latitude * 1e-7 + 2 * degrees_away,
                                 beacon_.place.longitude * 1e-7)
                     .value();
  }

  void round(std::size_t count) {
    auto agent = agents_.begin();
    auto chip = chips_.begin();
    for (std::size_t i = 1; i <= std::min(count, chips_.size()); ++i, ++chip) {
      clock_.step(truth_.now() - clock_.now());
      chip->range({&beacon_, 1});
      chip->run_agents();
      must(agent->post_ranging(chip->id(), chip->rangings()));
      if (i % rack_size == 0) ++agent;
    }
  }

 private:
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
  std::list<authority::AuthorityClient> operators_;
  std::list<authority::AuthorityClient> agents_;
  std::list<sim::FleetChip> chips_;
};

}  // namespace
}  // namespace daymark

int main(int count, char** words) try {
  const std::vector<std::string> arguments(words, words + count);
  daymark::Hall hall(arguments.at(1), arguments.at(2));
  for (std::size_t left = std::stoul(arguments.at(3)); left > 0; --left)
    hall.enrol();
  for (std::size_t chips = 0; std::cout << "done\n" << std::flush && std::cin >> chips;)
    hall.round(chips);
  return 0;
} catch (const std::exception& failure) {
  std::cerr << "many_chips: " << failure.what() << '\n';
  return 3;
}
