// Converts between the HTTP server's plain messages and their form on the wire.
#pragma once

#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include "daymark/net/http/http_server.h"

namespace daymark::net::internal {

using RequestParser = boost::beast::http::request_parser<boost::beast::http::string_body>;

[[nodiscard]] HttpRequest plain_request(RequestParser::value_type from, std::string peer);

/// The response to a request that the parser refused.
[[nodiscard]] HttpResponse refusal_of(boost::system::error_code error,
                                      const HttpServerOptions& limits);

/// A web page can point a name of its own at 127.0.0.1, and then read what a local server answers.
/// It cannot do that with an address or with "localhost".
[[nodiscard]] bool is_local_host(std::string_view host);

/// The status line and the headers, without any that would split the response.
[[nodiscard]] std::string print_head(const HttpResponse& response, bool keeps_alive);

}  // namespace daymark::net::internal
