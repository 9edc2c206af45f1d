#include "order/drafting.h"

#include "common/arguments.h"
#include "common/signers.h"

#include "daymark/base/file.h"
#include "daymark/order/content_writer.h"

namespace daymark::cli {

namespace {

using order::OrderKind;

OrderKind order_kind_named(const std::string& name) {
  for (std::size_t i = 1; i <= order::order_kind_count; ++i) {
    const auto kind = static_cast<OrderKind>(i);
    if (order::name_of(kind) == name) return kind;
  }
  return OrderKind::suspend;
}

Outcome<client::OrderRequest> parse_common_options(const DraftOptions& options) {
  client::OrderRequest out;
  out.kind = order_kind_named(options.kind);
  out.reason = options.reason;
  out.ends_denials = options.ends_denials;
  for (const std::string& chip : options.chips) {
    DAYMARK_TRY(out.chips.emplace_back(), chip_argument(chip));
  }
  if (!options.confirms.empty()) {
    DAYMARK_TRY(out.appeal, hex_argument<32>("--confirms", options.confirms));
  }
  if (!options.expires.empty()) {
    DAYMARK_TRY(out.expires, duration_argument("--expires", options.expires));
  }
  if (!options.not_before.empty()) {
    DAYMARK_TRY(out.not_before, time_argument("--not-before", options.not_before));
  }
  if (!options.until.empty()) {
    DAYMARK_TRY(out.until, time_argument("--until", options.until));
  }
  if (out.kind == OrderKind::suspend && !options.lasting.empty()) {
    DAYMARK_TRY(out.duration, duration_argument("--for", options.lasting));
  }
  return out;
}

Outcome<Digest> image_digest(const DraftOptions& options) {
  if (options.image.empty() == options.digest.empty()) {
    return refuse(errc::usage_wrong, "--image",
                  "A firmware order needs exactly one of --image and --digest.");
  }
  if (options.image.empty()) return hex_argument<32>("--digest", options.digest);
  DAYMARK_TRY(const std::vector<Byte> image, read_file(options.image, std::size_t{1} << 20U));
  return crypto::sha256(image);
}

Outcome<client::FirmwareRelease> parse_firmware_options(const DraftOptions& options) {
  constexpr std::size_t attestation_size_max = 1024;
  if (options.attestations.size() != 2) {
    return refuse(errc::usage_wrong, "--attestation",
                  "A firmware order needs two attestations from different parties that built the "
                  "image. Create them with `daymark gpu firmware attest`.");
  }
  client::FirmwareRelease out{{}, options.version, options.commit, {}};
  DAYMARK_TRY(out.image, image_digest(options));
  DAYMARK_TRY(out.attestations[0], read_file(options.attestations[0], attestation_size_max));
  DAYMARK_TRY(out.attestations[1], read_file(options.attestations[1], attestation_size_max));
  return out;
}

}  // namespace

Outcome<order::OrderFile> draft_from(const DraftOptions& options, const DraftOrder& draft) {
  DAYMARK_TRY(client::OrderRequest request, parse_common_options(options));
  // The request points into these.
  std::vector<Byte> programs;
  Signers signers;
  std::unique_ptr<crypto::Signer> new_owner;
  if (request.kind == OrderKind::policy) {
    DAYMARK_TRY(programs, read_file(options.programs, 65'536));
    DAYMARK_TRY(const order::ProgramList list,
                about(order::parse_programs(programs), options.programs));
    request.programs.assign(list.entries.begin(), list.entries.begin() + list.count);
  } else if (request.kind == OrderKind::firmware) {
    DAYMARK_TRY(request.firmware, parse_firmware_options(options));
  } else if (request.kind == OrderKind::amend) {
    DAYMARK_TRY(request.new_charter, read_file(options.new_charter, order::charter_size_max));
  } else if (request.kind == OrderKind::transfer && request.chips.size() == 1) {
    DAYMARK_TRY(request.new_charter, read_file(options.new_charter, 4096));
    DAYMARK_TRY(new_owner, signers.open(options.new_owner_key));
    request.new_owner = new_owner.get();
  }
  return draft(request);
}

}  // namespace daymark::cli
