#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/sim/supernode/proof_verifier.h"

namespace daymark::supernode {

namespace {

using ProofJson = nlohmann::ordered_json;

ProofJson time_json(UnixMillis time) {
  return time.value == 0 ? ProofJson(nullptr) : ProofJson(to_rfc3339(time));
}

std::string time_text(UnixMillis time, const char* none = "an unknown time") {
  return time.value == 0 ? none : to_rfc3339(time);
}

/// "375 licensed, 8 suspended"
std::string counts_text(const StandingCounts& counts) {
  std::string out;
  for (std::size_t i = 0; i < counts.size(); ++i) {
    if (counts.at(i) == 0) continue;
    const auto standing = static_cast<governor::Standing>(i);
    out += fmt::format("{}{} {}", out.empty() ? "" : ", ", counts.at(i), agent::name_of(standing));
  }
  return out;
}

std::string pods_text(const cluster::Verification& pods) {
  std::string out = fmt::format("At most {} GPUs were in use at the same time, at {}.\n", pods.most,
                                time_text(pods.most_at));
  for (const cluster::VerifiedAllocation& pod : pods.pods) {
    out += fmt::format("  {}: {} GPUs, of which {} signed; from {} until {}\n",
                       pod.name.empty() ? to_hex(pod.job.view()) : pod.name, pod.chips, pod.signers,
                       time_text(pod.opened), time_text(pod.closed, "the end of the record"));
  }
  return out;
}

ProofJson suspensions_json(const ProofVerdict& verdict) {
  ProofJson out = ProofJson::array();
  for (const VerifiedSuspension& one : verdict.suspensions) {
    ProofJson item;
    item["order"] = to_hex(one.order);
    item["chips"] = one.chips;
    item["binds_at"] = time_json(one.binds_at);
    item["ends_at"] = time_json(one.ends_at);
    out.push_back(std::move(item));
  }
  return out;
}

ProofJson moments_json(const ProofVerdict& verdict) {
  ProofJson out = ProofJson::array();
  for (const VerifiedMoment& moment : verdict.moments) {
    ProofJson states;
    for (std::size_t i = 0; i < moment.standings.size(); ++i) {
      if (moment.standings.at(i) == 0) continue;
      states[agent::name_of(static_cast<governor::Standing>(i))] = moment.standings.at(i);
    }
    ProofJson item;
    item["name"] = moment.name;
    item["time"] = time_json(moment.time);
    item["states"] = std::move(states);
    out.push_back(std::move(item));
  }
  return out;
}

}  // namespace

std::string to_text(const ProofVerdict& verdict, Language language) {
  std::string out = fmt::format("{}{}: {}\ncharter {}\n", bundle::name_of(verdict.result),
                                verdict.part.empty() ? "" : fmt::format(" [{}]", verdict.part),
                                sentence(verdict.reason, language), to_hex(verdict.charter));
  if (verdict.trial) {
    out +=
        "This is a trial charter. One person may hold all of its keys, so it proves nothing to "
        "others.\n";
  }
  if (verdict.result == bundle::BundleResult::refused) return out;
  out += fmt::format(
      "The proof covers {} GPUs and every order that each one applied. No licence allows a cluster "
      "of more than {}.\n",
      verdict.chips, verdict.cluster);
  out += pods_text(verdict.pods);
  for (const VerifiedSuspension& one : verdict.suspensions) {
    out += fmt::format("Suspension {}… of {} GPUs was announced, with effect from {} until {}.\n",
                       to_hex(one.order).substr(0, 8), one.chips, time_text(one.binds_at),
                       time_text(one.ends_at));
  }
  out += "States that the GPUs signed:\n";
  for (const VerifiedMoment& moment : verdict.moments) {
    out += fmt::format("  {}  {}: {}\n", time_text(moment.time), moment.name,
                       counts_text(moment.standings));
  }
  return out +
         "Level L1: root on a host could have forged the statements of its GPUs. Not shown: jobs "
         "that did not register with the cluster quota service.\n";
}

std::string to_json(const ProofVerdict& verdict, Language language) {
  ProofJson reason;
  reason["code"] = static_cast<unsigned>(verdict.reason);
  reason["name"] = entry_of(verdict.reason).name;
  reason["text"] = sentence(verdict.reason, language);
  ProofJson out;
  out["verdict"] = bundle::name_of(verdict.result);
  out["reason"] = std::move(reason);
  out["part"] = verdict.part.empty() ? ProofJson(nullptr) : ProofJson(verdict.part);
  out["level"] = "L1";
  out["charter"] = to_hex(verdict.charter);
  out["trial"] = verdict.trial;
  out["chips"] = verdict.chips;
  out["cluster_max"] = verdict.cluster;
  out["suspensions"] = suspensions_json(verdict);
  out["moments"] = moments_json(verdict);
  const bool judged = verdict.result != bundle::BundleResult::refused;
  out["pods"] =
      judged ? printed_json(cluster::to_json(verdict.pods, language)) : ProofJson(nullptr);
  return print_json(out, 2);
}

}  // namespace daymark::supernode
