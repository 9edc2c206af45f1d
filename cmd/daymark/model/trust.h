// What commands that verify signed models share: whom to trust, and how to hash.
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

/// --key, --ca, --trust-root and what narrows them.
void add_model_trust(CLI::App& command, ModelTrustOptions& options);

/// --ignore, which model_signing calls --ignore-paths.
void add_ignored_paths(CLI::App& command, std::vector<std::string>& paths, const char* words);

/// Errors: errc::usage_wrong where nobody is named, or two; those of reading the files.
[[nodiscard]] Outcome<evidence::ModelTrust> model_trust(const ModelTrustOptions& options,
                                                        const Session& session);

struct ModelHashOptions {
  std::string cache;
  unsigned threads = 0;
};

/// Hashing with a bar on stderr, where that is a terminal. Stays where it is while it is used.
class ModelHashing {
 public:
  explicit ModelHashing(const ModelHashOptions& options);

  [[nodiscard]] const evidence::HashOptions& options() const { return options_; }

 private:
  std::optional<Progress> bar_;
  evidence::HashOptions options_;
};

}  // namespace daymark::cli
