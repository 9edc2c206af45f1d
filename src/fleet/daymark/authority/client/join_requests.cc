#include "daymark/authority/client/join_requests.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"

namespace daymark::client {

using authority::Admission;
using authority::Helper;

bool JoinRequests::is_invited(const Helper& helper) const {
  return std::ranges::find(invited, helper) != invited.end();
}

Outcome<JoinRequests> fetch_join_requests(const authority::AuthorityClient& server,
                                          const order::Charter& charter) {
  JoinRequests out;
  DAYMARK_TRY(out.chips, server.admissions());
  DAYMARK_TRY(out.helpers, server.helpers());
  std::erase_if(out.helpers, [&](const Helper& helper) { return is_named_by(charter, helper); });
  DAYMARK_TRY(out.invited, server.invited_helpers());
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
  JoinRequests out{{}, {}, all.invited};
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
                    "No GPU, witness or beacon with this name is waiting to join. Run `daymark "
                    "admit` to list the requests.");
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
  const UnixMillis now{signing.now.value / 1000 * 1000};
  bool changed = false;
  // One party's signature can unblock a party that came before it in the list.
  for (bool again = true; again;) {
    again = false;
    for (const auto& key : signing.keys) {
      DAYMARK_TRY(const bool added,
                  authority::add_say(admission, signing.charter, *key, now, signing.random));
      again = again || added;
    }
    changed = changed || again;
  }
  if (!changed) {
    return refuse(
        errc::usage_wrong, chip_id_text(admission),
        fmt::format("These keys can't add a signature to this request. It still needs {}.",
                    missing_step(admission)));
  }
  return server.post_admission(admission);
}

}  // namespace daymark::client
