// Chip: why may it work, where is it reported to be, what did it do?
import { hour, timeText } from '../base/time';
import type { Statement } from '../core/questions';
import { type Basis, basisInLog } from '../model/basis';
import { collectBundle } from '../model/bundles';
import { gateOf, isRestricted } from '../model/enforcement';
import { chipName } from '../model/fleet';
import type { Outlook } from '../model/outlook';
import { AllowanceFact } from '../parts/allowance';
import { Fact, Mark } from '../parts/basis';
import { Card, Headline, IdLink, Progress } from '../parts/blocks';
import { download } from '../parts/files';
import { Forecast } from '../parts/forecast';
import { useLoaded, useSnapshot } from '../parts/hooks';
import { DiscMap } from '../parts/map';
import { Verdict } from '../parts/verdict';
import { numberText, say } from '../words/language';
import {
  labelBasis,
  nameBasis,
  nextEvent,
  standingBasis,
  standingText,
  toneOf,
} from './chip-facts';
import { GateReports, UseSince } from './enforcement';
import { OrderList } from './orders';

const joulesPerKwh = 3.6e6;

function Grounds({ outlook }: { outlook: Outlook }) {
  const { id, enrolment, statement, leaf } = outlook.chip;
  const gate = gateOf(outlook, useSnapshot().now);
  const unlicensed = statement?.licence === 0 ? standingBasis(outlook) : undefined;
  return (
    <dl>
      <Fact name={say('chip')} basis={labelBasis(outlook)}>
        <bdi>{outlook.model}</bdi> · <bdi>{outlook.serial}</bdi>
        <br />
        <code>{id}</code>
      </Fact>
      <Fact name={say('standing')} basis={standingBasis(outlook)}>
        {standingText(outlook)}
        <br />
        {statement?.reason}
      </Fact>
      <Fact name={say('newestLicence')} basis={leaf ? basisInLog(leaf) : unlicensed}>
        {leaf ? (
          <>
            {leaf.denied
              ? say('denied', leaf.reason)
              : say('terms', timeText(leaf.notAfter), leaf.clusterMax, leaf.allowance)}{' '}
            <IdLink to="order" id={leaf.batch} />
          </>
        ) : (
          say('none')
        )}
      </Fact>
      <AllowanceFact outlook={outlook} />
      <Fact
        name={say('gate.title')}
        basis={gate === 'unknown' ? undefined : { by: 'server', asOf: 0 }}
      >
        {say(`gate.${gate}`)}
      </Fact>
      <Fact name={say('kind.enrol')} basis={enrolment && basisInLog(enrolment)}>
        {enrolment && <IdLink to="order" id={enrolment.order} />}
      </Fact>
    </dl>
  );
}

function Usage({ statement, basis }: { statement?: Statement; basis: Basis }) {
  if (!statement) return <p class="quiet">{say('unknown')}</p>;
  const { chipMillis, joules, teraOpsLow, teraOpsHigh, refusals, firmware } = statement;
  return (
    <dl>
      <Fact name={say('metered')} basis={basis}>
        {say('hoursAndEnergy', chipMillis / hour, joules / joulesPerKwh)}
      </Fact>
      <Fact name={say('teraOps')} basis={basis}>
        {numberText(teraOpsLow)} – {numberText(teraOpsHigh)}
      </Fact>
      <Fact name={say('refusals')} basis={basis}>
        {numberText(refusals)}
      </Fact>
      <Fact name={say('kind.firmware')} basis={basis}>
        <code>{firmware}</code>
      </Fact>
    </dl>
  );
}

function History({ outlook: { chip, time } }: { outlook: Outlook }) {
  const { watch } = useSnapshot();
  const judge = async () => {
    const bytes = await collectBundle(watch, chip.id);
    return {
      bytes,
      verdicts: await watch.law.verifier.judgeBundle(bytes, watch.access.trust || undefined),
    };
  };
  const isWithheld = watch.fleet.areLocationsWithheld;
  const isReady = watch.law.charters.length > 0 && !isWithheld;
  const bundle = useLoaded(() => (isReady ? judge() : undefined), [isReady, time]);
  const { value } = bundle;
  return (
    <Card title={say('obeyed')}>
      {isWithheld ? <p class="quiet">{say('bundleWithheld')}</p> : <Progress of={bundle} />}
      {value && <Verdict {...value.verdicts} />}
      {value && (
        <button onClick={() => download(`${chip.id}.bundle`, value.bytes)}>
          {say('saveBundle')}
        </button>
      )}
    </Card>
  );
}

export function ChipScreen({ subject }: { subject: string }) {
  const snapshot = useSnapshot();
  const outlook = snapshot.outlooks.find(({ chip }) => chip.id === subject);
  if (!outlook)
    return <p role="status">{say(snapshot.watch.fleet.isListed ? 'noSuchChip' : 'loading')}</p>;
  const { statement, faults } = outlook.chip;
  const next = nextEvent(outlook, snapshot.now);
  const binding = outlook.suspensions.find(({ order }) => order.binds <= snapshot.now);
  return (
    <>
      <Headline tone={toneOf(outlook.concern, snapshot)} text={say(`concern.${outlook.concern}`)}>
        <p>
          <b>
            <bdi>{chipName(outlook.chip)}</bdi>
          </b>{' '}
          <Mark {...(nameBasis(outlook) ?? labelBasis(outlook))} />
        </p>
        {next && (
          <p>
            {next.text} <Mark {...next} />
          </p>
        )}
        {binding && outlook.concern === 'suspended' && (
          <UseSince order={binding.order} gpus={[outlook]} />
        )}
        {isRestricted(outlook) && <GateReports gpus={[outlook]} />}
        {Object.values(faults)
          .filter(Boolean)
          .map((fault) => (
            <p key={fault}>{fault}</p>
          ))}
        <p>
          <a href={`#/draft?chips=${subject}`}>{say('screen.draft')}</a>
        </p>
      </Headline>
      <div class="pair">
        <Card title={say('why')}>
          <Grounds outlook={outlook} />
        </Card>
        <Card title={say('where')}>
          <DiscMap rangings={statement?.rangings ?? []} />
          <dl>
            <Fact name={say('fence')} basis={statement && standingBasis(outlook)}>
              {statement && say(`fence.${statement.fence}`)}
            </Fact>
          </dl>
        </Card>
        <Card title={say('did')}>
          <Usage statement={statement} basis={standingBasis(outlook)} />
          <a href={`#/usage?of=${subject}`}>{say('usage.ofGpu')}</a>
        </Card>
        <Card title={say('forecast')}>
          <Forecast outlooks={[outlook]} />
        </Card>
      </div>
      <History outlook={outlook} />
      <OrderList orders={snapshot.suspensions.ordersFor(subject)} />
    </>
  );
}
