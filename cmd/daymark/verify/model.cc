// daymark verify model: verifies all files of an AI model against its signature.
#include "common/commands.h"
#include "common/options.h"
#include "evidence/model_trust.h"
#include <fmt/format.h>

namespace daymark::cli {

namespace {

struct VerifyModelOptions {
  std::string directory;
  std::string bundle;
  ModelTrustOptions trust;
  ModelHashOptions hashing;
};

std::string text_of_verdict(const evidence::ModelVerdict& verdict, const Session& session) {
  std::string out = fmt::format("{}: {}", evidence::name_of(verdict.verdict),
                                sentence(verdict.reason.code, session.language()));
  if (!verdict.file.empty()) out += fmt::format("\n  file  {}", verdict.file);
  if (!verdict.detail.empty()) out += fmt::format("\n  note  {}", verdict.detail);
  if (verdict.digest.empty()) return out;
  out += fmt::format(
      "\n  model  {}, {} files, {} bytes\n  digest  {}\n  statement  {}\n  signer  {} {}",
      verdict.name, verdict.files, verdict.bytes, verdict.digest, verdict.statement, verdict.signer,
      verdict.certificate);
  for (const std::string& path : verdict.ignored)
    out += fmt::format("\n  excluded by the signer, not verified  {}", path);
  for (const std::string& path : verdict.left_out)
    out += fmt::format("\n  not signed, ignored  {}", path);
  for (const evidence::ProofGround& one : verdict.proof.grounds)
    out += fmt::format("\n  {}: {}, {}", one.question, evidence::name_of(one.finding), one.words);
  return out;
}

Outcome<Exit> verify_model_files(const VerifyModelOptions& options, const Session& session) {
  DAYMARK_TRY(const evidence::ModelTrust trust, model_trust(options.trust, session));
  evidence::ModelVerdict verdict;
  {
    const ModelHashing hashing(options.hashing);
    verdict = evidence::verify_model({options.directory, options.bundle}, trust, hashing.options());
  }
  session.print_text(evidence::to_json(verdict), text_of_verdict(verdict, session));
  return exit_of(verdict.verdict == evidence::Verdict::genuine);
}

}  // namespace

void define_verify_model(CLI::App& command, Session& session) {
  auto options = std::make_shared<VerifyModelOptions>();
  add_model_hashing(command, options->directory, options->hashing);
  add_required(command, "--model-signature", options->bundle,
               "OpenSSF model signature (Sigstore bundle)");
  add_model_trust(command, options->trust);
  command.footer(
      "Example: daymark verify model llama/ --model-signature llama/model.sig --signer maker.pub");
  session.on_run(command, [options, &session] { return verify_model_files(*options, session); });
}

}  // namespace daymark::cli
