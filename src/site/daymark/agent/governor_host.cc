#include "daymark/agent/governor_host.h"

#include <optional>
#include <utility>

#include <fcntl.h>

#include "daymark/agent/burst.h"
#include "daymark/agent/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/log.h"
#include "daymark/base/mutex.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/file_digest.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/tpm/tpm_verdict.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/governor.h"
#include "daymark/governor/host_storage.h"
#include "daymark/net/descriptor.h"
#include "daymark/tpm/exchange.h"

namespace daymark::agent {

namespace {

/// Only a new GPU gets a key, because a new key cannot read the state that the old one sealed.
Outcome<crypto::SecretKey> load_or_make_key(const std::string& folder, Random& random) {
  const std::string path = folder + "/chip.key";
  if (!path_exists(path)) {
    if (path_exists(folder + "/chip.pub") || path_exists(folder + "/counter")) {
      return refuse(errc::file_not_opened, path,
                    "The GPU's key is missing, so put the file back. If it is lost, enrol this GPU "
                    "again: move " +
                        folder +
                        " away, run `daymark up`, and release the old chip "
                        "ID with `daymark gpu retire`.");
    }
    DAYMARK_CHECK(crypto::write_keys(crypto::generate_keys("chip", random), folder));
  }
  DAYMARK_TRY(const crypto::KeyPair keys, crypto::read_key_pair(path));
  return keys.sign;
}

/// A governor's storage, and its TPM if it has one.
struct Base {
  governor::FileStorage files;
  std::optional<tpm::Port> port;
  governor::Platform platform;
  std::string tpm_name;
};

/// Identifies the TPM by its certificate. Without a certificate, the level stays L1.
Outcome<void> name_tpm(Base& base) {
  DAYMARK_TRY(const evidence::TpmIdentity identity, base.port->identity());
  const auto certificate = evidence::certificate_of(identity);
  base.platform.level = certificate ? Level::tpm_bound : Level::host_signed;
  base.tpm_name = certificate ? evidence::name_of_tpm(*certificate)
                              : "TPM without a usable endorsement certificate";
  return {};
}

Outcome<Base> open_base(const GovernorGround& wanted, Random& random) {
  DAYMARK_TRY(auto files, governor::FileStorage::open(wanted.folder));
  Base out{std::move(files), std::nullopt, {}, {}};
  const char* const other = wanted.tcti.empty() ? "/chip.tpm" : "/chip.key";
  if (path_exists(wanted.folder + other)) return refuse(errc::agent_key_kept, wanted.folder);
  DAYMARK_TRY(out.platform.firmware, wanted.program ? *wanted.program : own_program());
  out.platform.maker = wanted.maker;
  out.platform.peak = wanted.peak;
  if (wanted.tcti.empty()) {
    DAYMARK_TRY(out.platform.chip, load_or_make_key(wanted.folder, random));
    out.platform.level = Level::host_signed;
    return out;
  }
  DAYMARK_TRY(tpm::Port port,
              tpm::Port::open({wanted.tcti, wanted.folder, wanted.counter_index}, random));
  out.port.emplace(std::move(port));
  out.platform.chip = out.port->chip();
  DAYMARK_CHECK(name_tpm(out));
  return out;
}

}  // namespace

Outcome<Digest> own_program() {
  const char* const path = "/proc/self/exe";
  const net::Descriptor program(::open(path, O_RDONLY | O_CLOEXEC));
  if (!program.is_open()) return refuse(errc::file_not_read, path);
  return crypto::sha256_of_file(program.get(), path);
}

struct GovernorHost::Core final : GovernorPort {
  /// Takes ownership of the contents of `base`. The caller must erase the copy of the key in it.
  Core(Base& base, std::string directory, Clock& time, Random& source)
      : files(std::move(base.files)),
        port(std::move(base.port)),
        folder(std::move(directory)),
        platform(base.platform),
        random(source),
        clock(time),
        tpm_name(std::move(base.tpm_name)),
        level(base.platform.level),
        chip_key(crypto::ed25519_public(platform.chip)) {
    if (port) counted.emplace(files, *port);
  }

  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;
  Core(Core&&) = delete;
  Core& operator=(Core&&) = delete;

  ~Core() override { crypto::erase(platform.chip.seed); }

  Result<void> start() DAYMARK_REQUIRES(mutex) {
    governor::Storage& storage = port ? static_cast<governor::Storage&>(*counted) : files;
    governor = std::make_unique<governor::Governor>(platform, storage, random);
    return governor->start(clock.tick());
  }

  /// A governor whose save failed refuses everything until it starts anew. It is started as after a
  /// reboot, with growing pauses while the disk keeps failing.
  void advance() DAYMARK_REQUIRES(mutex) {
    constexpr Millis pause_max = seconds(30);
    const TickMillis now = clock.tick();
    if (governor->advance(now)) {
      if (now - restart_at > pause_max) pause = seconds(1);
      return;
    }
    if (now < restart_at) return;
    restart_at = now + std::exchange(pause, std::min(pause + pause, pause_max));
    const bool started = start().has_value();
    write_log(LogLevel::warning, "governor",
              folder + (started ? ": restarted after a failed save; is the disk full?"
                                : ": cannot save its state; is the disk full?"));
  }

  std::vector<Byte> serve(ByteView request) {
    if (auto about_burst = bursts.answer(request)) return *std::move(about_burst);
    const MutexLock lock(mutex);
    if (port) {
      auto about_tpm = tpm::answer_tpm_request(
          request, *port, [this](ByteView nonce) DAYMARK_REQUIRES(mutex) { return attest(nonce); });
      if (about_tpm) return *std::move(about_tpm);
    }
    return ask_core(request);
  }

  std::vector<Byte> ask_core(ByteView request) DAYMARK_REQUIRES(mutex) {
    const auto response = governor->handle(clock.tick(), request, space);
    if (!response) return {};
    return {response->begin(), response->end()};
  }

  Outcome<std::vector<Byte>> attest(ByteView nonce) DAYMARK_REQUIRES(mutex) {
    governor::Client client([this](ByteView request) DAYMARK_REQUIRES(mutex) {
      return Outcome<std::vector<Byte>>(ask_core(request));
    });
    DAYMARK_TRY(auto attestation, client.attest(nonce));
    return std::move(attestation.bytes);
  }

  // Returns a client through which a burst calls the core from its own thread.
  governor::Client burst_client() {
    return governor::Client([this](ByteView request) -> Outcome<std::vector<Byte>> {
      const MutexLock lock(mutex);
      return ask_core(request);
    });
  }

  Outcome<std::vector<Byte>> open(std::size_t beacon) override {
    return burst_client().open_ranging(static_cast<std::uint8_t>(beacon));
  }

  Outcome<void> accept(std::size_t beacon, ByteView welcome) override {
    return burst_client().accept_welcome(static_cast<std::uint8_t>(beacon), welcome);
  }

  Outcome<ranging::AnswerTag> answer(std::size_t beacon, std::uint32_t number,
                                     const ranging::Challenge& challenge) override {
    const MutexLock lock(mutex);
    DAYMARK_TRY(const ranging::AnswerTag tag,
                governor->answer({static_cast<std::uint8_t>(beacon), number, challenge}));
    return tag;
  }

  /// Does nothing, because the agent delivers a burst's receipt to the core like any other.
  Outcome<void> deliver(std::size_t /*beacon*/, ByteView /*receipt*/) override { return {}; }

  Mutex mutex;  ///< A server's thread and a burst's thread share the governor and the TPM.
  governor::FileStorage files DAYMARK_GUARDED_BY(mutex);
  std::optional<tpm::Port> port DAYMARK_GUARDED_BY(mutex);
  std::optional<tpm::CountedStorage> counted DAYMARK_GUARDED_BY(mutex);
  std::unique_ptr<governor::Governor> governor DAYMARK_GUARDED_BY(mutex);
  std::string folder;
  governor::Platform platform DAYMARK_GUARDED_BY(mutex);
  Random& random;
  Clock& clock;
  std::string tpm_name;
  Level level;
  crypto::PublicKey chip_key;
  TickMillis restart_at DAYMARK_GUARDED_BY(mutex);
  Millis pause DAYMARK_GUARDED_BY(mutex) = seconds(1);
  ByteArray<governor::response_size_max> space DAYMARK_GUARDED_BY(mutex){};
  BurstDesk bursts{*this};  ///< Declared last, so that it stops before the core is destroyed.
};

Outcome<GovernorHost> GovernorHost::open(const GovernorGround& ground, Clock& clock,
                                         Random& random) {
  DAYMARK_TRY(Base base, open_base(ground, random));
  auto core = std::make_unique<Core>(base, ground.folder, clock, random);
  crypto::erase(base.platform.chip.seed);
  {
    const MutexLock lock(core->mutex);
    DAYMARK_CHECK(about(core->start(), ground.folder));
  }
  return GovernorHost(std::move(core));
}

GovernorHost::GovernorHost(std::unique_ptr<Core> core) : core_(std::move(core)) {}

GovernorHost::GovernorHost(GovernorHost&&) noexcept = default;
GovernorHost& GovernorHost::operator=(GovernorHost&&) noexcept = default;
GovernorHost::~GovernorHost() = default;

std::vector<Byte> GovernorHost::answer(ByteView request) {
  return core_->serve(request);
}

void GovernorHost::advance() {
  const MutexLock lock(core_->mutex);
  core_->advance();
}

Outcome<void> GovernorHost::set_maker(const crypto::PublicKey& maker) {
  const MutexLock lock(core_->mutex);
  if (core_->platform.maker == maker) return {};
  core_->platform.maker = maker;
  return about(core_->start(), core_->folder);
}

governor::Transport GovernorHost::transport() {
  return [core = core_.get()](ByteView request) -> Outcome<std::vector<Byte>> {
    return core->serve(request);
  };
}

const crypto::PublicKey& GovernorHost::chip_key() const {
  return core_->chip_key;
}

const std::string& GovernorHost::tpm_name() const {
  return core_->tpm_name;
}

Level GovernorHost::level() const {
  return core_->level;
}

}  // namespace daymark::agent
