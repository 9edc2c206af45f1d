#include "daymark/evidence/cvm/find_answer.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/evidence_json.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/tpm/tpm_quote_file.h"

namespace daymark::evidence::cvm {

namespace {

constexpr std::size_t stated_text_max = 16'384;
constexpr std::size_t nonce_text_max = 256;
constexpr std::size_t stated_nonces_max = 8;
constexpr std::size_t unread_paths_max = 1000;

bool is_among(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::ranges::count(names, name) != 0;
}

/// Names matter only for a quote that its content does not reveal. "quote" alone is an ordinary
/// word, so it counts only if the value is long enough for a quote, or is beside an event log.
bool claims_to_be_quote(const JsonValue& value, const JsonValue& parent) {
  constexpr std::size_t quote_size_min = 600;
  if (!value.children.empty()) return false;
  std::string name = ascii_lower(value.key);
  std::erase(name, '_');
  return is_among(name, {"intelquote", "tdxquote", "tdquote", "cpuquote", "snpreport",
                         "sevsnpreport", "cpureport"}) ||
         (parent.key == "cpu" && is_among(name, {"report", "quote"})) ||
         (value.key == "quote" &&
          (value.text.size() >= quote_size_min || parent.find("event_log") != nullptr));
}

bool is_binding_input(const JsonValue& value) {
  return !value.text.empty() && value.text.size() <= stated_text_max &&
         is_among(value.key, {"signing_address", "tls_cert_fingerprint", "tls_key_fp", "hpke_key",
                              "e2e_pubkey", "gpu_evidence_hash", "nvswitch_evidence_hash"});
}

/// Azure's report for SEV-SNP contains the quote.
ByteView quote_in(ByteView content) {
  const std::optional<AzureReport> azure = parse_azure_report(content);
  return azure ? azure->hardware_report : content;
}

EvidenceGroup group_of_quote(std::string path, ByteView content) {
  const ByteView quote = quote_in(content);
  EvidenceGroup out;
  out.quote_path = std::move(path);
  out.platform = platform_of(quote);
  out.quote.assign(quote.begin(), quote.end());
  if (parse_azure_report(content)) out.azure_report.assign(content.begin(), content.end());
  return out;
}

std::vector<VendorCertificate> amd_certificates_in(ByteView content) {
  auto out = parse_certificates(content).value_or(std::vector<VendorCertificate>());
  std::erase_if(out, [](const VendorCertificate& one) {
    return !one.common_name.starts_with("SEV-") && !one.common_name.starts_with("ARK-");
  });
  return out;
}

/// Copies of a quote can differ in their padding.
bool is_same_quote(ByteView one, ByteView other) {
  const std::size_t size = std::min(one.size(), other.size());
  return size < snp_report_size ? equal(one, other) : equal(one.first(size), other.first(size));
}

bool is_same_tpm_quote(const Result<TpmQuoteEvidence>& one, const Result<TpmQuoteEvidence>& other) {
  return one && other && one->attest == other->attest && one->signature == other->signature &&
         one->pcrs == other->pcrs;
}

bool is_same_report(const DeviceReport& one, const DeviceReport& other) {
  const auto fields = [](const NvidiaEvidence& item) {
    return std::tie(item.report, item.chain, item.stated_architecture);
  };
  return one.item && other.item && fields(*one.item) == fields(*other.item);
}

/// Whether verifying `copy` could add nothing to verifying `first`.
bool repeats(const EvidenceGroup& copy, const EvidenceGroup& first) {
  const auto is_known = [&](const auto& value) {
    const auto found = first.values.find(value.first);
    return found != first.values.end() && found->second.text == value.second.text;
  };
  const auto is_same_log = [](const Result<Rtmrs>& a, const Result<Rtmrs>& b) {
    return a && b && *a == *b;
  };
  return copy.quote_path.empty() == first.quote_path.empty() &&
         is_same_quote(copy.quote, first.quote) &&
         copy.certificates.size() <= first.certificates.size() &&
         (copy.azure_report.empty() || copy.azure_report == first.azure_report) &&
         (!copy.tpm || (first.tpm && is_same_tpm_quote(*copy.tpm, *first.tpm))) &&
         std::ranges::all_of(copy.values, is_known) &&
         (copy.logs.empty() || std::ranges::equal(copy.logs, first.logs, is_same_log)) &&
         (copy.devices.empty() || std::ranges::equal(copy.devices, first.devices, is_same_report));
}

class AnswerFinder {
 public:
  AnswerFinder(const std::string& name, const JsonValue& root, std::vector<FoundReport> reports)
      : name_(name), reports_(std::move(reports)) {
    index(root, 0);
  }

  Result<FoundAnswer> find() {
    DAYMARK_CHECK(find_quotes());
    groups_.emplace_back();  // For the devices without a quote.
    add_devices();
    // Of several values with one name, the least nested is the answer's own.
    std::vector<std::size_t> by_depth;
    for (std::size_t at = 1; at < nodes_.size(); ++at)
      by_depth.push_back(at);
    std::ranges::stable_sort(by_depth, {}, [&](std::size_t at) { return nodes_[at].depth; });
    // A key in an object around the quote takes precedence over one elsewhere in a wrapper.
    std::ranges::stable_partition(by_depth, [&](std::size_t at) {
      return nodes_[nodes_[at].parent].quote_depth != 0 && is_binding_input(*nodes_[at].value);
    });
    for (const std::size_t at : by_depth)
      add_companion(at);
    for (const std::size_t at : by_depth)
      add_tpm_quote(at, group_of(at, false));
    if (groups_.back().devices.empty()) groups_.pop_back();
    FoundAnswer out;
    for (EvidenceGroup& group : groups_) {
      const auto has_more = [&](const EvidenceGroup& other) { return repeats(group, other); };
      if (std::ranges::any_of(out.groups, has_more)) continue;
      std::erase_if(out.groups, [&](const EvidenceGroup& other) { return repeats(other, group); });
      out.groups.push_back(std::move(group));
    }
    out.unread = unread_paths();
    for (auto& [container, values] : shared_values_)
      out.shared_values.push_back(std::move(values));
    return out;
  }

 private:
  /// The nodes are in the document's order. The root is the first, and its own parent.
  struct Node {
    const JsonValue* value;
    std::size_t parent;
    std::size_t depth;
    std::size_t quote_depth = 0;            ///< That of the least nested quote within it, or 0.
    std::optional<std::size_t> group = {};  ///< That quote's, unless another is equally near.
    bool names_quote = false;
    bool is_read = false;
    bool has_read_part = false;
  };

  void index(const JsonValue& value, std::size_t parent) {
    const std::size_t at = nodes_.size();
    nodes_.push_back({&value, parent, at == 0 ? 0 : nodes_[parent].depth + 1});
    nodes_[at].names_quote = value.find("quote") != nullptr;
    positions_[&value] = at;
    for (const JsonValue& child : value.children)
      index(child, at);
  }

  [[nodiscard]] const JsonValue& parent_of(std::size_t at) const {
    return *nodes_[nodes_[at].parent].value;
  }

  /// The path is as jq writes it.
  [[nodiscard]] std::string path_of(std::size_t at) const {
    constexpr std::size_t key_max = 80;
    if (at == 0) return name_ + ":";
    const std::string start = path_of(nodes_[at].parent);
    const JsonValue* const value = nodes_[at].value;
    if (parent_of(at).kind == JsonValue::Kind::array)
      return fmt::format("{}[{}]", start, value - parent_of(at).children.data());
    const std::string key = sanitise(utf8_prefix(value->key, key_max));
    // The position keeps the paths of two members apart if their names cannot be printed whole.
    if (key != value->key || key.contains('"'))
      return fmt::format("{}[{}]", start, value - parent_of(at).children.data());
    const bool is_plain = key.find_first_of(".[\" ") == std::string::npos;
    return is_plain ? start + "." + key : fmt::format("{}.\"{}\"", start, key);
  }

  void mark_read(std::size_t at) {
    nodes_[at].is_read = true;
    for (; !nodes_[at].has_read_part; at = nodes_[at].parent)
      nodes_[at].has_read_part = true;
  }

  /// Decides between an earlier group and the last, whose quotes are equally near.
  [[nodiscard]] std::optional<std::size_t> break_tie(std::size_t earlier) const {
    if (!is_same_quote(groups_[earlier].quote, groups_.back().quote)) return std::nullopt;
    return groups_.back().azure_report.empty() ? earlier : groups_.size() - 1;
  }

  void add_quote(std::size_t at, ByteView content) {
    const std::size_t depth = nodes_[at].depth;
    EvidenceGroup& group = groups_.emplace_back(group_of_quote(path_of(at), content));
    if (group.platform) mark_read(at);
    for (bool has_more = true; has_more; at = nodes_[at].parent) {
      Node& node = nodes_[at];
      if (node.quote_depth == 0 || depth < node.quote_depth) {
        node.quote_depth = depth;
        node.group = groups_.size() - 1;
      } else if (depth == node.quote_depth && node.group) {
        node.group = break_tie(*node.group);
      }
      add_nonce((*node.value)["nonce"], group);
      add_nonce((*node.value)["request_nonce"], group);
      has_more = at != 0;
    }
  }

  Result<void> find_quotes() {
    for (std::size_t at = 1; at < nodes_.size() && groups_.size() <= answer_quotes_max; ++at) {
      const auto bytes = nodes_[at].value->bytes();
      if (bytes && !nodes_[nodes_[at].parent].is_read && platform_of(quote_in(*bytes)))
        add_quote(at, *bytes);
    }
    for (std::size_t at = 1; at < nodes_.size() && groups_.size() <= answer_quotes_max; ++at) {
      const Node& node = nodes_[at];
      // Services leave the member for the other platform empty.
      const bool is_beside_quote = nodes_[node.parent].quote_depth == node.depth;
      if (!is_beside_quote && claims_to_be_quote(*node.value, parent_of(at))) add_quote(at, {});
    }
    return groups_.size() <= answer_quotes_max ? ok() : fail(errc::evidence_json_limit);
  }

  /// Returns the smallest container with a quote, or null. Unless it `leaves_lists`, a part of a
  /// list's entry belongs to no quote outside that entry.
  [[nodiscard]] const Node* container_of(std::size_t at, bool leaves_lists) const {
    for (; at != 0 && nodes_[at].quote_depth == 0; at = nodes_[at].parent) {
      const bool stays = !leaves_lists || nodes_[at].names_quote;
      if (stays && parent_of(at).kind == JsonValue::Kind::array) return nullptr;
    }
    return nodes_[at].quote_depth == 0 ? nullptr : &nodes_[at];
  }

  EvidenceGroup& group_of(std::size_t at, bool leaves_lists) {
    const Node* const container = container_of(at, leaves_lists);
    return container != nullptr && container->group ? groups_[*container->group] : groups_.back();
  }

  /// A report that is repeated within one list is kept, so that the verifier refuses it.
  void add_devices() {
    std::map<const EvidenceGroup*, std::vector<const JsonValue*>> lists;
    const JsonValue* const root = nodes_[0].value;
    for (FoundReport& report : reports_) {
      const std::size_t at = positions_.at(report.place);
      const bool is_other_entry = report.used.empty() && report.list == root && groups_.size() > 1;
      if (nodes_[at].quote_depth != 0 || is_other_entry) continue;
      for (const JsonValue* const used : report.used)
        if (used != nullptr) mark_read(positions_.at(used));
      EvidenceGroup& group = group_of(at, true);
      DeviceReport device{name_, path_of(at), std::move(report.item)};
      const auto same = std::ranges::find_if(
          group.devices, [&](const DeviceReport& one) { return is_same_report(one, device); });
      const auto position = static_cast<std::size_t>(same - group.devices.begin());
      if (same != group.devices.end() && lists[&group][position] != report.list) continue;
      group.devices.push_back(std::move(device));
      lists[&group].push_back(report.list);
    }
  }

  void add_nonce(const JsonValue& value, EvidenceGroup& group) {
    if (value.text.empty() || value.text.size() > nonce_text_max) return;
    const auto bytes = value.bytes();
    if (!bytes || group.nonces.size() == stated_nonces_max) return;
    if (std::ranges::count(group.nonces, *bytes) == 0) {
      group.nonces.push_back(*bytes);
      group.nonce_paths[*bytes] = path_of(positions_.at(&value));
    }
    mark_read(positions_.at(&value));
  }

  bool add_stated_value(std::size_t at, EvidenceGroup& group) {
    const JsonValue& value = *nodes_[at].value;
    if (is_among(value.key, {"nonce", "request_nonce"})) add_nonce(value, group);
    if (is_among(value.key, {"gpu", "nvswitch"}) && !value.source.empty() &&
        !group.sections.contains(value.key)) {
      group.sections[value.key] = {path_of(at),
                                   {crypto::sha256(bytes_of(value.source)),
                                    crypto::sha256(bytes_of(without_json_space(value.source)))}};
    }
    return add_binding_input(at, group.values);
  }

  bool add_binding_input(std::size_t at, StatedValues& values) const {
    const JsonValue& value = *nodes_[at].value;
    if (!is_binding_input(value) || values.contains(value.key)) return false;
    values[value.key] = {path_of(at), value.text, value.bytes().value_or(std::vector<Byte>())};
    return true;
  }

  static bool add_tdx_part(const JsonValue& value, EvidenceGroup& group) {
    const std::vector<Byte> bytes = value.bytes().value_or(std::vector<Byte>());
    if (parse_azure_report(bytes) && group.azure_report.empty()) {
      group.azure_report = bytes;
      return true;
    }
    if (group.logs.empty() && value.is_damaged_json_with("imr"))
      group.logs.emplace_back(fail(errc::cvm_log_unreadable));
    if (!group.logs.empty() || (!is_dstack_log(value) && !is_binary_log(bytes))) return false;
    group.logs.push_back(bytes.empty() ? replay_dstack_log(value) : replay_rtmr_log(bytes));
    return group.logs.back().has_value();
  }

  static bool add_amd_certificates(const JsonValue& value, EvidenceGroup& group) {
    constexpr std::size_t certificates_max = 16;
    if (group.certificates.size() >= certificates_max) return false;
    const auto found = amd_certificates_in(value.bytes().value_or(std::vector<Byte>()));
    group.certificates.insert(group.certificates.end(), found.begin(), found.end());
    return !found.empty();
  }

  void add_tpm_quote(std::size_t at, EvidenceGroup& group) {
    if (nodes_[at].value->key != "pcrs" || group.azure_report.empty() || group.tpm) return;
    group.tpm = parse_tpm_file(bytes_of(parent_of(at).source));
    if (!*group.tpm) return;
    for (const char* const name : {"message", "signature", "pcrs"}) {
      if (const JsonValue* const member = parent_of(at).find(name))
        mark_read(positions_.at(member));
    }
  }

  void add_companion(std::size_t at) {
    const JsonValue& value = *nodes_[at].value;
    EvidenceGroup& group = group_of(at, false);
    const Node* const container = container_of(at, false);
    if (container != nullptr && !container->group && is_binding_input(value)) {
      if (add_binding_input(at, shared_values_[container])) mark_read(at);
    } else if (!group.quote_path.empty() || !group.devices.empty()) {
      if (add_stated_value(at, group)) mark_read(at);
    }
    if (nodes_[at].is_read) return;

    EvidenceGroup& nearest = group_of(at, true);
    if ((group.platform == Platform::tdx && add_tdx_part(value, group)) ||
        (nearest.platform == Platform::snp && add_amd_certificates(value, nearest)))
      mark_read(at);
  }

  [[nodiscard]] std::vector<std::string> unread_paths() const {
    std::vector<std::string> out;
    std::size_t count = 0;
    for (std::size_t at = 1; at < nodes_.size(); ++at) {
      const Node& parent = nodes_[nodes_[at].parent];
      if (nodes_[at].has_read_part || !parent.has_read_part || parent.is_read) continue;
      if (++count <= unread_paths_max) out.push_back(path_of(at));
    }
    if (count > out.size()) out.push_back(fmt::format("{}: {} more", name_, count - out.size()));
    return out;
  }

  const std::string& name_;
  std::vector<FoundReport> reports_;
  std::vector<Node> nodes_;
  std::map<const JsonValue*, std::size_t> positions_;
  std::vector<EvidenceGroup> groups_;
  std::map<const Node*, StatedValues> shared_values_;
};

void number_devices(FoundAnswer& answer) {
  std::vector<DeviceReport*> devices;
  for (EvidenceGroup& group : answer.groups) {
    for (DeviceReport& device : group.devices)
      devices.push_back(&device);
  }
  for (std::size_t i = 0; i < devices.size() && devices.size() > 1; ++i)
    devices[i]->name += fmt::format("#{}", i);
}

/// `curl -i` saves the headers of each response before the body.
std::string_view without_http_headers(std::string_view text) {
  constexpr std::string_view end = "\r\n\r\n";
  while (text.starts_with("HTTP/") && text.contains(end))
    text.remove_prefix(text.find(end) + end.size());
  return text;
}

FoundAnswer find_bare(const std::string& name, ByteView content) {
  FoundAnswer out;
  if (platform_of(quote_in(content))) {
    out.groups.push_back(group_of_quote(name, content));
  } else if (parse_report(content)) {
    NvidiaEvidence report;
    report.report.assign(content.begin(), content.end());
    out.groups.emplace_back().devices.push_back({name, name, std::move(report)});
  }
  return out;
}

}  // namespace

bool FoundAnswer::has_quote() const {
  return std::ranges::any_of(groups,
                             [](const EvidenceGroup& one) { return one.platform.has_value(); });
}

Result<FoundAnswer> find_answer(const std::string& name, ByteView content) {
  if (content.size() > evidence_file_max) return fail(errc::evidence_json_limit);
  if (FoundAnswer raw = find_bare(name, content); !raw.groups.empty()) return raw;
  const std::string saved = plain_text(content);
  const std::string_view text = without_http_headers(saved);
  // jq prints a string in quotation marks.
  const std::string_view unquoted = trim(text, "\" \t\r\n");
  if (!opens_json(unquoted)) {
    return find_bare(name, bytes_in_text(bytes_of(unquoted)).value_or(std::vector<Byte>()));
  }
  DAYMARK_TRY(const JsonTree tree, JsonTree::parse(text));
  if (const auto bytes = tree.root().bytes()) return find_bare(name, *bytes);
  DAYMARK_TRY(std::vector<FoundReport> reports, find_reports(tree.root()));
  DAYMARK_TRY(FoundAnswer out, AnswerFinder(name, tree.root(), std::move(reports)).find());
  number_devices(out);
  return out;
}

std::string_view mistake_in(ByteView content) {
  const std::string saved = plain_text(content);
  const std::string_view text = trim(saved, " \t\r\n");
  if (text.empty()) return "it is empty";
  if (text.starts_with("\x1f\x8b")) return "it is compressed with gzip";
  if (ascii_lower(text.substr(0, 256)).contains("<html"))
    return "it is a web page, perhaps with an error message";
  if (text.starts_with("data:")) return "it is an event stream; save only the JSON";
  if (text.starts_with("{'") || text.starts_with("[{'"))
    return "it is in Python's notation; save it with json.dump";
  if (!opens_json(text)) return {};
  if (!text.ends_with('}') && !text.ends_with(']'))
    return "it is cut off, or other text follows the JSON";
  if (text.contains("}\n{") || text.contains("}\r\n{"))
    return "it has several JSON documents; save each in its own file";
  return JsonTree::parse(text) ? "it is valid JSON, perhaps with an error message" : "";
}

}  // namespace daymark::evidence::cvm
