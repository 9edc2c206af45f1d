// One instance of the core. It has no files, no clock and no network: only random bytes and
// the browser's Unicode tables.
import { randomBytes } from '@noble/hashes/utils.js';
import type { Bytes } from '../base/bytes';
import { decodeCharacter } from './charsets';

interface Exports {
  memory: WebAssembly.Memory;
  _initialize(): void;
  open(): number;
  reserve(core: number, size: number): number;
  ask(core: number): number;
}

/** Takes an encoded question and gives the JSON of its answer. Throws where the core traps. */
export type Instance = (question: Bytes) => string;

const success = 0;
const badFile = 8;

function systemCalls(memory: () => Bytes): Record<string, (a: number, b: number) => number> {
  return {
    random_get(at, size) {
      memory().set(randomBytes(size), at);
      return success;
    },
    environ_sizes_get(count, size) {
      memory()
        .fill(0, count, count + 4)
        .fill(0, size, size + 4);
      return success;
    },
  };
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();
const stringAt = (memory: Bytes, at: number) =>
  decoder.decode(memory.subarray(at, memory.indexOf(0, at)));

/** The imports of console/core/port/text.cc. */
function textCalls(memory: () => Bytes) {
  const read = (at: number, size: number) => memory().subarray(at, at + size);
  const write = (text: string, at: number) =>
    encoder.encodeInto(text, memory().subarray(at)).written;
  return {
    decode: (at: number, size: number, out: number, charset: number) =>
      write(decodeCharacter(read(at, size), stringAt(memory(), charset)), out),
    normalize: (at: number, size: number, out: number) =>
      write(decoder.decode(read(at, size)).normalize(), out),
  };
}

export function instantiate(module: WebAssembly.Module): Instance {
  const memory = () => new Uint8Array(exports.memory.buffer);
  const calls = systemCalls(memory);
  for (const { name } of WebAssembly.Module.imports(module)) calls[name] ??= () => badFile;
  const instance = new WebAssembly.Instance(module, {
    wasi_snapshot_preview1: calls,
    browser: textCalls(memory),
  });
  const exports = instance.exports as unknown as Exports;
  exports._initialize();
  const core = exports.open();
  return (question) => {
    const room = exports.reserve(core, question.length);
    memory().set(question, room);
    const answer = exports.ask(core);
    return stringAt(memory(), answer);
  };
}
