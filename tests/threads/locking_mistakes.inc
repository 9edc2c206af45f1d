// Input for clang's -verify mode, which fails unless exactly the marked lines have these errors.
#include "daymark/base/mutex.h"

using daymark::MutexLock;

struct Counter {
  daymark::Mutex outer;
  daymark::Mutex mutex DAYMARK_ACQUIRED_AFTER(outer);
  int count DAYMARK_GUARDED_BY(mutex) = 0;

  void increment() DAYMARK_REQUIRES(mutex) { ++count; }

  void lock_correctly() DAYMARK_EXCLUDES(mutex) {
    const MutexLock first(outer);
    MutexLock second(mutex);
    second.unlock();
    second.lock();
    increment();
  }

  int read_after_scope() {
    { const MutexLock lock(mutex); }
    return count;  // expected-error {{reading variable 'count' requires holding mutex}}
  }

  void write_after_unlock() {
    MutexLock lock(mutex);
    lock.unlock();
    count = 1;  // expected-error {{writing variable 'count' requires holding mutex}}
  }

  void call_with_wrong_mutex() {
    const MutexLock lock(outer);
    increment();  // expected-error {{calling function 'increment' requires holding mutex}}
  }

  void lock_twice() {
    const MutexLock lock(mutex);
    lock_correctly();  // expected-error {{while mutex 'mutex' is held}}
  }

  void lock_in_wrong_order() {
    const MutexLock first(mutex);
    const MutexLock second(outer);  // expected-error {{must be acquired before}}
  }
};
