#include "daymark/redteam/stocktake_halls.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/ranging/receipt_batch.h"

namespace daymark::redteam {

namespace {

constexpr UnixMillis noon{1'790'000'000'000};
constexpr std::string_view report_kind = "nvidia-spdm";

const std::array<stocktake::Site, 3> three_halls{
    {{"south", {248'104'000, 1'135'976'000}, StocktakeHalls::radius_km},
     {"west", {264'000'000, 1'066'000'000}, StocktakeHalls::radius_km},
     {"north", {410'000'000, 1'131'000'000}, StocktakeHalls::radius_km}}};

evidence::NvidiaVerifier verifier_under(const device::SimulatedMaker& chip_maker) {
  return evidence::NvidiaVerifier(*evidence::ChainVerifier::create(chip_maker.root()));
}

stocktake::Challenge challenge_at(UnixMillis middle, std::string title) {
  stocktake::Challenge out;
  out.title = std::move(title);
  out.from = middle - minutes(5);
  out.until = middle + minutes(5);
  out.halls.assign(three_halls.begin(), three_halls.end());
  return out;
}

}  // namespace

StocktakeHalls::StocktakeHalls(std::uint64_t seed)
    : random_(seed),
      maker_(device::SimulatedMaker::create(draw())),
      stranger_(device::SimulatedMaker::create(draw())),
      verifier_(verifier_under(maker_)),
      yesterday_(challenge_at(noon - days(1), "yesterday")),
      today_(challenge_at(noon, "today")) {
  for (const stocktake::Site& hall : three_halls)
    add_hall(hall);
  for (stocktake::Challenge* const one : {&yesterday_, &today_}) {
    one->number = draw();
    one->expected = stocktake::hash_serials(list_);
  }
}

Digest StocktakeHalls::draw() {
  Digest out{};
  std::ranges::generate(out, [&] { return static_cast<Byte>(random_()); });
  return out;
}

void StocktakeHalls::add_chip(HallHost& host, ChipSignature signature) {
  const std::string serial = fmt::format("165{:07}", list_.accelerators.size());
  host.chips.push_back({serial, serial, signature});
  list_.accelerators.push_back({serial, "NVIDIA H100", host.hall, {}});
}

void StocktakeHalls::add_hall(const stocktake::Site& hall) {
  const crypto::SecretKey& beacon = beacons_[hall.name] = {draw()};
  for (stocktake::Challenge* const one : {&yesterday_, &today_})
    one->beacons.push_back({hall.name, crypto::ed25519_public(beacon), hall.place, "192.0.2.1:1"});
  for (std::size_t i = 0; i < hosts_per_hall; ++i) {
    HallHost host{fmt::format("{}-{}", hall.name, i), hall.name, {}};
    host.is_mute = i < mute_hosts_per_hall;
    const ChipSignature signature = host.is_mute ? ChipSignature::none : ChipSignature::fresh;
    // Up to a few kilometres of fibre, plus processing time.
    host.round_trip_ms = std::uniform_real_distribution(0.05, 0.5)(random_);
    for (std::size_t chip = 0; chip < chips_per_host; ++chip)
      add_chip(host, signature);
    hosts_.push_back(std::move(host));
  }
}

const stocktake::Challenge& StocktakeHalls::challenge_of(Day day) const {
  return day == Day::today ? today_ : yesterday_;
}

const device::SimulatedDevice& StocktakeHalls::device(const HallChip& chip) {
  const bool is_ours = chip.signature != ChipSignature::home_made;
  const std::string name = (is_ours ? "" : "copy of ") + chip.device;
  const auto found = devices_.find(name);
  if (found != devices_.end()) return found->second;
  return devices_.emplace(name, (is_ours ? maker_ : stranger_).device(name)).first->second;
}

std::vector<stocktake::BeaconReceipt> StocktakeHalls::receipts_for(const HallHost& host,
                                                                   const crypto::PublicKey& key,
                                                                   const Digest& statement,
                                                                   Day day) const {
  ranging::Receipt seen;
  seen.chip = key;
  seen.chip_nonce = statement;
  seen.least_round_trip = {static_cast<std::int64_t>(host.round_trip_ms * 1e6)};
  seen.exchanges = 4;
  seen.time = challenge_of(day).from + minutes(5);
  seen.radius = {20};
  const auto hall = std::ranges::find(three_halls, host.hall, &stocktake::Site::name);
  seen.place = hall->place;
  const crypto::SecretKey& beacon = beacons_.at(host.hall);
  return {{crypto::ed25519_public(beacon), *ranging::sign_receipt(seen, beacon)}};
}

AnswerFile StocktakeHalls::answer(const HallHost& host, Day day) {
  if (host.is_of_yesterday) day = Day::yesterday;
  const crypto::SecretKey key{draw()};
  stocktake::HostStatement statement;
  statement.challenge =
      stocktake::digest_of_challenge(stocktake::print_challenge(challenge_of(day)));
  statement.key = crypto::ed25519_public(key);
  statement.hall = host.hall;
  const Digest number = stocktake::number_for(statement.challenge, statement.key);
  evidence::HostDescription description{host.name, "570.86.15", {number.begin(), number.end()}, {}};
  for (const HallChip& chip : host.chips) {
    const std::string uuid = "GPU-" + chip.serial;
    const std::string pci = fmt::format("00000000:{:02X}:00.0", description.devices.size());
    description.devices.push_back({"NVIDIA H100", uuid, chip.serial, pci, "96.00.88.00.11"});
    if (chip.signature == ChipSignature::none) continue;
    const bool is_fresh = chip.signature != ChipSignature::recorded;
    const device::SimulatedDevice& signer = device(chip);
    statement.reports.push_back({uuid, std::string(report_kind),
                                 signer.sign_report(is_fresh ? number : draw()), signer.chain()});
  }
  const std::string text = evidence::print_host_description(description);
  statement.description.assign(text.begin(), text.end());
  const std::vector<Byte> message = stocktake::sign_statement(statement, key);
  return stocktake::print_answer(message,
                                 receipts_for(host, statement.key, crypto::sha256(message), day));
}

stocktake::StocktakeResult StocktakeHalls::judge(std::span<const AnswerFile> answers,
                                                 const stocktake::ExpectedList& list, Day day,
                                                 const stocktake::StocktakeResult* before) const {
  const stocktake::Challenge& challenge = challenge_of(day);
  stocktake::CompareOptions options;
  options.as_of = challenge.from + minutes(5);
  options.reports = &verifier_;
  options.rehearsal = true;
  options.before = before;
  stocktake::InventoryComparison judge(
      challenge, stocktake::digest_of_challenge(stocktake::print_challenge(challenge)), list,
      options);
  for (std::size_t i = 0; i < answers.size(); ++i)
    judge.take(fmt::format("{}.answer", i), answers[i]);
  return std::move(judge).finish();
}

}  // namespace daymark::redteam
