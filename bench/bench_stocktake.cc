// A stocktake judged as an auditor has it judged: answers of hosts with eight accelerators each,
// read from files one after the other: bench_stocktake [ACCELERATORS].
#include <cstdlib>
#include <filesystem>

#include "bare_ecdsa.h"
#include "done.h"
#include "figures.h"
#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/device/simulated_maker.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/page.h"
#include "daymark/os/process.h"

namespace {

using namespace daymark;
using bench::require;

constexpr std::size_t devices_a_host = 8;
/// The report, its key and its device; the issuers are the same for all.
constexpr double signatures_a_device = 3;
constexpr UnixMillis noon{1'772'000'000'000};
constexpr double second_of_bare_ones = 1;

std::string serial_of(std::size_t device) {
  return fmt::format("16{:011}", device);
}

stocktake::ExpectedList list_of(std::size_t devices) {
  stocktake::ExpectedList out;
  for (std::size_t i = 0; i < devices; ++i)
    out.accelerators.push_back({serial_of(i), "H100", {}, {}});
  return out;
}

stocktake::Challenge challenge_of(const stocktake::ExpectedList& list) {
  stocktake::Challenge out;
  out.from = noon - minutes(10);
  out.until = noon + minutes(10);
  out.expected = stocktake::hash_serials(list);
  return out;
}

std::string file_of(const std::string& folder, std::size_t host) {
  return fmt::format("{}/{}.answer", folder, host);
}

std::vector<Byte> answer_of(std::size_t host, const Digest& challenge,
                            const device::SimulatedMaker& maker) {
  crypto::SecretKey key;
  put_big_endian(host + 1, std::span(key.seed).first<8>());
  stocktake::HostStatement statement;
  statement.challenge = challenge;
  statement.key = crypto::ed25519_public(key);
  const Digest number = stocktake::number_for(challenge, statement.key);
  evidence::HostDescription description{
      fmt::format("node{}", host), "550.90.07", {number.begin(), number.end()}, {}};
  for (std::size_t i = host * devices_a_host; i < (host + 1) * devices_a_host; ++i) {
    const std::string serial = serial_of(i);
    const std::string uuid = "GPU-" + serial;
    description.devices.push_back({"NVIDIA H100 80GB HBM3", uuid, serial, "3B:00.0", "96.00"});
    const device::SimulatedDevice device = maker.device(serial);
    statement.reports.push_back({uuid, "nvidia-spdm", device.sign_report(number), device.chain()});
  }
  const std::string text = evidence::print_host_description(description);
  statement.description.assign(text.begin(), text.end());
  return stocktake::print_answer(stocktake::sign_statement(statement, key), {});
}

/// In processes of their own, so that none of it counts as the judge's memory.
void write_answers(const std::string& folder, std::size_t hosts, const Digest& challenge) {
  const auto write_share = [&](std::size_t first, std::size_t step) {
    const auto maker = device::SimulatedMaker::open(folder + "/maker");
    require(maker.has_value(), "no maker of accelerators");
    for (std::size_t host = first; host < hosts; host += step) {
      PosixCalls calls;
      require(write_file_soon(calls, file_of(folder, host), answer_of(host, challenge, *maker))
                  .has_value(),
              "an answer is not written");
    }
  };
  const auto cores = static_cast<std::size_t>(::sysconf(_SC_NPROCESSORS_ONLN));
  std::vector<os::Process> writers;
  for (std::size_t share = 0; share < cores; ++share) {
    const auto body = [&] {
      write_share(share, cores);
      return 0;
    };
    writers.push_back(bench::done(os::Process::fork(body, errc::file_not_written, folder)));
  }
  for (os::Process& writer : writers)
    require(writer.wait() == 0, "answers are not written");
}

stocktake::StocktakeResult judge_all(const std::string& folder, std::size_t hosts,
                                     const evidence::NvidiaVerifier& verifier) {
  const stocktake::ExpectedList list = list_of(hosts * devices_a_host);
  const stocktake::Challenge challenge = challenge_of(list);
  const Digest digest = stocktake::digest_of_challenge(stocktake::print_challenge(challenge));
  stocktake::InventoryComparison judge(challenge, digest, list,
                                       {noon, &verifier, true, nullptr, {}});
  for (std::size_t host = 0; host < hosts; ++host) {
    const auto content = read_file(file_of(folder, host));
    require(content.has_value(), "an answer is not read");
    judge.take(std::to_string(host), *content);
  }
  return std::move(judge).finish();
}

double megabytes_at_most() {
  rusage usage{};
  ::getrusage(RUSAGE_SELF, &usage);
  return static_cast<double>(usage.ru_maxrss) / 1000;
}

void measure(const std::string& folder, std::size_t hosts) {
  {
    const stocktake::Challenge challenge = challenge_of(list_of(hosts * devices_a_host));
    write_answers(folder, hosts,
                  stocktake::digest_of_challenge(stocktake::print_challenge(challenge)));
  }
  const auto root = read_text(folder + "/maker.root.pem");
  require(root.has_value(), "the maker has no root");
  auto chains = evidence::ChainVerifier::create(*root);
  require(chains.has_value(), "no verifier");
  const evidence::NvidiaVerifier verifier(*std::move(chains));
  const double used = bench::processor_seconds();
  const double seconds = 1e-6 * bench::microseconds_of([&] {
                           const stocktake::StocktakeResult out =
                               judge_all(folder, hosts, verifier);
                           require(stocktake::is_complete(out), "an accelerator is missing");
                           require(!stocktake::render_page(out).empty(), "there is no page");
                         });
  const double used_seconds = bench::processor_seconds() - used;
  const double megabytes = megabytes_at_most();
  bench::BareEcdsa bare;
  const double bare_rate = bench::rate_of(second_of_bare_ones, [&] { bare.verify(); });
  const auto devices = static_cast<double>(hosts * devices_a_host);
  const std::string what = fmt::format("stocktake of {} accelerators", hosts * devices_a_host);
  bench::print_value({"stocktake.seconds", what, "s", 60}, seconds, 1);
  bench::print_value({"stocktake.memory", what + ", at most", "MB", 300}, megabytes, 1);
  bench::print_value({"stocktake.ratio", "stocktake ÷ limit of 3 bare ones a device", "ratio"},
                     devices * signatures_a_device / bare_rate / used_seconds, 1);
}

}  // namespace

int main(int argc, char** argv) {
  const std::size_t devices =
      argc > 1 ? std::strtoul(argv[1], nullptr, 10) : 10'000;  // NOLINT(cert-err34-c)
  std::string folder = std::filesystem::temp_directory_path() / "daymark-stocktake-XXXXXX";
  require(::mkdtemp(folder.data()) != nullptr, "no folder for the answers");
  // Processes that write share the maker, which is made first.
  require(device::SimulatedMaker::open(folder + "/maker").has_value(), "no maker of accelerators");
  measure(folder, std::max<std::size_t>(devices / devices_a_host, 1));
  std::filesystem::remove_all(folder);
}
