/* Functions that the libraries refer to, but that reading a workbook or measuring a distance on
   WGS 84 never calls. */
#include <stdlib.h>

bool zip_secure_random(unsigned char*, unsigned short) {
  abort();
}

void* __cxa_allocate_exception(size_t) {
  abort();
}

void __cxa_throw(void*, void*, void (*)(void*)) {
  abort();
}

/* Daymark has its own messages for libzip's errors. */
const int _zip_nerr_str = 0;
const int _zip_err_type[1];
