daymark_library(net HEAVY
  SOURCES certificates.cc resolver.cc retry.cc client_stream.cc clock_advance.cc clock_follower.cc http_session.cc http_wire.cc transport.cc
    descriptor.cc endpoint.cc frame.cc gzip.cc http.cc http_client.cc http_server.cc log_client.cc
    log_files.cc one_shot_listener.cc proxy.cc signals.cc stamp_book.cc tls.cc tls_identity.cc tls_renewal.cc udp.cc udp_batch.cc udp_connected.cc udp_internal.cc unix_client.cc unix_server.cc url.cc witness_client.cc
  TESTS retry_test.cc clock_advance_test.cc http_connection_test.cc frame_test.cc gzip_test.cc http_listen_test.cc http_server_test.cc http_test.cc log_client_test.cc proxy_test.cc stamp_book_test.cc tls_identity_test.cc tls_test.cc udp_batch_test.cc udp_connected_test.cc udp_test.cc unix_socket_test.cc url_test.cc
    witness_client_test.cc
  DEPENDS daymark::base daymark::crypto daymark::tlog
  PRIVATE_DEPENDS Boost::headers OpenSSL::SSL fmt::fmt Threads::Threads ZLIB::ZLIB
  TEST_DEPENDS OpenSSL::SSL)
