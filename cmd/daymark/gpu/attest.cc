// daymark gpu attest and daymark verify tpm: requests and verifies attestations that are bound to a
// TPM.

#include "common/arguments.h"
#include "common/commands.h"
#include "common/governor_access.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/agent/attestation.h"
#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"

namespace daymark::cli {

namespace {

struct AttestOptions {
  GovernorAccess governor;
  std::string nonce;
  std::string out;
  bool eat = false;
  std::vector<std::string> submodules;  ///< NAME=FILE
  std::string tpm;                      ///< Name of the submodule for the host's TPM.
};

using Transport = governor::Transport;

Outcome<void> add_file(const std::string& text, evidence::SubmoduleSet& out) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos) {
    return refuse(errc::usage_wrong, "--submodule",
                  "Expected NAME=FILE, such as nvidia-gpu-0=report.json, not " + text);
  }
  const std::string file = text.substr(equals + 1);
  DAYMARK_TRY(const auto content, read_file(file, evidence::submodule_evidence_max));
  return about(out.add(text.substr(0, equals), content), text);
}

/// The GPU's attestation token (EAT), bundled with the evidence that it names.
Outcome<std::vector<Byte>> attest_named(const Transport& transport, const Digest& nonce,
                                        const AttestOptions& options) {
  evidence::SubmoduleSet members;
  for (const std::string& text : options.submodules)
    DAYMARK_CHECK(add_file(text, members));
  return agent::attest_with_submodules(transport, nonce, std::move(members), options.tpm);
}

Outcome<Exit> attest(const AttestOptions& options, const Session& session) {
  crypto::SystemRandom random;
  Digest nonce = random.draw<sizeof(Digest)>();
  if (!options.nonce.empty()) {
    DAYMARK_TRY(nonce, hex_argument<sizeof(Digest)>("--nonce", options.nonce));
  }
  const bool named = options.eat || !options.submodules.empty() || !options.tpm.empty();
  DAYMARK_TRY(const std::string socket, socket_of(options.governor));
  const Transport transport = agent::socket_transport(socket);
  DAYMARK_TRY(const std::vector<Byte> bytes, named ? attest_named(transport, nonce, options)
                                                   : agent::attest_with_tpm(transport, nonce));
  DAYMARK_CHECK(write_file(options.out, bytes));
  session.print({{"file", options.out}, {"bytes", bytes.size()}, {"nonce", to_hex(nonce)}},
                fmt::format("{}: {} bytes, nonce {}", options.out, bytes.size(), to_hex(nonce)));
  return Exit::success;
}

struct VerifyTpmOptions {
  std::string file;
  TpmTrust trust;
  std::string nonce;
  std::string as_of;
};

Exit exit_of_verdict(evidence::Verdict verdict) {
  switch (verdict) {
    case evidence::Verdict::genuine: return Exit::success;
    case evidence::Verdict::undecided: return Exit::not_done;
    case evidence::Verdict::refused: break;
  }
  return Exit::negative;
}

Outcome<evidence::TpmJudgeOptions> tpm_judge_options(const TpmTrust& trust) {
  evidence::TpmJudgeOptions out;
  if (!trust.enrolment.empty()) {
    DAYMARK_TRY(const crypto::PublicKeys maker, crypto::read_public_keys(trust.maker));
    out.maker = maker.sign;
    DAYMARK_TRY(out.enrolment, read_file(trust.enrolment, evidence::tpm_enrolment_max));
  }
  if (!trust.authorities.empty()) {
    constexpr std::size_t authorities_max = 16384;
    DAYMARK_TRY(out.authorities, read_text(trust.authorities, authorities_max));
  }
  return out;
}

Outcome<Exit> verify_tpm(const VerifyTpmOptions& options, const Session& session) {
  DAYMARK_TRY(evidence::TpmJudgeOptions how, tpm_judge_options(options.trust));
  how.as_of = session.clock()->now();
  if (!options.as_of.empty()) {
    DAYMARK_TRY(how.as_of, time_argument("--as-of", options.as_of));
  }
  if (!options.nonce.empty()) {
    DAYMARK_TRY(const Digest nonce, hex_argument<sizeof(Digest)>("--nonce", options.nonce));
    how.nonce.emplace(nonce.begin(), nonce.end());
  }
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.file, evidence::tpm_attested_max));
  const evidence::TpmVerdict verdict = evidence::judge_tpm_attested(bytes, how);
  session.print_text(evidence::to_json(verdict),
                     options.file + ": " + evidence::to_text(verdict, session.language()));
  return exit_of_verdict(verdict.verdict);
}

}  // namespace

CLI::Option* add_tpm_trust(CLI::App& command, TpmTrust& trust) {
  CLI::Option* const enrolment =
      command.add_option("--tpm-document", trust.enrolment,
                         "The maker's record of the TPM, from `daymark gpu enroll`");
  CLI::Option* const maker = command.add_option(
      "--maker", trust.maker, "Public key of the maker that signed the TPM record");
  enrolment->needs(maker);
  command.add_option("--tpm-authorities", trust.authorities,
                     "CA certificates to trust for TPM endorsement certificates (PEM)");
  return enrolment;
}

Outcome<evidence::TpmVerdict> fetch_tpm_verdict(const std::string& socket, const TpmTrust& trust,
                                                UnixMillis as_of) {
  DAYMARK_TRY(evidence::TpmJudgeOptions how, tpm_judge_options(trust));
  how.as_of = as_of;
  crypto::SystemRandom random;
  return agent::verify_tpm_binding(agent::socket_transport(socket), std::move(how), random);
}

void define_gpu_attest(CLI::App& command, Session& session) {
  auto options = std::make_shared<AttestOptions>();
  add_governor_options(command, options->governor);
  command.add_option("--nonce", options->nonce,
                     "Nonce to include, as 64 hexadecimal digits (default: random)");
  add_required(command, "--out", options->out, "File to write");
  command.add_flag("--eat", options->eat, "Write only the governor's own attestation token (EAT)");
  command.add_option(
      "--submodule", options->submodules,
      "Evidence for the attestation to cover, as NAME=FILE: a device report, TPM quote or "
      "attestation token. You can give up to 4. The output is a detached EAT bundle");
  command.add_option("--tpm-submodule", options->tpm,
                     "Include evidence from the host's TPM as a submodule with this name");
  command.footer(
      "Example: daymark gpu attest --governor g.sock --nonce 5c1f… --submodule "
      "nvidia-gpu-0=report.json --tpm-submodule tpm --out chip.eat");
  session.on_run(command, [options, &session] { return attest(*options, session); });
}

void define_verify_tpm(CLI::App& command, Session& session) {
  auto options = std::make_shared<VerifyTpmOptions>();
  add_required(command, "file", options->file, "Attestation file from `daymark gpu attest`");
  add_tpm_trust(command, options->trust);
  command.add_option("--nonce", options->nonce, "Nonce that you sent, as 64 hexadecimal digits");
  command.add_option("--as-of", options->as_of,
                     "Check certificate validity at this time, in RFC 3339 format (default: now)");
  command.footer(
      "Example: daymark verify tpm chip.attested --tpm-document chip.tpm-enrolment --maker "
      "maker.pub --nonce 5c1f…");
  session.on_run(command, [options, &session] { return verify_tpm(*options, session); });
}

}  // namespace daymark::cli
