#include "daymark/witness/service.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/exposition.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/net/http/http.h"
#include "daymark/net/signals.h"
#include "daymark/tlog/checkpoint.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/witness.h"
#include "daymark/tlog/witness_store.h"
#include "daymark/witness/archive_internal.h"
#include "daymark/witness/checkpoint_history.h"
#include "daymark/witness/errors.h"

namespace daymark::witness {

namespace {

// The newest checkpoint of each log that a witness cosigned, as it serves them (C2SP tlog-witness:
// GET <origin's hash>/checkpoint), and the earlier ones (GET <origin's hash>/checkpoint?from=SIZE).

/// Kept in files, but not synced: after a crash the next head brings them back. Not thread-safe.
class RecentCheckpoints {
 public:
  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> open(std::string folder, const std::vector<WatchedLog>& logs);

  /// `cosignature` is the witness's answer to it. A file that can't be written is passed over.
  void keep(const tlog::Checkpoint& checkpoint, std::string_view cosignature);

  /// None for another path, and for a log of which nothing was cosigned.
  [[nodiscard]] std::optional<net::HttpResponse> serve(const net::HttpRequest& request) const;

 private:
  std::string folder_;
  std::map<std::string, std::string, std::less<>> vkeys_;            ///< by origin
  std::map<std::string, std::string, std::less<>> texts_;            ///< by the origin's hash
  std::map<std::string, CheckpointHistory, std::less<>> histories_;  ///< by the origin's hash
};

constexpr std::size_t checkpoint_file_max = 16384;

Outcome<void> RecentCheckpoints::open(std::string folder, const std::vector<WatchedLog>& logs) {
  folder_ = std::move(folder);
  DAYMARK_CHECK(make_folder(folder_));
  for (const WatchedLog& log : logs) {
    DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(log.vkey), log.vkey));
    vkeys_.insert_or_assign(std::string(key.name), log.vkey);
    const std::string hash = origin_hash(key.name);
    histories_.insert_or_assign(hash, CheckpointHistory(folder_, key.name));
    const Outcome<std::string> text = read_text(folder_ + "/" + hash, checkpoint_file_max);
    if (text && !text->empty()) texts_.insert_or_assign(hash, *text);
  }
  return {};
}

void RecentCheckpoints::keep(const tlog::Checkpoint& checkpoint, std::string_view cosignature) {
  const auto vkey = vkeys_.find(checkpoint.origin);
  if (vkey == vkeys_.end()) return;
  const auto key = tlog::parse_vkey(vkey->second);
  if (!key) return;
  const std::string hash = origin_hash(checkpoint.origin);
  std::string& text = texts_[hash];
  text = signed_text(checkpoint, *key, cosignature);
  PosixCalls calls;
  (void)write_file_soon(calls, folder_ + "/" + hash, bytes_of(text));
  (void)histories_.at(hash).keep(checkpoint.head.size, text);
}

std::optional<net::HttpResponse> RecentCheckpoints::serve(const net::HttpRequest& request) const {
  const std::string_view path = request.path;
  constexpr std::string_view name = "/checkpoint";
  if (path.empty() || !path.ends_with(name)) return std::nullopt;
  const auto found = texts_.find(path.substr(1, path.size() - 1 - name.size()));
  if (found == texts_.end()) return std::nullopt;
  std::optional<std::string> earlier;
  if (const std::optional<std::string> from = net::query_value(request.query, "from")) {
    const std::optional<TreeSize> size = parse_tree_size(*from);
    if (!size) return net::text_response(400, "The parameter from must be a tree size.");
    earlier = histories_.at(found->first).first_from(*size);
  }
  return net::HttpResponse{200, "text/plain; charset=utf-8", earlier.value_or(found->second), {}};
}

/// Origins are given once each; another key for one origin would be a second log of that name.
Outcome<void> check_logs(const std::vector<WatchedLog>& logs) {
  if (logs.empty()) return refuse(errc::witness_no_log, "");
  std::set<std::string, std::less<>> origins;
  for (const WatchedLog& log : logs) {
    DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(log.vkey), log.vkey));
    if (!origins.emplace(key.name).second) {
      return refuse(errc::witness_log_twice, std::string(key.name));
    }
  }
  return {};
}

net::HttpResponse response_of(const tlog::WitnessAnswer& answer) {
  net::HttpResponse response;
  response.status = static_cast<unsigned>(answer.status);
  response.content_type = answer.content_type;
  response.body = answer.body;
  // C2SP leaves the body of a refusal open: it names the rule, for whoever reads it.
  if (answer.why && answer.body.empty()) {
    response.body = fmt::format("{}\n", entry_of(answer.why->error.code).name);
  }
  return response;
}

/// RFC 9110 §15.5.6: the answer names what is allowed.
net::HttpResponse only(const std::string& method) {
  net::HttpResponse out = net::text_response(405, "Only " + method + ".");
  out.headers.push_back({"Allow", method});
  return out;
}

bool lacks_entries(const tlog::WitnessAnswer& answer) {
  return answer.why && answer.why->error.code == errc::mirror_not_stored;
}

/// Signatures by keys of other kinds (ML-DSA has lines of 3 KB) say nothing here, and three of them
/// are more than a note may have.
std::string without_long_signatures(std::string_view request) {
  constexpr std::size_t line_most = 512;
  const std::size_t signatures = request.rfind("\n\n");
  if (signatures == std::string_view::npos) return std::string(request);
  std::string out(request.substr(0, signatures + 2));
  std::string_view rest = request.substr(signatures + 2);
  while (!rest.empty()) {
    const std::size_t size = std::min(rest.find('\n'), rest.size() - 1) + 1;
    if (size <= line_most) out += rest.substr(0, size);
    rest.remove_prefix(size);
  }
  return out;
}

}  // namespace

std::string log_id(std::string_view origin) {
  return to_hex(ByteView(crypto::sha256(bytes_of(origin))).first(8));
}

struct WitnessService::Core {
  Core(WitnessOptions given, tlog::FileWitnessStore heads_store, Clock& given_clock)
      : options(std::move(given)),
        heads(std::move(heads_store)),
        archive(options.fetch_timeout),
        judge(options.signer, heads, given_clock, mirror_role()),
        clock(given_clock) {}

  [[nodiscard]] tlog::MirrorRole mirror_role() {
    return options.mirror ? tlog::MirrorRole{&archive, options.mirror_signer} : tlog::MirrorRole{};
  }

  [[nodiscard]] tlog::WitnessAnswer answer_checkpoint(std::string_view request);
  [[nodiscard]] tlog::WitnessAnswer add_checkpoint(std::string_view request);
  [[nodiscard]] std::string metrics() const;
  [[nodiscard]] Outcome<void> take_over(std::string_view request);
  [[nodiscard]] Outcome<void> publish(std::string_view request, std::string_view cosignature);
  void remember(std::string_view request, std::string_view cosignature);
  void note(const std::string& line) const;

  WitnessOptions options;
  tlog::FileWitnessStore heads;
  Archive archive;
  RecentCheckpoints recent;
  tlog::Witness judge;
  Clock& clock;
  std::uint64_t cosigned = 0;
  std::uint64_t refused = 0;
  UnixMillis last_cosigned;
};

/// The same, counted.
tlog::WitnessAnswer WitnessService::Core::answer_checkpoint(std::string_view request) {
  tlog::WitnessAnswer out = add_checkpoint(request);
  if (out.status == 200) {
    ++cosigned;
    last_cosigned = clock.now();
    remember(request, out.body);
  } else {
    ++refused;
  }
  return out;
}

void WitnessService::Core::remember(std::string_view request, std::string_view cosignature) {
  const auto parsed = tlog::parse_add_checkpoint(request);
  if (!parsed) return;
  const auto checkpoint = tlog::parse_checkpoint(parsed->checkpoint);
  if (checkpoint) recent.keep(*checkpoint, cosignature);
}

std::string WitnessService::Core::metrics() const {
  Exposition out(ExpositionForm::open_metrics);
  out.counter("heads_cosigned", "Log heads cosigned since the witness started.",
              static_cast<double>(cosigned));
  out.counter("heads_refused", "Log heads that the witness did not cosign.",
              static_cast<double>(refused));
  out.gauge("head_cosigned_timestamp_seconds",
            "Unix time at which the last log head was cosigned, or 0 if none was.",
            static_cast<double>(last_cosigned.value) / 1000);
  return out.finish();
}

void WitnessService::Core::note(const std::string& line) const {
  if (options.log) options.log(line);
}

/// A mirror takes entries over only for a checkpoint that it would cosign but for them: signed by
/// the log and consistent with what it cosigned before.
tlog::WitnessAnswer WitnessService::Core::add_checkpoint(std::string_view request) {
  tlog::WitnessAnswer answer = judge.add_checkpoint(request);
  if (options.mirror && lacks_entries(answer)) {
    const Outcome<void> taken = take_over(request);
    if (!taken) note(describe(taken.error()));
    answer = judge.add_checkpoint(request, tlog::Lacking::cosign_as_witness);
  }
  if (answer.status != 200) {
    if (answer.why) note(fmt::format("refused with {}: {}", answer.status, describe(*answer.why)));
    return answer;
  }
  const Outcome<void> published = options.mirror ? publish(request, answer.body) : Outcome<void>();
  if (published) return answer;
  // The head is recorded, but the cosignature is not given: the log asks again.
  note(describe(published.error()));
  tlog::WitnessAnswer failure;
  failure.status = 500;
  failure.why = published.error();
  return failure;
}

Outcome<void> WitnessService::Core::take_over(std::string_view request) {
  DAYMARK_TRY(const tlog::AddCheckpoint parsed, tlog::parse_add_checkpoint(request));
  DAYMARK_TRY(const tlog::Checkpoint checkpoint, tlog::parse_checkpoint(parsed.checkpoint));
  return archive.take_over(checkpoint);
}

Outcome<void> WitnessService::Core::publish(std::string_view request,
                                            std::string_view cosignature) {
  DAYMARK_TRY(const tlog::AddCheckpoint parsed, tlog::parse_add_checkpoint(request));
  DAYMARK_TRY(const tlog::Checkpoint checkpoint, tlog::parse_checkpoint(parsed.checkpoint));
  // As a witness alone it has cosigned what it can't serve.
  if (!archive.stored_through(checkpoint.origin, checkpoint.head)) return {};
  return archive.publish(checkpoint, cosignature);
}

WitnessService::WitnessService(std::unique_ptr<Core> core) : core_(std::move(core)) {}

WitnessService::WitnessService(WitnessService&&) noexcept = default;
WitnessService& WitnessService::operator=(WitnessService&&) noexcept = default;
WitnessService::~WitnessService() = default;

Outcome<WitnessService> WitnessService::open(WitnessOptions options, Clock& clock) {
  DAYMARK_CHECK(check_logs(options.logs));
  DAYMARK_TRY(tlog::FileWitnessStore heads,
              tlog::FileWitnessStore::open(options.folder + "/heads"));
  auto core = std::make_unique<Core>(std::move(options), std::move(heads), clock);
  DAYMARK_CHECK(core->recent.open(core->options.folder + "/checkpoints", core->options.logs));
  for (const WatchedLog& log : core->options.logs) {
    DAYMARK_CHECK(about(core->judge.add_log(log.vkey), log.vkey));
    if (core->options.mirror) DAYMARK_CHECK(core->archive.add(log, core->options.folder));
  }
  return WitnessService(std::move(core));
}

net::HttpResponse WitnessService::answer(const net::HttpRequest& request) {
  if (request.path == "/add-checkpoint") {
    if (request.method != "POST") return only("POST");
    return response_of(core_->answer_checkpoint(without_long_signatures(request.body)));
  }
  if (request.method != "GET") return only("GET");
  if (request.path == "/vkey") return net::text_response(200, vkey());
  if (request.path == "/healthz") return net::text_response(200, "ok");
  if (request.path == "/metrics") {
    return {.status = 200,
            .content_type = std::string(openmetrics_type),
            .body = core_->metrics(),
            .headers = {}};
  }
  if (auto cosigned = core_->recent.serve(request)) return *std::move(cosigned);
  return core_->archive.serve(request.path);
}

std::string WitnessService::vkey() const {
  return core_->judge.vkey();
}

Outcome<void> run_witness(WitnessOptions options, Clock& clock,
                          const std::function<void(const std::string&)>& on_ready) {
  net::HttpServerOptions server_options = options.server;
  server_options.threads = 1;
  DAYMARK_TRY(WitnessService service, WitnessService::open(std::move(options), clock));
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen(server_options, [&service](const net::HttpRequest& request) {
                return service.answer(request);
              }));
  const net::StopSignals signals([&server] { server.stop(); });
  on_ready(server.url());
  server.run();
  return {};
}

}  // namespace daymark::witness
