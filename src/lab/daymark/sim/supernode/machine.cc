#include "daymark/sim/supernode/machine.h"

#include <algorithm>
#include <array>
#include <numeric>

#include "daymark/gate/cluster/allocation_files.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/site_geofence.h"

namespace daymark::supernode {

namespace {

constexpr Millis round_length = days(1);
constexpr std::string_view work_program = "trainer";

geo::LatLon place_at(double latitude, double longitude) {
  return geo::LatLon::of(latitude, longitude).value_or(geo::LatLon{});
}

bool suspends(const governor::Announced& order) {
  return order.kind == order::OrderKind::suspend;
}

}  // namespace

/// Singapore, among the beacons of the fleet.
geo::LatLon site_location() {
  return place_at(1.334, 103.74);
}

/// Tokyo.
geo::LatLon remote_location() {
  return place_at(35.68, 139.69);
}

Outcome<std::unique_ptr<Machine>> Machine::open(MachinePlan plan) {
  std::unique_ptr<Machine> out(new Machine(std::move(plan)));
  DAYMARK_TRY(out->fleet_, sim::SmallFleet::open({.seed = out->plan_.seed, .chips = 0}));
  DAYMARK_CHECK(out->open_register());
  DAYMARK_CHECK(out->enrol());
  return out;
}

Outcome<void> Machine::open_register() {
  DAYMARK_TRY(cluster::QuotaService pods,
              cluster::QuotaService::open(plan_.folder, fleet_->clock(), fleet_->random()));
  register_ = std::make_unique<cluster::QuotaService>(std::move(pods));
  service_ = std::make_unique<cluster::RequestHandler>(*register_);
  pods_ = std::make_unique<cluster::QuotaClient>([this](ByteView request) {
    return Outcome<std::vector<Byte>>(service_->answer(request, cluster::AccessRight::change));
  });
  return {};
}

Outcome<void> Machine::enrol() {
  cluster_ = plan_.cluster != 0 ? plan_.cluster : static_cast<std::uint32_t>(chips());
  fleet_->stop = plan_.stop;
  fleet_->step = round_length;
  fleet_->threads = 2;
  fleet_->each_step = [this] { work(); };
  fleet_->terms.cluster_max = cluster_;
  DAYMARK_TRY(fleet_->terms.fence, fence_terms(fleet_->charter(), site_location()));
  for (std::size_t i = 0; i <= chips(); ++i) {
    DAYMARK_CHECK(check_stop());
    DAYMARK_CHECK(fleet_->add_chip());
    fleet_->chips().back()->place = site_location();
  }
  return {};
}

Outcome<void> Machine::check_stop() const {
  return plan_.stop.stop_requested() ? refuse(errc::supernode_stopped, "demo") : Outcome<void>{};
}

Outcome<void> Machine::pass(Millis span) {
  fleet_->wait(span);
  return check_stop();
}

std::vector<governor::Client*> Machine::clients(std::size_t first, std::size_t count) const {
  std::vector<governor::Client*> out;
  for (std::size_t i = first; i < first + count; ++i)
    out.push_back(&fleet_->chips().at(i)->client());
  return out;
}

Outcome<Job> Machine::start(const std::string& name, std::size_t first_node, std::size_t nodes) {
  Job job{.name = name, .first_node = first_node, .nodes = nodes, .id = {}};
  const cluster::AllocationRequest wish{
      .job = name, .chips = static_cast<std::uint32_t>(job.chips()), .life = days(30)};
  for (std::size_t node = first_node; node < first_node + nodes; ++node) {
    DAYMARK_CHECK(check_stop());
    const auto here = clients(node * node_chips, node_chips);
    DAYMARK_TRY(const cluster::SignedAllocation signed_place,
                cluster::open_with_chips(*pods_, wish, node_chips, here));
    job.signers += signed_place.signers;
    job.sum = signed_place.place.sum;
    job.id = signed_place.place.job;
  }
  jobs_.push_back(job);
  ended_.push_back(false);
  work();
  return job;
}

Outcome<void> Machine::end(const std::string& name) {
  const auto job = std::ranges::find(jobs_, name, &Job::name);
  if (job == jobs_.end()) return pods_->close(name);
  ended_[static_cast<std::size_t>(job - jobs_.begin())] = true;
  for (governor::Client* const chip : clients(job->first_chip(), job->chips()))
    (void)chip->end_permit(job->id);  // a stopped chip has no permit
  return pods_->close(name);
}

/// Requests a permit from each chip as a gate would. A chip that refuses stops working.
void Machine::work() {
  for (std::size_t i = 0; i < jobs_.size(); ++i) {
    if (ended_[i]) continue;
    governor::PermitRequest request;
    request.job = jobs_[i].id;
    request.program_name = work_program;
    request.world_size = static_cast<std::uint32_t>(jobs_[i].chips());
    for (governor::Client* const chip : clients(jobs_[i].first_chip(), jobs_[i].chips()))
      (void)chip->permit(request);
  }
}

Outcome<void> Machine::ask_register_for_one_more() {
  const std::array one{&spare().client()};
  const auto place = cluster::open_with_chips(*pods_, {.job = "one more"}, 1, one);
  if (!place) return std::unexpected(place.error());
  return pods_->close("one more");
}

Outcome<void> Machine::ask_chip_for_one_more() {
  governor::PermitRequest request;
  request.job = {fleet_->random().draw<JobId::size>()};
  request.program_name = work_program;
  request.world_size = static_cast<std::uint32_t>(chips() + 1);
  const auto permit = spare().client().permit(request);
  if (!permit) return std::unexpected(permit.error());
  return spare().client().end_permit(request.job);
}

Outcome<void> Machine::suspend(std::size_t node, Millis lasting) {
  sim::OrderSpec wish{.kind = order::OrderKind::suspend, .lasting = lasting};
  wish.chips.resize(node_chips);
  std::iota(wish.chips.begin(), wish.chips.end(), node * node_chips);
  DAYMARK_TRY([[maybe_unused]] const std::string answer,
              fleet_->order(wish, {"owner", "regulator-a"}));
  // Let the agents deliver the order to the chips.
  return pass(minutes(1));
}

Outcome<std::vector<ChipStatus>> Machine::look() {
  std::vector<ChipStatus> out;
  for (const auto& chip : fleet_->chips()) {
    DAYMARK_TRY(const governor::OwnedStatus owned, chip->client().status());
    const governor::Status& status = owned.status;
    const auto pending = std::span(status.pending).first(status.pending_count);
    const auto job = std::ranges::find(jobs_, status.job, &Job::id);
    ChipStatus cell{status.standing, status.reason};
    if (job != jobs_.end()) cell.job = static_cast<std::size_t>(job - jobs_.begin()) + 1;
    cell.announced = std::ranges::any_of(pending, suspends);
    out.push_back(cell);
  }
  return out;
}

Outcome<cluster::Record> Machine::pods_record() const {
  return cluster::export_pods(plan_.folder, true);
}

}  // namespace daymark::supernode
