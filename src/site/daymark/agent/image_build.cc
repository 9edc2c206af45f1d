#include "daymark/agent/image_build.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "daymark/agent/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/os/process.h"

namespace daymark::agent {

namespace {

Outcome<void> copy_sources(const std::filesystem::path& from, const std::filesystem::path& to) {
  for (const char* part : {"src", "firmware", "script"}) {
    std::error_code error;
    std::filesystem::copy(from / part, to / part, std::filesystem::copy_options::recursive, error);
    if (error) return refuse(errc::file_not_read, (from / part).string());
  }
  return {};
}

std::vector<std::string> build_environment(const std::filesystem::path& source) {
  std::error_code ignored;
  return {"PATH=/usr/local/bin:/usr/bin:/bin", "LC_ALL=C", "CCACHE_DISABLE=1",
          "DAYMARK_LIBSODIUM=" + absolute(source / "build/libsodium", ignored).string()};
}

}  // namespace

Outcome<std::vector<Byte>> build_image(const ImageSource& source) {
  DAYMARK_TRY(const TemporaryDirectory copy, TemporaryDirectory::make());
  DAYMARK_CHECK(copy_sources(source.directory, copy.path()));
  const os::ProcessOptions script{.arguments = {copy.path() + "/script/firmware", source.machine},
                                  .environment = build_environment(source.directory),
                                  .directory = copy.path(),
                                  .input = os::null_stream};
  DAYMARK_TRY(const os::ProcessOutput output,
              os::run_and_capture(script, errc::agent_image_not_built));
  if (output.status != 0) {
    const std::size_t shown = std::min<std::size_t>(output.text.size(), 600);
    return refuse(errc::agent_image_not_built, source.directory,
                  output.text.substr(output.text.size() - shown));
  }
  return read_file(
      fmt::format("{}/build/firmware/{}/{}.bin", copy.path(), source.machine, source.part),
      std::size_t{1} << 20U);
}

}  // namespace daymark::agent
