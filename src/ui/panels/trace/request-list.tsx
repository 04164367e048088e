import { useState } from 'react';
import type { HopEvent } from '../../../protocol/trace.ts';
import { isProgramPart, titleOfProgram } from '../../../protocol/external-program.ts';
import { APISERVER, CONTROLLERS, SCHEDULER } from '../../cluster-model/components/topology.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { FirstPodButton } from '../../widgets/kubectl/first-pod-button.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import css from './request-list.module.css';
import { type RequestFilter, requestRows, requestsAround } from './request-rows.ts';

const ANY: RequestFilter = { wire: '', verb: '' };

/** Every request and one-way message around the playhead, as an access log: the newest is marked, what is not played yet stands dim and says "later". */
export function RequestList() {
  const t = useText();
  const session = useSession();
  const picked = useSessionState((s) => (s.selection?.kind === 'hop' ? s.selection.id : ''));
  const [filter, setFilter] = useState(ANY);
  useAtPlayhead((trace, us) => `${trace.version} ${countUpTo(trace.hops, us, (hop) => hop.atUs)}`);
  const sent = requestsAround(session.trace.foreground, session.playhead.us);
  const us = session.playhead.us;
  const { later, played } = requestRows(sent, us, filter);
  return (
    <section className={css.whole} aria-label={t('panels.requests.title')}>
      <Head sent={sent} us={us} shown={played.length} filter={filter} onFilter={setFilter} />
      <div className={css.scroll}>
        <table>
          <thead>
            <tr>
              <th className={css.number}>ms</th>
              <th>{t('panels.requests.verb')}</th>
              <th className={css.uri}>URI</th>
              <th>{t('panels.requests.code')}</th>
              <th className={css.number}>µs</th>
              <th className={css.number}>{t('panels.requests.bytes')}</th>
            </tr>
          </thead>
          <tbody>
            {[...later, ...played].map((hop) => (
              <Row
                key={hop.id}
                hop={hop}
                us={us}
                picked={picked === String(hop.id)}
                current={hop === played[0]}
              />
            ))}
          </tbody>
        </table>
        {later.length + played.length === 0 && (
          <div className={css.none}>
            <p>{t('panels.requests.none')}</p>
            {sent.length > 0 ? (
              <Button onClick={() => setFilter(ANY)}>{t('panels.requests.showAll')}</Button>
            ) : (
              <FirstPodButton />
            )}
          </div>
        )}
      </div>
    </section>
  );
}

interface HeadProps {
  /** What was sent around the playhead, whatever the filter. */
  readonly sent: readonly HopEvent[];
  readonly us: number;
  readonly shown: number;
  readonly filter: RequestFilter;
  readonly onFilter: (filter: RequestFilter) => void;
}

/** How many of how many, and the choice of wires and verbs. */
function Head({ sent, us, shown, filter, onFilter }: HeadProps) {
  const t = useText();
  return (
    <header>
      <span className="t3">
        {t('panels.requests.inView', {
          shown,
          all: sent.filter((hop) => hop.atUs <= us).length,
        })}
      </span>
      <span className={css.filters}>
        <Choice
          label={t('panels.requests.wires')}
          all={t('panels.requests.allWires')}
          values={sent.map((hop) => hop.wire)}
          value={filter.wire}
          onChange={(wire) => onFilter({ wire, verb: '' })}
        />
        <Choice
          label={t('panels.requests.verbs')}
          all={t('panels.requests.allVerbs')}
          values={sent.filter((hop) => filter.wire === '' || hop.wire === filter.wire).map((hop) => hop.verb)}
          value={filter.verb}
          onChange={(verb) => onFilter({ ...filter, verb })}
        />
      </span>
    </header>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly all: string;
  readonly values: readonly string[];
  readonly value: string;
  readonly onChange: (value: string) => void;
}

/** One of what there is, or all. */
function Choice({ label, all, values, value, onChange }: ChoiceProps) {
  const known = [...new Set(value === '' ? values : [...values, value])].sort();
  return (
    <select aria-label={label} value={value} onChange={(event) => onChange(event.target.value)}>
      <option value="">{all}</option>
      {known.map((one) => (
        <option key={one} value={one}>
          {one}
        </option>
      ))}
    </select>
  );
}

/** A path says of itself where it goes; what else travels is told by its content and by its two ends. */
function requestLabel(hop: HopEvent): string {
  if (hop.wire === 'http' && hop.role === 'request') return hop.label;
  return hop.wire === 'raft'
    ? `${hop.from} → ${hop.to}  ${hop.label}`
    : `${hop.label} · ${shortPart(hop.from)} → ${shortPart(hop.to)}`;
}

const REPLICATED: ReadonlySet<string> = new Set([APISERVER, SCHEDULER, CONTROLLERS]);

/** `kube-apiserver/cp-1` → `kube-apiserver`, `kubelet/node-2` stays: only nodes have more than one of a kind on the wire. */
function shortPart(part: string): string {
  if (isProgramPart(part)) return titleOfProgram(part);
  const [kind = part] = part.split('/');
  return REPLICATED.has(kind) ? kind : part;
}

interface RowProps {
  readonly hop: HopEvent;
  readonly us: number;
  readonly picked: boolean;
  /** The last one that was sent up to the playhead. */
  readonly current: boolean;
}

function Row({ hop, us, picked, current }: RowProps) {
  const t = useText();
  const session = useSession();
  const answer = hop.role === 'request' ? session.trace.answerOf(hop.exchange) : undefined;
  const answered = answer !== undefined && answer.dueAtUs <= us;
  const later = hop.atUs > us;
  const state = later
    ? t('panels.requests.later')
    : answered
      ? answer.verb
      : hop.role === 'request'
        ? t('panels.requests.open')
        : '';
  const took = later
    ? 0
    : answered
      ? answer.dueAtUs - hop.atUs
      : hop.role === 'event'
        ? hop.dueAtUs - hop.atUs
        : 0;
  return (
    <tr data-later={later} data-picked={picked} aria-current={current ? 'step' : undefined}>
      <td className={`${css.time} ${css.number}`}>{(hop.atUs / 1000).toFixed(3)}</td>
      <td className={css.verb} style={{ color: later ? undefined : `var(--w-${hop.wire})` }}>
        {hop.verb}
      </td>
      <td className={css.uri}>
        <button type="button" onClick={() => session.select({ kind: 'hop', id: String(hop.id) })}>
          {requestLabel(hop)}
        </button>
      </td>
      <td>{state}</td>
      <td className={css.number}>{took > 0 ? took.toLocaleString('en').replaceAll(',', ' ') : ''}</td>
      <td className={css.number}>
        {hop.sizeInBytes > 0 ? hop.sizeInBytes.toLocaleString('en').replaceAll(',', ' ') : ''}
      </td>
    </tr>
  );
}
