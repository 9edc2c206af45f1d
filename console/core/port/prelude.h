// The precompiled header of the module. It also lets libc++ 19 compile code written for libstdc++.
#pragma once

// The iterators of std::array and std::string_view must be pointers.
#include <version>
#undef _LIBCPP_ABI_USE_WRAP_ITER_IN_STD_ARRAY
#undef _LIBCPP_ABI_USE_WRAP_ITER_IN_STD_STRING_VIEW

#include <algorithm>
#include <charconv>
#include <chrono>
#include <expected>
#include <ranges>
#include <set>
#include <span>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace std {

/// Supports the formats `general` and `fixed`.
from_chars_result from_chars(const char* first, const char* last, double& value,
                             chars_format format = chars_format::general);

}  // namespace std
