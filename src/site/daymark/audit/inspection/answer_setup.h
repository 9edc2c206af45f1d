// Prepares the inputs and the output file of `daymark audit answer`. Errors name the options of
// that command.
#pragma once

#include <string>

#include "daymark/audit/inspection/host_answer.h"

namespace daymark::inspection {

/// What the operator states about this host. An empty value is detected automatically.
struct HostOverrides {
  std::string host;
  std::string site;
  std::string chassis;
};

/// Reads a challenge file, or standard input for "-". `dmi` is normally dmi_directory.
/// Errors: errc::usage_wrong, and those of read_file, parse_challenge and choose_site.
[[nodiscard]] Outcome<AnswerRequest> read_request(const std::string& challenge,
                                                  const HostOverrides& overrides,
                                                  const std::string& dmi);

/// It is an error if a TPM that `tcti` names can't be opened. The machine's own TPM is optional:
/// without it, the signer returns the reason and the answer is made without a quote.
[[nodiscard]] Outcome<TpmSigner> open_tpm_signer(const std::string& tcti);

/// Returns where to write the answer. `out` is a file, a directory, or empty for the directory of
/// the challenge. As in Slurm, "%N" is replaced by the host name.
[[nodiscard]] std::string answer_path(const std::string& challenge, std::string out,
                                      const std::string& host);

/// True if the file answers the same challenge as `own`, but has no GPU in common with it. Cloned
/// machines and containers share a host name, and therefore the name of their answer file.
[[nodiscard]] bool is_another_hosts_answer(const std::string& file, ByteView own,
                                           const Digest& challenge);

/// True if the file answers this challenge and reports a GPU.
[[nodiscard]] bool is_answer_to(const std::string& file, const Digest& challenge);

}  // namespace daymark::inspection
