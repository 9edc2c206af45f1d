// The authority's forecast of what an order changes (PROTOCOL §14.7). The page cannot verify it.
import { fromHex } from '../base/bytes';
import { encode } from '../base/cbor';
import { flag, item, list, object, optional, parse, text, tuple, unsigned } from '../base/shape';
import type { OrderKind } from '../core/questions';
import type { Proposal } from '../core/signing';
import { language, say } from '../words/language';
import { type Api, ApiError, isDenied, Unreachable } from './api';

const fileShape = tuple({
  version: item,
  payload: item,
  signatures: item,
  salt: item,
  content: item,
});
const answerShape = object({
  changes: list(object({ text: tuple({ en: text, 'zh-Hans': text, 'zh-Hant': text }) })),
  omitted: unsigned,
  complete: flag,
  ineffective: optional(text),
  submitted: flag,
});
const kindsWithoutForecast: OrderKind[] = ['enrol', 'firmware', 'transfer'];

export interface Consequences extends Omit<ReturnType<typeof answerShape>, 'changes'> {
  /** One sentence for each change, in the page's language. */
  changes: string[];
}

export function hasForecast({ kind }: Proposal): boolean {
  return !kindsWithoutForecast.includes(kind);
}

function failureText(error: unknown): string {
  if (error instanceof Unreachable) return say('consequences.unreachable');
  if (isDenied(error)) return say('consequences.forbidden');
  if (!(error instanceof ApiError)) return say('consequences.malformed');
  return error.status === 404 ? say('consequences.unsupported') : error.message;
}

/**
 * The order is sent without its signatures, so that looking at a signed file does not let the
 * authority submit it. If there is no forecast, the error's message says why.
 */
export async function consequencesOf(api: Api, { encoded }: Proposal): Promise<Consequences> {
  const { version, payload, salt, content } = parse(fileShape, fromHex(encoded));
  const file = encode([version, payload, [], salt, content]);
  try {
    const answer = await api.json('/consequences', answerShape, file);
    return { ...answer, changes: answer.changes.map((change) => change.text[language]) };
  } catch (error) {
    throw new Error(failureText(error), { cause: error });
  }
}
