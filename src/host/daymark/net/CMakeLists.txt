daymark_library(net HEAVY
  SOURCES certificates.cc resolver.cc http/retry.cc clock_advance.cc clock_follower.cc http/http_session.cc http/transport.cc
    descriptor.cc endpoint.cc frame.cc http/gzip.cc http/http.cc http/http_client.cc http/http_server.cc log_client.cc
    log_files.cc one_shot_listener.cc http/proxy.cc signals.cc stamp_book.cc tls.cc tls_identity.cc udp.cc udp_batch.cc udp_connected.cc udp_internal.cc unix_client.cc unix_server.cc url.cc witness_client.cc
  TESTS http/retry_test.cc clock_advance_test.cc http/http_connection_test.cc frame_test.cc http/gzip_test.cc http/http_listen_test.cc http/http_server_test.cc http/http_test.cc log_client_test.cc http/proxy_test.cc stamp_book_test.cc tls_identity_test.cc tls_test.cc udp_batch_test.cc udp_connected_test.cc udp_test.cc unix_socket_test.cc url_test.cc
    witness_client_test.cc
  DEPENDS daymark::base daymark::crypto daymark::tlog
  PRIVATE_DEPENDS Boost::headers OpenSSL::SSL fmt::fmt Threads::Threads ZLIB::ZLIB
  TEST_DEPENDS OpenSSL::SSL)
