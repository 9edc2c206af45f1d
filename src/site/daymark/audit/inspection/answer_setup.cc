#include "daymark/audit/inspection/answer_setup.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <set>

#include "daymark/audit/inspection/challenge_watcher.h"
#include "daymark/audit/inspection/chassis.h"
#include "daymark/audit/inspection/tpm_quote.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/inventory/stocktake/image/errors.h"

namespace daymark::inspection {
namespace {

/// Returns no UUIDs unless the file is an answer to this challenge.
std::set<std::string> uuids_in_answer(ByteView file, const Digest& challenge) {
  std::set<std::string> out;
  const auto answer = stocktake::parse_answer(file);
  if (!answer || answer->statement.challenge != challenge) return out;
  const auto described = evidence::parse_host_description(answer->statement.description);
  if (!described) return out;
  for (const evidence::ReportedDevice& device : described->devices)
    out.insert(device.uuid);
  return out;
}

std::set<std::string> uuids_in_file(const std::string& file, const Digest& challenge) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(file, ignored)) return {};
  const auto content = read_file(file, stocktake::answer_size_max);
  return content ? uuids_in_answer(*content, challenge) : std::set<std::string>();
}

}  // namespace

Outcome<AnswerRequest> read_request(const std::string& challenge, const HostOverrides& overrides,
                                    const std::string& dmi) {
  AnswerRequest out;
  DAYMARK_TRY(const std::vector<Byte> file, read_file(challenge));
  DAYMARK_TRY(out.challenge, about(stocktake::parse_challenge(file), challenge));
  if (out.challenge.image) return refuse(errc::image_required, challenge);
  out.digest = stocktake::digest_of_challenge(file);
  out.host = host_name(overrides.host);
  DAYMARK_TRY(out.hall, choose_site(out.challenge, overrides.site));
  if (out.hall.size() > stocktake::name_size_max) {
    return refuse(errc::usage_wrong, "--site", "A site name can have at most 64 bytes.");
  }
  if (overrides.chassis.empty()) {
    out.chassis = read_chassis_serials(dmi);
  } else if (is_chassis_serial(overrides.chassis)) {
    out.chassis = {overrides.chassis};
  } else {
    return refuse(errc::usage_wrong, "--chassis",
                  "A chassis serial must have 1 to 64 ASCII characters.");
  }
  return out;
}

Outcome<TpmSigner> open_tpm_signer(const std::string& tcti) {
  auto tpm = std::make_shared<Outcome<tpm::Tpm>>(open_tpm(tcti));
  const bool is_required = !tcti.empty() && tcti != no_tpm;
  if (!*tpm && is_required) return std::unexpected(tpm->error());
  return [tpm](ByteView description) -> Outcome<stocktake::TpmStatement> {
    if (!*tpm) return std::unexpected(tpm->error());
    return vouch(**tpm, description);
  };
}

std::string answer_path(const std::string& challenge, std::string out, const std::string& host) {
  const std::string beside = challenge == "-" ? host + ".answer" : answer_beside(challenge, host);
  for (std::size_t at = out.find("%N"); at != std::string::npos;
       at = out.find("%N", at + host.size()))
    out.replace(at, 2, host);
  std::error_code ignored;
  const bool is_directory = out.ends_with('/') || std::filesystem::is_directory(out, ignored);
  if (is_directory) out += "/" + std::filesystem::path(beside).filename().string();
  return out.empty() ? beside : out;
}

bool is_another_hosts_answer(const std::string& file, ByteView own, const Digest& challenge) {
  const std::set<std::string> theirs = uuids_in_file(file, challenge);
  const auto is_theirs = [&](const std::string& uuid) { return theirs.contains(uuid); };
  return !theirs.empty() && std::ranges::none_of(uuids_in_answer(own, challenge), is_theirs);
}

bool is_answer_to(const std::string& file, const Digest& challenge) {
  return !uuids_in_file(file, challenge).empty();
}

}  // namespace daymark::inspection
