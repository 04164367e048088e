/** A workload's Pods as cells, by ReplicaSet. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { revisionOf } from '../../../kube/pods/rolling-update.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, column, row } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Note, PodState } from '../../shapes/poses/pose.ts';
import { centred, clipped, icon, MEDIUM, TONES } from '../../shapes/basics.ts';
import { blockLook } from '../../shapes/things/pod.ts';
import { podStateOf } from '../../story/poses/nodes.ts';

export interface Revision {
  /** 0 if the Pods have no ReplicaSet of a Deployment. */
  readonly number: number;
  readonly states: readonly PodState[];
}

const SIZE = { width: 180, height: 44 } as const;
const CELL = { width: 26, height: 18, gap: 4 } as const;
const CELLS_MAX = 24;

/** Oldest first. */
export function revisionsAt(trace: TraceWindow, us: number, { metadata }: KubeObject): readonly Revision[] {
  const objectsOf = (resource: string) =>
    trace.objectsAt(us, `${resource}/${metadata.namespace}/`).map(({ object }) => object as KubeObject);
  const numbers = new Map([
    [metadata.uid, 0],
    ...objectsOf('replicasets.apps')
      .filter((one) => controllerOf(one)?.uid === metadata.uid)
      .map((one) => [one.metadata.uid, revisionOf(one)] as const),
  ]);
  const pods = (objectsOf('pods') as Pod[]).filter((pod) => !isPodTerminal(pod));
  return [...groupBy(pods, (pod) => numbers.get(controllerOf(pod)?.uid))]
    .flatMap(([number, own]) => (number === undefined ? [] : { number, states: own.map(podStateOf) }))
    .sort((a, b) => a.number - b.number);
}

/** Set while a rollout's new Pods fail and an older revision still has ready ones. */
export function stalledRolloutNote(revisions: readonly Revision[], t: Translate): Note | undefined {
  const newest = revisions.at(-1);
  const old = revisions.slice(0, -1).findLast(({ states }) => states.includes('ready'));
  return newest?.states.includes('failing') && old
    ? { text: t('hands.rollout.failing', { n: newest.number, old: old.number }), tone: 'warning' }
    : undefined;
}

/** `change` replicas would be added to the newest revision, or taken from it. */
export function revisionsBox(all: readonly Revision[], change: number, colour: string, t: Translate): Box {
  const shown = all.length > 0 ? all.slice(-2) : [{ number: 0, states: [] }];
  const width = (SIZE.width + 8) / shown.length - 8;
  const group = ({ number, states }: Revision, i: number) => {
    const isOutdated = i < shown.length - 1;
    const added: readonly PodState[] =
      isOutdated || change === 0 ? [] : [change > 0 ? 'starting' : 'terminating'];
    const cells = [...states.slice(added[0] === 'terminating' ? 1 : 0), ...added].slice(
      -CELLS_MAX / shown.length,
    );
    const gap = cells.length > 6 ? 1.5 : CELL.gap;
    const cellWidth = Math.min(CELL.width, (width + gap) / cells.length - gap);
    const cell = (state: PodState) =>
      centred(
        {
          ...CELL,
          width: cellWidth,
          paint: { ...blockLook({ state, isOutdated }, colour).paint, radius: 4 },
        },
        state === 'failing' && cellWidth > 13 && icon('cross', 13, TONES.bad),
      );
    return column(
      { width, gap: 2 },
      row({ gap, height: CELL.height }, ...cells.map(cell)),
      number > 0 && clipped(t('hands.revision', { n: number }), MEDIUM.label, width, 'var(--t2)'),
    );
  };
  return row({ ...SIZE, gap: 8, align: 'start' }, ...shown.map(group));
}
