/** The controls on a cluster's card. They are HTML, so that they keep their tab order. */
import { Power, Scissors, ZoomIn } from 'lucide-react';
import { type KeyboardEvent, useCallback } from 'react';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import {
  clusterFaultIds,
  type Outage,
  outageFaultsFor,
  outageOf,
} from '../../../pictures/federation/cluster-view.ts';
import { useAllClusters } from '../../../scene/use-all-clusters.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import css from './federation.module.css';

export function MemberButtons({ name }: { readonly name: string }) {
  const t = useText();
  const session = useSession();
  const { outage: current } = useAllClusters(
    useCallback(
      (trace: TraceWindow, us: number) => outageOf(trace, us, session.clusters.world, name),
      [session, name],
    ),
    'sometimes',
  );
  return (
    <>
      <OutageButton outage="cut" {...{ name, current }} />
      <OutageButton outage="off" {...{ name, current }} />
      <IconButton
        icon={ZoomIn}
        size="small"
        label={t('canvas.clusters.lookInto', { name })}
        keyName="Enter"
        onClick={() => session.lookInto(name)}
      />
    </>
  );
}

/** Isolates a whole cluster or powers it off. A second click undoes that. */
function OutageButton({
  outage,
  name,
  current,
}: {
  readonly outage: Outage;
  readonly name: string;
  readonly current: Outage | null;
}) {
  const t = useText();
  const session = useSession();
  const isOn = current === outage;
  const change = () => {
    const { trace, world } = session.clusters;
    const heal = clusterFaultIds(trace, session.playhead.us, world, name);
    const begin = isOn ? [] : outageFaultsFor(outage, world, name);
    // Karmada is what reacts to the outage, so the captions follow it.
    session.lookInto(session.state.clusters[0] ?? '', { fromAfar: true });
    void session.actAsIs({ kind: 'faults', begin, heal });
  };
  return (
    <IconButton
      icon={outage === 'cut' ? Scissors : Power}
      size="small"
      label={t(isOn ? `canvas.clusters.${outage}.end` : `canvas.clusters.${outage}`, { name })}
      pressed={isOn}
      onClick={change}
    />
  );
}

/** A click selects the cluster, and a double click or Enter opens it. Left and right go to its neighbors. */
export function ClusterName({ cluster, title }: { readonly cluster: string; readonly title: string }) {
  const session = useSession();
  const isSelected = useSessionState((state) => state.cluster === cluster);
  const onKeyDown = (event: KeyboardEvent<HTMLButtonElement>) => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (step === 0 && event.key !== 'Enter') return;
    event.preventDefault();
    event.stopPropagation();
    if (step === 0) session.lookInto(cluster);
    else neighbour(event.currentTarget, step)?.focus();
  };
  return (
    <button
      type="button"
      className={css.name}
      data-cluster={cluster}
      data-own-keys
      aria-label={title}
      aria-pressed={isSelected}
      onClick={() => session.lookInto(cluster, { fromAfar: true })}
      onDoubleClick={() => session.lookInto(cluster)}
      onKeyDown={onKeyDown}
    />
  );
}

function neighbour(own: HTMLElement, step: 1 | -1): HTMLElement | undefined {
  const all = [...document.querySelectorAll<HTMLElement>('button[data-cluster]')];
  return all[(all.indexOf(own) + step + all.length) % all.length];
}
