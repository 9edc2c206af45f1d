// The headers that most sources include, precompiled for each architecture (script/firmware).
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>

#include "daymark/governor/governor.h"
#include "daymark/governor/workspace.h"
