// Quorums in the grammar of C2SP tlog-policy.
import { fromBase64, toHex, utf8 } from '../base/bytes';
import { must } from '../base/shape';
import { hashOf } from './crypto';

export interface NoteKey {
  name: string;
  id: string;
  key: string;
}

type Rule = (present: string[]) => boolean;

const keyTypes = { log: 1, witness: 4 };

function noteKey(vkey: string, type: number): NoteKey {
  const [name = '', id = '', ...rest] = vkey.split('+');
  const typed = fromBase64(rest.join('+'));
  must(typed.length === 33 && typed[0] === type, 'a key has the wrong type');
  must(hashOf(utf8(`${name}\n`), typed).slice(0, 8) === id, 'a key does not match its ID');
  return { name, id, key: toHex(typed.subarray(1)) };
}

export class Policy {
  readonly logs: NoteKey[] = [];
  /** By their names in the policy, in its order. */
  readonly witnesses = new Map<string, NoteKey>();
  private readonly rules = new Map<string, Rule>([['none', () => true]]);
  private readonly grouped = new Set(['none']);
  private quorum?: Rule;

  /** `parties` are members that the text does not introduce. */
  constructor(source: string, parties: string[] = []) {
    for (const name of parties) this.define(name);
    for (const line of source.split('\n')) this.read(line.split(/[ \t]/).filter(Boolean));
    must(this.quorum, 'the witness policy has no quorum');
  }

  isMetBy(present: string[]): boolean {
    return this.quorum?.(present) ?? false;
  }

  private read([word = '#', name = '', value = '', ...members]: string[]) {
    if (word === 'log') {
      this.logs.push(noteKey(name, keyTypes.log));
    } else if (word === 'witness') {
      this.addWitness(name, noteKey(value, keyTypes.witness));
    } else if (word === 'group') {
      this.addGroup(name, value, members);
    } else if (!word.startsWith('#')) {
      must(word === 'quorum' && !this.quorum && !value, 'the witness policy has an unknown line');
      this.quorum = this.rule(name);
    }
  }

  private addWitness(name: string, added: NoteKey) {
    must(
      [...this.witnesses.values()].every(({ key }) => key !== added.key),
      'a key is listed twice',
    );
    this.witnesses.set(name, added);
    this.define(name);
  }

  private addGroup(name: string, threshold: string, members: string[]) {
    const needed = { any: 1, all: members.length }[threshold] ?? Number(threshold);
    must(needed >= 1 && needed <= members.length, 'a threshold is out of range');
    const rules = members.map((member) => {
      must(!this.grouped.has(member), 'a group member is counted twice');
      this.grouped.add(member);
      return this.rule(member);
    });
    this.define(name, (present) => rules.filter((rule) => rule(present)).length >= needed);
  }

  private define(name: string, rule: Rule = (present) => present.includes(name)) {
    must(!this.rules.has(name), 'a name is defined twice');
    this.rules.set(name, rule);
  }

  private rule(name: string): Rule {
    const rule = this.rules.get(name);
    must(rule, 'a name is not defined');
    return rule;
  }
}
