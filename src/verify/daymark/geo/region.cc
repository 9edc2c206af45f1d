#include "daymark/geo/region.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "daymark/geo/errors.h"

namespace daymark::geo {

/// A cell that S may touch, with the discs that are still open for it.
struct Candidate {  // NOLINT(misc-use-internal-linkage): CellSorter, a friend of Region, uses it
  Cell cell;
  Relation zone = Relation::mixed;
  bool whole = false;      // the cell surely lies in S
  bool centre_in = false;  // its centre surely lies in S
  std::size_t first_out = 0;
  std::size_t first_open = 0;
  std::size_t end_open = 0;
};

/// Sorts the parts of candidates by the discs of one region. A disc that surely holds a cell, or
/// whose operator surely doesn't, is settled for all parts of the cell.
class CellSorter {
 public:
  explicit CellSorter(const Region& region);

  /// The six faces.
  [[nodiscard]] std::vector<Candidate> faces();

  /// Those parts of `parent` that S may touch.
  [[nodiscard]] std::vector<Candidate> parts(const Candidate& parent);

  /// Positions of the discs that excluded cells so far, ascending.
  [[nodiscard]] std::vector<std::size_t> decisive() const;

  /// How many cells were sorted.
  [[nodiscard]] std::size_t count() const { return count_; }

 private:
  std::optional<Candidate> sort(const Candidate& parent, const Cell& cell);
  void settle(Candidate& candidate);

  struct Open {
    std::uint32_t member;
    bool holds_centre;
  };

  const Region& region_;
  std::vector<std::uint32_t> lists_;  // of all candidates: members out, then members open
  std::vector<Open> open_;            // of the cell at hand
  std::vector<std::uint64_t> out_stamp_;
  std::vector<std::uint64_t> open_stamp_;
  std::vector<std::uint64_t> astray_stamp_;
  std::vector<bool> decisive_;
  std::uint64_t stamp_ = 0;
  std::size_t count_ = 0;
};

CellSorter::CellSorter(const Region& region)
    : region_(region),
      out_stamp_(region.operators_),
      open_stamp_(region.operators_),
      astray_stamp_(region.operators_),
      decisive_(region.members_.size()) {
  for (std::uint32_t i = 0; i < region.members_.size(); ++i)
    lists_.push_back(i);
}

std::vector<Candidate> CellSorter::faces() {
  Candidate earth;
  earth.end_open = region_.members_.size();
  std::vector<Candidate> out;
  for (const Cell& face : face_cells())
    if (const auto one = sort(earth, face)) out.push_back(*one);
  return out;
}

std::vector<Candidate> CellSorter::parts(const Candidate& parent) {
  std::vector<Candidate> out;
  for (const Cell& part : parts_of(parent.cell))
    if (const auto one = sort(parent, part)) out.push_back(*one);
  return out;
}

std::vector<std::size_t> CellSorter::decisive() const {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < decisive_.size(); ++i)
    if (decisive_[i]) out.push_back(region_.members_[i].position);
  std::ranges::sort(out);
  return out;
}

std::optional<Candidate> CellSorter::sort(const Candidate& parent, const Cell& cell) {
  ++count_;
  ++stamp_;
  open_.clear();
  Candidate out;
  out.cell = cell;
  out.zone = parent.zone;
  out.first_out = lists_.size();
  const auto strike = [this](std::uint32_t member) {
    lists_.push_back(member);
    out_stamp_[region_.members_[member].operator_index] = stamp_;
  };
  for (std::size_t i = parent.first_out; i < parent.first_open; ++i)
    strike(lists_[i]);
  for (std::size_t i = parent.first_open; i < parent.end_open; ++i) {
    const std::uint32_t member = lists_[i];
    const Region::Member& disc = region_.members_[member];
    if (out_stamp_[disc.operator_index] == stamp_) continue;
    const Placement placement = disc.circle.place(cell);
    if (placement.cell == Relation::mixed)
      open_.push_back({member, placement.centre == Relation::inside});
    if (placement.cell != Relation::outside) continue;
    strike(member);
    if (lists_.size() - out.first_out <= region_.faults_) continue;
    // More than f operators surely don't hold any place of the cell.
    for (std::size_t j = out.first_out; j < lists_.size(); ++j)
      decisive_[lists_[j]] = true;
    lists_.resize(out.first_out);
    return std::nullopt;
  }
  settle(out);
  return out;
}

void CellSorter::settle(Candidate& candidate) {
  candidate.first_open = lists_.size();
  std::size_t open = candidate.first_open - candidate.first_out;
  std::size_t astray = open;
  for (const Open& disc : open_) {
    const std::uint32_t owner = region_.members_[disc.member].operator_index;
    if (out_stamp_[owner] == stamp_) continue;
    lists_.push_back(disc.member);
    if (open_stamp_[owner] != stamp_) ++open;
    open_stamp_[owner] = stamp_;
    if (!disc.holds_centre && astray_stamp_[owner] != stamp_) ++astray;
    if (!disc.holds_centre) astray_stamp_[owner] = stamp_;
  }
  candidate.end_open = lists_.size();
  candidate.whole = open <= region_.faults_;
  candidate.centre_in = astray <= region_.faults_;
}

namespace {

/// The search for a verdict: largest cells first, until nothing is left open.
class Decision {
 public:
  Decision(const Region& region, const Zone& zone, CellBudget budget)
      : sorter_(region), zone_(zone), budget_(budget) {}

  Finding find() {
    for (const Candidate& face : sorter_.faces())
      open_.push_back(face);
    while (!open_.empty() && !both()) {
      const Candidate candidate = open_.front();
      open_.pop_front();
      look_at(candidate);
    }
    const Ground ground = ground_now();
    return {verdict_of(ground), ground, sorter_.decisive(), sorter_.count()};
  }

 private:
  [[nodiscard]] bool both() const { return seen_inside_ && seen_outside_; }

  /// Looks for a place of S in the cell, then leaves the cell or opens its parts.
  void look_at(Candidate candidate) {
    if (candidate.zone == Relation::mixed) candidate.zone = zone_.relation(candidate.cell);
    if (candidate.centre_in) witness(candidate);
    // A cell on one side of the zone matters only until S is known to have a place on that side.
    if (candidate.zone == Relation::inside && seen_inside_) return;
    if (candidate.zone == Relation::outside && seen_outside_) return;
    if (is_smallest(candidate.cell) || sorter_.count() >= budget_.cells) {
      unresolved_ = true;
      return;
    }
    for (const Candidate& part : sorter_.parts(candidate))
      open_.push_back(part);
  }

  /// The centre of the cell lies in S: notes on which side of the zone. A place in the margin of a
  /// border may be on either side.
  void witness(const Candidate& candidate) {
    const Relation side =
        candidate.zone == Relation::mixed ? zone_.centre_relation(candidate.cell) : candidate.zone;
    seen_inside_ = seen_inside_ || side != Relation::outside;
    seen_outside_ = seen_outside_ || side != Relation::inside;
  }

  [[nodiscard]] Ground ground_now() const {
    if (both()) return Ground::straddles;
    if (unresolved_) return Ground::unresolved;
    if (seen_inside_) return Ground::wholly_inside;
    return seen_outside_ ? Ground::wholly_outside : Ground::refuted;
  }

  static Verdict verdict_of(Ground ground) {
    if (ground == Ground::wholly_inside) return Verdict::inside;
    return ground == Ground::wholly_outside ? Verdict::outside : Verdict::undecided;
  }

  CellSorter sorter_;
  const Zone& zone_;
  CellBudget budget_;
  std::deque<Candidate> open_;
  bool seen_inside_ = false;
  bool seen_outside_ = false;
  bool unresolved_ = false;
};

void add_scaled(UnitVector& sum, const UnitVector& v, double weight) {
  sum.x += v.x * weight;
  sum.y += v.y * weight;
  sum.z += v.z * weight;
}

/// Adds one cell of the covering to the sums.
void add_cell(const Candidate& candidate, RegionShape& shape, UnitVector& sum) {
  const double area = area_m2(candidate.cell);
  shape.area_m2 += area;
  if (candidate.whole) shape.least_area_m2 += area;
  add_scaled(sum, candidate.cell.direction, candidate.whole ? area : area / 2);
  shape.cells.push_back(candidate.cell);
}

/// Greatest distance from the centroid to any place of the covering.
double radius_of(const RegionShape& shape) {
  const UnitVector middle = vector_of(shape.centroid);
  double most = 0;
  for (const Cell& cell : shape.cells) {
    const double bound = angle_between(middle, cell.direction) * greatest_curvature_radius_m;
    if (bound + cell.reach_m <= most) continue;
    most = std::max(most, distance(shape.centroid, cell.centre).value + cell.reach_m);
  }
  return std::min(most, half_equator_m);
}

}  // namespace

std::string_view to_text(Verdict verdict) {
  if (verdict == Verdict::inside) return "inside";
  return verdict == Verdict::outside ? "outside" : "undecided";
}

Result<Region> Region::of(std::span<const Disc> discs, std::uint32_t faults) {
  Region out;
  out.faults_ = faults;
  if (discs.size() > max_discs) return fail(errc::distance_malformed);
  std::map<std::uint32_t, std::uint32_t> operators;
  for (std::size_t i = 0; i < discs.size(); ++i) {
    const Disc& disc = discs[i];
    if (!(disc.radius_m >= 0)) return fail(errc::distance_malformed, field::radius);
    const auto index = static_cast<std::uint32_t>(operators.size());
    const std::uint32_t owner = operators.try_emplace(disc.operator_id, index).first->second;
    out.members_.push_back({Circle(disc.centre, disc.radius_m), owner, i});
  }
  out.operators_ = static_cast<std::uint32_t>(operators.size());
  std::ranges::sort(out.members_, {},
                    [](const Member& m) { return std::pair(m.circle.radius_m(), m.position); });
  return out;
}

Finding Region::decide(const Zone& zone, CellBudget budget) const {
  if (operators_ <= faults_) return {Verdict::undecided, Ground::unbounded, {}, 0};
  return Decision(*this, zone, budget).find();
}

std::optional<RegionShape> Region::measure(CellBudget budget) const {
  CellSorter sorter(*this);
  std::deque<Candidate> open;
  std::vector<Candidate> done;
  for (const Candidate& face : sorter.faces())
    open.push_back(face);
  while (!open.empty() && open.size() + done.size() < budget.cells) {
    const Candidate candidate = open.front();
    open.pop_front();
    if (candidate.whole || is_smallest(candidate.cell)) {
      done.push_back(candidate);
      continue;
    }
    for (const Candidate& part : sorter.parts(candidate))
      open.push_back(part);
  }
  done.insert(done.end(), open.begin(), open.end());
  if (done.empty()) return std::nullopt;
  RegionShape shape;
  UnitVector sum{0, 0, 0};
  for (const Candidate& candidate : done)
    add_cell(candidate, shape, sum);
  shape.centroid = place_of(sum);
  shape.radius_m = radius_of(shape);
  return shape;
}

double Region::excess_m(LatLon place) const {
  std::vector<double> worst(operators_, -half_equator_m);
  for (const Member& member : members_) {
    const double excess = distance(member.circle.centre(), place).value - member.circle.radius_m();
    worst[member.operator_index] = std::max(worst[member.operator_index], excess);
  }
  if (faults_ >= worst.size()) return -half_equator_m;
  std::ranges::nth_element(worst, worst.begin() + faults_, std::greater<>{});
  return worst[faults_];
}

}  // namespace daymark::geo
