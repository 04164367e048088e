/** The followed app's Pods as cells of one size on all nodes, so that they can be counted. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { type App, appOf } from '../../../../kube/relations/app.ts';
import { type Box, type Child, firstFitting, row } from '../../../diagram/box.ts';
import { bold, clipped, code, GROUND, inkOf, SMALL, surface, TONES, word } from '../../../shapes/basics.ts';
import { countWord } from '../../../shapes/count.ts';
import type { PodView } from '../../../shapes/poses/pose.ts';
import { closedPod, podId, podInk, podTarget } from '../../../shapes/things/pod.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { type Entry, podsAt } from '../node/site.ts';
import type { Context } from './context.ts';

const NAMED_MAX = 6;
const CELLS_MAX = 20;
/** Two fit side by side in a folded node, and three beside an open one. */
const WIDTH_IN_EM = 6.3;
const NAMELESS_SIZE = 16;

export function podsPerNodeOf(trace: TraceWindow, us: number, app: App | undefined): number {
  const pods = podsAt(trace, us).filter(({ object }) => object.spec.nodeName && appOf(object).id === app?.id);
  const groups = [...groupBy(pods, ({ object }) => object.spec.nodeName).values()];
  return Math.max(0, ...groups.map(({ length }) => length));
}

/** With one Pod per node, the large cards are easy to count. */
export const isCell = ({ app, podsPerNode }: Context, { object }: Entry): boolean =>
  podsPerNode > 1 && appOf(object).id === app?.id;

/** A tag takes the place of the app's name, so that the cell keeps its size. */
function labelOf(pod: PodView, size: number, width: number): Box {
  const { name, prefix, tag } = pod;
  const ink = podInk(pod);
  const lead =
    tag === undefined
      ? prefix !== undefined && word(prefix, SMALL.label, ink)
      : row(
          { padding: [0, 3], paint: surface(GROUND, { radius: 4 }) },
          bold(tag, SMALL.label, inkOf(TONES.good)),
        );
  const forms: readonly (readonly Child[])[] = [
    [lead, code(name, size, ink)],
    [lead, code(name, SMALL.label, ink)],
    [tag === undefined ? clipped(name, size, width, ink, true) : lead],
  ];
  return firstFitting(forms, { width }, (form) => row({ gap: 3 }, ...form));
}

export function podCells(context: Context, pods: readonly PodView[]): readonly Box[] {
  const { scale, fold, isNarrow, isBesidePanel, podsPerNode, visited } = context;
  const isNamed = podsPerNode <= NAMED_MAX && fold === 0 && !isNarrow && !isBesidePanel;
  const width = isNamed ? scale.label * WIDTH_IN_EM : NAMELESS_SIZE;
  const height = isNamed ? scale.label * 1.6 : NAMELESS_SIZE;
  // Requests come from the right, where the last cell has no neighbour.
  const rankOf = ({ key }: PodView) => Number(visited.has(podId(key)));
  const shown = pods.slice(0, CELLS_MAX).toSorted((a, b) => rankOf(a) - rankOf(b));
  const cells = shown.map((pod) => {
    const label = isNamed && labelOf(pod, scale.label, width - 4);
    return closedPod(pod.key, pod, { width, height, target: podTarget(pod.key) }, label);
  });
  const hidden = pods.slice(CELLS_MAX);
  return hidden.length > 0 ? [...cells, row({}, countWord('+', hidden, SMALL.label))] : cells;
}
