// Serves the console's page, and lets a saved copy of it call the authority's routes from another
// origin (docs/guides/console.md).
#pragma once

#include <functional>
#include <string>

#include "daymark/authority/access/door.h"

namespace daymark::authority {

/// Adds no route with data or rights of its own. Safe from several threads.
class BrowserFront {
 public:
  using Routes = std::function<net::HttpResponse(const net::HttpRequest&)>;

  /// `page_file` is read for each request of "/": it may be built or replaced while this serves.
  /// `grants` and `clock` outlive the front.
  BrowserFront(std::string page_file, GrantSource& grants, Clock& clock, Routes routes)
      : page_file_(std::move(page_file)),
        door_(&grants, {}, clock),
        clock_(&clock),
        routes_(std::move(routes)) {}

  [[nodiscard]] net::HttpResponse handle(const net::HttpRequest& request) const;

 private:
  [[nodiscard]] net::HttpResponse answer_saved_page(const net::HttpRequest& request) const;
  [[nodiscard]] net::HttpResponse answer_party(const net::HttpRequest& request,
                                               std::string_view login) const;

  std::string page_file_;
  Door door_;
  Clock* clock_;
  Routes routes_;
};

}  // namespace daymark::authority
