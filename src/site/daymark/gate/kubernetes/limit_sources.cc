// Connects FleetCheck to the authority, the governors and the quota service of an installation.
#include <algorithm>

#include "daymark/agent/transport.h"
#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/cluster/quota_settings.h"
#include "daymark/gate/kubernetes/fleet_check.h"
#include "daymark/governor/client.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::kubernetes {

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
