#!/usr/bin/env bash
# Builds OpenSSL's libcrypto for WebAssembly, with what certificates and device reports need: libcrypto.sh SOURCES FOLDER
set -euo pipefail
sources=$1 folder=$2
recipe=$(cat "$0" "$sources/debian-revision" | sha256sum)
[ "$(cat "$folder/recipe" 2>/dev/null)" != "$recipe" ] || exit 0
rm -rf "$folder"
cp -a "$sources" "$folder"
cd "$folder"

# Tables keep every algorithm alive. GPUs and TPMs sign with ECDSA or RSA, so the rows of other keys, and of what encrypts, generates,
# derives or writes keys, are removed. No algorithm is changed. algorithms.cc notices a certificate that needs a removed one.
# Generation stays for EC, because the TDX verifier sets up its curve with EVP_PKEY_paramgen. AES-128-CFB stays, because
# verifying a TPM's credential activation computes the credential again.
sed -i -E '/case OSSL_OP_(MAC|KDF|RAND|KEYEXCH|ASYM_CIPHER|KEM|ENCODER|STORE):/,+1d' providers/defltprov.c providers/baseprov.c
perl -0pi -e 's/\bALGC?\(PROV_NAMES_(?!AES_128_CFB,)[^)]*\),//g' providers/defltprov.c
perl -0pi -e 's/\{ PROV_NAMES_(?!EC,|ECDSA,|RSA,|RSA_PSS,|SHA1,|SHA2_)\w+,[^}]*\},//g' providers/defltprov.c
perl -0pi -e 's/\{ OSSL_FUNC_(KEYMGMT_GEN\w*|PROVIDER_GET_CAPABILITIES),[^}]*\},//g' providers/defltprov.c \
  providers/implementations/keymgmt/rsa_kmgmt.c
sed -i -E '/^DECODER/{/"(EC|RSA|RSA-PSS|DER)", der, SubjectPublicKeyInfo/!d}' providers/decoders.inc
sed -i -E '/^ +&?ossl_(ecx|ed)[a-z0-9_]*_(asn1_meth|pkey_method)/d' crypto/asn1/standard_methods.h crypto/evp/pmeth_lib.c
echo 'void openssl_add_all_ciphers_int(void) {}' >crypto/evp/c_allc.c
without=(asm threads shared dso engine sock ui-console tests async afalgeng secure-memory posix-io stdio autoload-config legacy comp cms ts
  ct srp psk gost idea rc2 rc4 rc5 md2 md4 mdc2 rmd160 whirlpool camellia seed aria sm2 sm3 sm4 blake2 bf cast des dsa dh ec2m siphash siv
  scrypt multiblock cmp rfc3779 filenames err ocb poly1305 chacha cmac)
export SOURCE_DATE_EPOCH=1 CCACHE_DEPEND=1 CC="ccache clang-19" AR=llvm-ar-19 RANLIB=llvm-ranlib-19
./Configure linux-generic32 --with-rand-seed=none "${without[@]/#/no-}" --target=wasm32-wasi -Oz -DNO_SYSLOG \
  -D_WASI_EMULATED_SIGNAL -D_WASI_EMULATED_GETPID -D_WASI_EMULATED_PROCESS_CLOCKS
# There are no users to ask for; a privileged program reads no environment.
echo 'int OPENSSL_issetugid(void) { return 1; }' >crypto/uid.c
make -j "$(nproc)" build_generated
make -j "$(nproc)" libcrypto.a
echo "$recipe" >recipe
