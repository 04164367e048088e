import { Map as MapIcon, Server } from 'lucide-react';
import { type HasConditions, readyCondition } from '../../../kube/ready-condition.ts';
import type { ActiveFault } from '../../../protocol/fault.ts';
import { useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { formatDuration } from '../../kit/template.ts';
import { useFaults, useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { usePartNames } from '../inspector/part-names.ts';
import type { Axis } from './axis.ts';
import { Eye } from './eye.tsx';
import { Lane } from './lane.tsx';
import { nodeLane, partLane, serviceLane, serviceOf, type Stretch } from './map-lanes.ts';
import { machineOf, type Outage } from './outage-at.ts';
import css from './outage.module.css';

const NODES_MAX = 3;

interface MapEyeProps {
  readonly outage: Outage;
  readonly axis: Axis;
  readonly isLarge: boolean;
}

/** What Kubernetes knows: the nodes as the API server has them at the playhead, and the same over time. */
export function MapEye({ outage, axis, isLarge }: MapEyeProps) {
  const t = useText();
  const { trace } = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const { nameOf } = usePartNames();
  const { fault } = outage;
  const machine = machineOf(fault);
  const isNode =
    trace.objectAt(`nodes/${machine}`, us) !== undefined &&
    !('part' in fault && !fault.part.startsWith('kubelet/'));
  const what = 'part' in fault ? nameOf(fault.part) : machine === '' ? t('outage.link') : machine;
  const lane = isNode ? nodeLane(trace, machine, outage, axis, us) : partLane(what, outage, axis, us);
  const service = serviceOf(trace, us);
  const served = service === undefined ? [] : serviceLane(trace, service, outage, axis, us);
  const last = lane.at(-1);
  return (
    <Eye
      icon={MapIcon}
      name={t('outage.map')}
      hint={t('outage.map.hint')}
      left={isLarge ? <b className={css.big}>{what}</b> : <SmallNodes lit={machine} />}
      right={
        <>
          {last !== undefined && <Since last={last} />}
          {service !== undefined && served.at(-1) !== undefined && <Since last={served.at(-1) as Stretch} />}
        </>
      }
    >
      <Lane label={what} axis={axis} stretches={lane} />
      {served.length > 0 && <Lane label={service?.name ?? ''} axis={axis} stretches={served} />}
    </Eye>
  );
}

/** What is so at the playhead, and since when. */
function Since({ last }: { readonly last: Stretch }) {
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
