#include "daymark/gate/mapped_code.h"

#include <sstream>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/file.h"

namespace daymark::gate {
namespace {

constexpr std::string_view maps =
    "00400000-0040b000 r-xp 00000000 fd:01 1234                               /opt/a b/train\n"
    "0060a000-0060b000 r--p 0000a000 fd:01 1234                               /opt/a b/train\n"
    "7f0000001000-7f0000002000 r-xp 00001000 00:2f 77                         /lib/old.so "
    "(deleted)\n"
    "7f0000003000-7f0000004000 rwxp 00000000 00:00 0 \n"
    "7f0000005000-7f0000006000 r-xp 00000000 00:01 5                          /memfd:code "
    "(deleted)\n"
    "7f0000007000-7f0000008000 r-xp 00000000 fd:01 9                          /tmp/two\\012lines\n"
    "7fff00000000-7fff00002000 r-xp 00000000 00:00 0                          [vdso]\n"
    "ffffffffff600000-ffffffffff601000 --xp 00000000 00:00 0                  [vsyscall]\n"
    "no mapping at all\n"
    "12-34 r-xp\n";

TEST(MappedCode, IsReadAsTheKernelWritesIt) {
  const std::vector<MappedCode> code = parse_mapped_code(maps);
  ASSERT_EQ(code.size(), 5U);
  EXPECT_EQ(code[0].path, "/opt/a b/train");
  EXPECT_EQ(code[0].range(), "400000-40b000") << "as map_files has it";
  EXPECT_EQ(code[0].size(), 0xB000U);
  EXPECT_EQ(code[0].device, "fd:01");
  EXPECT_EQ(code[0].inode, 1234U);
  EXPECT_FALSE(code[0].is_deleted);
  EXPECT_EQ(code[1].path, "/lib/old.so");
  EXPECT_TRUE(code[1].is_deleted);
  EXPECT_EQ(code[2].inode, 0U);
  EXPECT_EQ(code[2].path, "");
  EXPECT_EQ(code[3].path, "/memfd:code");
  EXPECT_EQ(code[4].path, "/tmp/two\nlines");
}

/// An independent parser to compare with.
std::vector<std::string> executable_ranges(const std::string& text) {
  std::vector<std::string> out;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string range;
    std::string rights;
    words >> range >> rights;
    const bool kernels = line.ends_with("[vdso]") || line.ends_with("[vsyscall]");
    if (rights.find('x') != std::string::npos && !kernels) out.push_back(range);
  }
  return out;
}

TEST(MappedCode, OfThisVeryProgram) {
  const auto own = read_text("/proc/self/maps");
  ASSERT_TRUE(own);
  std::vector<std::string> found;
  for (const MappedCode& one : parse_mapped_code(*own))
    found.push_back(fmt::format("{:08x}-{:08x}", one.begin, one.end));
  EXPECT_EQ(found, executable_ranges(*own));
  EXPECT_FALSE(found.empty());
}

RC_GTEST_PROP(MappedCodes, AreReadBack, ()) {
  const auto begin = *rc::gen::inRange<std::uint64_t>(0, 1ULL << 47U);
  const auto size = *rc::gen::inRange<std::uint64_t>(1, 1ULL << 32U);
  const auto inode = *rc::gen::inRange<std::uint64_t>(1, ~0ULL);
  const auto name = *rc::gen::container<std::string>(rc::gen::inRange('!', 'z'));
  const auto code = parse_mapped_code(
      fmt::format("{:08x}-{:08x} r-xs 00000000 08:02 {}  /{}\n", begin, begin + size, inode, name));
  RC_ASSERT(code.size() == 1U);
  RC_ASSERT(code[0].begin == begin);
  RC_ASSERT(code[0].size() == size);
  RC_ASSERT(code[0].inode == inode);
}

}  // namespace
}  // namespace daymark::gate
