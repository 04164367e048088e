/** Shows the Event of an unschedulable Pod and what would requeue it. */
import type { Decision } from '../../../protocol/view-state.ts';
import { useText } from '../../kit/i18n.ts';
import css from './decision-story.module.css';

/** A Pod that fits nowhere: the sentence of its Event as Kubernetes writes it, and what would wake the Pod. */
export function UnschedulableNote({ decision }: { readonly decision: Decision }) {
  const t = useText();
  const rejectors = new Set(
    decision.nodes.flatMap(({ filters }) => filters.flatMap(({ plugin, fits }) => (fits ? [] : [plugin]))),
  );
  const events = [...rejectors].map((plugin) =>
    t.say({ code: t.has(`xray.wakes.${plugin}`) ? `xray.wakes.${plugin}` : 'xray.wakes.other' }),
  );
  return (
    <>
      <p className={css.event}>
        <b>FailedScheduling</b> {decision.message}
      </p>
      {events.length > 0 && <p>{t('decision.waitsFor', { events: [...new Set(events)].join('; ') })}</p>}
    </>
  );
}
