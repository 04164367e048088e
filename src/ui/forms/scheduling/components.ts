/** The components that take part in a placement, each with only what it holds. */
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { citeNodes } from '../parts/sources.ts';
import { counted } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, wrapped } from '../../diagram/box.ts';
import { clamp } from '../../diagram/geometry.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import { failedRunOf } from '../../narration/decision/user-plugins.ts';
import { partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { APISERVER, CONTROLLERS, KUBECTL, SCHEDULER } from '../../cluster-model/components/topology.ts';
import { bold, centred, paragraph, type Scale, SMALL, TONES, word } from '../../shapes/basics.ts';
import { scoreLegend } from '../../shapes/scheduling/scores.ts';
import { WELL_SURFACE } from '../../shapes/nodes/track.ts';
import { specOf } from '../../story/poses/fields.ts';
import { figure, statusBox } from '../parts/marks.ts';
import { panel, titleRow } from '../parts/panels.ts';
import { foldPods, morePods } from '../parts/pods.ts';
import type { Reading } from './options.ts';
import { disruptionOf, isNewlyBound, type Placement, tileOf } from './read-placement.ts';
import { isEligible, templateSpecOf } from './rules.ts';
import { tileBox } from './tile.ts';

const QUEUED_MAX = 6;
const CARDS = {
  client: KUBECTL,
  apiserver: APISERVER,
  controllers: CONTROLLERS,
  scheduler: SCHEDULER,
} as const;

/** A question can be answered by clicking it. */
export function componentCard(
  id: keyof typeof CARDS,
  { topology, trace, us }: Reading,
  scale: Scale,
  ...content: readonly Child[]
): Box {
  const name = CARDS[id];
  const parts = topology.components.find((one) => one.id === name)?.parts ?? [];
  const isBroken = parts.length > 0 && parts.every((part) => partFaultOn(trace, us, part));
  return panel(
    {
      id,
      isBroken,
      justify: 'centre',
      target: { kind: 'part', id: parts[0] ?? name, card: name, keys: [name], label: name },
    },
    scale,
    scale.subject > 16 ? titleRow(id, name, { ...scale, subject: 20 }) : bold(name, scale.subject),
    ...content,
  );
}

function countsBox({ key, object: owner }: KeyedObject, { reading, nodes }: Placement, scale: Scale): Child {
  const { cluster, t } = reading;
  const template = templateSpecOf(owner);
  const isDaemon = owner.kind === 'DaemonSet' && template !== undefined;
  const eligible = isDaemon ? nodes.filter(({ object }) => isEligible(template, object)) : undefined;
  const desired = eligible?.length ?? specOf(owner).replicas;
  if (desired === undefined) return false;
  const pods = cluster.podsOf(owner).filter(isPodActive);
  const actual = pods.length;
  const colour = desired === actual ? TONES.good : TONES.warning;
  const small = { ...scale, subject: scale.subject * 0.7 };
  return row(
    { gap: scale.gap * 2, justify: 'centre', align: 'start' },
    {
      ...figure(
        `${desired}`,
        t(isDaemon ? 'form.placement.eligible' : 'form.placement.desired'),
        colour,
        small,
      ),
      evidence: eligible ? counted(citeNodes(reading, eligible)) : cluster.evidenceOf(key),
    },
    bold(desired === actual ? '=' : '≠', small.subject * 2.1, colour),
    {
      ...figure(`${actual}`, t('form.placement.actual', { count: actual }), colour, small),
      evidence: counted(pods.map(citePod)),
    },
  );
}

export function controllersCard(placement: Placement, scale: Scale, width: number): Child {
  const { reading, object } = placement;
  if (!reading.has('with:controllers')) return false;
  const owner =
    object?.kind === 'Pod' ? reading.cluster.ownerOf(object) : object && { key: reading.key, object };
  const isEvicted = object?.kind === 'Pod' && disruptionOf(object as Pod) === 'DeletionByTaintManager';
  return componentCard(
    'controllers',
    reading,
    scale,
    isEvicted &&
      paragraph(
        reading.t('form.placement.evicts', { pod: object.metadata.name ?? '' }),
        scale.label,
        width - 2 * scale.padding,
        TONES.bad,
      ),
    owner && !reading.has('hide:counts') && countsBox(owner, placement, scale),
  );
}

interface QueueStyle {
  readonly width: number;
  /** A waiting Pod is as wide as it would be on a track of this width, if the queue has room. */
  readonly trackWidth: number;
  /** An empty queue is left out. */
  readonly isBrief: boolean;
}

function queueBox(placement: Placement, scale: Scale, width: number, trackWidth: number): Box {
  const { waiting, reading, trackInMilliCpu } = placement;
  const { t } = reading;
  const [inner, height] = [width - 12, Math.max(40, scale.subject * (waiting.length > 2 ? 2.3 : 2.9))];
  const [shown, folded] = foldPods(
    waiting
      .map((pod) => tileOf(pod, placement))
      .sort((a, b) => (b.priority?.value ?? 0) - (a.priority?.value ?? 0)),
    QUEUED_MAX,
  );
  const tiles = shown.map((tile) => {
    if (trackInMilliCpu === 0)
      return tileBox(tile, { width: waiting.length > 1 ? inner / 2 - 2 : inner, height }, scale, t);
    const note = t('scene.cpus', { cpu: milliCpuToCores(tile.milliCpu) });
    const own = clamp((tile.milliCpu / trackInMilliCpu) * trackWidth, Math.min(inner, 130), inner);
    return tileBox({ ...tile, note }, { width: own, height }, scale, t);
  });
  return centred(
    { id: 'queue', padding: 6, paint: WELL_SURFACE, height: height + 12 },
    tiles.length === 0 && word(t('form.placement.emptyQueue'), scale.label, 'var(--t2)'),
    wrapped(inner + 1, 4, tiles),
    morePods(folded, scale, t),
  );
}

const stuckBox = (pods: readonly Pod[], scale: Scale): Child =>
  pods.length > 0 &&
  pods.every(({ status }) => status?.conditions?.some(({ reason }) => reason === 'Unschedulable')) &&
  statusBox(
    { text: scale.subject > 16 ? 'Pending: Unschedulable' : 'Unschedulable', tone: 'warning' },
    scale,
  );

/** A Pod that still waits matters more than those that were bound. */
const boundPodsOf = ({ waiting, ownPods, reading }: Placement): readonly Pod[] =>
  waiting.length > 0 ? [] : ownPods.filter((pod) => isNewlyBound(pod, reading));

const boundBox = (pods: readonly Pod[], { t }: Reading, scale: Scale): Child =>
  pods.length > 0 && {
    ...statusBox(
      { text: t('form.placement.bound', { count: pods.length }), tone: 'good' },
      { ...scale, label: scale.subject },
    ),
    evidence: counted(pods.map(citePod)),
  };

export function schedulerCard(
  placement: Placement,
  scale: Scale,
  { width, trackWidth, isBrief }: QueueStyle,
): Box {
  const { reading, verdicts, decision, waiting } = placement;
  const inner = width - 2 * scale.padding;
  const failure = decision && failedRunOf(decision)?.failure;
  const hasScores = verdicts !== undefined && verdicts.plugins.length > 0;
  const isSubject = reading.subjects.includes(SCHEDULER);
  const bound = isSubject ? boundPodsOf(placement) : [];
  const count = bound.length;
  const isCramped = failure !== undefined && scale === SMALL;
  const hasQueue =
    !isCramped && !reading.has('hide:queue') && (waiting.length > 0 || !(isBrief || hasScores || count > 0));
  return componentCard(
    'scheduler',
    reading,
    scale,
    isSubject && stuckBox(waiting, scale),
    hasQueue && queueBox(placement, scale, inner, trackWidth),
    boundBox(bound, reading, scale),
    hasScores && scoreLegend({ ...verdicts, footnote: '' }, scale, inner, false),
    failure &&
      column(
        { cue: 0.5, evidence: verdicts?.evidence },
        statusBox({ text: 'Pending: SchedulerError', tone: 'bad' }, scale),
        paragraph(failure.error.message, scale.label, inner, TONES.bad),
      ),
  );
}
