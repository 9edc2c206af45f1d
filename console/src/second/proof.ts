// Proofs of inclusion (C2SP tlog-proof) in the one form that a bundle may hold.
import { type Bytes, fromBase64, toHex, utf8 } from '../base/bytes';
import { hex, must } from '../base/shape';
import type { Charter } from './charter';
import { isSigned } from './crypto';
import { leafHash, rootByPath, trees } from './merkle';
import type { NoteKey, Policy } from './policy';

const line = '[^\\n]+\\n';
const decimal = '(0|[1-9][0-9]*)\\n';
const proofForm = new RegExp(
  `^c2sp\\.org/tlog-proof@v1\\nindex ${decimal}((?:${line})*)\\n` +
    `(([^\\n]+)\\n${decimal}([^\\n]+)\\n(?:${line})*)\\n((?:— \\S+ \\S+\\n)+)$`,
);

type Proof = ReturnType<typeof parseProof>;

const linesOf = (text: string) => text.split('\n').slice(0, -1);
const digestOf = (base64: string) => hex(32)(fromBase64(base64));
const labelOf = ({ name, id }: Pick<NoteKey, 'name' | 'id'>) => `${name}+${id}`;

function parseSignature(text: string) {
  const [, name = '', base64 = ''] = text.split(' ');
  const bytes = fromBase64(base64);
  return { label: labelOf({ name, id: toHex(bytes.subarray(0, 4)) }), bytes: bytes.subarray(4) };
}

function parseProof(text: string) {
  const found = text.length <= 8192 && proofForm.exec(text);
  must(found, 'the proof is malformed');
  const [, index, path = '', body = '', origin, size, root = '', signatures = ''] = found;
  return {
    index: Number(index),
    size: Number(size),
    path: linesOf(path).map(digestOf),
    body,
    origin,
    root: digestOf(root),
    signatures: linesOf(signatures).map(parseSignature),
  };
}

function signatureBy(proof: Proof, key: NoteKey): Bytes | undefined {
  return proof.signatures.find(({ label }) => label === labelOf(key))?.bytes;
}

/** Every line is by a key of the charter, once, in the charter's order. */
function checkBound(proof: Proof, { witnesses, mirrors }: Charter) {
  const keys = [...witnesses.logs, ...witnesses.witnesses.values(), ...mirrors.witnesses.values()];
  const expected = new Set(keys.filter((key) => signatureBy(proof, key)).map(labelOf));
  const found = proof.signatures.map(({ label }) => label);
  must(found.join('\n') === [...expected].join('\n'), 'the checkpoint has an unexpected signature');
}

function checkLog(proof: Proof, policy: Policy) {
  const verdicts = policy.logs.flatMap((log) => {
    const signature = log.name === proof.origin && signatureBy(proof, log);
    return signature ? [isSigned(log.key, utf8(proof.body), signature)] : [];
  });
  must(verdicts.length > 0 && verdicts.every(Boolean), "the log's signature is missing or invalid");
}

/** PROTOCOL §2.6: the earliest time at which the quorum stood; undefined where it does not. */
function quorumTime(proof: Proof, policy: Policy): number | undefined {
  const cosigned = [...policy.witnesses].flatMap(([member, witness]) => {
    const signature = signatureBy(proof, witness);
    if (!signature) return [];
    const time = BigInt(`0x${toHex(signature.subarray(0, 8))}`);
    const covered = utf8(`cosignature/v1\ntime ${time}\n${proof.body}`);
    must(isSigned(witness.key, covered, signature.subarray(8)), 'a cosignature is invalid');
    return time > 0 ? [{ member, time: Number(time) }] : [];
  });
  const until = (end: number) =>
    cosigned.filter(({ time }) => time <= end).map(({ member }) => member);
  const times = [0, ...cosigned.map(({ time }) => time)].sort((a, b) => a - b);
  return times.find((time) => policy.isMetBy(until(time)));
}

/** When the entry was logged, in seconds, and whether mirrors keep it. */
export function proveLogged(entry: Bytes, text: string, charter: Charter) {
  const proof = parseProof(text);
  checkBound(proof, charter);
  checkLog(proof, charter.witnesses);
  must(
    rootByPath(trees.log, leafHash(trees.log, entry), proof) === proof.root,
    'the entry is not in the log',
  );
  const logged = quorumTime(proof, charter.witnesses);
  must(logged !== undefined, 'too few witnesses have cosigned');
  return { logged, mirrored: quorumTime(proof, charter.mirrors) !== undefined };
}
