// Log: one history, all of it, lawful?
import { useMemo } from 'preact/hooks';
import { textOfFile } from '../base/bytes';
import { timeText } from '../base/time';
import { type Cosigner, type Head, orderKinds } from '../core/questions';
import { basisOfHead } from '../model/basis';
import { checkBundleCount, chipsOfOrders } from '../model/bundles';
import { lawfulness, type LogEntry } from '../model/log';
import type { Snapshot } from '../model/snapshot';
import type { Watch } from '../model/watch';
import { Fact } from '../parts/basis';
import { Badge, Card, Headline, IdLink, Progress, type Tone } from '../parts/blocks';
import { download, FileDrop, readFile } from '../parts/files';
import { useSnapshot, useTask } from '../parts/hooks';
import { type Column, List } from '../parts/list';
import { partyText, say } from '../words/language';

const kinds = [...orderKinds, 'appeal', 'finding', 'usage', 'unreadable'] as const;
const verdicts = ['lawful', 'unlawful', 'unjudged'] as const;
const noteSizeMax = 32768;

function answerOf({ watch: { log }, isSure }: Snapshot, unlawful: number): [Tone, string] {
  if (log.split) return ['bad', say('log.split')];
  if (unlawful) return ['bad', say('log.unlawful', unlawful)];
  if (log.progress && !log.head)
    return ['plain', say('log.reading', log.progress.read, log.progress.size)];
  return isSure ? ['good', say('log.fine', log.entries.length)] : ['plain', say('log.unsure')];
}

function HeadFacts({ head }: { head: Head }) {
  const basis = basisOfHead(head);
  const cosigners = (all: Cosigner[]) =>
    all.map(({ name, time }) => (
      <div key={name}>
        {name} · {time ? timeText(time) : <Badge tone="warn">{say('notCosigned')}</Badge>}
      </div>
    ));
  return (
    <dl>
      <Fact name={say('screen.log')} basis={basis}>
        {head.origin} · {say('entryCount', head.size)}
        <br />
        <code>{head.root}</code>
      </Fact>
      <Fact name={say('witnesses')} basis={basis}>
        {cosigners(head.witnesses)}
      </Fact>
      <Fact name={say('mirrors')} basis={basis}>
        {cosigners(head.mirrors)}
      </Fact>
    </dl>
  );
}

function Comparison({ head }: { head: Head }) {
  const { log } = useSnapshot().watch;
  const comparing = useTask<boolean>();
  const compare = async (file: File) => {
    const note = textOfFile(await readFile(file, noteSizeMax));
    return log.compare(`${note.replaceAll('\r\n', '\n').trim()}\n`);
  };
  return (
    <Card title={say('compare')}>
      <p>{say('compareWhy')}</p>
      <button onClick={() => download('checkpoint.txt', head.note)}>{say('saveHead')}</button>
      <FileDrop label={say('otherHead')} onFile={(file) => comparing.run(() => compare(file))} />
      <Progress of={comparing} />
      {comparing.value && (
        <p class="notice plain" role="status">
          {say('sameHistory')}
        </p>
      )}
    </Card>
  );
}

function countText({ kind, count }: LogEntry): string {
  if (!orderKinds.some((one) => one === kind)) return '';
  if (count === 0) return say('wholeFleet');
  return `${kind === 'license' || count === 1 ? '' : '≤ '}${say('chipCount', count)}`;
}

function columnsOf(head: Head): Column<LogEntry>[] {
  const verdict = (entry: LogEntry) =>
    [say(lawfulness(entry)), entry.refused?.text].filter(Boolean).join(': ');
  return [
    { title: say('entry'), text: ({ index }) => String(index) },
    { title: say('kind'), text: ({ kind }) => say(`kind.${kind}`) },
    {
      title: say('screen.order'),
      text: ({ order }) => order,
      view: ({ order }) => order && <IdLink to="order" id={order} />,
    },
    { title: say('scope'), text: countText },
    {
      title: say('signers'),
      text: ({ signers }) => signers.join(', '),
      view: ({ signers }) => signers.map(partyText).join(', '),
    },
    { title: say('issued'), text: ({ issued }) => timeText(issued) },
    {
      title: say('judged'),
      text: verdict,
      basis: (entry) => (entry.refused ? undefined : basisOfHead(head)),
      view: (entry) =>
        entry.refused ? <span class="prose notice bad">{verdict(entry)}</span> : verdict(entry),
    },
  ];
}

async function chipsOf(watch: Watch, entries: LogEntry[]): Promise<string[]> {
  checkBundleCount(entries.length);
  const orders = [];
  for (const { order, refused } of entries) {
    if (order && !refused) orders.push(await watch.law.prove(order));
  }
  return chipsOfOrders(watch, orders);
}

export function LogScreen() {
  const snapshot = useSnapshot();
  const { head, entries } = snapshot.watch.log;
  const rows = useMemo(() => [...entries].reverse(), [entries]);
  const unlawful = useMemo(
    () => entries.filter((entry) => lawfulness(entry) === 'unlawful').length,
    [entries],
  );
  const [tone, text] = answerOf(snapshot, unlawful);
  return (
    <>
      <Headline tone={tone} text={text}>
        <p class="quiet">{say('log.scope')}</p>
      </Headline>
      {head && (
        <>
          <div class="pair">
            <Card title={say('head')}>
              <HeadFacts head={head} />
            </Card>
            <Comparison head={head} />
          </div>
          <List
            name="log"
            title={say('entries')}
            rows={rows}
            columns={columnsOf(head)}
            facets={[
              {
                name: 'kind',
                title: say('kind'),
                options: kinds.map((kind) => [kind, say(`kind.${kind}`)]),
                of: ({ kind }) => kind,
              },
              {
                name: 'judged',
                title: say('judged'),
                options: verdicts.map((one) => [one, say(one)]),
                of: lawfulness,
              },
            ]}
            searched={({ index, kind, order, signers, issued }) =>
              `#${index} ${say(`kind.${kind}`)} ${order} ${signers.join(' ')} ${timeText(issued)}`
            }
            chipsOf={(chosen) => chipsOf(snapshot.watch, chosen)}
          />
        </>
      )}
    </>
  );
}
