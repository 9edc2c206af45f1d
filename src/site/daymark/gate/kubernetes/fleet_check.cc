#include "daymark/gate/kubernetes/fleet_check.h"

#include <algorithm>
#include <condition_variable>

#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/log.h"
#include "daymark/cluster/errors.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/cluster/quota_settings.h"
#include "daymark/governor/client.h"
#include "daymark/governor/errors.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::kubernetes {

Outcome<FleetCheck::Limits> FleetCheck::licence_limits() const {
  if (!sources_.authority) return refuse(errc::admission_no_limits, "authority");
  const Outcome<authority::FleetLimits> fleet = sources_.authority();
  if (fleet && fleet->cluster_max == 0) return Limits{*fleet, errc::gov_cluster};
  const Outcome<authority::FleetLimits> node = sources_.node();
  if (fleet) {
    // A GPU keeps a wider licence until it fetches the new one, and could still run the job.
    const std::uint32_t widest = std::max(fleet->cluster_max, node ? node->cluster_max : 0);
    return Limits{{widest, fleet->next_cluster_max}, errc::gov_cluster};
  }
  if (!sources_.is_single_machine && fleet.error().error.code != errc::admission_node_only)
    return std::unexpected(fleet.error());
  if (!node) return std::unexpected(node.error());
  return Limits{*node, sources_.is_single_machine ? errc::gov_cluster : errc::admission_node_only};
}

Outcome<FleetCheck::Limits> FleetCheck::query() const {
  Outcome<Limits> out = licence_limits();
  if (!sources_.quota) return out;
  const Outcome<cluster::ClusterUsage> usage = sources_.quota("");
  // The nodes, too, check only a job's own size while the quota service is down.
  if (!usage) return sources_.authority ? out : std::unexpected(usage.error());
  const bool knows_fleet = out && out->refusal == errc::gov_cluster;
  // The service knows only the limits that hosts reported recently, so its refusal is not final.
  if (!knows_fleet && (usage->bound.chips != 0 || !sources_.authority))
    out = Limits{{usage->bound.chips, 0}, errc::pod_sum};
  if (out) out->others = usage->others;
  return out;
}

void FleetCheck::refresh() {
  Outcome<Limits> found = query();
  const auto state_of = [](const Outcome<Limits>& limits) {
    return limits ? limits->refusal : Errc(errc::admission_no_limits);
  };
  const Errc state = state_of(found);
  const std::scoped_lock lock(mutex_);
  if (!limits_ || state_of(*limits_) != state) {
    if (!found) {
      write_log(LogLevel::warning, "limits", "not ready: " + describe(found.error()));
    } else if (state == errc::admission_node_only) {
      write_log(LogLevel::warning, "limits",
                "using only this machine's licences; upgrade the authority or check --credential");
    } else {
      write_log(LogLevel::info, "limits", "ready");
    }
  }
  limits_ = std::move(found);
}

void FleetCheck::keep_fresh(const std::stop_token& stop) {
  std::mutex mutex;
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex);
  const auto is_stopped = [&] { return stop.stop_requested(); };
  while (!stopped.wait_for(lock, stop, std::chrono::seconds(2), is_stopped))
    refresh();
}

Outcome<FleetCheck::Limits> FleetCheck::current() const {
  const std::scoped_lock lock(mutex_);
  if (!limits_) return refuse(errc::admission_no_limits, {}, "the first query has not finished");
  if (!*limits_) return refuse(errc::admission_no_limits, {}, describe(limits_->error()));
  return *limits_;
}

Outcome<void> FleetCheck::ready() const {
  DAYMARK_CHECK(current());
  return {};
}

Outcome<void> FleetCheck::check(const gate::JobRequest& request) const {
  DAYMARK_TRY(const Limits limits, current());
  const std::uint64_t most = limits.fleet.cluster_max;
  if (most == 0) return {};
  if (request.chips > most) return refuse(limits.refusal, {}, fmt::format("the limit is {}", most));
  const auto fits_beside = [&](std::uint64_t others) { return others + request.chips <= most; };
  if (request.is_queued || fits_beside(limits.others)) return {};
  // The total may be out of date, or include an allocation that was opened for this job.
  const Outcome<cluster::ClusterUsage> usage = sources_.quota(request.job);
  if (!usage || fits_beside(usage->others)) return {};
  return refuse(errc::pod_sum, {}, fmt::format("{} + {} > {}", usage->others, request.chips, most));
}

Outcome<void> FleetCheck::foresee(const gate::JobRequest& request) const {
  const Outcome<Limits> limits = current();
  if (!limits || limits->fleet.cluster_max != 0) return {};
  const std::uint32_t next = limits->fleet.next_cluster_max;
  return next == 0 || request.chips <= next ? Outcome<void>() : refuse(errc::gov_cluster, {});
}

// Connects FleetCheck to the authority, the governors and the quota service of an installation.

namespace {

Outcome<authority::FleetLimits> parse_fleet_limits(std::string_view text, const std::string& url) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {url}));
  DAYMARK_TRY(const JsonNode in_force, document.root().at("cluster_max"));
  DAYMARK_TRY(const JsonNode next, document.root().at("next_cluster_max"));
  authority::FleetLimits out;
  DAYMARK_TRY(out.cluster_max, in_force.number());
  DAYMARK_TRY(out.next_cluster_max, next.number());
  return out;
}

/// The files are read each time, because the authority can move and a credential can be replaced.
Outcome<authority::FleetLimits> query_authority(const std::string& home,
                                                const std::string& credential_file) {
  DAYMARK_TRY(const auto context, installation::read_context(installation::Directory(home)));
  if (!context) return refuse(errc::admission_ungoverned, home);
  const Outcome<std::string> credential =
      authority::read_credential(credential_file.empty() ? context->credential : credential_file);
  if (!credential) return refuse(errc::admission_node_only, credential.error().subject);
  net::HttpAccess access;
  access.bearer = *credential;
  access.trust = installation::trust_of(*context);
  const std::string url = net::join_url(context->authority, "/limits");
  const net::HttpLimits limits{seconds(3), seconds(5), 4096};
  DAYMARK_TRY(net::HttpResponse response, net::http_get(url, access, limits));
  // Earlier releases don't have this route.
  if (response.status == 404) return refuse(errc::admission_node_only, url);
  DAYMARK_TRY(const std::string body, net::body_of(std::move(response), url));
  return parse_fleet_limits(body, url);
}

/// Only the licences count. A suspension or a lapse is checked on the node that runs the job.
Outcome<authority::FleetLimits> query_governors(const std::string& home) {
  DAYMARK_TRY(const auto governors, cluster::local_governors(home));
  const std::vector<gate::LocalGovernor> present = gate::present_chips(governors);
  authority::FleetLimits out;
  for (const gate::LocalGovernor& gpu : present.empty() ? governors : present) {
    governor::Client client(agent::socket_transport(gpu.socket, seconds(2)));
    DAYMARK_TRY(const governor::OwnedStatus answer, client.status());
    const governor::Status& status = answer.status;
    if (!governor::is_free(status.standing))
      out.cluster_max = std::max(out.cluster_max, status.current.cluster_max);
    const governor::HeldLicence& next = status.queued.id != 0 ? status.queued : status.current;
    out.next_cluster_max = std::max(out.next_cluster_max, next.cluster_max);
  }
  return out;
}

bool has_private_authority(const std::string& home) {
  const auto settings = installation::read_settings(installation::Directory(home));
  return settings && !settings->joined && settings->listens_on_loopback();
}

}  // namespace

Outcome<LimitSources> limit_sources(const std::string& home, const std::string& credential_file) {
  LimitSources out;
  DAYMARK_TRY(const auto quota, cluster::read_quota_settings(home));
  if (quota) {
    out.quota = [settings = *quota](const std::string& job) -> Outcome<cluster::ClusterUsage> {
      DAYMARK_TRY(const cluster::QuotaClient client, cluster::quota_client_for(settings));
      return client.sum(job);
    };
  }
  const auto governors = cluster::local_governors(home);
  if (!governors && quota && governors.error().error.code == errc::usage_wrong) return out;
  DAYMARK_CHECK(governors);
  if (!credential_file.empty()) DAYMARK_CHECK(authority::read_credential(credential_file));
  out.authority = [home, credential_file] { return query_authority(home, credential_file); };
  out.node = [home] { return query_governors(home); };
  out.is_single_machine = has_private_authority(home);
  return out;
}

}  // namespace daymark::kubernetes
