// Mutexes that clang's thread safety analysis (-Wthread-safety) can check. Other compilers ignore
// the annotations. The WebAssembly build has no mutexes, so its sources must not include this file.
//
//   Mutex mutex_;
//   int count_ DAYMARK_GUARDED_BY(mutex_) = 0;
//   void increment() DAYMARK_REQUIRES(mutex_) { ++count_; }
//
// The analysis checks one function at a time, skips constructors and destructors, and does not
// follow pointers or references to guarded data. A lambda that runs under its caller's lock, such
// as the predicate of a condition variable, needs its own DAYMARK_REQUIRES.
#pragma once

#include <mutex>

#ifdef __clang__
#define DAYMARK_THREAD_ANNOTATION(attribute) __attribute__((attribute))
#else
#define DAYMARK_THREAD_ANNOTATION(attribute)
#endif

/// The member may be read or written only while the mutex is held.
#define DAYMARK_GUARDED_BY(mutex) DAYMARK_THREAD_ANNOTATION(guarded_by(mutex))
/// The caller must hold the mutexes. The function may release them, but holds them when it returns.
#define DAYMARK_REQUIRES(...) DAYMARK_THREAD_ANNOTATION(requires_capability(__VA_ARGS__))
/// The caller must not hold the mutexes.
#define DAYMARK_EXCLUDES(...) DAYMARK_THREAD_ANNOTATION(locks_excluded(__VA_ARGS__))
/// Declares the lock order: a thread that holds this mutex must not lock the named ones.
#define DAYMARK_ACQUIRED_AFTER(...) DAYMARK_THREAD_ANNOTATION(acquired_after(__VA_ARGS__))
#define DAYMARK_ACQUIRE(...) DAYMARK_THREAD_ANNOTATION(acquire_capability(__VA_ARGS__))
#define DAYMARK_RELEASE(...) DAYMARK_THREAD_ANNOTATION(release_capability(__VA_ARGS__))
/// Turns the analysis off for one function. A comment must give the reason.
#define DAYMARK_NO_THREAD_SAFETY_ANALYSIS DAYMARK_THREAD_ANNOTATION(no_thread_safety_analysis)

namespace daymark {

/// A standard mutex with annotations.
template <class Native>
class DAYMARK_THREAD_ANNOTATION(capability("mutex")) BasicMutex {
 public:
  void lock() DAYMARK_ACQUIRE() { native_.lock(); }

  void unlock() DAYMARK_RELEASE() { native_.unlock(); }

  /// Makes the analysis assume that the mutex is held, and checks nothing at run time. A comment
  /// must give the reason.
  void assume_held() const DAYMARK_THREAD_ANNOTATION(assert_capability()) {}

  /// The analysis does not see locks that are taken on the result.
  [[nodiscard]] Native& native() { return native_; }

 private:
  Native native_;
};

/// Holds a mutex until the end of the scope. It may be unlocked and locked again in between.
template <class Native>
class DAYMARK_THREAD_ANNOTATION(scoped_lockable) BasicMutexLock {
 public:
  [[nodiscard]] explicit BasicMutexLock(BasicMutex<Native>& mutex) DAYMARK_ACQUIRE(mutex)
      : native_(mutex.native()) {}

  BasicMutexLock(const BasicMutexLock&) = delete;
  BasicMutexLock& operator=(const BasicMutexLock&) = delete;
  BasicMutexLock(BasicMutexLock&&) = delete;
  BasicMutexLock& operator=(BasicMutexLock&&) = delete;
  ~BasicMutexLock() DAYMARK_RELEASE() = default;

  void lock() DAYMARK_ACQUIRE() { native_.lock(); }

  void unlock() DAYMARK_RELEASE() { native_.unlock(); }

  /// Returns the lock that std::condition_variable waits with.
  [[nodiscard]] std::unique_lock<Native>& native() { return native_; }

 private:
  std::unique_lock<Native> native_;
};

using Mutex = BasicMutex<std::mutex>;
using MutexLock = BasicMutexLock<std::mutex>;
using RecursiveMutex = BasicMutex<std::recursive_mutex>;
using RecursiveMutexLock = BasicMutexLock<std::recursive_mutex>;

}  // namespace daymark
