/** The outage as Kubernetes sees it: the nodes in the API server, at the playhead and over time. */
import { Map as MapIcon, Server } from 'lucide-react';
import { type HasConditions, readyCondition } from '../../../../kube/api/ready-condition.ts';
import type { ActiveFault } from '../../../../protocol/fault.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatDuration } from '../../../kit/template.ts';
import { useFaults, useObjects, useSession, useSessionState } from '../../../session/hooks.ts';
import type { OutageAxis } from './axis.ts';
import { ObserverRow } from './observer-row.tsx';
import { Lane } from './lane.tsx';
import { nodeLane, partLane, serviceLane, observedService, type LaneSegment } from './cluster-lanes.ts';
import { machineOfFault, type Outage } from './outage-at.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import css from './outage.module.css';

const NODES_MAX = 3;

interface ClusterRowProps {
  readonly outage: Outage;
  readonly axis: OutageAxis;
  readonly isLarge: boolean;
}

/** What Kubernetes knows: the nodes as the API server has them at the playhead, and the same over time. */
export function ClusterRow({ outage, axis, isLarge }: ClusterRowProps) {
  const t = useText();
  const { trace } = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const { nameOf } = usePartNames();
  const { fault } = outage;
  const machine = machineOfFault(fault);
  const isNode =
    trace.objectAt(`nodes/${machine}`, us) !== undefined &&
    !('part' in fault && !fault.part.startsWith('kubelet/'));
  const what = 'part' in fault ? nameOf(fault.part) : machine === '' ? t('outage.link') : machine;
  const lane = isNode ? nodeLane(trace, machine, outage, axis, us) : partLane(what, outage, axis, us);
  const service = observedService(trace, us);
  const served = service === undefined ? [] : serviceLane(trace, service, outage, axis, us);
  const last = lane.at(-1);
  return (
    <ObserverRow
      subject="cluster-state"
      icon={MapIcon}
      name={t('outage.map')}
      hint={t('outage.map.hint')}
      left={isLarge ? <b className={css.big}>{what}</b> : <SmallNodes lit={machine} />}
      right={
        <>
          {last !== undefined && <Since last={last} />}
          {service !== undefined && served.at(-1) !== undefined && (
            <Since last={served.at(-1) as LaneSegment} />
          )}
        </>
      }
    >
      <Lane label={what} axis={axis} stretches={lane} />
      {served.length > 0 && <Lane label={service?.name ?? ''} axis={axis} stretches={served} />}
    </ObserverRow>
  );
}

/** What is so at the playhead, and since when. */
function Since({ last }: { readonly last: LaneSegment }) {
  const t = useText();
  return (
    <p>
      {t.say({ code: last.code, params: last.params })}
      <small>{t('outage.since', { time: formatDuration(last.fromUs) })}</small>
    </p>
  );
}

const isOff = (faults: readonly ActiveFault[], machine: string) =>
  faults.some(({ fault }) => fault.kind === 'power-off' && fault.machine === machine);

/** The map in small: the nodes, the one that it is about among them. */
function SmallNodes({ lit }: { readonly lit: string }) {
  const t = useText();
  const faults = useFaults();
  const all = useObjects('nodes/');
  const names = all.map(({ key }) => key.slice('nodes/'.length));
  const first = Math.max(0, Math.min(names.indexOf(lit) - 1, names.length - NODES_MAX));
  const shown = all.slice(first, first + NODES_MAX);
  return (
    <div className={css.small}>
      <span className={css.plane}>{t('outage.plane')}</span>
      <ul>
        {shown.map(({ key, object }) => {
          const name = key.slice('nodes/'.length);
          const ready = readyCondition(object as HasConditions)?.status;
          const isReady = ready === 'True';
          return (
            <li key={key} data-off={isOff(faults, name)} data-lit={name === lit}>
              <Server size={14} strokeWidth={1.75} aria-hidden />
              <b>{name}</b>
              <StatusGlyph
                status={isReady ? 'ready' : ready === 'False' ? 'failed' : 'unknown'}
                word={isReady ? 'Ready' : 'NotReady'}
              />
            </li>
          );
        })}
        {all.length > shown.length && (
          <li data-more>{t('outage.moreNodes', { n: all.length - shown.length })}</li>
        )}
      </ul>
    </div>
  );
}
