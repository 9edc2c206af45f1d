#include "daymark/authority/client/join_requests.h"

#include <algorithm>
#include <future>
#include <iterator>

#include <fmt/format.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"

namespace daymark::client {

using authority::Admission;
using authority::Helper;

namespace {

/// An authority of an earlier release may lack the route.
Outcome<std::vector<Helper>> fetch_announcements(const authority::AuthorityClient& server,
                                                 const std::string& route) {
  const Outcome<std::string> body = server.get(route + "?mirrors=1");
  std::vector<Helper> out;
  if (!body && body.error().error.code == errc::authority_not_found) return out;
  if (!body) return std::unexpected(body.error());
  for (authority::SignedHelper& one : authority::open_helpers(bytes_of(*body)))
    out.push_back(std::move(one.helper));
  return out;
}

Outcome<void> sign_join_request(Admission& admission, const Signing& signing) {
  const UnixMillis now{signing.now.value / 1000 * 1000};
  std::vector<crypto::Signer*> keys;
  for (const auto& key : signing.keys)
    keys.push_back(key.get());
  DAYMARK_TRY(const bool changed,
              authority::add_signatures_of(admission, signing.charter, keys, now, signing.random));
  if (!changed) {
    return refuse(
        errc::usage_wrong, chip_id_text(admission),
        fmt::format("These keys can't add a signature to this request. It still needs {}.",
                    missing_step(admission)));
  }
  return {};
}

/// Posts the admissions whose result is no error yet, and replaces those results.
void post_signed(const authority::AuthorityClient& server, std::span<const Admission> group,
                 std::span<Outcome<bool>> results) {
  std::vector<Admission> ready;
  for (std::size_t i = 0; i < group.size(); ++i)
    if (results[i]) ready.push_back(group[i]);
  if (ready.empty()) return;
  const auto posted = server.post_admissions(ready);
  std::size_t next = 0;
  for (Outcome<bool>& one : results)
    if (one) one = posted ? (*posted)[next++] : std::unexpected(posted.error());
}

}  // namespace

bool JoinRequests::is_invited(const Helper& helper) const {
  return std::ranges::find(invited, helper) != invited.end();
}

Outcome<JoinRequests> fetch_join_requests(const authority::AuthorityClient& server,
                                          const order::Charter& charter) {
  JoinRequests out;
  DAYMARK_TRY(out.chips, server.admissions());
  DAYMARK_TRY(out.announced, fetch_announcements(server, "/helpers"));
  DAYMARK_TRY(out.invited, fetch_announcements(server, "/helpers/invited"));
  DAYMARK_TRY(out.pending, fetch_amendment(server, charter));
  // A service that an earlier charter lists was removed on purpose.
  DAYMARK_TRY(const std::vector<std::vector<Byte>> earlier, earlier_charters(server, charter));
  for (const Helper& one : out.announced) {
    const auto lists_it = [&](ByteView encoded) {
      const Result<order::Charter> parsed = order::parse_charter(encoded);
      return parsed && is_named_by(*parsed, one);
    };
    if (is_named_by(charter, one) || std::ranges::any_of(earlier, lists_it)) continue;
    (out.pending && lists_it(out.pending->charter) ? out.admitted : out.helpers).push_back(one);
  }
  return out;
}

std::string chip_id_text(const Admission& admission) {
  return to_hex(crypto::chip_id(admission.chip).view());
}

std::string_view missing_step(const Admission& admission) {
  if (admission.voucher.empty()) return "the maker's voucher";
  return admission.order_file.empty() ? "the owner's consent" : "signatures";
}

Outcome<JoinRequests> select_requests(const JoinRequests& all, std::span<const std::string> names,
                                      Matches allowed) {
  constexpr std::size_t shortest_prefix = 4;
  JoinRequests out = all;
  out.chips.clear();
  out.helpers.clear();
  for (const std::string& name : names) {
    const std::size_t before = out.chips.size() + out.helpers.size();
    std::ranges::copy_if(all.chips, std::back_inserter(out.chips), [&](const Admission& one) {
      return one.serial == name ||
             (name.size() >= shortest_prefix && chip_id_text(one).starts_with(name));
    });
    std::ranges::copy_if(all.helpers, std::back_inserter(out.helpers),
                         [&](const Helper& one) { return one.name == name; });
    const std::size_t found = out.chips.size() + out.helpers.size() - before;
    if (found == 0) {
      return refuse(errc::usage_wrong, name,
                    "No GPU, witness, mirror or beacon with this name is waiting to join. Run "
                    "`daymark fleet admit` to list the requests.");
    }
    if (found > 1 && allowed == Matches::exactly_one) {
      return refuse(errc::usage_wrong, name,
                    "Several requests have this name. Use the chip ID instead.");
    }
  }
  return out;
}

std::vector<Helper> remove_uninvited(JoinRequests& requests) {
  const auto is_uninvited = [&](const Helper& one) { return !requests.is_invited(one); };
  std::vector<Helper> out;
  std::ranges::copy_if(requests.helpers, std::back_inserter(out), is_uninvited);
  std::erase_if(requests.helpers, is_uninvited);
  return out;
}

Outcome<bool> admit_chip(const authority::AuthorityClient& server, Admission& admission,
                         const Signing& signing) {
  DAYMARK_CHECK(sign_join_request(admission, signing));
  return server.post_admission(admission);
}

std::vector<Outcome<bool>> admit_in_groups(const authority::AuthorityClient& server,
                                           std::span<Admission> admissions,
                                           const Signing& signing) {
  std::vector<Outcome<bool>> out(admissions.size());
  std::future<void> posting;
  for (std::size_t first = 0; first < admissions.size(); first += authority::admission_group_max) {
    const std::size_t count = std::min(admissions.size() - first, authority::admission_group_max);
    const auto group = admissions.subspan(first, count);
    const auto results = std::span(out).subspan(first, count);
    std::ranges::transform(group, results.begin(), [&](Admission& one) -> Outcome<bool> {
      DAYMARK_CHECK(sign_join_request(one, signing));
      return false;
    });
    if (posting.valid()) posting.get();
    posting = std::async(std::launch::async, post_signed, std::cref(server), group, results);
  }
  if (posting.valid()) posting.get();
  return out;
}

}  // namespace daymark::client
