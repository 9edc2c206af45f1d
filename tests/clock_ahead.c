// Preloaded by `script/test --ahead`. It moves the real-time clock AHEAD_DAYS days ahead, and
// leaves the monotonic clock and the times of files alone. Debian 12's libfaketime cannot be used,
// because it breaks Python's time.sleep() and programs that have their own /dev/shm or change their
// user.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/time.h>
#include <time.h>

static const time_t ahead_seconds = AHEAD_DAYS * 86400L;

// Calls the C library's function. Threads that look it up at once store the same address.
#define NEXT(name, ...)                               \
  ({                                                  \
    static __typeof__(name)* next;                    \
    if (next == NULL) next = dlsym(RTLD_NEXT, #name); \
    next(__VA_ARGS__);                                \
  })

int clock_gettime(clockid_t clock, struct timespec* now) {
  const int status = NEXT(clock_gettime, clock, now);
  if (status == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
    now->tv_sec += ahead_seconds;
  return status;
}

int gettimeofday(struct timeval* restrict now, void* restrict zone) {
  const int status = NEXT(gettimeofday, now, zone);
  if (status == 0) now->tv_sec += ahead_seconds;
  return status;
}

time_t time(time_t* out) {
  const time_t now = NEXT(time, NULL) + ahead_seconds;
  if (out != NULL) *out = now;
  return now;
}

// A condition variable does not reveal its clock, but no machine has been running for 30 years.
static struct timespec for_kernel(const struct timespec* deadline) {
  struct timespec out = *deadline;
  if (out.tv_sec > 1000000000) out.tv_sec -= ahead_seconds;
  return out;
}

int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const struct timespec* deadline) {
  const struct timespec until = for_kernel(deadline);
  return NEXT(pthread_cond_timedwait, condition, mutex, &until);
}

int sem_timedwait(sem_t* semaphore, const struct timespec* deadline) {
  const struct timespec until = for_kernel(deadline);
  return NEXT(sem_timedwait, semaphore, &until);
}
