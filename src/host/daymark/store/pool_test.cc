#include "daymark/store/pool.h"

#include <atomic>

#include <gtest/gtest.h>

namespace daymark::store {
namespace {

struct CountedConnection {
  CountedConnection() { ++open; }

  CountedConnection(const CountedConnection&) = delete;
  CountedConnection& operator=(const CountedConnection&) = delete;
  CountedConnection(CountedConnection&&) = delete;
  CountedConnection& operator=(CountedConnection&&) = delete;

  ~CountedConnection() {
    --open;
    open.notify_all();
  }

  static inline std::atomic<int> open = 0;
};

TEST(Pool, ClosesIdleObjectsButNotALentOne) {
  Pool<CountedConnection> pool(4, std::chrono::milliseconds(10));
  const auto kept = pool.borrow();
  {
    const std::array loans{pool.borrow(), pool.borrow(), pool.borrow()};
    EXPECT_EQ(CountedConnection::open, 4);
  }
  for (int open = CountedConnection::open; open > 1; open = CountedConnection::open)
    CountedConnection::open.wait(open);
  EXPECT_EQ(CountedConnection::open, 1);
  EXPECT_NE(pool.borrow().get(), kept.get());
}

}  // namespace
}  // namespace daymark::store
