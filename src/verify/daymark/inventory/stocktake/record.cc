#include "daymark/inventory/stocktake/record.h"

#include <cerrno>
#include <filesystem>
#include <limits>
#include <system_error>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/cbor/items.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"

namespace daymark::stocktake {

namespace {

constexpr cbor::FileFormat record_form{"daymark-stocktake-record-v1", 4, errc::stocktake_form};
constexpr std::size_t how_items = 4;
constexpr std::size_t answers_most = 1'000'000;
constexpr std::size_t challenges_most = 1024;
constexpr std::size_t tpm_keys_most = 1'000'000;
constexpr std::size_t answer_name_max = 4096;
constexpr std::uint64_t as_of_most = std::numeric_limits<std::int64_t>::max();

void put_how(cbor::Writer& out, const RecordHead& head) {
  out.open_array(head.tpm_authorities.empty() ? how_items : how_items + 1);
  out.put_unsigned(static_cast<std::uint64_t>(head.as_of.value));
  out.put_bool(head.rehearsal);
  cbor::put_byte_strings(out, head.tpm_keys);
  head.before.empty() ? out.put_null() : out.put_text(head.before);
  if (!head.tpm_authorities.empty()) out.put_bytes(bytes_of(head.tpm_authorities));
}

std::vector<Byte> print_head(const RecordHead& head, std::size_t answers) {
  return cbor::encode([&](cbor::Writer& out) {
    record_form.open(out);
    put_how(out, head);
    out.open_array(head.challenges.size());
    for (const ChallengeFiles& one : head.challenges) {
      out.open_array(2);
      out.put_bytes(one.challenge);
      out.put_bytes(one.list);
    }
    out.open_array(answers);
  });
}

std::vector<Byte> print_answer_head(const std::string& name, ByteView answer) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(2);
    out.put_text(name);
    out.open_bytes(answer.size());
  });
}

Result<void> read_how(cbor::Reader& in, RecordHead& out) {
  DAYMARK_TRY(const std::size_t items, in.enter_array(how_items + 1));
  if (items < how_items) return fail(errc::stocktake_record, no_field, in.offset());
  DAYMARK_TRY(out.as_of.value, cbor::read_as<std::int64_t>(in, as_of_most));
  DAYMARK_TRY(out.rehearsal, in.read_bool());
  DAYMARK_TRY(out.tpm_keys, cbor::read_byte_strings(in, tpm_keys_most, evidence_size_max));
  if (!cbor::skip_null(in)) {
    DAYMARK_TRY(out.before, in.read_text(record_size_max));
  }
  if (items == how_items) return ok();
  DAYMARK_TRY(const ByteView authorities, in.read_bytes(1, record_size_max));
  out.tpm_authorities = text_of(authorities);
  return ok();
}

Result<Record> read_record(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(record_form.enter(in));
  Record out;
  DAYMARK_CHECK(read_how(in, out.head));
  DAYMARK_TRY(const std::size_t challenges, in.enter_array(challenges_most));
  for (std::size_t i = 0; i < challenges; ++i) {
    DAYMARK_CHECK(in.enter_array_of(2));
    DAYMARK_TRY(const ByteView challenge, in.read_bytes(1, record_size_max));
    DAYMARK_TRY(const ByteView list, in.read_bytes(1, record_size_max));
    out.head.challenges.push_back({cbor::owned(challenge), cbor::owned(list)});
  }
  DAYMARK_TRY(const std::size_t answers, in.enter_array(answers_most));
  for (std::size_t i = 0; i < answers; ++i) {
    DAYMARK_CHECK(in.enter_array_of(2));
    DAYMARK_TRY(std::string name, internal::read_plain_text(in, {0, answer_name_max}, no_field));
    DAYMARK_TRY(const ByteView answer, in.read_bytes(0, record_size_max));
    out.answers.emplace_back(std::move(name), answer);
  }
  DAYMARK_CHECK(in.expect_end());
  return out.head.challenges.empty() ? Result<Record>(fail(errc::stocktake_record))
                                     : std::move(out);
}

}  // namespace

Result<Record> parse_record(ByteView file) {
  if (file.size() > record_size_max) return fail(errc::stocktake_record);
  Result<Record> out = read_record(file);
  return out ? std::move(out) : fail(errc::stocktake_record, no_field, out.error().offset);
}

std::vector<Byte> print_record(const Record& record) {
  std::vector<Byte> out = print_head(record.head, record.answers.size());
  for (const auto& [name, answer] : record.answers) {
    const std::vector<Byte> head = print_answer_head(name, answer);
    out.insert(out.end(), head.begin(), head.end());
    out.insert(out.end(), answer.begin(), answer.end());
  }
  return out;
}

bool is_record_file(ByteView file) {
  return record_form.matches(file);
}

std::string printable_name(std::string_view name) {
  return sanitise(utf8_prefix(name, answer_name_max));
}

RecordWriter::RecordWriter(FileCalls& calls, std::string path)
    : calls_(calls), path_(std::move(path)) {}

RecordWriter::~RecordWriter() {
  if (file_ < 0) return;
  calls_.close(file_);
  static_cast<void>(calls_.unlink(part_));
}

std::unexpected<Failure> RecordWriter::failed() const {
  return refuse(errc::file_not_written, path_, std::generic_category().message(errno));
}

Outcome<void> RecordWriter::open(const RecordHead& head, std::size_t answers) {
  // Renaming would replace a device, or a link to one such as /dev/stdout.
  std::error_code ignored;
  if (std::filesystem::is_other(path_, ignored) ||
      (path_.starts_with("/dev/") && std::filesystem::is_symlink(path_, ignored)))
    return refuse(errc::file_not_written, path_, "a record must be a regular file");
  part_ = path_ + ".XXXXXX.part";
  file_ = calls_.open_part(part_);
  if (file_ < 0) return failed();
  if (calls_.set_mode(file_, static_cast<unsigned>(FileMode::shared)) != 0) return failed();
  return write_all(calls_, file_, path_, print_head(head, answers));
}

Outcome<void> RecordWriter::add(const std::string& name, ByteView answer) {
  DAYMARK_CHECK(write_all(calls_, file_, path_, print_answer_head(name, answer)));
  return write_all(calls_, file_, path_, answer);
}

Outcome<void> RecordWriter::finish() {
  if (calls_.sync(file_) != 0 || calls_.rename(part_, path_) != 0) return failed();
  calls_.close(std::exchange(file_, -1));
  const std::string folder = std::filesystem::path(path_).parent_path().string();
  return sync_folder(calls_, folder.empty() ? "." : folder);
}

}  // namespace daymark::stocktake
