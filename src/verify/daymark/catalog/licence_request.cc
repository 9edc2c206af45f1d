#include "daymark/catalog/licence_request.h"

#include <algorithm>

#include <fmt/format.h>

namespace daymark::catalog {

namespace {

constexpr double operations_per_tflop_hour = 3600e12;

/// Collects the limits that a licence has.
class LimitChecker {
 public:
  void check(const Figure& limit, const char* name, const char* what, const Figure& asked,
             std::string arithmetic) {
    if (!limit) return;
    LimitCheck out{name, what, asked, std::move(arithmetic), *limit, Inside::undecided};
    if (asked) out.inside = *asked <= *limit ? Inside::yes : Inside::no;
    checks_.push_back(std::move(out));
  }

  [[nodiscard]] std::vector<LimitCheck> take() { return std::move(checks_); }

 private:
  std::vector<LimitCheck> checks_;
};

Figure times_all(double chips, const Figure& each) {
  return each ? Figure{chips * *each} : Figure{};
}

std::string factor_text(const Figure& figure) {
  return figure ? fmt::format("{:g}", *figure) : "?";
}

std::vector<LimitCheck> check_limits(const LicenceRequest& request, const LicenceLimits& limits) {
  const Chip& chip = *request.chip;
  const auto chips = static_cast<double>(request.chips);
  const Figure chip_hours = times_all(chips, request.hours);
  const Figure operations =
      chip_hours && chip.bf16_tflops
          ? Figure{*chip_hours * *chip.bf16_tflops * operations_per_tflop_hour}
          : Figure{};
  const auto product = [&](const Figure& each) {
    return fmt::format("{:g} x {}", chips, factor_text(each));
  };
  LimitChecker out;
  out.check(limits.chips, "chips", "chips", chips, "");
  out.check(limits.hours, "hours", "hours", request.hours, "");
  out.check(limits.operations, "operations", "operations at the dense BF16 peak", operations,
            fmt::format("{:g} x {} h x {} TFLOPS", chips, factor_text(request.hours),
                        factor_text(chip.bf16_tflops)));
  out.check(limits.tpp, "tpp", "TPP of all chips", times_all(chips, chip.tpp), product(chip.tpp));
  out.check(limits.memory_gb, "memory_gb", "memory of all chips, GB", times_all(chips, chip.mem_gb),
            product(chip.mem_gb));
  out.check(limits.link_gb_per_s, "link_gb_per_s", "link of a chip, both ways, GB/s",
            chip.scaleup_gb_per_s, "");
  return out.take();
}

Inside inside_rules(Standing standing) {
  if (standing == Standing::free) return Inside::yes;
  return standing == Standing::controlled ? Inside::no : Inside::undecided;
}

}  // namespace

LicenceVerdict judge_request(const LicenceRequest& request, const LicenceLimits& limits,
                             std::span<const ExportRule> rules, std::string_view day) {
  LicenceVerdict out;
  out.limits = check_limits(request, limits);
  out.rules = judge_chip_of(request.chip->vendor, rules, measure(*request.chip), day);
  std::vector<Inside> all{inside_rules(out.rules.standing)};
  std::ranges::transform(out.limits, std::back_inserter(all), &LimitCheck::inside);
  const auto has = [&](Inside one) { return std::ranges::find(all, one) != all.end(); };
  out.inside = has(Inside::undecided) ? Inside::undecided : Inside::yes;
  if (has(Inside::no)) out.inside = Inside::no;
  return out;
}

}  // namespace daymark::catalog
