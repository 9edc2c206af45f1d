// Verifies the quote of a Huawei Ascend NPU (docs/spec/ascend.md). No root is built in.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "daymark/evidence/basis.h"

namespace daymark::evidence {

/// The device::Attestation::kind and the EvidenceVerdict::kind of such a quote.
inline constexpr std::string_view ascend_quote_kind = "ascend-quote";
/// The largest file of root certificates, in bytes.
inline constexpr std::size_t ascend_roots_max = std::size_t{256} << 10U;

/// The root certificates that the user trusts, with any intermediate ones. Immutable.
class AscendRoots {
 public:
  /// Reads up to 16 certificates in PEM, or one in DER. Errors: errc::ascend_root_form,
  /// errc::ascend_root_missing if none is self-signed.
  [[nodiscard]] static Result<AscendRoots> parse(ByteView content);

  /// In DER.
  [[nodiscard]] const std::vector<std::vector<Byte>>& certificates() const { return certificates_; }

 private:
  AscendRoots() = default;

  std::vector<std::vector<Byte>> certificates_;
};

struct AscendOptions {
  /// The verifier's challenge. Without it, freshness is not judged and nothing is proved.
  std::optional<ByteArray<32>> nonce;
  UnixMillis as_of;
  /// Without roots, a quote that is otherwise valid is undecided (errc::ascend_no_root).
  const AscendRoots* roots = nullptr;
};

struct CheckedAscendQuote {
  /// `verdict.device` is never set. The reason of a genuine quote is errc::ascend_genuine, which
  /// says that the user chose the root.
  EvidenceVerdict verdict;
  /// The SHA-256 of the certified attestation key. It is zero unless the verdict is genuine.
  /// Each die of a card may have its own key.
  Digest device{};
  /// Undated. It is proved if the quote is genuine and has the nonce, and otherwise not shown.
  Basis basis;
};

/// `report` is in a format of parse_ascend_quote. `chain` is PEM or DER, and starts with the
/// certificate of the attestation key unless `report` contains that. Thread-safe.
[[nodiscard]] CheckedAscendQuote check_ascend_quote(ByteView report, std::string_view chain,
                                                    const AscendOptions& options);

}  // namespace daymark::evidence
