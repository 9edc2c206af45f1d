#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>

#include <fmt/format.h>

#include "daymark/authority/restore/log_recovery.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/net/url.h"
#include "daymark/witness/archive_internal.h"
#include "daymark/witness/checkpoint_history.h"

namespace daymark::authority {

namespace {

/// Opening a log rewrites its newest tiles from its journal. This disk keeps them in memory.
class ReadOnlyDisk final : public tlog::LogDisk {
 public:
  explicit ReadOnlyDisk(std::string root) : disk_(std::move(root)) {}

  Outcome<std::vector<Byte>> read(const std::string& name) override {
    const auto found = written_.find(name);
    return found == written_.end() ? disk_.read(name) : found->second;
  }

  Outcome<void> write(const std::string& name, ByteView content) override {
    written_[name].assign(content.begin(), content.end());
    return {};
  }

  Outcome<void> write_soon(const std::string& name, ByteView content) override {
    return write(name, content);
  }

  Outcome<void> append(const std::string& name, ByteView /*content*/) override {
    return refuse(errc::file_not_written, name);
  }

  Outcome<void> sync() override { return {}; }

  Outcome<void> remove(const std::string& name) override {
    written_.erase(name);
    return {};
  }

  Outcome<std::vector<std::string>> list(const std::string& folder) override {
    return disk_.list(folder);
  }

  /// A log that has this file refuses to open.
  bool exists(const std::string& name) override {
    return name != "head.seen" && (written_.contains(name) || disk_.exists(name));
  }

 private:
  tlog::FolderDisk disk_;
  std::map<std::string, std::vector<Byte>> written_;
};

class ServerSource final : public LogSource {
 public:
  ServerSource(std::string url, std::string_view origin)
      : url_(std::move(url)),
        log_url_(net::join_url(url_, witness::origin_hash(origin))),
        id_(witness::log_id(origin)) {}

  Outcome<std::string> newest() override {
    DAYMARK_TRY(std::string head, checkpoint(""));
    if (!head.empty()) return head;
    // Mirrors of the first release serve a log only under its short ID.
    log_url_ = net::join_url(url_, "log/" + id_);
    return checkpoint("");
  }

  Outcome<std::string> first_from(TreeSize size) override {
    return checkpoint(fmt::format("?from={}", size.value));
  }

  Outcome<LogEntries> entries(net::EntryRange range) override {
    LogEntries out;
    while (range.from < range.to) {
      const std::uint64_t bundle_end = (range.from.value / tlog::tile_width + 1) * tlog::tile_width;
      const TreeSize end = std::min(range.to, TreeSize{bundle_end});
      DAYMARK_TRY(LogEntries bundle, net::fetch_entries(log_url_, {range.from, end}));
      std::ranges::move(bundle, std::back_inserter(out));
      range.from = end;
    }
    return out;
  }

 private:
  [[nodiscard]] Outcome<std::string> checkpoint(const std::string& query) const {
    constexpr net::HttpLimits limits{.connect_timeout = seconds(3), .answer_timeout = seconds(10)};
    const std::string url = net::join_url(log_url_, "checkpoint") + query;
    DAYMARK_TRY(net::HttpResponse answer, net::http_get(url, limits));
    if (answer.status == 404) return std::string();
    return net::body_of(std::move(answer), url);
  }

  std::string url_;
  std::string log_url_;
  std::string id_;
};

class DirectorySource final : public LogSource {
 public:
  DirectorySource(std::string directory, const std::string& vkey, std::string_view origin)
      : directory_(std::move(directory)),
        newest_file_(directory_ + "/checkpoints/" + witness::origin_hash(origin)),
        history_(directory_ + "/checkpoints", origin),
        copy_(read_log(directory_ + "/log-" + witness::log_id(origin), vkey)) {}

  Outcome<std::string> newest() override {
    std::error_code none;
    if (!std::filesystem::is_directory(directory_ + "/heads", none)) {
      return refuse(errc::file_not_opened, directory_,
                    "it is not the directory of a witness or mirror");
    }
    std::string text = read_text(newest_file_, tlog::note_size_max).value_or("");
    if (!copy_) return text;
    // That file is not synced, so after a power failure a mirror's copy of the log can be newer.
    const Result<tlog::Checkpoint> head = tlog::parse_checkpoint(text);
    return head && head->head.size >= copy_->settled() ? text : copy_->settled_text();
  }

  Outcome<std::string> first_from(TreeSize size) override {
    if (std::optional<std::string> kept = history_.first_from(size)) return *std::move(kept);
    return newest();
  }

  Outcome<LogEntries> entries(net::EntryRange range) override {
    if (!copy_) return std::unexpected(copy_.error());
    return read_entries(*copy_, range);
  }

 private:
  std::string directory_;
  std::string newest_file_;
  witness::CheckpointHistory history_;
  Outcome<tlog::TiledStore> copy_;
};

}  // namespace

std::unique_ptr<LogSource> open_log_source(const std::string& location, const std::string& vkey) {
  const std::string origin = vkey.substr(0, vkey.find('+'));
  if (location.contains("://")) return std::make_unique<ServerSource>(location, origin);
  return std::make_unique<DirectorySource>(location, vkey, origin);
}

Outcome<tlog::TiledStore> read_log(const std::string& directory, const std::string& vkey) {
  return tlog::TiledStore::open(std::make_unique<ReadOnlyDisk>(directory), vkey,
                                tlog::TiledStore::Missing::start_empty);
}

Outcome<LogEntries> read_entries(const tlog::TiledStore& log, net::EntryRange range) {
  LogEntries out;
  for (std::uint64_t i = range.from.value; i < range.to.value; ++i) {
    DAYMARK_TRY(std::vector<Byte> entry, log.entry({i}));
    out.push_back(std::move(entry));
  }
  return out;
}

}  // namespace daymark::authority
