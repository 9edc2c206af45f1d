# The sources that inbox.cc and signing.cc need.
sources(src/host/daymark/crypto key_file signer)
sources(src/host/daymark/cbor sign)
sources(src/host/daymark/order APART charter/charter_differences charter/charter_text content_writer timing)
sources(src/fleet/daymark/authority protocol/admission protocol/key_login_token protocol/proposal client/inbox_item)
target_sources(sodium PRIVATE ${sodium}/crypto_sign/ed25519/ref10/keypair.c)
