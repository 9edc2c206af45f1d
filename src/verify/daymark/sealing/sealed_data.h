// Sealed data: a file or directory encrypted under one key, which its owner keeps.
//
//   file   = header || chunks
//   header = ["daymark-sealed-v1", owner's key, policy, start of the stream]
//
// Chunks use libsodium's crypto_secretstream_xchacha20poly1305. Each has 65,536 bytes of content
// and 17 bytes of overhead, and the last is shorter. Requests, releases and keys identify the data
// by the SHA-256 of the header, so a changed policy is detected. See docs/spec/sealed-data.md.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/crypto/ports.h"

namespace daymark::sealing {

inline constexpr std::size_t policy_size_max = 1UL << 20;
inline constexpr std::size_t header_size_max = policy_size_max + 256;
inline constexpr std::size_t chunk_content = 65'536;
inline constexpr std::size_t chunk_size = chunk_content + 17;

/// Erased by its owner when no longer needed.
using DataKey = ByteArray<32>;
using StreamStart = ByteArray<24>;

struct SealedHeader {
  crypto::PublicKey owner;  ///< The key that signs releases.
  std::string policy;       ///< JSON, as the owner wrote it (policy.h)
  StreamStart start{};
};

/// A parsed header with its digest and its size in the file.
struct FoundHeader {
  SealedHeader header;
  Digest id{};  ///< Identifies the sealed data.
  std::size_t size = 0;
};

[[nodiscard]] std::vector<Byte> print_header(const SealedHeader& header);
/// `beginning`: the first header_size_max bytes of a file, or all of it. Errors:
/// errc::sealing_form, errc::cbor_*.
[[nodiscard]] Result<FoundHeader> parse_header(ByteView beginning);
[[nodiscard]] bool is_sealed_file(ByteView file);

/// Consumes the next bytes of a stream.
using Sink = std::function<Outcome<void>(ByteView bytes)>;
/// Fills `into` with the next bytes. It returns fewer only at the end of the stream.
using Source = std::function<Outcome<std::size_t>(std::span<Byte> into)>;

/// Encrypts a stream of any length, chunk by chunk. Not thread-safe.
class StreamSealer {
 public:
  explicit StreamSealer(const DataKey& key);
  StreamSealer(const StreamSealer&) = delete;
  StreamSealer& operator=(const StreamSealer&) = delete;
  StreamSealer(StreamSealer&&) = delete;
  StreamSealer& operator=(StreamSealer&&) = delete;
  ~StreamSealer();

  /// This must be stored in the header, before the first chunk.
  [[nodiscard]] const StreamStart& start() const { return start_; }

  /// Errors, here and in finish: those of `sink`.
  [[nodiscard]] Outcome<void> put(ByteView content, const Sink& sink);
  /// Writes the last chunk. A stream without it is refused.
  [[nodiscard]] Outcome<void> finish(const Sink& sink);

 private:
  [[nodiscard]] Outcome<void> push(bool last, const Sink& sink);

  struct State;
  std::unique_ptr<State> state_;
  StreamStart start_{};
  std::vector<Byte> content_;
  std::vector<Byte> chunk_;
};

/// Decrypts a stream. Each piece is authenticated together with its position, but truncation is
/// detected only at the end. Not thread-safe.
class StreamOpener {
 public:
  StreamOpener(const DataKey& key, const StreamStart& start, Source source);
  StreamOpener(const StreamOpener&) = delete;
  StreamOpener& operator=(const StreamOpener&) = delete;
  StreamOpener(StreamOpener&&) = delete;
  StreamOpener& operator=(StreamOpener&&) = delete;
  ~StreamOpener();

  /// Returns the next piece, which is valid until the next call, or an empty one at the end of a
  /// complete stream. Errors: errc::sealed_broken with the position, those of the source.
  [[nodiscard]] Outcome<ByteView> next();

 private:
  [[nodiscard]] std::unexpected<Failure> broken() const;

  struct State;
  std::unique_ptr<State> state_;
  Source source_;
  std::vector<Byte> chunk_;
  std::vector<Byte> content_;
  std::uint64_t number_ = 0;
  bool ended_ = false;
};

}  // namespace daymark::sealing
