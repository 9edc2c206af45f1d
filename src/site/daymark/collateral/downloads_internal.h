// The requests and results of one call of fetch_collateral, which all vendors' clients share.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "daymark/collateral/fetch.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/cvm/roots.h"

namespace daymark::collateral {

namespace cvm = evidence::cvm;

/// A response whose signature was verified, in the form in which it is saved.
struct Document {
  std::string content;
  std::string_view extension;
  UnixMillis valid_until;
};

/// A response with status 200.
struct Download {
  std::string url;
  std::string body;
  std::vector<net::HttpHeader> headers;

  /// It is empty if the body is not collateral.
  [[nodiscard]] cvm::Collateral parse() const;
  /// Returns errc::fetch_response.
  [[nodiscard]] std::unexpected<Failure> reject(std::string detail = {}) const;
};

class Downloads {
 public:
  explicit Downloads(const FetchContext& context) : context_(context) {}

  [[nodiscard]] const FetchContext& context() const { return context_; }

  [[nodiscard]] const FetchReport& report() const { return report_; }

  /// Sends a GET, or a POST if there is content. A repeated call returns the first result.
  [[nodiscard]] Outcome<Download> request(const Service& service, const std::string& path,
                                          const net::HttpContent& content = {});

  [[nodiscard]] Outcome<Document> request_crl(const Service& service, const std::string& path,
                                              const cvm::Signer& issuer);

  /// Writes the document or lists it as missing. A repeated call does nothing.
  void save(const std::string& name, const Outcome<Document>& document);
  void add_missing(const std::string& name, Failure reason);

  [[nodiscard]] bool has_result(const std::string& name) const {
    return saved_.contains(name) || missing_.contains(name);
  }

 private:
  struct ServiceState {
    unsigned outages = 0;
    std::optional<Failure> abandoned;
  };

  Outcome<Download> send(const Service& service, const net::HttpCall& call);

  const FetchContext& context_;
  std::map<std::string, Outcome<Download>> responses_;
  std::map<const Service*, ServiceState> states_;
  std::set<std::string> saved_;
  std::set<std::string> missing_;
  FetchReport report_;
};

// The clients of the vendors' services. Each returns an error if the evidence does not say what to
// request. Failed requests are recorded in Downloads.

struct VendorTrust {
  cvm::VendorRoots roots;
  evidence::NvidiaVerifier reports;
  evidence::ChainVerifier chains;
  evidence::RimVerifier rims;
};

[[nodiscard]] Result<void> fetch_intel(ByteView content, const cvm::Signer& root,
                                       Downloads& downloads);
[[nodiscard]] Result<void> fetch_amd(const cvm::EvidenceGroup& group, const cvm::VendorRoots& roots,
                                     Downloads& downloads);
[[nodiscard]] Result<void> fetch_nvidia(const evidence::EvidenceItem& item,
                                        const VendorTrust& trust, Downloads& downloads);

}  // namespace daymark::collateral
