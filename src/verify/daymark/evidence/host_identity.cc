#include "daymark/evidence/host_identity.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"

namespace daymark::evidence {

namespace {

using nlohmann::json;

constexpr std::string_view host_format = "daymark host v1";
constexpr std::size_t host_text_max = 128;
constexpr std::size_t host_nonce_max = 64;

std::unexpected<Error> bad_host(std::size_t device = 0) {
  return fail(errc::host_form, field::host_device, static_cast<std::uint32_t>(device));
}

/// True if this is an object with no fields other than `names`.
bool has_only(const json& object, std::span<const std::string_view> names) {
  if (!object.is_object()) return false;
  for (const auto& [name, value] : object.items()) {
    if (std::ranges::find(names, name) == names.end()) return false;
  }
  return true;
}

Result<std::string> printable_text(const json& value, bool needed) {
  if (!value.is_string()) return bad_host();
  const auto& text = value.get_ref<const std::string&>();
  const bool plain =
      text.size() <= host_text_max && (!needed || !text.empty()) && is_printable_ascii(text);
  return plain ? Result<std::string>(text) : bad_host();
}

/// Reads printable ASCII. A missing field gives an empty string unless it is `needed`.
Result<std::string> host_text(const json& object, const char* name, bool needed) {
  const auto found = object.find(name);
  if (found == object.end()) return needed ? Result<std::string>(bad_host()) : std::string();
  return printable_text(*found, needed);
}

Result<std::vector<std::string>> read_chassis(const json& object) {
  std::vector<std::string> out;
  const auto found = object.find("chassis");
  if (found == object.end()) return out;
  if (!found->is_array() || found->empty() || found->size() > host_chassis_max) return bad_host();
  for (const json& one : *found) {
    DAYMARK_TRY(std::string serial, printable_text(one, true));
    out.push_back(std::move(serial));
  }
  return out;
}

Result<ReportedDevice> read_device(const json& object) {
  constexpr std::array<std::string_view, 5> names{"product", "uuid", "serial", "pci", "vbios"};
  if (!has_only(object, names)) return bad_host();
  ReportedDevice out;
  DAYMARK_TRY(out.product, host_text(object, "product", true));
  DAYMARK_TRY(out.uuid, host_text(object, "uuid", true));
  DAYMARK_TRY(out.serial, host_text(object, "serial", false));
  DAYMARK_TRY(out.pci, host_text(object, "pci", true));
  DAYMARK_TRY(out.vbios, host_text(object, "vbios", true));
  return out;
}

Result<std::vector<ReportedDevice>> read_devices(const json& object) {
  const json& devices = json_field(object, "devices");
  if (!devices.is_array() || devices.size() > host_devices_max) return bad_host();
  std::vector<ReportedDevice> out;
  out.reserve(devices.size());
  for (const json& one : devices) {
    auto device = read_device(one);
    const bool twice =
        device && std::ranges::find(out, device->uuid, &ReportedDevice::uuid) != out.end();
    if (!device || twice) return bad_host(out.size());
    out.push_back(*std::move(device));
  }
  return out;
}

class HostJudge {
 public:
  HostJudge(const HostEvidence& evidence, const TpmQuoteOptions& options)
      : evidence_(evidence), options_(options) {
    out_.kind = "host";
    out_.as_of = options.as_of;
  }

  EvidenceVerdict judge(const TimingHook& timing) {
    const Result<void> done = judge_all(timing);
    if (!done) {
      out_.reason = done.error();
      out_.verdict = Verdict::refused;
      out_.level = Level::declared;
      out_.genuine = {Finding::failed, done.error()};
    }
    return std::move(out_);
  }

 private:
  template <class T>
  Result<T> ground(std::string_view question, Result<T> result) {
    out_.grounds.push_back({question, result ? Finding::held : Finding::failed});
    return result;
  }

  void add_fact(std::string_view name, std::string value) {
    out_.facts.push_back({std::string(name), std::move(value)});
  }

  Result<void> judge_all(const TimingHook& timing) {
    DAYMARK_TRY(const HostDescription description,
                ground("form", parse_host_description(evidence_.description)));
    add_device_facts(description);
    DAYMARK_CHECK(judge_freshness(description));
    DAYMARK_CHECK(judge_voucher());
    if (timing) return ground("timing", timing(description));
    out_.grounds.push_back({"timing", Finding::not_judged});
    return ok();
  }

  void add_device_facts(const HostDescription& description) {
    if (!description.host.empty()) add_fact("host", description.host);
    add_fact("driver", description.driver);
    for (const std::string& serial : description.chassis)
      add_fact("chassis", serial);
    for (const ReportedDevice& one : description.devices) {
      add_fact("device",
               fmt::format("{} {} serial {} at {}, VBIOS {}", one.product, one.uuid,
                           one.serial.empty() ? "not stated" : one.serial, one.pci, one.vbios));
    }
  }

  Result<void> judge_freshness(const HostDescription& description) {
    if (options_.nonce) {
      const bool same = !description.nonce.empty() && equal(description.nonce, *options_.nonce);
      return ground("freshness", same ? ok() : fail(errc::evidence_nonce, field::requester_nonce));
    }
    out_.grounds.push_back({"freshness", Finding::not_judged});
    return ok();
  }

  Result<void> judge_voucher() {
    if (evidence_.quote) return judge_quote();
    if (!evidence_.signature.empty()) return judge_signature();
    out_.grounds.push_back({"signature", Finding::absent});
    settle(Verdict::undecided, Level::declared, Finding::unknown);
    add_fact("worth", "L0: an unsigned file");
    return ok();
  }

  void settle(Verdict verdict, Level level, Finding genuine) {
    out_.verdict = verdict;
    out_.level = level;
    out_.reason = {level == Level::tpm_bound ? errc::host_bound : errc::host_declared, no_field, 0};
    out_.genuine = {genuine, out_.reason};
  }

  Result<void> judge_signature() {
    if (!options_.key) return ground("signature", Result<void>(fail(errc::ak_missing)));
    DAYMARK_TRY(const TpmKey key, ground("key", TpmKey::parse(*options_.key)));
    DAYMARK_CHECK(ground("signature", key.verify(evidence_.description, evidence_.signature)));
    settle(Verdict::genuine, Level::host_signed, Finding::held);
    add_fact("worth",
             "L1: self-reported by the host's software, which root on the host can falsify");
    return ok();
  }

  /// Verifies the quote, with the description's hash as its nonce.
  Result<void> judge_quote() {
    TpmQuoteOptions how = options_;
    const Digest commitment = host_commitment(evidence_.description);
    how.nonce = std::vector<Byte>(commitment.begin(), commitment.end());
    EvidenceVerdict quote = verify_tpm_quote(*evidence_.quote, how);
    for (const Ground& one : quote.grounds) {
      const bool bound = one.question == "freshness";
      out_.grounds.push_back({bound ? "commitment" : one.question, one.finding});
    }
    if (quote.verdict == Verdict::refused) {
      const bool other = quote.reason.code == errc::quote_nonce;
      return fail(other ? errc::host_nonce : quote.reason.code, quote.reason.field,
                  quote.reason.offset);
    }
    std::erase_if(quote.facts, [](const Fact& fact) { return fact.name == "worth"; });
    std::ranges::move(quote.facts, std::back_inserter(out_.facts));
    settle(quote.verdict, quote.level, quote.genuine.finding);
    out_.known = quote.known;
    const bool bound = quote.level == Level::tpm_bound;
    if (!bound) {
      out_.reason = quote.reason;
      out_.genuine.reason = quote.reason;
    }
    add_fact("worth",
             bound ? "L2: self-reported by a host with this TPM; the devices signed nothing, "
                     "so a substituted device would not be detected"
                   : "L1: stated by whoever holds this key");
    return ok();
  }

  const HostEvidence& evidence_;
  const TpmQuoteOptions& options_;
  EvidenceVerdict out_;
};

}  // namespace

Result<HostDescription> parse_host_description(ByteView content) {
  DAYMARK_TRY(HostDescription out, parse_any_host_description(content));
  if (out.devices.empty()) return bad_host();
  return out;
}

Result<HostDescription> parse_any_host_description(ByteView content) {
  constexpr std::array<std::string_view, 6> names{"format", "host",    "driver",
                                                  "nonce",  "chassis", "devices"};
  if (content.size() > host_description_max) return bad_host();
  DAYMARK_TRY(const json all, parse_json(text_of(content)));
  if (!has_only(all, names)) return bad_host();
  DAYMARK_TRY(const std::string format, host_text(all, "format", true));
  if (format != host_format) return bad_host();
  HostDescription out;
  DAYMARK_TRY(out.host, host_text(all, "host", false));
  DAYMARK_TRY(out.driver, host_text(all, "driver", true));
  DAYMARK_TRY(const std::string nonce, host_text(all, "nonce", false));
  auto bytes = from_hex(nonce);
  if (!bytes || bytes->size() > host_nonce_max) return bad_host();
  out.nonce = *std::move(bytes);
  DAYMARK_TRY(out.devices, read_devices(all));
  DAYMARK_TRY(out.chassis, read_chassis(all));
  return out;
}

std::string print_host_description(const HostDescription& description) {
  nlohmann::ordered_json devices = nlohmann::ordered_json::array();
  for (const ReportedDevice& one : description.devices) {
    devices.push_back({{"product", one.product},
                       {"uuid", one.uuid},
                       {"serial", one.serial},
                       {"pci", one.pci},
                       {"vbios", one.vbios}});
  }
  nlohmann::ordered_json out{{"format", host_format},
                             {"host", description.host},
                             {"driver", description.driver},
                             {"nonce", to_hex(description.nonce)},
                             {"devices", std::move(devices)}};
  if (!description.chassis.empty()) out["chassis"] = description.chassis;
  return print_json(out, 2) + "\n";
}

bool is_host_file(ByteView content) {
  if (content.size() > host_description_max || content.empty()) return false;
  const auto all = parse_json(text_of(content));
  return all && all->is_object() && required_text_field(*all, "format") == host_format;
}

Digest host_commitment(ByteView description) {
  const std::array<ByteView, 1> parts{description};
  return crypto::sha256(parts);
}

EvidenceVerdict verify_host(const HostEvidence& evidence, const TpmQuoteOptions& options,
                            const TimingHook& timing) {
  return HostJudge(evidence, options).judge(timing);
}

}  // namespace daymark::evidence
