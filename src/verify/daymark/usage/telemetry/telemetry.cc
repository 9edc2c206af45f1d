#include "daymark/usage/telemetry/telemetry.h"

#include <algorithm>
#include <array>
#include <istream>
#include <memory>
#include <optional>
#include <set>
#include <streambuf>
#include <string_view>
#include <unordered_map>

#include "daymark/base/errors.h"
#include "daymark/base/input/encoding.h"
#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/card_sample.h"
#include "daymark/usage/telemetry/telemetry_order_internal.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"

namespace daymark::usage {

namespace internal {
namespace {

/// Reads from another stream, which must outlive it, in blocks.
class HeadBuffer final : public std::streambuf {
 public:
  explicit HeadBuffer(std::istream& from) : from_(from) {}

  /// What is read next, as far as it is here.
  [[nodiscard]] std::string_view head() const { return {gptr(), egptr()}; }

 protected:
  int_type underflow() override {
    from_.read(block_.data(), static_cast<std::streamsize>(block_.size()));
    setg(block_.data(), block_.data(), block_.data() + from_.gcount());
    // An istream turns this into its bad state.
    if (from_.bad()) throw std::ios_base::failure("read");
    return gptr() == egptr() ? traits_type::eof() : traits_type::to_int_type(*gptr());
  }

 private:
  std::istream& from_;
  std::array<char, 16'384> block_{};
};

/// Passes on the samples of a source in the order of the file, and keeps none of them.
class LiveSamples {
 public:
  explicit LiveSamples(std::unique_ptr<SampleSource> source) : source_(std::move(source)) {}

  /// A GPU's number is its index, or the lowest free number if an earlier GPU has that index. Times
  /// count from the first sample, unless the file counts from a start of its own.
  [[nodiscard]] Result<std::optional<Sample>> next();

  [[nodiscard]] SampleSource& source() const { return *source_; }

  /// The handle in the source's registry, if a sample of this GPU has been returned.
  [[nodiscard]] std::optional<unsigned> handle_of(unsigned gpu) const;

 private:
  [[nodiscard]] unsigned number_of(unsigned handle);

  std::unique_ptr<SampleSource> source_;
  std::unordered_map<unsigned, unsigned> numbers_;  ///< By handle.
  std::unordered_map<unsigned, unsigned> handles_;  ///< By number.
  unsigned lowest_free_ = 0;
  std::optional<Millis> start_;
};

unsigned LiveSamples::number_of(unsigned handle) {
  if (const auto known = numbers_.find(handle); known != numbers_.end()) return known->second;
  while (handles_.contains(lowest_free_))
    ++lowest_free_;
  const std::optional<unsigned> index = source_->gpus().index(handle);
  const unsigned number = index && !handles_.contains(*index) ? *index : lowest_free_;
  handles_[number] = handle;
  return numbers_[handle] = number;
}

std::optional<unsigned> LiveSamples::handle_of(unsigned gpu) const {
  const auto found = handles_.find(gpu);
  return found == handles_.end() ? std::nullopt : std::optional(found->second);
}

Result<std::optional<Sample>> LiveSamples::next() {
  DAYMARK_TRY(std::optional<Sample> sample, source_->next());
  if (!sample) return sample;
  const bool keeps_start = source_->counts_from_start() && sample->at <= telemetry_span_max;
  if (!start_) start_ = keeps_start ? Millis{} : sample->at;
  sample->at = std::max(Millis{}, sample->at - *start_);
  sample->gpu = number_of(sample->gpu);
  return sample;
}

/// Collects one sample of each die. A round ends where a die appears again, because a tool may
/// print a slightly different time for each.
struct CardRound {
  Sample sample;
  std::uint32_t line = 0;
  std::set<unsigned> dies;

  [[nodiscard]] Result<void> finish(SampleStore& store) {
    if (dies.empty()) return ok();
    dies.clear();
    return store.append(StoredSample::of(sample, line));
  }
};

/// Gives the samples of each card to the first of its dies, and removes the other dies from the
/// source's registry. It warns about GPUs that are only shares of a card.
Result<void> combine_dies(SampleSource& source, OrderedSamples& samples) {
  GpuRegistry& gpus = source.gpus();
  if (const std::optional<unsigned> share = gpus.first_share()) {
    source.summary().add_note(
        {"shares_of_cards", recording_phrase::shares.format_all(gpus.name(*share)), true});
  }
  const std::vector<unsigned> cards = gpus.merge_dies();
  if (gpus.size() == cards.size()) return ok();
  source.summary().add_note(
      {"dies_combined", recording_phrase::dies.format_all(cards.size(), gpus.size())});
  SampleStore combined;
  std::vector<CardRound> rounds(gpus.size());
  const auto visit = [&](const StoredSample& stored) -> Result<void> {
    Sample die = stored.sample();
    die.gpu = cards[stored.gpu];
    if (samples.has_stuck_counter[stored.gpu]) die.energy_joules.reset();
    CardRound& round = rounds[die.gpu];
    if (round.dies.contains(stored.gpu)) DAYMARK_CHECK(round.finish(combined));
    if (round.dies.empty()) round = {die, stored.line, {}};
    add_die(die, round.sample);
    // The tensor activity of one die is not that of the card.
    if (!round.dies.empty()) round.sample.tensor_active.reset();
    round.dies.insert(stored.gpu);
    return ok();
  };
  DAYMARK_CHECK(samples.store.visit_sorted([](StoredSample&) {}, visit));
  for (CardRound& round : rounds)
    DAYMARK_CHECK(round.finish(combined));
  samples.store = std::move(combined);
  samples.has_stuck_counter.assign(gpus.size(), false);
  return ok();
}

}  // namespace
}  // namespace internal

namespace {

/// ZIP (which includes .xlsx and .ods), .xls, gzip and Zstandard.
bool begins_as_archive(std::string_view head) {
  constexpr std::array<std::string_view, 4> signatures{"PK\x03\x04", "\xD0\xCF\x11\xE0", "\x1F\x8B",
                                                       "\x28\xB5\x2F\xFD"};
  return std::ranges::any_of(signatures, [&](auto one) { return head.starts_with(one); });
}

Outcome<std::unique_ptr<internal::SampleSource>> open_sample_source(
    std::istream& text, std::string_view head, const TelemetryOptions& options) {
  if (internal::begins_as_query(head)) return internal::open_query(text);
  if (internal::begins_as_metrics(head)) return internal::open_metrics(text);
  return internal::open_table(text, options);
}

}  // namespace

struct TelemetryReader::State {
  /// Reads all of `input`. The streams are not needed afterwards.
  [[nodiscard]] Outcome<void> read(std::istream& input, const TelemetryOptions& options);
  void keep_results(internal::SampleSource& source);
  /// Reads only the header of a table. Metrics can be in series order, so they are read whole.
  [[nodiscard]] Outcome<void> follow(std::istream& input);

  struct Gpu {
    std::string name;
    std::string model;
  };

  internal::OrderedSamples samples;
  std::vector<unsigned> numbers;           ///< By handle.
  std::unordered_map<unsigned, Gpu> gpus;  ///< By number.
  InputSummary summary;
  TelemetryNotes notes;
  bool has_tensor = false;
  bool has_energy = false;
  std::optional<Error> error;  ///< For next() to return.
  std::uint64_t line = 0;

  std::vector<internal::StoredSample> buffer;
  std::size_t in_buffer = 0;
  std::uint64_t returned = 0;
  std::optional<internal::HeadBuffer> live_buffer;
  std::istream live_input{nullptr};
  std::optional<internal::LiveSamples> live;  ///< If it is set, it replaces the members above.
};

Outcome<void> TelemetryReader::State::read(std::istream& input, const TelemetryOptions& options) {
  const Millis interval = options.sample_interval.value_or(seconds(1));
  if (interval < Millis{1} || interval > days(1))
    return refuse(errc::usage_options, "", "the sample interval must be between 1 ms and a day");
  internal::HeadBuffer byte_buffer(input);
  std::istream bytes(&byte_buffer);
  bytes.peek();
  if (bytes.bad()) return refuse(errc::file_not_read, "");
  if (begins_as_archive(byte_buffer.head())) return refuse(errc::telemetry_workbook, "");
  DAYMARK_TRY(const auto decoded, DecodingStream::open(bytes, options.encoding));
  internal::HeadBuffer text_buffer(*decoded);
  std::istream text(&text_buffer);
  text.peek();
  DAYMARK_TRY(const auto source, open_sample_source(text, text_buffer.head(), options));
  auto ordered = internal::read_in_order(*source, options.is_one_host);
  line = source->line();
  DAYMARK_TRY(samples, std::move(ordered));
  DAYMARK_CHECK(internal::combine_dies(*source, samples));
  keep_results(*source);
  summary.encoding = decoded->encoding().name;
  summary.is_encoding_assumed = decoded->encoding().is_assumed;
  return {};
}

Outcome<void> TelemetryReader::State::follow(std::istream& input) {
  live_input.rdbuf(&live_buffer.emplace(input));
  live_input.peek();
  if (live_input.bad()) return refuse(errc::file_not_read, "");
  const std::string_view head = live_buffer->head();
  if (internal::begins_as_query(head) || internal::begins_as_metrics(head))
    return read(live_input, {});
  DAYMARK_TRY(auto source, internal::open_table(live_input, {}, true));
  live.emplace(std::move(source));
  return {};
}

void TelemetryReader::State::keep_results(internal::SampleSource& source) {
  numbers = source.gpus().numbers();
  for (unsigned handle = 0; handle < numbers.size(); ++handle)
    gpus[numbers[handle]] = {source.gpus().name(handle), source.gpus().model(handle)};
  summary = std::move(source.summary());
  notes = source.notes();
  has_tensor = source.has(internal::Quantity::tensor);
  has_energy = source.has(internal::Quantity::energy);
}

TelemetryReader::TelemetryReader(std::unique_ptr<State> state) : state_(std::move(state)) {}

TelemetryReader::TelemetryReader(TelemetryReader&&) noexcept = default;
TelemetryReader& TelemetryReader::operator=(TelemetryReader&&) noexcept = default;
TelemetryReader::~TelemetryReader() = default;

Outcome<TelemetryReader> TelemetryReader::open(std::istream& input,
                                               const TelemetryOptions& options) {
  auto state = std::make_unique<State>();
  DAYMARK_CHECK(state->read(input, options));
  return TelemetryReader(std::move(state));
}

Result<TelemetryReader> TelemetryReader::open(std::istream& input) {
  auto state = std::make_unique<State>();
  if (const Outcome<void> opened = state->follow(input); !opened) {
    const Error error = opened.error().error;
    if (error.code == errc::telemetry_header || error.code == errc::exporter_answer)
      return std::unexpected(error);
    state->error = error;
  }
  return TelemetryReader(std::move(state));
}

Result<std::optional<Sample>> TelemetryReader::next() {
  constexpr std::size_t buffered = 1024;
  State& state = *state_;
  if (state.error) return std::unexpected(*state.error);
  if (state.live) return state.live->next();
  if (state.in_buffer == state.buffer.size()) {
    DAYMARK_CHECK(state.samples.store.read(state.returned, buffered, state.buffer));
    state.in_buffer = 0;
    if (state.buffer.empty()) return std::nullopt;
  }
  const internal::StoredSample& stored = state.buffer[state.in_buffer++];
  ++state.returned;
  state.line = stored.line;
  Sample out = stored.sample();
  if (state.samples.has_stuck_counter.at(stored.gpu)) out.energy_joules.reset();
  out.gpu = state.numbers.at(stored.gpu);
  out.at = Millis{stored.millis - state.samples.start_millis};
  return out;
}

std::uint64_t TelemetryReader::line() const {
  return state_->live ? state_->live->source().line() : state_->line;
}

std::string TelemetryReader::model(unsigned gpu) const {
  if (const auto handle = state_->live ? state_->live->handle_of(gpu) : std::nullopt)
    return state_->live->source().gpus().model(*handle);
  const auto found = state_->gpus.find(gpu);
  return found == state_->gpus.end() ? std::string{} : found->second.model;
}

std::string TelemetryReader::name(unsigned gpu) const {
  if (const auto handle = state_->live ? state_->live->handle_of(gpu) : std::nullopt)
    return state_->live->source().gpus().name(*handle);
  const auto found = state_->gpus.find(gpu);
  return found == state_->gpus.end() ? std::string{} : found->second.name;
}

const InputSummary& TelemetryReader::summary() const {
  return state_->live ? state_->live->source().summary() : state_->summary;
}

bool TelemetryReader::has_tensor_activity() const {
  return state_->live ? state_->live->source().has(internal::Quantity::tensor) : state_->has_tensor;
}

bool TelemetryReader::has_energy_counter() const {
  return state_->live ? state_->live->source().has(internal::Quantity::energy) : state_->has_energy;
}

const TelemetryNotes& TelemetryReader::notes() const {
  return state_->live ? state_->live->source().notes() : state_->notes;
}

}  // namespace daymark::usage
