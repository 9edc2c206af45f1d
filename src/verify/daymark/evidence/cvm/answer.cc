#include "daymark/evidence/cvm/answer.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/evidence_json.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/tpm/tpm_policy_internal.h"

namespace daymark::evidence::cvm {

namespace {

/// What could not be read is not evidence of a forgery.
EvidenceVerdict unreadable(std::string name, Error reason, UnixMillis as_of) {
  EvidenceVerdict out;
  out.file = std::move(name);
  out.verdict = Verdict::undecided;
  out.reason = reason;
  out.as_of = as_of;
  out.grounds.push_back({"form", Finding::unknown});
  return out;
}

EvidenceVerdict unreadable_file(const NamedContent& file, Error reason, UnixMillis as_of) {
  EvidenceVerdict out = unreadable(file.name, reason, as_of);
  if (reason.code == errc::evidence_json_limit || reason.code == errc::evidence_items) return out;
  const std::string_view mistake = mistake_in(file.content);
  if (mistake.empty()) return out;
  out.facts.push_back({"content", std::string(mistake)});
  if (reason.code == errc::hex_malformed) out.reason = {errc::evidence_form, no_field, 0};
  return out;
}

std::optional<Nonce> nonce_answered_by(const DeviceReport& device) {
  if (!device.item) return std::nullopt;
  const auto report = parse_report(device.item->report);
  if (!report) return std::nullopt;
  return Nonce(report->requester_nonce.begin(), report->requester_nonce.end());
}

/// A report begins with the version of SPDM and a request code. One with a changed byte is refused.
bool may_be_spdm(ByteView report) {
  return report.size() > 1 &&
         ((report[0] >= 0x10 && report[0] <= 0x14) || report[1] == 0xE0 || report[1] == 0x84);
}

/// Verifier takes any XML for reference values, and most binary files for a report.
bool is_mistaken(const EvidenceVerdict& item, ByteView content) {
  if (item.kind == "nvidia-rim") return !plain_text(content).contains("SoftwareIdentity");
  if (item.kind != "unknown" || kind_of(content) != EvidenceKind::nvidia) return false;
  const auto decoded = bytes_in_text(content);
  return !may_be_spdm(decoded ? ByteView(*decoded) : content);
}

bool has_unknown_format(const NvidiaEvidence& evidence) {
  return !may_be_spdm(evidence.report) ||
         (!evidence.chain.empty() && !evidence.chain.contains("-----"));
}

/// Collateral is collected for many devices, so values for other firmware refute nothing.
void excuse_unrelated_references(EvidenceVerdict& item) {
  const Errc reason = item.reason.code;
  if (reason != errc::rim_version && reason != errc::rim_product && reason != errc::rim_ambiguous)
    return;
  item.verdict = Verdict::undecided;
  item.known.finding = item.grounds.back().finding = Finding::unknown;
}

bool concerns_gpus(const EvidencePolicy* policy) {
  return policy != nullptr && (!policy->models.empty() || !policy->drivers.empty() ||
                               !policy->vbios.empty() || !policy->modes.empty());
}

/// What all groups of one answer are verified with.
struct AnswerContext {
  const Question& question;
  const NvidiaVerifier& devices;
  QuoteContext quotes;
  VerifyOptions reports;
  bool has_named_references = false;
};

class GroupVerifier {
 public:
  GroupVerifier(const EvidenceGroup& group, const AnswerContext& context)
      : group_(group), context_(context), question_(context.question) {
    if (question_.challenge) expected_ = question_.challenge->bytes();
    for (const DeviceReport& device : group.devices)
      if (!answered_) answered_ = nonce_answered_by(device);
    if (question_.policy != nullptr) policy_ = *question_.policy;
  }

  Outcome<AnswerVerdict> verify() {
    DAYMARK_CHECK(group_.quote_path.empty() ? verify_devices_alone() : verify_vm());
    for (const auto& [name, value] : group_.values)
      if (!binding_.values.contains(name)) out_.unchecked.push_back(value.path);
    for (const auto& [nonce, path] : group_.nonce_paths)
      if (nonce != binding_.nonce && !nonces_.contains(nonce)) out_.unchecked.push_back(path);
    return std::move(out_);
  }

 private:
  Outcome<void> verify_devices_alone() {
    if (expected_ && expected_->size() != sizeof(SpdmNonce))
      return refuse(errc::challenge_report, group_.devices.front().name);
    verify_devices(expected_);
    out_.notes.insert(errc::note_no_vm);
    if (nonces_.size() > 1) out_.notes.insert(errc::note_several_nonces);
    if (!policy_.vm.images.empty()) out_.weigh(Verdict::refused, {errc::answer_no_vm, no_field, 0});
    return {};
  }

  Outcome<void> verify_vm() {
    QuoteVerdict& quote = vm_.quote = verify_quote();
    quote.item.file = group_.quote_path;
    if (quote.claims) {
      check_binding(group_.azure_report.empty() ? quote.claims->report_data : verify_azure());
      if (!vm_.tpm && (question_.tpm.reference || concerns_tpms(policy_)))
        quote.check("virtual TPM", fail(errc::answer_no_tpm));
      apply_vm_policy(question_.policy, quote);
      out_.notes.insert({errc::note_physical, errc::note_scope});
    }
    out_.notes.insert(quote.notes.begin(), quote.notes.end());
    out_.weigh(quote.item.verdict, quote.item.reason);
    std::erase(policy_.demand, "event log");
    verify_devices(nonce_for_devices());
    if (quote.claims && answered_) check_link();
    vm_.verdict = out_.verdict;
    vm_.reason = out_.reason;
    vm_.gpus = out_.gpus;
    out_.vms.push_back(std::move(vm_));
    return {};
  }

  QuoteVerdict verify_quote() {
    const bool has_log = question_.tpm_parts.log && !group_.tpm;
    if (group_.platform == Platform::tdx) {
      std::vector<Result<Rtmrs>> logs = group_.logs;
      if (has_log) logs.push_back(replay_rtmr_log(*question_.tpm_parts.log));
      return verify_tdx_quote(group_.quote, logs, context_.quotes);
    }
    if (has_log) out_.unchecked.emplace_back("--event-log");
    if (group_.platform == Platform::snp) {
      auto certificates =
          parse_certificates(bytes_of(question_.chain)).value_or(std::vector<VendorCertificate>());
      certificates.insert(certificates.end(), group_.certificates.begin(),
                          group_.certificates.end());
      QuoteVerdict out = verify_snp_report(group_.quote, certificates, context_.quotes);
      if (out.claims) out.skip("event log");
      return out;
    }
    QuoteVerdict out = begin_verdict("unknown", question_.as_of);
    out.check("form", fail(errc::cvm_unreadable));
    return out;
  }

  /// The report data certifies the virtual TPM's key. Returns the data that the guest chose.
  std::vector<Byte> verify_azure() {
    QuoteVerdict& quote = vm_.quote;
    const ByteView claims = parse_azure_report(group_.azure_report)->claims;
    // Only the paravisor runs at VMPL 0. The guest itself could certify any key.
    const bool is_certified =
        equal(ByteView(quote.claims->report_data).first(sizeof(Digest)), crypto::sha256(claims)) &&
        quote.claims->vmpl.value_or(0) == 0;
    if (!quote.check("TPM key", is_certified, errc::azure_key)) return {};
    quote.notes.push_back(errc::note_azure);
    if (!question_.tpm.reference && policy_.pcrs.empty()) quote.notes.push_back(errc::note_image);
    const auto tree = JsonTree::parse(text_of(claims));
    const std::vector<Byte> user_data =
        tree ? tree->root()["user-data"].bytes().value_or(Nonce()) : Nonce();
    if (!group_.tpm) {
      quote.skip("virtual TPM");
    } else if (!*group_.tpm) {
      quote.check("virtual TPM", fail(errc::cvm_unreadable));
    }
    return group_.tpm && *group_.tpm ? verify_virtual_tpm(**group_.tpm) : user_data;
  }

  std::vector<Byte> verify_virtual_tpm(TpmQuoteEvidence evidence) {
    if (question_.tpm_parts.log) evidence.event_log = *question_.tpm_parts.log;
    evidence.has_log = question_.tpm_parts.log.has_value();
    // The demands are met by the VM as a whole.
    EvidencePolicy policy = policy_;
    policy.demand.clear();
    TpmQuoteOptions options = question_.tpm;
    evidence.key = group_.azure_report;
    if (!options.key) options.key = group_.azure_report;
    options.as_of = question_.as_of;
    options.policy = &policy;
    const auto attest = parse_tpms_attest(evidence.attest);
    Nonce data = attest ? Nonce(attest->extra.begin(), attest->extra.end()) : Nonce();
    if (expected_ == data) options.nonce = data;
    EvidenceVerdict& tpm = vm_.tpm.emplace(verify_tpm_quote(evidence, options));
    tpm.file = group_.quote_path + " (virtual TPM)";
    if (tpm.verdict != Verdict::genuine) {
      vm_.quote.check(
          "virtual TPM",
          fail(tpm.verdict == Verdict::refused ? tpm.reason.code : errc::cvm_log_unreadable));
      return data;
    }
    vm_.quote.check("virtual TPM", ok());
    for (Ground& ground : vm_.quote.item.grounds) {
      if (evidence.has_log && ground.question == "event log" &&
          ground.finding == Finding::not_judged)
        ground.finding = Finding::held;
    }
    return data;
  }

  void check_binding(ByteView data) {
    binding_ = find_binding(data, group_, expected_, answered_);
    // On Azure, the nonce is usually in the TPM's quote.
    if (!binding_.freshness && !group_.azure_report.empty() && !vm_.tpm)
      binding_.freshness = fail(errc::answer_nonce_unknown);
    vm_.layout = binding_.layout;
    vm_.nonce = binding_.nonce.value_or(Nonce());
    for (const std::string& name : binding_.values)
      if (!name.ends_with("_hash")) vm_.keys.push_back({name, group_.values.at(name).text});
    if (binding_.consistency && vm_.keys.empty()) {
      vm_.quote.skip("key binding");
      out_.notes.insert(errc::note_no_key);
    } else {
      vm_.quote.check("key binding", binding_.consistency);
    }
    if (expected_) {
      vm_.quote.check("freshness", binding_.freshness);
    } else {
      vm_.quote.skip("freshness");
    }
  }

  /// It is empty if nothing says which nonce the devices should have answered.
  [[nodiscard]] std::optional<Nonce> nonce_for_devices() const {
    if (!expected_) return std::nullopt;
    if (binding_.freshness && binding_.gpu_nonce) return binding_.gpu_nonce;
    const bool is_replayed =
        !binding_.freshness && binding_.freshness.error().code == errc::answer_nonce;
    return is_replayed || answered_ == expected_ ? expected_ : std::nullopt;
  }

  [[nodiscard]] EvidenceVerdict verify_device(const DeviceReport& device,
                                              const VerifyOptions& options) const {
    if (!device.item) return unreadable(device.name, device.item.error(), question_.as_of);
    NvidiaEvidence evidence = *device.item;
    if (has_unknown_format(evidence))
      return unreadable(device.name, {errc::evidence_form, field::report, 0}, question_.as_of);
    if (evidence.chain.empty()) evidence.chain = unwrap_redfish_chain(question_.chain);
    EvidenceVerdict out = context_.devices.verify(evidence, options);
    out.file = device.name;
    if (!context_.has_named_references) excuse_unrelated_references(out);
    return out;
  }

  void verify_devices(std::optional<Nonce> nonce) {
    VerifyOptions options = context_.reports;
    if (question_.policy != nullptr) options.policy = &policy_;
    if (nonce) {
      nonce->resize(sizeof(SpdmNonce));
      options.nonce = array_of<sizeof(SpdmNonce)>(*nonce);
    }
    std::set<std::pair<Digest, SpdmNonce>> answers;
    for (const DeviceReport& report : group_.devices) {
      ++out_.device_reports;
      out_.add(verify_device(report, options));
      const EvidenceVerdict& item = out_.items.back();
      if (!item.device) continue;
      const Digest& id = item.device->certified.device;
      nonces_.emplace(item.device->nonce.begin(), item.device->nonce.end());
      if (!answers.emplace(id, item.device->nonce).second)
        out_.weigh(Verdict::refused, {errc::answer_repeated, no_field, 0});
      if (item.device->type != "gpu" || item.verdict == Verdict::refused) continue;
      out_.gpus.insert(id);
      if (item.known.finding == Finding::not_judged || item.revocation.empty())
        out_.notes.insert(errc::note_gpu_collateral);
      are_gpus_covered_ = are_gpus_covered_ && is_covered(report.path);
    }
  }

  [[nodiscard]] bool is_covered(const std::string& path) const {
    return std::ranges::any_of(binding_.covered_paths, [&](const std::string& section) {
      return path.starts_with(section + ".") || path.starts_with(section + "[");
    });
  }

  void check_link() {
    std::optional<Nonce> bound = binding_.gpu_nonce;
    if (bound) bound->resize(sizeof(SpdmNonce));
    if (nonces_.size() > 1 || (bound && bound != answered_)) {
      out_.weigh(Verdict::refused, {errc::answer_gpu_nonce, no_field, 0});
    } else if (!bound) {
      out_.weigh(Verdict::undecided, {errc::answer_unlinked, no_field, 0});
    } else if (!out_.gpus.empty()) {
      vm_.link = are_gpus_covered_ ? GpuLink::covered : GpuLink::shared_nonce;
      out_.notes.insert(are_gpus_covered_ ? errc::note_covered : errc::note_shared_nonce);
    }
  }

  const EvidenceGroup& group_;
  const AnswerContext& context_;
  const Question& question_;
  EvidencePolicy policy_;
  std::optional<Nonce> expected_;
  std::optional<Nonce> answered_;  ///< By the first device.
  std::set<Nonce> nonces_;         ///< Those that the devices signed.
  bool are_gpus_covered_ = true;
  Binding binding_;
  VmVerdict vm_;
  AnswerVerdict out_;
};

/// Returns no groups for a file that is Verifier's job.
Result<FoundAnswer> find_own_evidence(const NamedContent& file, const Question& question) {
  if (file.kind.value_or(EvidenceKind::nvidia) != EvidenceKind::nvidia) return FoundAnswer();
  Result<FoundAnswer> out = find_answer(file.name, file.content);
  // A user who names the TPM's key does not ask the processor to certify it.
  const bool names_key = question.tpm.key || question.tpm.enrolment || question.tpm.activation;
  if (file.kind || (out && out->has_quote() && !names_key)) return out;
  const EvidenceKind kind = kind_of(file.content).value_or(EvidenceKind::nvidia);
  if (kind != EvidenceKind::nvidia) return FoundAnswer();
  return out;
}

void join_separate_files(std::vector<Result<FoundAnswer>>& files) {
  std::vector<EvidenceGroup*> quotes;
  std::vector<EvidenceGroup*> devices;
  for (Result<FoundAnswer>& file : files) {
    if (!file) continue;
    for (EvidenceGroup& group : file->groups)
      (group.quote_path.empty() ? devices : quotes).push_back(&group);
  }
  if (quotes.size() != 1 || !quotes[0]->devices.empty()) return;
  for (EvidenceGroup* const group : devices) {
    std::ranges::move(std::exchange(group->devices, {}), std::back_inserter(quotes[0]->devices));
    std::ranges::copy(group->nonces, std::back_inserter(quotes[0]->nonces));
    quotes[0]->values.merge(group->values);
  }
}

/// A key beside several quotes does not say whose it is, so one of them must commit to it.
void check_shared_values(const StatedValues& values, AnswerVerdict& out) {
  EvidenceGroup stated;
  stated.values = values;
  StatedValues unbound = values;
  for (const VmVerdict& vm : out.vms) {
    if (!vm.quote.claims) continue;
    for (const Fact& key : vm.keys) {
      if (values.contains(key.name) && values.at(key.name).text == key.value)
        unbound.erase(key.name);
    }
    const Binding binding =
        find_binding(vm.quote.claims->report_data, stated, std::nullopt, vm.nonce);
    for (const std::string& name : binding.values)
      unbound.erase(name);
  }
  for (const auto& [name, value] : unbound) {
    out.unchecked.push_back(value.path);
    // As with a single quote, a service may state these without binding them.
    if (name != "tls_cert_fingerprint" && !name.ends_with("_hash"))
      out.weigh(Verdict::undecided, {errc::answer_key_unknown, no_field, 0});
  }
}

Outcome<AnswerVerdict> verify_groups(FoundAnswer found, const AnswerContext& context) {
  AnswerVerdict out;
  out.unchecked = std::move(found.unread);
  for (const EvidenceGroup& group : found.groups) {
    if (group.quote_path.empty() && group.devices.empty()) continue;
    DAYMARK_TRY(AnswerVerdict part, GroupVerifier(group, context).verify());
    out.add(std::move(part));
  }
  for (const StatedValues& values : found.shared_values)
    check_shared_values(values, out);
  return out;
}

/// Returns whether one GPU answered one nonce for two different VMs.
bool has_relayed_gpu(std::span<const VmVerdict> vms) {
  std::map<std::pair<Digest, Nonce>, std::string> hosts;
  for (const VmVerdict& vm : vms) {
    if (vm.link == GpuLink::none) continue;
    const std::string host = vm.quote.claims->guest_id();
    for (const Digest& gpu : vm.gpus)
      if (hosts.try_emplace({gpu, vm.nonce}, host).first->second != host) return true;
  }
  return false;
}

void check_across_groups(const Question& question, AnswerVerdict& out) {
  if (has_relayed_gpu(out.vms)) out.weigh(Verdict::refused, {errc::answer_repeated, no_field, 0});
  if (!out.has_challenge && (!out.vms.empty() || out.device_reports != 0))
    out.notes.insert(errc::note_no_nonce);
  if (out.vms.empty()) return;
  out.require_quotes_for_all();
  if (concerns_gpus(question.policy) && out.gpus.empty() && out.verdict == Verdict::genuine)
    out.weigh(Verdict::refused, {errc::answer_no_gpu, no_field, 0});
}

Outcome<void> verify_other_kind(const Verifier& verifier, const NamedContent& file,
                                const Question& question, AnswerVerdict& out) {
  DAYMARK_TRY(std::vector<EvidenceVerdict> items, verifier.verify(file, question));
  for (EvidenceVerdict& item : items) {
    if (!file.kind && is_mistaken(item, file.content))
      item = unreadable(item.file, {errc::evidence_form, no_field, 0}, item.as_of);
    const Errc reason = item.reason.code;
    const bool is_unread = item.kind == "unknown" && verdict_for(reason) == Verdict::undecided;
    if (is_unread) {
      item = items.size() == 1 ? unreadable_file(file, item.reason, item.as_of)
                               : unreadable(item.file, item.reason, item.as_of);
    }
    out.add(std::move(item));
  }
  if (question.policy != nullptr && !question.policy->vm.images.empty() &&
      out.verdict == Verdict::genuine)
    out.weigh(Verdict::refused, {errc::answer_no_vm, no_field, 0});
  return {};
}

}  // namespace

void AnswerVerdict::weigh(Verdict finding, Error cause) {
  if (reason.code != Errc{} && !is_worse(finding, verdict)) return;
  verdict = finding;
  reason = cause;
}

void AnswerVerdict::require_quotes_for_all() {
  if (!vms.empty() && notes.contains(errc::note_no_vm))
    weigh(Verdict::undecided, {errc::answer_unlinked, no_field, 0});
}

void AnswerVerdict::add(EvidenceVerdict item) {
  weigh(item.verdict, item.reason);
  items.push_back(std::move(item));
}

void AnswerVerdict::add(AnswerVerdict other) {
  weigh(other.verdict, other.reason);
  std::ranges::move(other.items, std::back_inserter(items));
  std::ranges::move(other.vms, std::back_inserter(vms));
  std::ranges::move(other.unchecked, std::back_inserter(unchecked));
  gpus.merge(other.gpus);
  notes.merge(other.notes);
  device_reports += other.device_reports;
}

Result<AnswerVerifier> AnswerVerifier::create() {
  DAYMARK_TRY(Verifier others, Verifier::create());
  DAYMARK_TRY(NvidiaVerifier devices, NvidiaVerifier::create());
  DAYMARK_TRY(VendorRoots roots, VendorRoots::built_in());
  return AnswerVerifier(std::move(others), std::move(devices), std::move(roots));
}

Outcome<AnswerVerdict> AnswerVerifier::verify(std::span<const NamedContent> files,
                                              const Question& question,
                                              const Collateral& collateral) const {
  if (files.empty()) return refuse(errc::evidence_form, {});
  std::vector<ReferenceFile> references = collateral.nvidia_references;
  references.insert(references.begin(), question.references.begin(), question.references.end());
  StapledAnswers ocsp = question.answers != nullptr ? *question.answers : StapledAnswers();
  for (const std::vector<Byte>& response : collateral.nvidia_ocsp)
    DAYMARK_CHECK(ocsp.add(response));
  Question full = question;
  full.references = references;
  if (!ocsp.empty()) full.answers = &ocsp;
  const AnswerContext context{full,
                              devices_,
                              {roots_, collateral, full.as_of, full.policy},
                              {std::nullopt, full.as_of, full.answers, full.answers_nonce,
                               references, nullptr, full.device_corims},
                              !question.references.empty()};

  std::vector<Result<FoundAnswer>> found;
  std::vector<bool> has_devices;
  for (const NamedContent& file : files) {
    const Result<FoundAnswer>& one = found.emplace_back(find_own_evidence(file, question));
    has_devices.push_back(one && std::ranges::any_of(one->groups, [](const EvidenceGroup& group) {
                            return !group.devices.empty();
                          }));
  }
  join_separate_files(found);
  AnswerVerdict out;
  out.as_of = question.as_of;
  out.has_challenge = question.challenge.has_value();
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (!found[i]) {
      out.add(unreadable_file(files[i], found[i].error(), question.as_of));
    } else if (found[i]->groups.empty()) {
      DAYMARK_CHECK(verify_other_kind(others_, files[i], full, out));
    } else {
      DAYMARK_TRY(AnswerVerdict part, verify_groups(*std::move(found[i]), context));
      for (const VmVerdict& vm : part.vms)
        if (!has_devices[i]) out.items.push_back(vm.quote.item);
      out.add(std::move(part));
    }
  }
  check_across_groups(question, out);
  return out;
}

}  // namespace daymark::evidence::cvm
