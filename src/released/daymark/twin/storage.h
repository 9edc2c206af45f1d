// twin::TwinStorage of version 0.2 is now an alias of sim::MemorySlots.
#pragma once

#include "daymark/twin/chip_host.h"
