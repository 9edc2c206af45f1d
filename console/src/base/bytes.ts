// Bytes, and the texts that stand for them.
export {
  bytesToHex as toHex,
  concatBytes as concat,
  hexToBytes as fromHex,
  utf8ToBytes as utf8,
} from '@noble/hashes/utils.js';

export type Bytes = Uint8Array;
/** What fetch, Response and Blob accept. All of the page's bytes qualify, as it shares no memory. */
export type UnsharedBytes = Uint8Array<ArrayBuffer>;

export function equal(a: Bytes, b: Bytes): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

export function toBase64(bytes: Bytes): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** Throws on every spelling but the canonical one (RFC 4648 §3.5). */
export function fromBase64(text: string): UnsharedBytes {
  const binary = atob(text);
  if (btoa(binary) !== text) throw new Error('base64 is not canonical');
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

/** Decodes the page's own base64 of gzip. The browser's decoders are much faster than a script's. */
export async function unpack(packed: string): Promise<Bytes> {
  const native = Uint8Array as { fromBase64?: (text: string) => UnsharedBytes };
  const stream = new Response(native.fromBase64?.(packed) ?? fromBase64(packed)).body?.pipeThrough(
    new DecompressionStream('gzip'),
  );
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** A person's text file: UTF-8, or UTF-16 behind a byte-order mark as PowerShell writes it. */
export function textOfFile(bytes: Bytes): string {
  const encodings: Record<string, string> = { '255,254': 'utf-16le', '254,255': 'utf-16be' };
  return new TextDecoder(encodings[bytes.subarray(0, 2).join()]).decode(bytes);
}

/** A fingerprint as people copy it, in either case and with blanks or colons; else undefined. */
export function fingerprintOf(typed: string): string | undefined {
  const digits = typed
    .normalize('NFKC')
    .replace(/[\s:-]/g, '')
    .toLowerCase();
  return /^[0-9a-f]{64}$/.test(digits) ? digits : undefined;
}
