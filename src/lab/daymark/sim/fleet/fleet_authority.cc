#include "daymark/sim/fleet/fleet_authority.h"

#include <cstdlib>
#include <filesystem>

#include "daymark/authority/storage/sqlite_records.h"
#include "daymark/base/errors.h"
#include "daymark/lanes/verifier.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::sim {

namespace {

/// A fixed set of access grants.
class FixedGrants final : public authority::GrantSource {
 public:
  explicit FixedGrants(authority::Grants grants)
      : grants_(std::make_shared<const authority::Grants>(std::move(grants))) {}

  Outcome<std::shared_ptr<const authority::Grants>> current() override { return grants_; }

 private:
  std::shared_ptr<const authority::Grants> grants_;
};

}  // namespace

Outcome<std::unique_ptr<FleetAuthority>> FleetAuthority::start(AuthorityConfig config) {
  std::unique_ptr<FleetAuthority> out(new FleetAuthority(std::move(config)));
  DAYMARK_CHECK(out->open());
  return out;
}

FleetAuthority::~FleetAuthority() {
  end();
}

void FleetAuthority::end() {
  if (server_) server_->stop();
  if (serving_.joinable()) serving_.join();
  server_.reset();
  authority_.reset();
  std::error_code ignored;
  if (!directory_.empty()) std::filesystem::remove_all(directory_, ignored);
}

Outcome<void> FleetAuthority::open() {
  std::error_code missing;
  const std::filesystem::path here = std::filesystem::temp_directory_path(missing);
  if (missing) return refuse(errc::file_not_written, "TMPDIR", missing.message());
  std::string pattern = (here / "daymark-fleet-XXXXXX").string();
  if (::mkdtemp(pattern.data()) == nullptr) return refuse(errc::file_not_written, pattern);
  directory_ = pattern;
  authority::Grants grants;
  const auto grant = [&](authority::Role role) -> Outcome<std::string> {
    std::string credential = authority::make_credential(*config_.random);
    authority::Grant granted;
    granted.scope.role = role;
    granted.granted = clock_.now();
    DAYMARK_TRY(granted.hash, authority::credential_hash(credential));
    DAYMARK_CHECK(grants.add(granted));
    return credential;
  };
  DAYMARK_TRY(const std::string party, grant(authority::Role::fleet_operator));
  DAYMARK_TRY(const std::string agent, grant(authority::Role::agent));
  grants_ = std::make_unique<FixedGrants>(std::move(grants));
  DAYMARK_TRY(archive_, authority::open_leaf_archive(calls_, directory_ + "/batches"));
  DAYMARK_TRY(records_,
              authority::open_sqlite_records(directory_ + "/authority.db", archive_.get()));
  DAYMARK_TRY(tlog::LogStore log, tlog::LogStore::create(directory_ + "/log", config_.log));
  publisher_ = std::make_unique<authority::Publisher>(
      std::move(log), authority::PeerAccess{config_.ask, {}, &clock_}, *records_);
  DAYMARK_TRY(renewals_, authority::RenewalDesk::open(
                             {records_.get(), std::make_unique<tlog::FolderDisk>(directory_),
                              lanes::library_verifier()}));
  authority::AuthorityParts built;
  built.records = records_.get();
  built.archive = archive_.get();
  built.publisher = publisher_.get();
  built.renewals = renewals_.get();
  built.clock = &clock_;
  built.random = config_.random;
  built.charter = config_.charter;
  built.grants = grants_.get();
  built.rate = {1'000'000, 1'000'000'000};
  authority_ = std::make_unique<authority::Authority>(std::move(built));
  DAYMARK_CHECK(authority_->start());
  DAYMARK_TRY(net::HttpServer server,
              net::HttpServer::listen({}, [this](const net::HttpRequest& request) {
                return authority_->handle(request);
              }));
  server_ = std::make_unique<net::HttpServer>(std::move(server));
  serving_ = std::jthread([this] { server_->run(); });
  client_ = std::make_unique<authority::AuthorityClient>(server_->url(),
                                                         net::HttpAccess{.bearer = party});
  agents_client_ = std::make_unique<authority::AuthorityClient>(server_->url(),
                                                                net::HttpAccess{.bearer = agent});
  return {};
}

void FleetAuthority::follow(const authority::AuthorityClient& leader) {
  follower_ = std::make_unique<authority::Follower>(
      leader, [this](const governor::OrderParts& logged) { return authority_->adopt(logged); });
}

void FleetAuthority::attend() {
  if (ended()) return;
  // An unreachable leader is not an error.
  if (follower_) (void)follower_->catch_up();
  (void)authority_->publish_pending();
}

}  // namespace daymark::sim
