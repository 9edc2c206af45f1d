#include "daymark/device/isolation/isolated_driver.h"

#include <chrono>
#include <functional>
#include <future>

#include <fmt/format.h>

#include "daymark/base/mutex.h"
#include "daymark/device/isolation/channel_internal.h"
#include "daymark/device/isolation/driver_release.h"

namespace daymark::device {

namespace {

/// The meter asks for a GPU's processes after each sample, and waking two threads costs more than
/// the calls themselves. For such a caller, the processes are fetched together with the sample.
class ProcessPrefetch {
 public:
  /// Whether the processes were asked for since the previous sample.
  [[nodiscard]] bool is_wanted() {
    const MutexLock guard(mutex_);
    processes_.reset();
    return std::exchange(was_asked_, false);
  }

  void store(std::optional<std::vector<int>> processes) {
    const MutexLock guard(mutex_);
    processes_ = std::move(processes);
    expires_ = std::chrono::steady_clock::now() + std::chrono::milliseconds(100);
  }

  [[nodiscard]] std::optional<std::vector<int>> take() {
    const MutexLock guard(mutex_);
    was_asked_ = true;
    if (std::chrono::steady_clock::now() > expires_) return std::nullopt;
    return std::exchange(processes_, std::nullopt);
  }

 private:
  Mutex mutex_;
  bool was_asked_ DAYMARK_GUARDED_BY(mutex_) = false;
  std::optional<std::vector<int>> processes_ DAYMARK_GUARDED_BY(mutex_);
  std::chrono::steady_clock::time_point expires_ DAYMARK_GUARDED_BY(mutex_);
};

class IsolatedDriver final : public Driver {
 public:
  IsolatedDriver(std::string_view vendor, std::unique_ptr<wire::Child> child)
      : vendor_(vendor), child_(std::move(child)) {}

  [[nodiscard]] Outcome<void> open(Clock& clock, const Isolation& isolation) {
    const Outcome<void> opened = open_channels(clock, isolation);
    if (!opened) {
      Failure why = child_->explain(opened.error());
      if (why.error.code == errc::device_process_failed) why.subject = vendor_;
      return std::unexpected(std::move(why));
    }
    on_stop_.emplace(isolation.stop, [this] {
      for (const std::unique_ptr<wire::Channel>& channel : channels_)
        channel->shut_down();
    });
    return {};
  }

  [[nodiscard]] std::string_view name() const override { return vendor_; }

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(channels_.size()); }

  [[nodiscard]] Outcome<Identity> identify(unsigned chip) override {
    return call<Identity>({wire::Operation::identify, chip});
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    if (chip >= chips() || !prefetched_[chip].is_wanted())
      return call<usage::Sample>({wire::Operation::sample, chip});
    DAYMARK_TRY(auto both,
                call<wire::SampleAndProcesses>({wire::Operation::sample_and_processes, chip}));
    prefetched_[chip].store(std::move(both.processes));
    return both.sample;
  }

  [[nodiscard]] Outcome<Condition> condition(unsigned chip) override {
    return call<Condition>({wire::Operation::condition, chip});
  }

  [[nodiscard]] Outcome<Inventory> inventory(unsigned chip) override {
    return call<Inventory>({wire::Operation::inventory, chip});
  }

  [[nodiscard]] Outcome<std::vector<int>> processes(unsigned chip) override {
    if (auto known = chip < chips() ? prefetched_[chip].take() : std::nullopt)
      return *std::move(known);
    return call<std::vector<int>>({wire::Operation::processes, chip});
  }

  [[nodiscard]] Outcome<std::vector<MigInstance>> mig_instances(unsigned chip) override {
    return call<std::vector<MigInstance>>({wire::Operation::mig_instances, chip});
  }

  [[nodiscard]] Outcome<Attestation> attest(unsigned chip, const ByteArray<32>& nonce) override {
    return call<Attestation>({wire::Operation::attest, chip, nonce});
  }

 private:
  [[nodiscard]] Outcome<void> open_channels(Clock& clock, const Isolation& isolation) {
    DAYMARK_TRY(const auto library, child_->open_channel(vendor_, isolation.open_deadline));
    const std::stop_callback on_stop(isolation.stop, [&] { library->shut_down(); });
    DAYMARK_CHECK(library->call<bool>({wire::Operation::ping}));
    DAYMARK_CHECK(check_not_released(isolation.directory, clock.now()));
    DAYMARK_TRY(const unsigned count, library->call<unsigned>({wire::Operation::open}));
    if (count > wire::chips_max)
      return refuse(errc::device_library_refused, vendor_, fmt::format("it lists {} GPUs", count));
    prefetched_ = std::vector<ProcessPrefetch>(count);
    for (unsigned chip = 0; chip < count; ++chip) {
      DAYMARK_TRY(
          channels_.emplace_back(),
          child_->open_channel(fmt::format("{} GPU {}", vendor_, chip), isolation.call_deadline));
    }
    return {};
  }

  template <class T>
  [[nodiscard]] Outcome<T> call(const wire::Request& request) {
    if (request.chip >= chips()) return refuse(errc::device_number, vendor_);
    return channels_[request.chip]->call<T>(request);
  }

  std::string vendor_;
  std::unique_ptr<wire::Child> child_;
  /// They are closed first, so that the process can shut the library down.
  std::vector<std::unique_ptr<wire::Channel>> channels_;
  std::vector<ProcessPrefetch> prefetched_;
  std::optional<std::stop_callback<std::function<void()>>> on_stop_;
};

}  // namespace

Outcome<std::unique_ptr<Driver>> open_isolated(std::string_view vendor, Clock& clock,
                                               const Isolation& isolation) {
  DAYMARK_TRY(auto child, wire::Child::start(vendor, isolation));
  auto out = std::make_unique<IsolatedDriver>(vendor, std::move(child));
  DAYMARK_CHECK(out->open(clock, isolation));
  return out;
}

std::vector<Vendor> open_isolated_vendors(Clock& clock, const Isolation& isolation) {
  const auto open = [&](std::string_view name) {
    return Vendor{std::string(name), open_isolated(name, clock, isolation)};
  };
  std::vector<std::future<Vendor>> opening;
  opening.reserve(vendor_names.size());
  for (const std::string_view name : vendor_names)
    opening.push_back(std::async(std::launch::async, open, name));
  std::vector<Vendor> out;
  out.reserve(opening.size());
  for (std::future<Vendor>& one : opening)
    out.push_back(one.get());
  return out;
}

}  // namespace daymark::device
