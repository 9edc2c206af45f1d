#include "unseal/open.h"

#include <filesystem>

#include "common/stop_flag.h"
#include "unseal/grant.h"
#include "unseal/guard.h"
#include "unseal/key.h"
#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/errors.h"
#include "daymark/base/progress.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/content.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

/// Errors: errc::interrupted, errc::grant_over, those of unpack.
Outcome<sealing::ContentCount> unpack_release(const OpenedRelease& opened, const std::string& to,
                                              const ReleaseTime& time) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  std::error_code none;
  Progress progress("unseal", std::filesystem::file_size(opened.sealed.path, none));
  std::uint64_t done = 0;
  sealing::StreamOpener stream(opened.grant.key, opened.sealed.found.header.start,
                               [&, chunks = opened.sealed.chunks()](std::span<Byte> into) {
                                 progress.advance_to(done += into.size());
                                 return chunks(into);
                               });
  const auto goes_on = [&]() -> Outcome<void> {
    if (stop.token().stop_requested()) return refuse(errc::interrupted, opened.sealed.path);
    if (time.left() <= Millis{0}) return refuse(errc::grant_over, opened.sealed.path);
    return {};
  };
  PosixCalls calls;
  return sealing::unpack(stream, {calls, to, goes_on});
}

}  // namespace

Outcome<Exit> unseal_to(const UnsealOptions& options, const Session& session) {
  DAYMARK_TRY(const OpenedRelease opened,
              open_release(options.sealed, options.grant, options.governor));
  if (!opened.grant.policy.programs.empty()) {
    return refuse(errc::grant_program, "--out",
                  "run one of the allowed programs after -- instead of using --out");
  }
  const std::unique_ptr<Clock> clock = session.clock();
  const ReleaseTime time(*clock, opened.grant.life);
  // Whoever may read the data besides is for this user to say.
  constexpr mode_t others = 077;
  ::umask(others);
  PartOfFile part(options.out);
  DAYMARK_TRY(const Guard guard, Guard::over(part.path()));
  DAYMARK_TRY(const sealing::ContentCount count, unpack_release(opened, part.path(), time));
  DAYMARK_CHECK(part.finish());
  if (!options.keep_key) delete_request_key(opened.request);
  const std::string ends = to_rfc3339(opened.grant.ends);
  session.print(
      {{"out", options.out}, {"files", count.files}, {"bytes", count.bytes}, {"ends", ends}},
      fmt::format("{}: {} files, {} bytes, released until {}. Delete them by then.", options.out,
                  count.files, count.bytes, ends));
  return Exit::success;
}

}  // namespace daymark::cli
