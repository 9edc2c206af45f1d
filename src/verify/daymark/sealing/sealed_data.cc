#include "daymark/sealing/sealed_data.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/cbor/items.h"
#include "daymark/crypto/sodium_internal.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

constexpr cbor::FileFormat sealed_form{"daymark-sealed-v1", 4, errc::sealing_form};

static_assert(sizeof(DataKey) == crypto_secretstream_xchacha20poly1305_KEYBYTES);
static_assert(sizeof(StreamStart) == crypto_secretstream_xchacha20poly1305_HEADERBYTES);
static_assert(chunk_size == chunk_content + crypto_secretstream_xchacha20poly1305_ABYTES);

}  // namespace

std::vector<Byte> print_header(const SealedHeader& header) {
  return cbor::encode([&](cbor::Writer& out) {
    sealed_form.open(out);
    out.put_bytes(header.owner.bytes);
    out.put_text(header.policy);
    out.put_bytes(header.start);
  });
}

Result<FoundHeader> parse_header(ByteView beginning) {
  cbor::Reader in(beginning);
  DAYMARK_CHECK(sealed_form.enter(in));
  FoundHeader out;
  DAYMARK_TRY(out.header.owner.bytes, in.read_array_of_bytes<32>());
  DAYMARK_TRY(out.header.policy, in.read_text(policy_size_max));
  DAYMARK_TRY(out.header.start, in.read_array_of_bytes<sizeof(StreamStart)>());
  out.size = in.offset();
  out.id = crypto::sha256(beginning.first(out.size));
  return out;
}

bool is_sealed_file(ByteView file) {
  return sealed_form.matches(file);
}

struct StreamSealer::State {
  crypto_secretstream_xchacha20poly1305_state stream;
};

StreamSealer::StreamSealer(const DataKey& key) : state_(std::make_unique<State>()) {
  crypto::internal::ready_sodium();
  crypto_secretstream_xchacha20poly1305_init_push(&state_->stream, start_.data(), key.data());
  content_.reserve(chunk_content);
  chunk_.resize(chunk_size);
}

StreamSealer::~StreamSealer() {
  sodium_memzero(&state_->stream, sizeof state_->stream);
}

Outcome<void> StreamSealer::push(bool last, const Sink& sink) {
  const unsigned char tag = last ? crypto_secretstream_xchacha20poly1305_TAG_FINAL : 0;
  unsigned long long size = 0;
  crypto_secretstream_xchacha20poly1305_push(&state_->stream, chunk_.data(), &size, content_.data(),
                                             content_.size(), nullptr, 0, tag);
  content_.clear();
  return sink(ByteView(chunk_).first(size));
}

Outcome<void> StreamSealer::put(ByteView content, const Sink& sink) {
  while (!content.empty()) {
    // The last chunk is written by `finish`, even if it is full.
    if (content_.size() == chunk_content) DAYMARK_CHECK(push(false, sink));
    const std::size_t size = std::min(content.size(), chunk_content - content_.size());
    content_.insert(content_.end(), content.begin(), content.begin() + static_cast<long>(size));
    content = content.subspan(size);
  }
  return {};
}

Outcome<void> StreamSealer::finish(const Sink& sink) {
  return push(true, sink);
}

struct StreamOpener::State {
  crypto_secretstream_xchacha20poly1305_state stream;
};

StreamOpener::StreamOpener(const DataKey& key, const StreamStart& start, Source source)
    : state_(std::make_unique<State>()),
      source_(std::move(source)),
      chunk_(chunk_size),
      content_(chunk_content) {
  // libsodium accepts any bytes as the start. A wrong one makes the first chunk fail.
  static_cast<void>(
      crypto_secretstream_xchacha20poly1305_init_pull(&state_->stream, start.data(), key.data()));
}

StreamOpener::~StreamOpener() {
  sodium_memzero(&state_->stream, sizeof state_->stream);
}

std::unexpected<Failure> StreamOpener::broken() const {
  return refuse(errc::sealed_broken, "sealed data",
                fmt::format("starting at byte {} of its content", number_ * chunk_content));
}

Outcome<ByteView> StreamOpener::next() {
  if (ended_) return ByteView{};
  DAYMARK_TRY(const std::size_t read, source_(chunk_));
  unsigned long long size = 0;
  unsigned char tag = 0;
  const int failed = crypto_secretstream_xchacha20poly1305_pull(
      &state_->stream, content_.data(), &size, &tag, chunk_.data(), read, nullptr, 0);
  const bool is_last = tag == crypto_secretstream_xchacha20poly1305_TAG_FINAL;
  if (failed != 0 || (!is_last && read != chunk_size)) return broken();
  ++number_;
  if (!is_last) return ByteView(content_).first(size);
  ByteArray<1> more{};
  DAYMARK_TRY(const std::size_t behind, source_(more));
  if (behind != 0) return broken();
  ended_ = true;
  return ByteView(content_).first(size);
}

}  // namespace daymark::sealing
