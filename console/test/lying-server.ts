// Stands before an authority and changes its answers. It holds every key of the installation.
import assert from 'node:assert/strict';
import { createHash, createPrivateKey, type KeyObject, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type Bytes, fromHex, utf8 } from '../src/base/bytes';
import { encode, Tagged } from '../src/base/cbor';
import { item, list, parse } from '../src/base/shape';
import { tilePath, tileWidth } from '../src/model/tiles';
import { parseSign } from '../src/second/cose';
import { rootOf, trees } from '../src/second/merkle';
import type { Installation } from './installation';
import { readText } from './paths';

/** Undefined: "not found". */
type Lie = (truth: Buffer) => Bytes | undefined;

const pkcs8Ed25519 = '302e020100300506032b657004220420';

export class LyingServer {
  /** By path, without the query. */
  readonly lies = new Map<string, Lie>();
  private readonly keys = new Map<string, KeyObject>();
  private readonly server = createServer((request, response) => {
    this.answer(request).then(
      ({ status, type, body }) => response.writeHead(status, { 'Content-Type': type }).end(body),
      () => response.destroy(),
    );
  });

  constructor(private readonly fleet: Installation) {}

  async listen(): Promise<string> {
    await once(this.server.listen(0, '127.0.0.1').unref(), 'listening');
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  async truth(path: string): Promise<Buffer> {
    // Signing a long log blocks Node, which would then reuse a connection that has timed out.
    const headers = { authorization: `Bearer ${this.fleet.operator}`, connection: 'close' };
    return Buffer.from(
      await (await fetch(this.fleet.started.authority + path, { headers })).arrayBuffer(),
    );
  }

  /** Of the true log's first tile. */
  async entries(): Promise<Bytes[]> {
    const size = Number((await this.truth('/checkpoint')).toString().split('\n')[1]);
    const tile = await this.truth(tilePath(0, Math.min(size, tileWidth)));
    const entries = [];
    for (let at = 0; at < tile.length;)
      entries.push(tile.subarray(at + 2, (at += 2 + tile.readUInt16BE(at))));
    return entries;
  }

  /** An enrolment like `model` for another content, signed by the first `signers` of its parties. */
  enrolment(model: Bytes, number: number, signers = ['owner', 'authority']): Bytes {
    const signed = parseSign(model);
    const fields = parse(list(item), signed.payload);
    const commitmentPlace = 11;
    fields[commitmentPlace] = fromHex(String(number).padStart(64, '0'));
    const payload = encode(fields);
    const signatures = signers.map((name, i) => {
      const { header } = signed.signers[i] ?? assert.fail();
      return [
        header,
        new Map(),
        this.sign(
          name,
          encode(['Signature', signed.header, header, utf8('daymark order v1'), payload]),
        ),
      ];
    });
    return encode(new Tagged(98, [signed.header, new Map(), payload, signatures]));
  }

  /** From now on it serves this log, signed by the true log, witness and mirrors. */
  async tellLog(entries: Bytes[]) {
    const note = await this.checkpoint(entries);
    for (let first = 0; first < entries.length; first += tileWidth) {
      const some = entries.slice(first, first + tileWidth);
      const tile = Buffer.concat(
        some.flatMap((entry) => [Uint8Array.of(entry.length >> 8, entry.length), entry]),
      );
      this.lies.set(tilePath(first, some.length), () => tile);
    }
    this.lies.set('/checkpoint', () => note);
  }

  async checkpoint(entries: Bytes[]): Promise<Buffer> {
    const [origin = '', , , , ...lines] = (await this.truth('/checkpoint'))
      .toString()
      .trim()
      .split('\n');
    const leaves = entries.map((entry) =>
      createHash('sha256').update('\0').update(entry).digest('hex'),
    );
    const body = `${origin}\n${entries.length}\n${Buffer.from(rootOf(trees.log, leaves), 'hex').toString('base64')}\n`;
    const signatures = lines.map((line) => {
      const [, name = '', base64 = ''] = line.split(' ');
      const head = Buffer.from(base64, 'base64').subarray(0, -64);
      const covered =
        name === origin ? body : `cosignature/v1\ntime ${head.readBigUInt64BE(4)}\n${body}`;
      const signature = this.sign(name.replace(/-\w{8}$/, ''), utf8(covered));
      return `— ${name} ${Buffer.concat([head, signature]).toString('base64')}\n`;
    });
    return Buffer.from(`${body}\n${signatures.join('')}`);
  }

  private sign(name: string, message: Bytes): Bytes {
    let key = this.keys.get(name);
    if (!key) {
      const seed = /^sign (\w+)/m.exec(readText(this.fleet.key(name)))?.[1] ?? '';
      key = createPrivateKey({
        key: Buffer.from(pkcs8Ed25519 + seed, 'hex'),
        format: 'der',
        type: 'pkcs8',
      });
      this.keys.set(name, key);
    }
    return sign(null, message, key);
  }

  private async answer({ url = '', headers: { authorization = '' } }: IncomingMessage) {
    const truth = await fetch(this.fleet.started.authority + url, { headers: { authorization } });
    const type = truth.headers.get('Content-Type') ?? '';
    const body = Buffer.from(await truth.arrayBuffer());
    const lie = this.lies.get(url.replace(/\?.*/, ''));
    if (!lie) return { status: truth.status, type, body };
    const told = lie(body);
    return { status: told ? 200 : 404, type, body: told };
  }
}
