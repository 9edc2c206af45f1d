// daymark evidence sign-model|verify: signs and verifies all files of an AI model.
#include "common/commands.h"
#include "evidence/model_trust.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/evidence/models/model_signing.h"

namespace daymark::cli {

namespace {

struct ModelOptions {
  std::string folder;
  std::string bundle;
  std::string key;
  std::vector<std::string> ignored;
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

Outcome<Exit> verify_folder(const ModelOptions& options, const Session& session) {
  DAYMARK_TRY(const evidence::ModelTrust trust, model_trust(options.trust, session));
  evidence::ModelVerdict verdict;
  {
    const ModelHashing hashing(options.hashing);
    verdict = evidence::verify_model({options.folder, options.bundle}, trust, hashing.options());
  }
  session.print_text(evidence::to_json(verdict), text_of_verdict(verdict, session));
  return exit_of(verdict.verdict == evidence::Verdict::genuine);
}

Outcome<Exit> sign_folder(const ModelOptions& options, const Session& session) {
  DAYMARK_TRY(const auto pem, read_secret(options.key, evidence::key_text_max));
  const evidence::ModelSigning signing{std::string(text_of(pem)), options.ignored};
  std::string bundle;
  {
    const ModelHashing hashing(options.hashing);
    DAYMARK_TRY(bundle,
                evidence::sign_model({options.folder, options.bundle}, signing, hashing.options()));
  }
  DAYMARK_CHECK(write_text(options.bundle, bundle));
  session.print({{"bundle", options.bundle}}, fmt::format("wrote {}", options.bundle));
  return Exit::success;
}

void add_hashing(CLI::App& command, ModelOptions& options) {
  add_required(command, "directory", options.folder,
               "The model's directory, or a single model file");
  command.add_option("--threads", options.hashing.threads,
                     "Number of files to hash in parallel (default: the number of cores)");
  command.add_option(
      "--cache", options.hashing.cache,
      "Cache the digests of finished files here, so that an interrupted run can resume");
}

}  // namespace

void define_evidence_sign_model(CLI::App& command, Session& session) {
  auto options = std::make_shared<ModelOptions>();
  add_hashing(command, *options);
  add_required(command, "--key", options->key,
               "Private key (PKCS#8 PEM, mode 0600; P-256, P-384, …)");
  add_required(command, "--out", options->bundle, "Signature bundle to write");
  add_ignored_paths(command, options->ignored, "Path to exclude from the signature; repeatable");
  command.footer(
      "Example: daymark evidence sign-model llama/ --key maker.pem --out llama/model.sig");
  session.on_run(command, [options, &session] { return sign_folder(*options, session); });
}

void define_verify_model(CLI::App& command, Session& session) {
  auto options = std::make_shared<ModelOptions>();
  add_hashing(command, *options);
  add_required(command, "--model-signature", options->bundle,
               "OpenSSF model signature (Sigstore bundle)");
  add_model_trust(command, options->trust);
  command.footer(
      "Example: daymark verify model llama/ --model-signature llama/model.sig --signer maker.pub");
  session.on_run(command, [options, &session] { return verify_folder(*options, session); });
}

}  // namespace daymark::cli
