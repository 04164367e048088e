/** Messages in order of time. Each row opens its evidence. */
import { observed } from '../../../../protocol/evidence.ts';
import type { EventId } from '../../../../protocol/ids.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { resourceInKey, subjectOfHop, verbWithReason } from '../../../narration/event-text.ts';
import { highlightHandlers, highlightKeysOf } from '../../../session/highlight.ts';
import { useSession } from '../../../session/hooks.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import { useOpenEvidence } from '../panel-context.ts';
import { kindOfKey } from '../subject.ts';
import { shortPartOf } from './names.ts';
import css from './time.module.css';
import { isWatchEvent } from './why.ts';

/** One response of a watch, whose verb is that of its change unless it has several. */
const isEtcdWatch = ({ wire, role, verb }: HopEvent): boolean =>
  wire === 'etcd' && role === 'event' && ['PUT', 'DELETE', 'events'].includes(verb);

/** A word or two after the verb. */
function noteOf(hop: HopEvent, t: Translate): string {
  const { wire, role, verb, label } = hop;
  if (isEtcdWatch(hop)) return t(verb === 'events' ? 'evidence.table.changes' : 'evidence.table.change');
  if (isWatchEvent(hop) || (wire === 'etcd' && role === 'event')) return 'watch';
  if (wire === 'http' && role !== 'request') return verbWithReason(verb).slice(verb.length);
  if (wire === 'http') return subjectOfHop(hop).split('/').at(-1) ?? '';
  if (wire === 'etcd' || verb === 'MsgProp')
    return label.replace(/\/registry\/(\S+)/, (_, key: string) => kindOfKey(resourceInKey(key)));
  return wire === 'raft' ? label.replace(/^term \d+ ?/, '') : subjectOfHop(hop);
}

const UNBROKEN_LETTERS_MAX = 16;

const PartCell = ({ name }: { readonly name: string }) => (
  <td data-short={name.length <= UNBROKEN_LETTERS_MAX}>{name}</td>
);

interface MessageTableProps {
  readonly hops: readonly HopEvent[];
  /** Times count from here. */
  readonly originUs: number;
  readonly current?: EventId;
}

export function MessageTable({ hops, originUs, current }: MessageTableProps) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const open = useOpenEvidence();
  return (
    <table className={css.messages}>
      <thead>
        <tr>
          <th>ms</th>
          <th>{t('evidence.table.from')}</th>
          <th>{t('evidence.table.to')}</th>
          <th>{t('evidence.table.message')}</th>
        </tr>
      </thead>
      <tbody>
        {hops.map((hop) => (
          <tr key={hop.id} aria-current={hop.id === current || undefined}>
            <td>{((hop.atUs - originUs) / 1000).toFixed(2)}</td>
            <PartCell name={shortPartOf(hop.from, names)} />
            <PartCell name={shortPartOf(hop.to, names)} />
            <td>
              <button
                type="button"
                onClick={() => open(observed(hop))}
                {...highlightHandlers(session, highlightKeysOf(hop))}
              >
                <b style={{ color: isWatchEvent(hop) ? 'var(--accent)' : `var(--w-${hop.wire}, var(--t1))` }}>
                  {isEtcdWatch(hop) ? 'Watch' : hop.verb}
                </b>{' '}
                {noteOf(hop, t)}
              </button>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
