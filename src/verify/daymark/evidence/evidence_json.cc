// Reads JSON event by event: nothing is stored but the known values and the names of open objects.
#include <algorithm>
#include <array>
#include <set>

#include <nlohmann/json.hpp>

#include "daymark/base/table_reader.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/evidence_text_internal.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;

enum KnownKey : std::size_t { key_arch, key_nonce, key_evidence, key_certificate, key_other };

constexpr std::array<std::string_view, key_other> known_keys{"arch", "nonce", "evidence",
                                                             "certificate"};
/// Lists of devices: what nvattest prints, and what NVIDIA's service is asked with.
constexpr std::array<std::string_view, 2> device_lists{"evidences", "evidence_list"};
constexpr std::size_t keys_max = evidence_items_max + 16;
constexpr std::size_t containers_max = 8;

KnownKey known_key(std::string_view name) {
  if (name == "SignedMeasurements") return key_evidence;  // Redfish's name for the report.
  return static_cast<KnownKey>(std::ranges::find(known_keys, name) - known_keys.begin());
}

/// A value as text; as [media type, base64] in a conceptual message wrapper
/// (draft-ietf-rats-msg-wrap).
struct EncodedValue {
  std::string text;
  bool given = false;
  bool wrapped = false;
};

using EncodedDevice = std::array<EncodedValue, key_other>;

Result<SpdmNonce> nonce_of(const EncodedValue& value) {
  if (!value.wrapped) return from_hex_fixed<sizeof(SpdmNonce)>(value.text);
  DAYMARK_TRY(const auto bytes, from_any_base64(value.text));
  if (bytes.size() != sizeof(SpdmNonce)) return fail(errc::evidence_json);
  return array_of<sizeof(SpdmNonce)>(bytes);
}

Result<std::string> chain_of(const EncodedValue& value) {
  if (value.text.starts_with("-----BEGIN")) return value.text;
  DAYMARK_TRY(const auto bytes, from_any_base64(value.text));
  if (bytes.empty()) return fail(errc::evidence_json);
  return std::string(text_of(bytes));
}

EvidenceItem decode(const EncodedDevice& device, std::uint32_t number) {
  const auto refused = [&](FieldId which) { return fail(errc::evidence_json, which, number); };
  const EncodedValue& report = device[key_evidence];
  if (!report.given) return refused(field::evidence_item);
  NvidiaEvidence out;
  out.stated_architecture = std::string(daymark::trimmed(device[key_arch].text));
  if (device[key_nonce].given) {
    const auto nonce = nonce_of(device[key_nonce]);
    if (!nonce) return refused(field::stated_nonce);
    out.stated_nonce = *nonce;
  }
  auto bytes = from_any_base64(report.text);
  if (!bytes || bytes->empty()) return refused(field::report);
  out.report = *std::move(bytes);
  if (!device[key_certificate].given) return out;
  auto chain = chain_of(device[key_certificate]);
  if (!chain) return refused(field::certificate);
  out.chain = *std::move(chain);
  return out;
}

/// An object or array that is still open.
struct Container {
  bool is_array = false;
  /// An array whose objects are devices, whatever they hold.
  bool lists_devices = false;
  /// An array where a device should stand: the answer of NVIDIA's service begins so.
  bool is_misplaced = false;
  /// Devices that were complete before it began.
  std::size_t first_device = 0;
  std::string key;
  std::set<std::string, std::less<>> seen;
  EncodedDevice device;
  /// Strings of an array that is the value of a known key.
  std::vector<std::string> strings;
};

/// Takes every object with a report for a device, at any depth; what such an object lacks it has
/// from those around it. Each handler says whether to go on.
class Handler final : public json::json_sax_t {
 public:
  [[nodiscard]] Result<std::vector<EvidenceItem>> result(bool parsed) {
    if (too_many_) return fail(errc::evidence_items);
    if (is_answer_) return fail(errc::evidence_service_answer);
    if (!parsed) {
      return fail(errc::evidence_json, field::evidence_item,
                  static_cast<std::uint32_t>(items_.size()));
    }
    if (!items_.empty()) return std::move(items_);
    return fail(root_is_array_ ? errc::evidence_items : errc::evidence_form);
  }

  bool null() override { return plain(); }

  bool boolean(bool /*value*/) override { return plain(); }

  bool number_integer(number_integer_t /*value*/) override { return plain(); }

  bool number_unsigned(number_unsigned_t /*value*/) override { return plain(); }

  bool number_float(number_float_t /*value*/, const string_t& /*text*/) override { return plain(); }

  bool binary(binary_t& /*value*/) override { return false; }

  bool string(string_t& value) override {
    if (open_.empty()) return false;
    Container& inside = open_.back();
    is_answer_ = inside.is_misplaced && value == "JWT";
    if (is_answer_) return false;
    if (inside.is_array) {
      if (is_wrapper()) inside.strings.push_back(std::move(value));
      return !inside.lists_devices && inside.strings.size() <= 2;
    }
    const KnownKey key = known_key(inside.key);
    if (key != key_other) inside.device.at(key) = {std::move(value), true, false};
    return true;
  }

  bool start_object(std::size_t /*count*/) override {
    if (is_known_value()) return false;
    return open({});
  }

  bool key(string_t& name) override {
    Container& inside = open_.back();
    if (inside.seen.size() == keys_max || !inside.seen.insert(name).second) return false;
    if (known_key(name) == key_evidence && inside.device[key_evidence].given) return false;
    inside.key = std::move(name);
    return true;
  }

  bool end_object() override {
    const Container done = std::move(open_.back());
    open_.pop_back();
    lend(done);
    const bool listed = !open_.empty() && open_.back().lists_devices;
    if (!listed && !done.device[key_evidence].given) return true;
    too_many_ = items_.size() == evidence_items_max;
    if (!too_many_)
      items_.push_back(decode(done.device, static_cast<std::uint32_t>(items_.size())));
    return !too_many_;
  }

  bool start_array(std::size_t /*count*/) override {
    Container list;
    list.is_array = true;
    if (open_.empty()) {
      root_is_array_ = true;
      list.lists_devices = true;
    } else if (open_.back().lists_devices) {
      list.is_misplaced = true;
    } else if (!open_.back().is_array) {
      list.lists_devices = std::ranges::find(device_lists, open_.back().key) != device_lists.end();
    }
    return open(std::move(list));
  }

  bool end_array() override {
    Container done = std::move(open_.back());
    open_.pop_back();
    if (done.is_misplaced) return false;
    if (!is_known_value()) return true;
    if (done.strings.size() != 2) return false;
    Container& inside = open_.back();
    inside.device.at(known_key(inside.key)) = {std::move(done.strings[1]), true, true};
    return true;
  }

  bool parse_error(std::size_t /*at*/, const std::string& /*token*/,
                   const json::exception& /*error*/) override {
    return false;
  }

 private:
  bool open(Container container) {
    if (open_.size() == containers_max) return false;
    container.first_device = items_.size();
    open_.push_back(std::move(container));
    return true;
  }

  /// Whether what comes now is the value of a known key.
  [[nodiscard]] bool is_known_value() const {
    return !open_.empty() && !open_.back().is_array && known_key(open_.back().key) != key_other;
  }

  /// Whether the innermost array is the value of a known key.
  [[nodiscard]] bool is_wrapper() const {
    if (open_.size() < 2) return false;
    const Container& around = open_[open_.size() - 2];
    return !around.is_array && known_key(around.key) != key_other;
  }

  /// A value that is no string: only where nobody looks.
  [[nodiscard]] bool plain() const {
    return !open_.empty() && !open_.back().lists_devices && !is_known_value() && !is_wrapper();
  }

  /// Gives the devices inside an object what it states for all of them.
  void lend(const Container& around) {
    const auto nonce = around.device[key_nonce].given ? nonce_of(around.device[key_nonce])
                                                      : Result<SpdmNonce>(fail(Errc{}));
    for (std::size_t i = around.first_device; i < items_.size(); ++i) {
      if (!items_[i]) continue;
      if (items_[i]->stated_architecture.empty()) {
        items_[i]->stated_architecture = around.device[key_arch].text;
      }
      if (!items_[i]->stated_nonce && nonce) items_[i]->stated_nonce = *nonce;
    }
  }

  bool too_many_ = false;
  bool is_answer_ = false;
  bool root_is_array_ = false;
  std::vector<Container> open_;
  std::vector<EvidenceItem> items_;
};

}  // namespace

Result<std::vector<EvidenceItem>> parse_evidence_json(std::string_view text) {
  Handler handler;
  const bool parsed =
      text.size() <= evidence_file_max && json::sax_parse(text.begin(), text.end(), &handler);
  return handler.result(parsed);
}

}  // namespace daymark::evidence
