// Every list of errors, in the order of their numbers. The console's WebAssembly module (__wasi__)
// has room only for the errors that it can report.
#include "daymark/base/errors/base.def"
#include "daymark/base/errors/encoding.def"
#include "daymark/base/errors/crypto.def"
#include "daymark/base/errors/cbor.def"
#include "daymark/base/errors/tlog.def"
#include "daymark/base/errors/order.def"
#include "daymark/base/errors/ledger.def"
#include "daymark/base/errors/ranging.def"
#include "daymark/base/errors/governor.def"
#include "daymark/base/errors/geo.def"
#ifndef __wasi__
#include "daymark/base/errors/catalog.def"
#endif
#include "daymark/base/errors/evidence.def"
#ifndef __wasi__
#include "daymark/base/errors/locate.def"
#endif
#include "daymark/base/errors/usage.def"
#include "daymark/base/errors/accounting.def"
#include "daymark/base/errors/bundle.def"
#include "daymark/base/errors/evidence_tpm.def"
#ifndef __wasi__
#include "daymark/base/errors/report.def"
#include "daymark/base/errors/net.def"
#include "daymark/base/errors/store.def"
#include "daymark/base/errors/device.def"
#include "daymark/base/errors/witness.def"
#endif
#include "daymark/base/errors/authority.def"
#ifndef __wasi__
#include "daymark/base/errors/beacon.def"
#include "daymark/base/errors/agent.def"
#include "daymark/base/errors/gate.def"
#include "daymark/base/errors/monitor.def"
#include "daymark/base/errors/token.def"
#include "daymark/base/errors/tpm.def"
#include "daymark/base/errors/audit.def"
#include "daymark/base/errors/supervisor.def"
#include "daymark/base/errors/installation.def"
#endif
#include "daymark/base/errors/workbook.def"
#include "daymark/base/errors/stocktake.def"
#include "daymark/base/errors/census.def"
#ifndef __wasi__
#include "daymark/base/errors/compute.def"
#include "daymark/base/errors/dossier.def"
#include "daymark/base/errors/inspection.def"
#include "daymark/base/errors/egress.def"
#include "daymark/base/errors/bpf.def"
#include "daymark/base/errors/admission.def"
#include "daymark/base/errors/enforce.def"
#include "daymark/base/errors/pod.def"
#include "daymark/base/errors/serving.def"
#include "daymark/base/errors/sealing.def"
#include "daymark/base/errors/permits.def"
#include "daymark/base/errors/fabric.def"
#include "daymark/base/errors/collective.def"
#include "daymark/base/errors/throughput.def"
#include "daymark/base/errors/impact.def"
#include "daymark/base/errors/supernode.def"
#include "daymark/base/errors/twin.def"
#include "daymark/base/errors/threats.def"
#endif
#include "daymark/base/errors/ascend.def"
#ifndef __wasi__
#include "daymark/base/errors/measurements.def"
#include "daymark/base/errors/redfish.def"
#include "daymark/base/errors/charter.def"
#endif
