// Decodes single characters for the module's iconv (console/core/port/text.cc).
import type { Bytes } from '../base/bytes';

const decoders = new Map<string, TextDecoder>();

function fromUtf32(bytes: Bytes, isLittle: boolean): string {
  if (bytes.length < 4) return '';
  const code = new DataView(bytes.buffer, bytes.byteOffset).getUint32(0, isLittle);
  return code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff) ? '' : String.fromCodePoint(code);
}

/** Returns '' for invalid bytes, including those that browsers accept but the program's iconv does not. */
export function decodeCharacter(bytes: Bytes, charset: string): string {
  if (charset.startsWith('utf-32')) return fromUtf32(bytes, charset.endsWith('le'));
  const [first = 0] = bytes;
  if (charset === 'big5' && (first < 0xa1 || first > 0xf9)) return '';
  const decoder = decoders.get(charset) ?? new TextDecoder(charset === 'cp932' ? 'sjis' : charset);
  decoders.set(charset, decoder);
  const text = decoder.decode(bytes);
  return /[\x80-\x9f\ufffd]/.test(text) ? '' : text;
}
