#include "evidence/model_trust.h"

#include "common/arguments.h"
#include "common/options.h"

#include "daymark/base/file.h"
#include "daymark/evidence/input_files.h"

namespace daymark::cli {

void add_model_trust(CLI::App& command, ModelTrustOptions& options) {
  command.add_option("--signer", options.key, "The signer's public key (PEM or JWK)");
  command.add_option("--ca", options.authorities,
                     "CA certificates that the signer's certificate must chain to (PEM)");
  command.add_option("--trust-root", options.trust_root,
                     "Sigstore's trusted_root.json, which lists the trusted transparency logs, "
                     "authorities and certificate logs");
  command.add_option("--sigstore-log-key", options.log_keys,
                     "Public key of a transparency log (PEM); repeatable");
  command.add_option("--tsa", options.timestamp_authority,
                     "Certificates of a timestamp authority (PEM)");
  command.add_option("--identity", options.identity,
                     "Identity that the signer's certificate must contain (email address or URI)");
  command.add_option("--issuer", options.issuer,
                     "Issuer that must have confirmed that identity (URL)");
  add_repeatable(command, "--ignore", options.ignored,
                 "Path that may contain unsigned files; repeatable. Files added by git and "
                 "Hugging Face are always ignored");
  command.add_option(
      "--as-of", options.as_of,
      "Check certificates at this time if the bundle has no trusted timestamp (RFC 3339)");
}

Outcome<evidence::ModelTrust> model_trust(const ModelTrustOptions& options,
                                          const Session& session) {
  evidence::ModelTrust out;
  const int ways = int{!options.key.empty()} + int{!options.authorities.empty()};
  if (ways > 1 || (ways == 0 && options.trust_root.empty())) {
    return refuse(errc::usage_wrong, "--signer",
                  "Specify whom to trust with --signer, --ca or --trust-root. You cannot combine "
                  "--signer and --ca.");
  }
  DAYMARK_TRY(out.root, evidence::read_trusted_root(options.trust_root, options.log_keys,
                                                    options.timestamp_authority));
  out.identity = options.identity;
  out.issuer = options.issuer;
  out.ignored = options.ignored;
  out.as_of = session.clock()->now();
  if (!options.as_of.empty()) {
    DAYMARK_TRY(out.as_of, time_argument("--as-of", options.as_of));
  }
  if (!options.authorities.empty()) {
    DAYMARK_TRY(out.authorities, read_text(options.authorities, evidence::model_authorities_max));
  }
  DAYMARK_TRY(out.key, evidence::read_verifying_key(options.key));
  return out;
}

ModelHashing::ModelHashing(const ModelHashOptions& options) {
  options_.threads = options.threads;
  options_.cache = options.cache;
  options_.progress = [this](std::uint64_t done, std::uint64_t total) {
    if (!bar_) bar_.emplace("hashing", total);
    bar_->advance_to(done);
  };
}

void add_model_hashing(CLI::App& command, std::string& directory, ModelHashOptions& options) {
  add_required(command, "directory", directory, "The model's directory, or a single model file");
  command.add_option("--threads", options.threads,
                     "Number of files to hash in parallel (default: the number of cores)");
  command.add_option(
      "--cache", options.cache,
      "Cache the digests of finished files here, so that an interrupted run can resume");
}

}  // namespace daymark::cli
