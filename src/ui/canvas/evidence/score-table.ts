/** Draws the scores of the Pods that a step binds, into the room that kube-scheduler keeps free for them. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { type Cited, stateOf } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import { arrange, type Box, column, row, SPACER } from '../../diagram/box.ts';
import type { Frame, Item } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames, type DecidedNode, passesFilters } from '../../narration/decision/checks.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { lastDecisionOf } from '../../narration/decision/last-decision.ts';
import { bold, clipped, code, GROUND, INK, inkOf, QUIET, surface, word } from '../../shapes/basics.ts';
import { SCORES_SLOT } from '../../shapes/control-plane/control-plane.ts';
import { countWord } from '../../shapes/count.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { AppColours } from '../../widgets/objects/app-colour.ts';

const SIZE = 14;
const ROW_HEIGHT = 21;
const GAP = 2;
const COLUMN_GAP = 8;
const COLUMN_WIDTH = { min: 116, max: 220 } as const;
const MORE_WIDTH = 30;

interface ScoredPod extends Cited {
  readonly name: string;
  readonly colour: string;
  readonly decision: Decision;
}

function scoredPodOf(trace: TraceWindow, bind: HopEvent, colourOf: AppColours): ScoredPod | undefined {
  const cycle = schedulingCyclesOf(trace, bind.subject).findLast(
    ({ decision }) => decision.startedAtUs <= bind.atUs,
  );
  const pod = trace.objectAt(bind.subject, bind.atUs)?.object as KubeObject | undefined;
  if (cycle === undefined || !pod) return undefined;
  const { scheduler, decision, marks } = cycle;
  // By the time of the request, the scheduler may hold the next Pod's decision.
  const held = marks.findLast(
    ({ atUs }) =>
      atUs <= bind.atUs && lastDecisionOf(trace.viewStateAt(scheduler, atUs)?.detail)?.pod === decision.pod,
  );
  const { name = '', generateName = '' } = pod.metadata;
  return {
    name: name.startsWith(generateName) ? name.slice(generateName.length) : name,
    colour: colourOf(appOf(pod)),
    decision,
    evidence: stateOf(scheduler, held?.atUs ?? decision.startedAtUs),
  };
}

/** What became of a node in a decision, as the name of a text. */
export function standingOf({ chosen, tied }: Decision, node: DecidedNode | undefined) {
  if (node === undefined) return 'skipped';
  if (!passesFilters(node)) return 'filtered';
  if (node.scores.length === 0) return node.name === chosen ? 'only' : 'skipped';
  if (node.name === chosen) return tied.length > 1 ? 'drawn' : 'best';
  return tied.includes(node.name) ? 'tied' : 'lower';
}

function cellBox({ decision, colour }: ScoredPod, name: string, width: number, t: Translate): Box {
  const node = decision.nodes.find((one) => one.name === name);
  const standing = standingOf(decision, node);
  const isChosen = name === decision.chosen;
  const ink = isChosen ? GROUND : INK;
  const total = node !== undefined && node.scores.length > 0 && bold(String(node.total), SIZE, ink);
  const best = Math.max(1, ...decision.nodes.map((one) => one.total));
  const room = width - 12 - (total ? total.width + 5 : 0);
  const words = (key: `canvas.score.${Exclude<typeof standing, 'lower'> | 'picked'}`) =>
    clipped(t(key), SIZE - 1, Number.POSITIVE_INFINITY, total || isChosen ? ink : QUIET);
  const whole = standing !== 'lower' && words(`canvas.score.${standing}`);
  const hasBar = total !== false || isChosen;
  const bar = row(
    {
      width: total ? (width * node.total) / best : width,
      height: ROW_HEIGHT,
      padding: [0, 6],
      gap: 5,
      ...(hasBar && { paint: surface(isChosen ? inkOf(colour) : 'var(--s3)', { radius: 4 }) }),
    },
    total,
    whole && whole.width > room && isChosen ? words('canvas.score.picked') : whole,
  );
  return row({ width }, bar);
}

/** The chosen nodes come first, and then the best of the others. */
function nodesOf(pods: readonly ScoredPod[]): readonly string[] {
  const ranked = pods.flatMap(({ decision }) => decision.nodes).toSorted((a, b) => b.total - a.total);
  return [...new Set([...pods.map(({ decision }) => decision.chosen), ...ranked.map(({ name }) => name)])];
}

function bindsIn(trace: TraceWindow, { wires = [] }: Partial<Frame>): readonly HopEvent[] {
  const ids = wires.flatMap(({ evidence }) => (evidence?.kind === 'observed' ? evidence.events : []));
  return [...new Set(ids)]
    .flatMap((id) => trace.hopById(id) ?? [])
    .filter(({ role, label }) => role === 'request' && resourceOf(label) === 'pods/binding');
}

/** Empty if the picture binds no Pod, or has kept no room. */
export function scoreTableIn(
  frame: Partial<Frame>,
  trace: TraceWindow,
  colourOf: AppColours,
  t: Translate,
): readonly Item[] {
  const slot = frame.items?.find(({ id }) => id === SCORES_SLOT)?.rect;
  if (slot === undefined) return [];
  const all = bindsIn(trace, frame).flatMap((bind) => scoredPodOf(trace, bind, colourOf) ?? []);
  const nameBox = (name: string) => bold(elide(name, 12), SIZE);
  const namesWidth = Math.max(56, ...nodesOf(all).map((name) => nameBox(name).width));
  const countIn = (width: number) => Math.floor((width - namesWidth) / (COLUMN_WIDTH.min + COLUMN_GAP));
  const room = all.length > countIn(slot.width) ? slot.width - MORE_WIDTH - COLUMN_GAP : slot.width;
  const pods = all.slice(0, Math.max(0, countIn(room)));
  if (pods.length === 0) return [];
  const width = Math.min(COLUMN_WIDTH.max, (room - namesWidth) / pods.length - COLUMN_GAP);
  const nodes = nodesOf(pods);
  const rowsMax = Math.floor((slot.height + GAP) / (ROW_HEIGHT + GAP)) - 1;
  const shown = nodes.slice(0, rowsMax).sort(compareNames);
  const line = (...boxes: readonly Box[]) => row({ height: ROW_HEIGHT, gap: 5 }, ...boxes);
  const corner = t(shown.length < nodes.length ? 'canvas.score.some' : 'canvas.score.all', {
    n: shown.length,
    of: nodes.length,
  });
  const table = row(
    { id: 'scores', gap: COLUMN_GAP, align: 'start' },
    column(
      { gap: GAP, width: namesWidth },
      line(word(corner, SIZE - 1)),
      ...shown.map(nameBox).map((box) => line(box)),
    ),
    ...pods.map((pod) =>
      column(
        { id: `scores:${pod.decision.pod}`, gap: GAP, evidence: pod.evidence },
        line(word('Pod', SIZE, 'var(--t2)'), code(elide(pod.name, 10), SIZE, inkOf(pod.colour))),
        ...shown.map((name) => cellBox(pod, name, width, t)),
      ),
    ),
    all.length > pods.length && line(countWord('+', all.slice(pods.length), SIZE)),
  );
  return arrange(column({}, SPACER, table, SPACER), slot);
}
