// What NVIDIA's attestation service (NRAS) answers: [["JWT", result], {"GPU-0": token, …}]. The
// result names each device's token by its digest.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "daymark/base/result.h"

namespace daymark::evidence {

struct NrasAnswer {
  /// The signed result over all devices.
  std::string result;
  /// Tokens of devices by name.
  std::map<std::string, std::string, std::less<>> devices;
};

/// Whether a text begins as such an answer does.
[[nodiscard]] bool is_nras_answer(std::string_view text);

/// Errors: errc::token_form.
[[nodiscard]] Result<NrasAnswer> read_nras_answer(std::string_view text);

/// Describes whether a device's token matches the digest in the result.
[[nodiscard]] std::string_view device_token_words(const NrasAnswer& answer, std::string_view name,
                                                  std::string_view sha256);

}  // namespace daymark::evidence
