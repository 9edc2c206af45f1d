#include "daymark/audit/inspection/host_answer.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/survey_answer.h"
#include "daymark/base/error_table.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/inventory/stocktake/image/errors.h"

namespace daymark::inspection {

namespace {

/// The key of one answer, which the destructor erases.
class AnswerKey {
 public:
  explicit AnswerKey(Random& random) : secret_{random.draw<32>()} {}

  AnswerKey(const AnswerKey&) = delete;
  AnswerKey& operator=(const AnswerKey&) = delete;
  AnswerKey(AnswerKey&&) = delete;
  AnswerKey& operator=(AnswerKey&&) = delete;

  ~AnswerKey() { crypto::erase(secret_.seed); }

  [[nodiscard]] const crypto::SecretKey& secret() const { return secret_; }

 private:
  crypto::SecretKey secret_;
};

std::vector<Byte> describe_host(const AnswerRequest& request, const Survey& survey,
                                const Digest& number) {
  evidence::HostDescription out;
  out.host = request.host;
  out.chassis = request.chassis;
  out.driver = survey.driver;
  out.nonce.assign(number.begin(), number.end());
  for (const Accelerator& one : survey.accelerators)
    out.devices.push_back(one.described);
  const std::string text = evidence::print_host_description(out);
  return {text.begin(), text.end()};
}

std::vector<stocktake::SignedReport> reports_of(const Survey& survey) {
  std::vector<stocktake::SignedReport> out;
  for (const Accelerator& one : survey.accelerators) {
    if (!one.report) continue;
    out.push_back({one.described.uuid, one.report->kind, one.report->report, one.report->chain});
  }
  return out;
}

std::vector<stocktake::BeaconReceipt> receipts_of(const std::vector<BeaconTiming>& timings) {
  std::vector<stocktake::BeaconReceipt> out;
  for (const BeaconTiming& one : timings)
    if (one.outcome) out.push_back({one.key, one.outcome->receipt});
  return out;
}

}  // namespace

Level HostAnswer::level_of(const Accelerator& accelerator) const {
  if (accelerator.report) return Level::device_attested;
  return tpm ? Level::tpm_bound : Level::declared;
}

std::string host_name(const std::string& given) {
  std::array<char, 128> space{};
  // A longer name would be truncated, but no system has one.
  if (::gethostname(space.data(), space.size() - 1) != 0) space = {};
  std::string out = given.empty() ? std::string(space.data()) : given.substr(0, space.size() - 1);
  if (out.empty()) out = "host";
  const auto is_odd = [](char c) {
    const bool is_letter = ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z');
    const bool is_digit = '0' <= c && c <= '9';
    return !is_letter && !is_digit && c != '.' && c != '_';
  };
  std::ranges::replace_if(out, is_odd, '-');
  return out;
}

Outcome<void> check_window(const stocktake::Challenge& challenge, UnixMillis now) {
  const bool is_early = now < challenge.from;
  if (!is_early && now <= challenge.until) return {};
  return refuse(
      is_early ? errc::inspection_early : errc::inspection_late, challenge.title,
      fmt::format("the window is from {} until {}, and this machine's clock reads {}",
                  to_rfc3339(challenge.from), to_rfc3339(challenge.until), to_rfc3339(now)));
}

Outcome<std::string> choose_site(const stocktake::Challenge& challenge, const std::string& named) {
  const std::vector<stocktake::Site>& halls = challenge.halls;
  if (halls.empty()) return named;
  if (named.empty()) return halls.size() == 1 ? halls.front().name : std::string();
  const auto same = [&](const stocktake::Site& hall) { return hall.name == named; };
  const auto alike = [&](const stocktake::Site& hall) {
    return stocktake::normal_site(hall.name) == stocktake::normal_site(named);
  };
  auto found = std::ranges::find_if(halls, same);
  if (found == halls.end()) found = std::ranges::find_if(halls, alike);
  if (found != halls.end()) return found->name;
  const auto names = halls | std::views::transform(&stocktake::Site::name);
  return refuse(errc::inspection_hall, named,
                fmt::format("its sites are {}", fmt::join(names, ", ")));
}

Outcome<HostAnswer> answer_stocktake(const AnswerRequest& request,
                                     const AnswerEnvironment& environment) {
  if (request.challenge.image) return refuse(errc::image_required, request.challenge.title);
  const auto survey = [&](const Digest& nonce) { return survey_host(environment.vendors, nonce); };
  const auto time = [&](const SignedStatement& statement) {
    return time_statement(statement, request.challenge.beacons, environment.random,
                          environment.patience);
  };
  return build_answer(request, {survey, environment.vouch, time}, environment.random);
}

Outcome<HostAnswer> build_answer(const AnswerRequest& request, const AnswerSteps& steps,
                                 Random& random) {
  const AnswerKey key(random);
  stocktake::HostStatement statement;
  statement.challenge = request.digest;
  statement.key = crypto::ed25519_public(key.secret());
  statement.hall = request.hall;
  const Digest number = stocktake::number_for(request.digest, statement.key);
  Survey survey = steps.survey(number);
  // From a measured boot, the absence of all GPUs is a finding.
  if (survey.accelerators.empty() && !steps.attest_boot) {
    return refuse(errc::inspection_empty, request.host,
                  survey.left_out.empty() ? "" : describe(survey.left_out.front()));
  }
  statement.description = describe_host(request, survey, number);
  statement.reports = reports_of(survey);
  HostAnswer out{{}, std::move(survey), steps.vouch(statement.description), {}};
  if (out.tpm) statement.tpm = *out.tpm;
  if (steps.attest_boot) DAYMARK_CHECK(steps.attest_boot(statement));
  const std::vector<Byte> message = stocktake::sign_statement(statement, key.secret());
  out.timings = steps.time({crypto::sha256(message), key.secret()});
  out.file = stocktake::print_answer(message, receipts_of(out.timings));
  DAYMARK_CHECK(about(stocktake::parse_answer(out.file), "answer"));
  return out;
}

}  // namespace daymark::inspection
