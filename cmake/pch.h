// The headers that most sources include, compiled once. Sources still include what they use.
#pragma once

#ifdef DAYMARK_PCH_CODEGEN
// Format strings are checked at run time here. The sanitizer's build, g++ and clang-tidy check them
// at compile time.
#if !__has_feature(address_sanitizer)
#define FMT_CONSTEVAL
#endif
#endif

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <charconv>
#include <chrono>
#include <cmath>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <deque>
#include <expected>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <numeric>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/base/units.h"

#ifdef DAYMARK_PCH_CODEGEN
#include "pch_instances.h"
#endif
