// daymark order batch|leaves: drafts a batch of licences, and prints its leaves. A leaf is the
// licence or the denial of one GPU.
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "order/order_files.h"
#include <fmt/format.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/geofence_review.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/order/batch_summary.h"
#include "daymark/order/errors.h"
#include "daymark/order/leaf.h"

namespace daymark::cli {

namespace {

/// The terms of a licence.
nlohmann::ordered_json terms_json(const order::Leaf& leaf) {
  return {{"not_before", to_rfc3339(leaf.not_before)},
          {"allowance_teraops", std::to_string(leaf.allowance.value)},
          {"cluster_max", leaf.cluster_max},
          {"link_megabytes_per_second", leaf.link_megabytes_per_second},
          {"fenced", leaf.has_fence},
          {"program_root", leaf.program_root == Digest{} ? "" : to_hex(leaf.program_root)},
          {"level_least", leaf.level_least},
          {"job_classes", leaf.job_classes}};
}

/// Prints leaves as they arrive: one line each, or as the items of one JSON array.
class LeafPrinter {
 public:
  /// `file` is the batch's order file. The references must outlive the printer.
  LeafPrinter(const std::string& file, const authority::AuthorityClient& server,
              const order::Charter& charter, const Session& session)
      : session_(session), geofences_(server, charter, data_path("borders/countries.txt")) {
    const std::string name = print_json(nlohmann::json(file));
    if (session_.json()) fmt::print("{{\"file\": {}, \"leaves\": [", name);
  }

  Outcome<void> print(const order::Leaf& leaf) {
    const bool licence = leaf.kind == order::LeafKind::licence;
    const std::string chip = to_hex(leaf.chip.view());
    const std::string until = licence ? to_rfc3339(leaf.not_after) : "";
    const client::ReviewedGeofence* const geofence = geofences_.of(leaf);
    if (session_.json()) {
      nlohmann::ordered_json item{{"chip", chip},
                                  {"kind", licence ? "licence" : "denial"},
                                  {"id", leaf.id},
                                  {"until", until},
                                  {"reason", leaf.denial_reason}};
      if (licence) item["terms"] = terms_json(leaf);
      if (geofence != nullptr)
        item["terms"]["geofence"] = client::geofence_json(leaf.fence, *geofence);
      fmt::print("{}\n  {}", count_ == 0 ? "" : ",", print_json(item));
    } else {
      fmt::print("{} {} {}{}\n", chip, leaf.id,
                 licence ? order::describe_licence(leaf, Language::english,
                                                   geofence == nullptr ? "" : geofence->label)
                         : "denial: ",
                 sanitise(leaf.denial_reason));
    }
    ++count_;
    return {};
  }

  /// Ends the list. Text output ends with the geofences and `last_line`.
  void finish(const std::string& last_line) const {
    if (session_.json()) {
      fmt::print("\n], \"count\": {}}}\n", count_);
    } else {
      fmt::print("{}{}\n", geofences_.text(), last_line);
    }
  }

 private:
  const Session& session_;
  client::GeofenceReview geofences_;
  std::uint64_t count_ = 0;
};

struct BatchOptions {
  AuthorityAccess authority;
  std::string terms;
  std::string file;  ///< The batch's order file.
};

Outcome<Exit> batch(const BatchOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string terms, read_text(options.terms, 1UL << 20));
  return draft_batch(options.authority, terms, options.file, session);
}

Outcome<Exit> leaves(const BatchOptions& options, const Session& session) {
  DAYMARK_TRY(const order::OrderFile file, read_order(options.file));
  DAYMARK_TRY(const order::Order batch, about(order::parse_order(file.payload), "order"));
  if (batch.kind != order::OrderKind::license) return refuse(errc::order_kind, options.file);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter), "charter"));
  LeafPrinter printer(options.file, client, parsed, session);
  DAYMARK_CHECK(client::check_leaves(client, batch,
                                     [&](const order::Leaf& leaf) { return printer.print(leaf); }));
  printer.finish(
      fmt::format("{}: {} leaves, one for each GPU in custody", options.file, batch.count));
  return Exit::success;
}

}  // namespace

Outcome<Exit> draft_batch(const AuthorityAccess& access, const std::string& terms,
                          const std::string& out, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(access));
  DAYMARK_TRY(const authority::DraftedBatch drafted, client.draft_batch(terms));
  DAYMARK_CHECK(write_draft(out, drafted.order_file, &client, session));
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter), "charter"));
  LeafPrinter printer(out, client, parsed, session);
  DAYMARK_CHECK(client::visit_leaves(client, drafted.content,
                                     [&](const order::Leaf& leaf) { return printer.print(leaf); }));
  printer.finish(fmt::format(
      "{}: review every leaf (one licence or denial per GPU), then sign with `daymark order sign`",
      out));
  return Exit::success;
}

void define_order_batch(CLI::App& command, Session& session) {
  auto options = std::make_shared<BatchOptions>();
  add_required(command, "terms", options->terms,
               "JSON file of licence terms (see docs/reference/settings.md)");
  add_authority_options(command, options->authority);
  add_required(command, "--out", options->file, "Order file to write");
  command.footer("Example: daymark order batch terms.json --authority URL --out batch.order");
  session.on_run(command, [options, &session] { return batch(*options, session); });
}

void define_order_leaves(CLI::App& command, Session& session) {
  auto options = std::make_shared<BatchOptions>();
  add_required(command, "file", options->file, "Order file of the batch");
  add_authority_options(command, options->authority);
  command.footer("Example: daymark order leaves batch.order --authority URL --credential s.cred");
  session.on_run(command, [options, &session] { return leaves(*options, session); });
}

}  // namespace daymark::cli
