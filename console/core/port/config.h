/* What the configure scripts of libxml2 and libzip would find in wasi-libc. */
#pragma once

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <strings.h>
#include <unistd.h>
#include <zipconf.h>
#include <zlib.h>

#define HAVE_FSEEKO 1
#define HAVE_FTELLO 1
#define HAVE_STDBOOL_H 1
#define HAVE_STDINT_H 1
#define HAVE_STRCASECMP 1
#define ICONV_CONST
#define SIZEOF_OFF_T 8
#define SIZEOF_SIZE_T 4
#define VA_COPY va_copy

/* The module only reads archives. */
#undef deflateInit2
#define deflateInit2(...) Z_STREAM_ERROR
#define deflate(...) Z_STREAM_ERROR
#define deflateEnd(...) Z_STREAM_ERROR
