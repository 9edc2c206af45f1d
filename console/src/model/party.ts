// What a party of the charter does with its key.
import { fromHex, utf8 } from '../base/bytes';
import { must } from '../base/shape';
import type { Admission, InboxItem, Proposal } from '../core/signing';
import { say } from '../words/language';
import type { Api } from './api';
import { propose } from './drafts';
import type { SigningKey } from './signing-key';
import type { Watch } from './watch';

const appealSizeMax = 512;

export class Party {
  constructor(
    private readonly key: SigningKey,
    private readonly watch: Watch,
    private readonly api: Api,
  ) {}

  /** Its entry in the charter in force. An amendment may remove it. */
  get entry() {
    const { law, now } = this.watch;
    if (law.charters.length === 0) return undefined;
    return law.inForce(now).parties.find(({ keys }) => keys.includes(this.key.publicKey.key));
  }

  isAmong(names: string[]): boolean {
    const { entry } = this;
    return entry !== undefined && names.includes(entry.name);
  }

  /** A party that has declined can still change its mind. */
  canSign({ state, waitsFor, decliners }: InboxItem): boolean {
    return (state === 'open' || state === 'blocked') && this.isAmong([...waitsFor, ...decliners]);
  }

  /** Returns the proposal with everybody's signatures. */
  async sign({ id, encoded }: Proposal): Promise<Proposal> {
    const order = [fromHex(id), fromHex(encoded)] as const;
    const signed = await this.key.core.ask('signOrder', ...this.context(), ...order);
    return propose(this.watch, this.api, fromHex(signed));
  }

  async admit({ encoded }: Admission) {
    const signed = await this.key.core.ask('signAdmission', ...this.context(), fromHex(encoded));
    must(signed, say('admission.notYourTurn'));
    await this.api.bytes('/admissions', fromHex(signed));
  }

  async decline({ id }: InboxItem) {
    const signed = await this.key.core.ask('signDecline', ...this.context(), fromHex(id));
    await this.api.bytes('/proposals/declines', fromHex(signed));
  }

  async appeal(order: string, text: string) {
    must(text && utf8(text).length <= appealSizeMax, say('reasonSize', appealSizeMax));
    const signed = await this.key.core.ask('signAppeal', ...this.context(), fromHex(order), text);
    await this.api.bytes('/appeals', fromHex(signed));
  }

  private context() {
    const { law, log, now } = this.watch;
    must(!log.split, say('log.split'));
    return [fromHex(law.inForce(now).encoded), now] as const;
  }
}
