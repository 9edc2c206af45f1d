// What hosts report about restricted GPUs: their gates, and any use during a suspension.
import { timeText } from '../base/time';
import type { Order } from '../core/questions';
import { isDenied } from '../model/api';
import { targetsMax } from '../model/drafts';
import { countGates, periodSince, reportedUse } from '../model/enforcement';
import type { Outlook } from '../model/outlook';
import { Mark } from '../parts/basis';
import { useSnapshot } from '../parts/hooks';
import { useHours } from '../parts/use-usage';
import { say } from '../words/language';

export function GateReports({ gpus }: { gpus: Outlook[] }) {
  const { now } = useSnapshot();
  return (
    <>
      {countGates(gpus, now).map(([gate, count]) => (
        <p key={gate} class="host-report">
          {say(`gates.${gate}`, count)} {gate !== 'unknown' && <Mark by="server" asOf={0} />}
        </p>
      ))}
    </>
  );
}

interface UseProps {
  /** A suspension that has taken effect. */
  order: Order;
  gpus: Outlook[];
}

function absenceText(error?: Error): string {
  if (!error) return say('loading');
  return isDenied(error) ? say('useSince.denied') : say('useSince.failed', error.message);
}

function UseReport({ order, gpus }: UseProps) {
  const { now, outlooks } = useSnapshot();
  const { from, days } = periodSince(order.binds, now);
  // The authority adds up one GPU or all. Only an order for the whole fleet suspends more than this.
  const chips = gpus.length <= targetsMax ? gpus.map(({ chip }) => chip.id) : undefined;
  const { value: hours, error } = useHours(days, chips);
  if (!hours) return <>{absenceText(error)}</>;
  const gpuCount = (chips ?? outlooks).length;
  const use = reportedUse(hours, { from, now, gpuCount });
  if (!use && !hours.isCollecting) return <>{say('useSince.notCollected')}</>;
  if (!use) return <>{say('useSince.unreported', timeText(from))}</>;
  return (
    <>
      {use.busyHours > 0 ? (
        <b>{say('useSince.some', use.busyHours, timeText(from))}</b>
      ) : (
        say('useSince.none', timeText(from))
      )}{' '}
      {say('useSince.coverage', use.coveredPercent)}{' '}
      {gpuCount > gpus.length && `${say('useSince.others', gpuCount - gpus.length)} `}
      <Mark by="server" asOf={hours.until} />
    </>
  );
}

export function UseSince(props: UseProps) {
  if (props.gpus.length === 0) return null;
  return (
    <p class="host-report">
      <UseReport {...props} />
    </p>
  );
}
