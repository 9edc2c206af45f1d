// The authority's public HTTP interface (docs/reference/http-api.md). Nothing that it answers is trusted.
import type { Bytes, UnsharedBytes } from '../base/bytes';
import { list, object, optional, parse, type Shape, text, tuple, unsigned } from '../base/shape';
import { second, sleep } from '../base/time';
import { typingPause } from '../base/typing';
import { say } from '../words/language';

export class Unreachable extends Error {
  /** `wasPosting` means that the authority may or may not have acted. */
  constructor(wasPosting: boolean) {
    super(say(wasPosting ? 'connect.unconfirmed' : 'unreachable'));
  }
}

/** Adds advice to the failure of the first request to an address that the user typed. */
export function firstContactError(address: string, error: unknown): unknown {
  if (!(error instanceof Unreachable)) return error;
  const advice = address.startsWith('https:') ? say('connect.certificate') : '';
  return new Error(`${say('connect.unreachable', address)} ${advice}`);
}

export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

/** Whether the caller's credential does not open this route. */
export function isDenied(error: unknown): boolean {
  return error instanceof ApiError && (error.status === 401 || error.status === 403);
}

const patience = 30 * second;
const attempts = 5;
const errorShape = object({ error: object({ name: text, text }) });

const jsonOf = (body: Bytes): unknown => JSON.parse(new TextDecoder().decode(body));

function errorOf(status: number, body: Bytes): ApiError {
  try {
    const { error } = errorShape(jsonOf(body));
    if (error.name !== 'authority_key_refused')
      return new ApiError(status, say('serverSays', error.text));
    return new ApiError(
      status,
      say(error.text.includes('clock') ? 'connect.clock' : 'connect.unknownKey'),
    );
  } catch {
    return new ApiError(status, say('serverSays', `HTTP ${status}`));
  }
}

export class Api {
  constructor(
    readonly address: string,
    readonly credential = '',
    /** Replaces the credential with tokens that expire. */
    readonly bearer = () => Promise.resolve(credential),
  ) {}

  /** GET, or POST where there is a body. Waits while the server asks for it. */
  async bytes(path: string, body?: Bytes | string): Promise<Bytes> {
    for (let attempt = 1; ; attempt++) {
      const { status, answer } = await this.exchange(path, body);
      // All background work starts with an answer from the authority.
      await typingPause();
      if (status === 200) return answer;
      const later = status === 429 || status === 503;
      if (!later || attempt === attempts) throw errorOf(status, answer);
      await sleep(second);
    }
  }

  async cbor<T>(path: string, shape: Shape<T>): Promise<T> {
    return parse(shape, await this.bytes(path));
  }

  async json<T>(path: string, shape: Shape<T>, body?: Bytes | string): Promise<T> {
    return shape(jsonOf(await this.bytes(path, body)));
  }

  /** One page of a list of chips, from slot `first` on. */
  page<T>(path: string, first: number, row: Shape<T>) {
    return this.cbor(
      `${path}?after=${first}`,
      tuple({ rows: list(row), next: optional(unsigned) }),
    );
  }

  private async exchange(path: string, body?: Bytes | string) {
    const headers = new Headers();
    const bearer = await this.bearer();
    if (bearer) headers.set('Authorization', `Bearer ${bearer}`);
    if (body)
      headers.set('Content-Type', `application/${typeof body === 'string' ? 'json' : 'cbor'}`);
    try {
      const response = await fetch(this.address + path, {
        method: body ? 'POST' : 'GET',
        headers,
        body: body as UnsharedBytes | string | undefined,
        cache: 'no-store',
        redirect: 'error',
        signal: AbortSignal.timeout(patience),
      });
      return { status: response.status, answer: new Uint8Array(await response.arrayBuffer()) };
    } catch {
      throw new Unreachable(body !== undefined);
    }
  }
}
