// Reads each node's accelerators from the output of `sinfo` or `scontrol show nodes`.
#include <algorithm>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "daymark/base/input/host_list.h"
#include "daymark/base/text.h"
#include "daymark/catalog/cards.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/slurm_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {
namespace {

constexpr std::string_view accelerator_gres_names =
    "gpu npu dcu mlu gcu xpu tpu ppu hpu ipu gaudi ascend";
constexpr std::string_view share_gres_names = "shard mps vgpu vnpu";
constexpr std::string_view ordinary_gres_names =
    "tmp tmpfs tmpdisk tmpspace nvme ssd disk scratch lscratch localtmp bandwidth nic hca ib";
constexpr std::size_t gres_of_node_max = 256;

/// One element of a node's list, which has the form NAME[:TYPE][:no_consume][:COUNT][(SOCKETS)].
struct GresElement {
  std::string name;  ///< In lower case.
  std::string_view type;
  std::optional<std::uint32_t> count;
};

/// Slurm prints multiples of 1024 with a suffix, as in "shard:2K".
std::optional<std::uint32_t> parse_gres_count(std::string_view text) {
  if (!text.ends_with('K') && !text.ends_with('k')) return parse_digits(text);
  const auto number = parse_digits(text.substr(0, text.size() - 1));
  return number && *number < 1'000'000 ? std::optional(*number * 1024) : std::nullopt;
}

GresElement parse_gres_element(std::string_view text) {
  text = trim(text.substr(0, text.find('(')));
  if (text.starts_with("gres:") || text.starts_with("gres/")) text.remove_prefix(5);
  const std::size_t colon = text.find(':');
  GresElement out{ascii_lower(text.substr(0, colon)), {}, 1};
  if (colon == std::string_view::npos) return out;
  const std::size_t last = text.rfind(':');
  out.count = parse_gres_count(text.substr(last + 1));
  for (const std::string_view part : split_tokens(text.substr(colon, last - colon), ":"))
    if (part != "no_consume" && out.type.empty()) out.type = part;
  return out;
}

/// Recognises types such as "a100_mig" and "a100_3g", which name a slice but no complete profile.
bool is_slice_type(std::string_view type) {
  const std::string name = ascii_lower(type);
  return !name.contains("gtx") &&
         std::ranges::any_of(split_tokens(name, "_-."), [](std::string_view word) {
           return is_listed_word(word, "slice vgpu vnpu 1g 2g 3g 4g 7g") ||
                  word.starts_with("mig") || word.ends_with("mig") || word.starts_with("vir0");
         });
}

/// Adds up the GRES of one node.
class GresCounter {
 public:
  /// Returns false if an accelerator has no valid count.
  bool take(const GresElement& gres) {
    if (!is_listed_word(gres.name, accelerator_gres_names)) {
      if (!gres.name.empty() && gres.count != 0U) others_.push_back(gres);
      return true;
    }
    if (!gres.count || *gres.count > node_devices_max) return false;
    if (*gres.count > 0) take_accelerator(gres.name, gres.type, *gres.count);
    return true;
  }

  NodeDevices finish() {
    for (const auto& [model, slices] : mig_)
      finish_mig(model, slices);
    const bool had_accelerators = out_.has_accelerators();
    for (const GresElement& gres : others_)
      finish_other(gres, had_accelerators);
    out_.count_cards();
    if (out_.total() > node_devices_usual_max) out_.remark(NodeFinding::count_unusual, "GRES");
    return std::move(out_);
  }

 private:
  struct NamedSlices {
    std::vector<catalog::MigSlices> slices;
    std::vector<std::string_view> types;
  };

  void take_accelerator(std::string_view name, std::string_view type, std::uint32_t count) {
    const std::uint32_t partitions = catalog::amd_partitions_per_gpu(type, type);
    if (const auto profile = catalog::find_mig_profile(type, count)) {
      NamedSlices& same_model = mig_[trim_right(type.substr(0, profile->position), "_-.")];
      same_model.slices.push_back(*profile);
      same_model.types.push_back(type);
    } else if (is_slice_type(type) || count % partitions != 0) {
      out_.remark(NodeFinding::slices_uncounted, type, count);
    } else {
      if (partitions > 1) out_.remark(NodeFinding::slices_converted, type, count);
      out_.add("", type.empty() && name != "gpu" ? name : type, count / partitions);
    }
  }

  /// Slices without a model are taken to be of the node's whole GPUs, if those have one type.
  void finish_mig(std::string_view prefix, const NamedSlices& mig) {
    const std::string whole = out_.groups.size() == 1 ? out_.groups.front().model : "";
    const std::string model = prefix.empty() ? whole : std::string(prefix);
    const auto gpus = catalog::gpus_behind_mig(mig.slices, model);
    const auto finding = gpus ? NodeFinding::slices_converted : NodeFinding::slices_uncounted;
    for (std::size_t i = 0; i < mig.slices.size(); ++i)
      out_.remark(finding, mig.types[i], mig.slices[i].count);
    out_.add("", model, gpus.value_or(0));
  }

  /// Shards and MPS are shares of the GPUs that the node lists. Some sites name a GRES after the
  /// model, as in "mlu370:8".
  void finish_other(const GresElement& gres, bool had_accelerators) {
    if (is_listed_word(gres.name, ordinary_gres_names) || gres.name.contains("mem")) return;
    const std::uint32_t count = gres.count.value_or(0);
    if (is_listed_word(gres.name, share_gres_names) ||
        catalog::find_mig_profile(gres.name, count)) {
      const bool is_share_of_listed = had_accelerators && is_listed_word(gres.name, "shard mps");
      if (!is_share_of_listed) out_.remark(NodeFinding::slices_uncounted, gres.name, count);
      return;
    }
    const bool is_model = classify_item(gres.name).kind == ItemKind::accelerator;
    if (is_model && !had_accelerators && count > 0 && count <= node_devices_usual_max)
      return out_.add("", gres.type.empty() ? gres.name : gres.type, count);
    const bool is_suspect = is_model || !had_accelerators;
    out_.remark(is_suspect ? NodeFinding::unknown_resource : NodeFinding::other_resource,
                gres.name);
  }

  NodeDevices out_;
  std::map<std::string_view, NamedSlices> mig_;  ///< By the text before the profile.
  std::vector<GresElement> others_;
};

std::shared_ptr<const NodeDevices> count_gres(std::string_view text) {
  GresCounter counter;
  const auto elements = split_outside_brackets(text == "N/A" ? "" : text, ',');
  if (elements.size() > gres_of_node_max) return nullptr;
  for (const std::string_view element : elements)
    if (!counter.take(parse_gres_element(element))) return nullptr;
  return std::make_shared<const NodeDevices>(counter.finish());
}

}  // namespace

bool looks_like_gres(std::string_view text) {
  if (text == "(null)") return true;
  const std::size_t colon = text.find(':');
  if (colon == std::string_view::npos || colon + 1 == text.size() || text[colon + 1] == ' ')
    return false;
  const std::string_view name = text.substr(0, colon);
  const bool starts_with_letter = ascii_lower(text[0]) >= 'a' && ascii_lower(text[0]) <= 'z';
  return starts_with_letter && !name.contains(' ') && !name.contains(',');
}

bool has_accelerator_gres(std::string_view text) {
  return looks_like_gres(text) &&
         std::ranges::any_of(split_outside_brackets(text, ','), [](std::string_view element) {
           return is_listed_word(parse_gres_element(element).name, accelerator_gres_names);
         });
}

bool may_be_accelerator_gres(std::string_view text) {
  const std::string name = parse_gres_element(text).name;
  if (text.contains(':')) return is_listed_word(name, accelerator_gres_names);
  return std::ranges::any_of(split_tokens(accelerator_gres_names),
                             [&](std::string_view known) { return known.starts_with(name); });
}

std::shared_ptr<const NodeDevices> GresReader::read(std::string_view gres) {
  const auto found = known_.find(gres);
  if (found != known_.end()) return found->second;
  return known_.emplace(gres, count_gres(gres)).first->second;
}

namespace {

std::unexpected<Failure> refuse_slurm_line(Errc code, const ClusterNodes& nodes, std::uint64_t line,
                                           std::string_view text) {
  constexpr std::size_t shown_bytes = 72;
  return refuse(code, fmt::format("{}, line {}", nodes.file(), line),
                shortened(trim(text), shown_bytes));
}

/// The result is empty if the host list is malformed.
std::vector<std::string> expand_node_names(std::string_view text) {
  const auto hosts = HostList::parse(text);
  return hosts ? hosts->names() : std::vector<std::string>();
}

/// Reads the lines of sinfo. Each header applies to the lines below it.
class SinfoReader {
 public:
  SinfoReader(SinfoLayout layout, ClusterNodes& nodes)
      : layout_(std::move(layout)), nodes_(nodes), summary_(nodes.summary()) {}

  Outcome<void> take(const ToolLines& line) {
    const std::string_view text = line.text();
    if (is_sinfo_caption(text)) {
      const auto words = split_tokens(text, " \t,;");
      if (words.size() > 1 && equals_ignore_case(words[0], "CLUSTER:")) cluster_ = words[1];
      skip_stray_line(line, SkipReason::title, summary_);
      return {};
    }
    if (is_wrapper_line(text) || is_tool_message(text)) {
      skip_stray_line(line, SkipReason::damaged, summary_);
      return {};
    }
    // A GRES has a colon, so most lines need no closer look.
    const bool may_be_header = !text.contains(':') || text.contains("S:C:T");
    if (auto header = may_be_header ? parse_sinfo_header(text) : std::nullopt)
      return take_header(*std::move(header), line);
    const bool is_table = is_below_header_ || layout_.titles.empty();
    const auto row = is_table ? split_sinfo_row(text, layout_) : std::nullopt;
    if (row && is_row_of_nodes(*row)) return take_row(*row, line);
    return take_other_line(line, is_table);
  }

 private:
  Outcome<void> take_header(SinfoLayout header, const ToolLines& line) {
    if (!header.gres)
      return refuse_slurm_line(errc::census_sinfo_gres, nodes_, line.number(), line.text());
    if (!header.node)
      return refuse_slurm_line(errc::census_sinfo_nodes, nodes_, line.number(), line.text());
    summary_.add_column("host", header.titles[*header.node].name);
    summary_.add_column("count", "GRES");
    layout_ = std::move(header);
    is_below_header_ = true;
    skip_stray_line(line, SkipReason::header, summary_);
    return {};
  }

  static bool is_row_of_nodes(const SinfoRow& row) {
    const bool is_gres = looks_like_gres(row.gres) || row.gres.ends_with(':') ||
                         may_be_accelerator_gres(row.gres) || row.gres == "N/A" ||
                         (row.gres.contains(',') && row.gres.contains(':'));
    const bool is_empty_partition = row.node.empty() || row.node == "n/a";
    return is_gres && (is_empty_partition || is_host_list(row.node));
  }

  /// A line that names accelerators but cannot be split would make the result too small.
  Outcome<void> take_other_line(const ToolLines& line, bool is_table) {
    const std::string_view text = line.text();
    const auto words = split_tokens(text, " \t|;");
    const bool has_own_cell = std::ranges::any_of(words, has_accelerator_gres);
    const bool has_gres = has_own_cell || text.contains("gpu:");
    const bool is_short = words.size() < std::max<std::size_t>(layout_.titles.size(), 2);
    if (is_table && (has_own_cell || (has_gres && is_short))) {
      return refuse_slurm_line(has_own_cell ? errc::census_gres : errc::census_sinfo_cut, nodes_,
                               line.number(), text);
    }
    SkipReason reason = is_table || has_gres ? SkipReason::damaged : SkipReason::title;
    if (is_table && !has_gres && text.contains("(null)")) reason = SkipReason::not_accelerator;
    skip_stray_line(line, reason, summary_);
    return {};
  }

  /// Returns null if the value is malformed, or if it was cut within the accelerators.
  std::shared_ptr<const NodeDevices> devices_of(const SinfoRow& row) {
    const std::string_view last = split_outside_brackets(row.gres, ',').back();
    const bool is_open = last.contains('(') && !last.ends_with(')');
    const bool is_partial_name = !last.contains(':') && !is_listed_word(last, "gpu npu dcu mlu") &&
                                 !last.starts_with('(') && may_be_accelerator_gres(last);
    if (is_partial_name && !row.gres.empty()) return nullptr;
    const bool may_be_cut = is_open || row.gres_fit != SinfoFit::complete;
    if (!may_be_cut || row.gres == "(null)") return gres_.read(row.gres);
    const bool ends_in_accelerator = may_be_accelerator_gres(last);
    if (ends_in_accelerator && (row.gres_fit == SinfoFit::runs_on || !last.contains(':')))
      return nullptr;
    const auto devices = gres_.read(
        ends_in_accelerator ? row.gres : row.gres.substr(0, row.gres.size() - last.size()));
    return devices ? with_cut_column(*devices, "GRES") : nullptr;
  }

  static std::shared_ptr<const NodeDevices> with_cut_column(NodeDevices devices,
                                                            std::string_view column) {
    devices.remark(NodeFinding::column_cut, column);
    return std::make_shared<const NodeDevices>(std::move(devices));
  }

  /// A name that fills its column is taken to be cut if it occurs twice in one partition.
  bool are_names_cut(const SinfoRow& row, std::size_t names) {
    const auto stated = parse_digits(row.node_count);
    if (row.node_fit == SinfoFit::runs_on || row.node.ends_with(',')) return true;
    if (stated && *stated > names) return true;
    if (row.node_fit == SinfoFit::complete) return false;
    return !full_names_.insert(fmt::format("{} {} {}", cluster_, row.partition, row.node)).second;
  }

  Outcome<void> take_row(const SinfoRow& row, const ToolLines& line) {
    ++summary_.rows_read;
    NodeRow nodes{line.number(), line.text(), {}, cluster_, row.state, devices_of(row)};
    if (!nodes.devices) return refuse_slurm_line(errc::census_gres, nodes_, nodes.line, row.gres);
    const bool has_accelerators = nodes.devices->has_accelerators();
    const bool needs_names = has_accelerators || !nodes.devices->remarks.empty();
    if (needs_names && row.node != "n/a") nodes.names = expand_node_names(row.node);
    if (has_accelerators) {
      if (nodes.names.empty())
        return refuse_slurm_line(errc::census_gres, nodes_, nodes.line, nodes.text);
      if (are_names_cut(row, nodes.names.size()))
        return refuse_slurm_line(errc::census_sinfo_cut, nodes_, nodes.line, nodes.text);
      if (row.node_fit == SinfoFit::fills_column && row.node_count.empty())
        nodes.devices = with_cut_column(*nodes.devices, "NODELIST");
    }
    return nodes_.add(nodes);
  }

  SinfoLayout layout_;
  ClusterNodes& nodes_;
  InputSummary& summary_;
  GresReader gres_;
  std::string cluster_;
  std::set<std::string> full_names_;
  bool is_below_header_ = false;
};

std::optional<SinfoLayout> find_sinfo_layout(std::string_view text) {
  ToolLines line(text);
  for (std::size_t i = 0; i < head_lines_max && line.next(); ++i) {
    if (is_wrapper_line(line.text())) continue;
    auto header = parse_sinfo_header(line.text());
    if (header) return header;
  }
  return infer_sinfo_layout(text);
}

Outcome<bool> read_sinfo_text(std::string_view text, ClusterNodes& nodes) {
  const auto layout = find_sinfo_layout(text);
  if (!layout) return false;
  if (layout->titles.empty() && !layout->node)
    return refuse(errc::census_sinfo_nodes, nodes.file());
  SinfoReader reader(*layout, nodes);
  for (ToolLines line(text); line.next();)
    DAYMARK_CHECK(reader.take(line));
  return true;
}

/// The fields of one node in the output of scontrol, which spans one or several lines.
struct ScontrolRecord {
  std::uint64_t line = 0;
  std::string name;
  std::string state;
  std::optional<std::string> gres;

  void take_fields(std::string_view text) {
    for (const std::string_view field : split_tokens(text)) {
      const std::string_view value = field.substr(field.find('=') + 1);
      if (field.starts_with("NodeName=") && name.empty()) name = value;
      if (field.starts_with("State=") && state.empty()) state = value;
      if (field.starts_with("Gres=") && !gres) gres = value;
    }
  }
};

Outcome<void> take_scontrol_record(const ScontrolRecord& record, GresReader& gres,
                                   ClusterNodes& nodes) {
  ++nodes.summary().rows_read;
  if (!record.gres || !is_host_list(record.name)) {
    nodes.summary().skip(SkipReason::damaged, {record.line}, record.name);
    return {};
  }
  const auto devices = gres.read(*record.gres);
  auto names = expand_node_names(record.name);
  if (!devices || names.empty())
    return refuse_slurm_line(errc::census_gres, nodes, record.line, *record.gres);
  return nodes.add({record.line, record.name, std::move(names), {}, record.state, devices});
}

bool is_scontrol_text(std::string_view text) {
  ToolLines line(text);
  for (std::size_t i = 0; i < head_lines_max && line.next(); ++i)
    if (trim(line.text()).starts_with("NodeName=")) return true;
  return false;
}

Outcome<void> read_scontrol_text(std::string_view text, ClusterNodes& nodes) {
  // gres.conf has no such field, and a line of slurm.conf can set it for the lines below.
  if (!text.contains("Gres=") || text.contains("NodeName=DEFAULT"))
    return refuse(errc::census_sinfo_gres, nodes.file());
  GresReader gres;
  std::optional<ScontrolRecord> record;
  for (ToolLines line(text); line.next();) {
    if (trim(line.text()).starts_with("NodeName=")) {
      if (record) DAYMARK_CHECK(take_scontrol_record(*record, gres, nodes));
      record.emplace().line = line.number();
    }
    if (record && line.text().contains('=') && !is_wrapper_line(line.text())) {
      record->take_fields(line.text());
    } else {
      skip_stray_line(line, SkipReason::remark, nodes.summary());
    }
  }
  return record ? take_scontrol_record(*record, gres, nodes) : Outcome<void>{};
}

}  // namespace

Outcome<bool> read_slurm_text(std::string_view text, ParsedList& out) {
  ClusterNodes nodes(out);
  const bool is_scontrol = is_scontrol_text(text);
  if (is_scontrol) {
    DAYMARK_CHECK(read_scontrol_text(text, nodes));
  } else {
    DAYMARK_TRY(const bool is_sinfo, read_sinfo_text(text, nodes));
    if (!is_sinfo) return false;
  }
  out.list.kind = ListKind::slurm;
  out.summary.format = is_scontrol ? "scontrol" : "sinfo";
  nodes.finish();
  return true;
}

bool is_slurm_item(const JsonItem& item) {
  if (item.list != "sinfo" && item.list != "nodes") return false;
  return std::ranges::any_of(item.values, [](const auto& value) {
    return value.first == "gres" || value.first == "gres/total";
  });
}

Outcome<void> take_slurm_item(const JsonItem& item, GresReader& gres, ClusterNodes& nodes) {
  // Slurm 22.05 and scontrol list single nodes. Later versions of sinfo list groups of equal nodes.
  const bool is_group = item.list == "sinfo";
  const std::string_view text = item.at(is_group ? "gres/total" : "gres");
  NodeRow row{item.line,
              item.at(is_group ? "nodes/nodes/0" : "name"),
              {},
              item.at(is_group ? "cluster" : "cluster_name"),
              item.at(is_group ? "node/state/0" : "state"),
              gres.read(text)};
  if (!row.devices) return refuse_slurm_line(errc::census_gres, nodes, item.line, text);
  if (row.status.empty()) row.status = item.at("state/0");
  for (const auto& [path, value] : item.values) {
    if (is_group ? !path.starts_with("nodes/nodes/") : path != "name") continue;
    const auto names = expand_node_names(value);
    if (names.empty()) return refuse_slurm_line(errc::census_gres, nodes, item.line, value);
    row.names.insert(row.names.end(), names.begin(), names.end());
    if (row.names.size() > cluster_nodes_max) return refuse(errc::census_nodes_max, nodes.file());
  }
  if (row.names.empty() && row.devices->has_accelerators())
    return refuse_slurm_line(errc::census_sinfo_nodes, nodes, item.line, text);
  return nodes.add(row);
}

}  // namespace daymark::census::internal
