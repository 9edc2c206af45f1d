// A mock model server for tests, which records the requests that it receives.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/audit/serving/report.h"
#include "daymark/audit/serving/server_client.h"
#include "daymark/net/errors.h"

namespace daymark::serving::testing {

struct FakeServer {
  std::map<std::string, net::HttpResponse> answers;  ///< By path. Other paths return 404.
  std::string timeout_path;                          ///< Requests for this path time out.
  std::vector<std::string> asked;

  void put(const std::string& path, std::string json, unsigned status = 200) {
    answers[path] = net::json_response(status, std::move(json));
  }

  [[nodiscard]] ServerClient client() {
    const auto answer = [this](const std::string& path) -> Outcome<net::HttpResponse> {
      asked.push_back(path);
      if (path == timeout_path) return refuse(errc::net_timeout, path);
      const auto found = answers.find(path);
      return found == answers.end() ? net::text_response(404, "no such path") : found->second;
    };
    return {"http://127.0.0.1:8000", answer, answer};
  }
};

[[nodiscard]] inline std::vector<std::string> names_of(const ServerReport& report) {
  std::vector<std::string> out;
  for (const ServingFinding& one : report.findings)
    out.push_back((one.is_open ? "open " : "note ") + std::string(entry_of(one.what).name));
  return out;
}

}  // namespace daymark::serving::testing
