/* Adds the protocol numbers that wasi-libc lacks. */
#pragma once

#include_next <netinet/in.h>

#define IPPROTO_ICMPV6 58
#define IPPROTO_SCTP 132
