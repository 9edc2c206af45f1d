#include "daymark/node/node_chip.h"

#include <utility>

#include "daymark/authority/client/sync_client.h"
#include "daymark/node/installation/gpus/gpu_list.h"

namespace daymark::node {

namespace {

agent::RoundOptions round_options(const installation::Directory& directory,
                                  const installation::GovernedChip& chip,
                                  const NodeChipOptions& options, agent::GovernorHost& host,
                                  const NodePeers& peers) {
  agent::RoundOptions out;
  out.label = {chip.model, chip.serial};
  out.enrolment.trusted_charter = options.charter;
  out.enrolment.clock = peers.clock;
  out.sync = peers.sync;
  out.enrolment.set_maker = std::bind_front(&agent::GovernorHost::set_maker, &host);
  out.enrolment.may_ask = [directory, name = chip.name, applies = options.applies] {
    return applies || !installation::pending_reason(directory, name).empty();
  };
  out.state_file = directory.state(chip.name);
  out.metrics_file = directory.chip(chip.name) + "/metrics.prom";
  out.who = chip.name;
  out.beacons_file = directory.chip(chip.name) + "/beacons";
  return out;
}

}  // namespace

Outcome<std::unique_ptr<NodeChip>> NodeChip::open(const installation::Directory& directory,
                                                  const installation::GovernedChip& chip,
                                                  NodeChipOptions options, const NodePeers& peers) {
  options.ground.folder = directory.chip(chip.name);
  DAYMARK_TRY(auto host, agent::GovernorHost::open(options.ground, *peers.clock, *peers.random));
  DAYMARK_TRY(auto outbox, agent::Outbox::open(directory.chip(chip.name) + "/outbox"));
  DAYMARK_TRY(auto records, usage::RecordFile::open(directory.records(chip.name)));
  Parts parts{std::move(host), std::move(outbox), std::move(records)};
  // The constructor is private, so make_unique can't call it.
  return std::unique_ptr<NodeChip>(new NodeChip(directory, chip, std::move(parts), options, peers));
}

NodeChip::NodeChip(const installation::Directory& directory, const installation::GovernedChip& chip,
                   Parts parts, const NodeChipOptions& options, const NodePeers& peers)
    : name_(chip.name),
      parts_(std::move(parts)),
      client_(parts_.host.transport()),
      recorder_(client_, std::move(parts_.records), *peers.random),
      agent_(options.agent, agent_peers(options, peers)),
      round_(agent_, client_, peers.sync == nullptr ? *peers.authority : peers.sync->direct(),
             round_options(directory, chip, options, parts_.host, peers)) {}

agent::AgentPeers NodeChip::agent_peers(const NodeChipOptions& options, const NodePeers& peers) {
  agent::AgentPeers out;
  out.governor = &client_;
  out.authority = peers.authority;
  if (peers.sync != nullptr) out.authority = peers.sync;
  out.clock = peers.clock;
  out.random = peers.random;
  out.meter = options.meter;
  out.outbox = &parts_.outbox;
  out.host = parts_.host.transport();
  out.count_usage = std::bind_front(&agent::UsageRecorder::count, &recorder_);
  out.is_absent = options.is_absent;
  out.metering = options.metering;
  out.on_readings = options.on_readings;
  out.credential = peers.credential;
  return out;
}

}  // namespace daymark::node
