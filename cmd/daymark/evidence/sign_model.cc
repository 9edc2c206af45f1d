// daymark evidence sign-model: signs all files of an AI model.
#include "common/commands.h"
#include "common/options.h"
#include "evidence/model_trust.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/evidence/models/model_signing.h"

namespace daymark::cli {

namespace {

struct SignModelOptions {
  std::string directory;
  std::string bundle;
  std::string key;
  std::vector<std::string> ignored;
  ModelHashOptions hashing;
};

Outcome<Exit> sign_model_files(const SignModelOptions& options, const Session& session) {
  DAYMARK_TRY(const auto pem, read_secret(options.key, evidence::key_text_max));
  const evidence::ModelSigning signing{std::string(text_of(pem)), options.ignored};
  std::string bundle;
  {
    const ModelHashing hashing(options.hashing);
    DAYMARK_TRY(bundle, evidence::sign_model({options.directory, options.bundle}, signing,
                                             hashing.options()));
  }
  DAYMARK_CHECK(write_text(options.bundle, bundle));
  session.print({{"bundle", options.bundle}}, fmt::format("wrote {}", options.bundle));
  return Exit::success;
}

}  // namespace

void define_evidence_sign_model(CLI::App& command, Session& session) {
  auto options = std::make_shared<SignModelOptions>();
  add_model_hashing(command, options->directory, options->hashing);
  add_required(command, "--key", options->key,
               "Private key (PKCS#8 PEM, mode 0600; P-256, P-384, …)");
  add_required(command, "--out", options->bundle, "Signature bundle to write");
  add_repeatable(command, "--ignore", options->ignored,
                 "Path to exclude from the signature; repeatable");
  command.footer(
      "Example: daymark evidence sign-model llama/ --key maker.pem --out llama/model.sig");
  session.on_run(command, [options, &session] { return sign_model_files(*options, session); });
}

}  // namespace daymark::cli
