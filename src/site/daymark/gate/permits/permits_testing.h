// GPUs with real governors, and mocks of the kernel gate and of job control. Link
// daymark_governor_testing.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/manual_clock.h"
#include "daymark/gate/permits/permit_manager.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/net/errors.h"

namespace daymark::permits::testing {

/// Permits expire by themselves, as they do in the kernel.
class MockDeviceGate final : public kernel::DeviceGate {
 public:
  explicit MockDeviceGate(ManualClock& clock) : clock_(clock) {}

  [[nodiscard]] Outcome<void> permit(kernel::GroupId group, Millis life) override {
    ends[group] = clock_.tick() + life;
    return {};
  }

  [[nodiscard]] Outcome<void> open_to_all(bool open) override {
    is_open = open;
    return {};
  }

  [[nodiscard]] Outcome<Attempts> attempts() override { return std::exchange(seen, {}); }

  [[nodiscard]] bool lets_through(kernel::GroupId group) const {
    const auto found = ends.find(group);
    return is_open || (found != ends.end() && clock_.tick() < found->second);
  }

  std::map<kernel::GroupId, TickMillis> ends;
  bool is_open = false;
  Attempts seen;

 private:
  ManualClock& clock_;
};

class MockJobControl final : public JobControl {
 public:
  std::size_t ask_to_save(const FoundJob& job) override {
    done.push_back("ask " + job.name);
    return 1;
  }

  [[nodiscard]] Outcome<void> freeze(const FoundJob& job) override { return note("freeze", job); }

  [[nodiscard]] Outcome<void> thaw(const FoundJob& job) override { return note("thaw", job); }

  [[nodiscard]] Outcome<void> kill(const FoundJob& job) override { return note("kill", job); }

  std::vector<std::string> done;

 private:
  Outcome<void> note(const char* what, const FoundJob& job) {
    done.push_back(std::string(what) + " " + job.name);
    return {};
  }
};

/// GPUs with governors, each in its own test world.
class Chips {
 public:
  Chips(std::size_t count, ManualClock& clock) : clock_(clock) {
    for (std::size_t i = 0; i < count; ++i) {
      worlds_.push_back(std::make_unique<order::testing::World>(i + 1));
      devices_.push_back(std::make_unique<governor::testing::Device>(*worlds_.back()));
      devices_.back()->enrol();
      devices_.back()->range();
    }
  }

  [[nodiscard]] governor::testing::Device& at(std::size_t chip) { return *devices_.at(chip); }

  void license(const governor::testing::Terms& terms) {
    for (const auto& device : devices_)
      device->license(terms);
  }

  /// Advances time with the GPUs powered and the beacons reachable.
  void live(Millis span) {
    clock_.advance(span);
    for (const auto& device : devices_)
      device->live(span);
  }

  [[nodiscard]] std::vector<GovernorConnection> connections() {
    std::vector<GovernorConnection> out;
    for (std::size_t i = 0; i < devices_.size(); ++i) {
      const auto exchange = [this, i](ByteView request) -> Outcome<std::vector<Byte>> {
        ++exchanges;
        if (is_silent) return refuse(errc::net_unreachable, "governor");
        return devices_[i]->exchange(request);
      };
      out.push_back({"gpu" + std::to_string(i), exchange});
    }
    return out;
  }

  bool is_silent = false;
  std::size_t exchanges = 0;

 private:
  ManualClock& clock_;
  std::vector<std::unique_ptr<order::testing::World>> worlds_;
  std::vector<std::unique_ptr<governor::testing::Device>> devices_;
};

}  // namespace daymark::permits::testing
