// The options shared by commands that verify signed models: whom to trust, and how to hash.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/base/progress.h"
#include "daymark/evidence/models/model_signing.h"

namespace daymark::cli {

struct ModelTrustOptions {
  std::string key;
  std::string authorities;
  std::string as_of;
  std::string trust_root;
  std::vector<std::string> log_keys;
  std::string timestamp_authority;
  std::string identity;
  std::string issuer;
  std::vector<std::string> ignored;
};

/// Adds --signer, --ca, --trust-root and the options that restrict them.
void add_model_trust(CLI::App& command, ModelTrustOptions& options);

/// Errors: errc::usage_wrong if no signer is specified, or both --signer and --ca; those of reading
/// the files.
[[nodiscard]] Outcome<evidence::ModelTrust> model_trust(const ModelTrustOptions& options,
                                                        const Session& session);

struct ModelHashOptions {
  std::string cache;
  unsigned threads = 0;
};

/// Adds the argument that names the model, --threads and --cache.
void add_model_hashing(CLI::App& command, std::string& directory, ModelHashOptions& options);

/// Hashing options with a progress bar, which is shown if stderr is a terminal. The object must not
/// be moved while it is in use.
class ModelHashing {
 public:
  explicit ModelHashing(const ModelHashOptions& options);

  [[nodiscard]] const evidence::HashOptions& options() const { return options_; }

 private:
  std::optional<Progress> bar_;
  evidence::HashOptions options_;
};

}  // namespace daymark::cli
