#include "daymark/model/collective/sizes.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"

namespace daymark::collective {

namespace {

/// Powers of two from 1 KiB to 16 GiB.
constexpr int smallest_power = 10;
constexpr int largest_power = 34;

struct SizeUnit {
  std::string_view name;
  double bytes;
};

/// A single letter is a power of two, as in nccl-tests.
constexpr std::array<SizeUnit, 14> size_units{{{"", 1},
                                               {"b", 1},
                                               {"kb", 1e3},
                                               {"mb", 1e6},
                                               {"gb", 1e9},
                                               {"tb", 1e12},
                                               {"k", 0x1p10},
                                               {"m", 0x1p20},
                                               {"g", 0x1p30},
                                               {"t", 0x1p40},
                                               {"kib", 0x1p10},
                                               {"mib", 0x1p20},
                                               {"gib", 0x1p30},
                                               {"tib", 0x1p40}}};

}  // namespace

Outcome<double> parse_size(const std::string& text) {
  double number = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  std::string unit(rest, text.data() + text.size());
  unit.erase(0, unit.find_first_not_of(' '));
  const auto* const found = std::ranges::find(size_units, ascii_lower(unit), &SizeUnit::name);
  const double bytes = found == size_units.end() ? 0 : number * found->bytes;
  const bool is_size = bytes >= 1 && bytes <= 0x1p50;
  if (error != std::errc{} || !is_size) {
    return refuse(errc::usage_wrong, "--bytes",
                  fmt::format("--bytes must be between 1 byte and 1024TiB, such as 1073741824, "
                              "1GiB or 1e9, but it is '{}'.",
                              text));
  }
  return bytes;
}

Outcome<std::vector<SizedTime>> times_of_all_sizes(const fabric::Fabric& fabric, Collective what) {
  std::vector<SizedTime> out;
  for (int power = smallest_power; power <= largest_power; ++power) {
    what.bytes = std::ldexp(1.0, power);
    DAYMARK_TRY(CollectiveTime time, time_of(fabric, what));
    out.push_back({what.bytes, std::move(time)});
  }
  return out;
}

}  // namespace daymark::collective
