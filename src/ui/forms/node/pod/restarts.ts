/** The kubelet restarts a container inside its Pod. Only a controller replaces the Pod. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { createdAtUs, createRequestOf } from '../../parts/sources.ts';
import { counted, observed, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { CONTROLLERS } from '../../../cluster-model/components/topology.ts';
import {
  bold,
  centred,
  code,
  INK,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { CRI } from '../../../shapes/nodes/open-node.ts';
import { openPodShape, podId } from '../../../shapes/things/pod.ts';
import { timeStripOf } from '../../../cluster-model/history/read-strip.ts';
import type { TimeStrip } from '../../../cluster-model/history/strip.ts';
import { plain, specOf } from '../../../story/poses/fields.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import type { Form } from '../../form.ts';
import { connect, ONLY_TURN } from '../../parts/connect.ts';
import { moreBox } from '../../parts/fold.ts';
import { flow } from '../../parts/layout.ts';
import { figure, HIGHLIGHT, statusBox } from '../../parts/marks.ts';
import { panel, partOptions, standsFor, titleRow } from '../../parts/panels.ts';
import { fieldRow } from '../../parts/records.ts';
import { fillAboveStrip } from '../../parts/strip.ts';
import type { Reading } from './declaration.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { containerBlock, podFrame, statusOf } from '../../parts/containers.ts';
import {
  containerRowOf,
  containersOf,
  containerStateOf,
  focusedOn,
  lastCallOf,
  otherPodsOf,
  podOnNode,
  type PodOnNode,
} from '../../parts/pod-on-node.ts';

const RUNS_MAX = 3;
const BACKOFFS_IN_SECONDS = [10, 20, 40, 80, 160, 300];

const isDeleted = ({ pod }: PodOnNode): boolean => pod.metadata.deletionTimestamp !== undefined;
const runId = ({ key }: PodOnNode, run: number): string => `run:${key}:${run}`;

/** The kubelet's delays to scale, with the current one marked. */
function backoffBox(backoffInUs: number, { label, subject }: Scale, unit: string): Box {
  const bar = (seconds: number) => {
    const isCurrent = seconds * SECOND_IN_US === backoffInUs;
    return column(
      { align: 'centre', justify: 'end', gap: 3 },
      row({
        width: label * 2,
        height: (subject * 2.4 * seconds) / 300,
        paint: surface(isCurrent ? TONES.warning : tint(QUIET, 0.6), { radius: 1 }),
      }),
      isCurrent
        ? row({ padding: [0, 6], paint: HIGHLIGHT }, bold(String(seconds), label))
        : word(String(seconds), label, 'var(--t2)'),
    );
  };
  return row(
    { id: 'backoffs', gap: 4, align: 'end' },
    ...BACKOFFS_IN_SECONDS.map(bar),
    word(unit, label, 'var(--t2)'),
  );
}

function kubeletBox(reading: Reading, own: PodOnNode, { scale, isNarrow }: Sketch): Box {
  const { backoffInUs } = containerRowOf(own) ?? {};
  return panel(
    {
      ...partOptions(`kubelet/${own.node}`),
      evidence: own.onNode,
      height: scale.subject * (isNarrow ? 0 : 3.9),
      justify: 'centre',
      padding: [2, scale.padding],
    },
    scale,
    row(
      { gap: scale.gap },
      column({}, titleRow('kubelet', 'kubelet', scale), word(own.node, scale.label, 'var(--t2)')),
      SPACER,
      !!backoffInUs && backoffBox(backoffInUs, scale, reading.t('form.restart.seconds')),
    ),
  );
}

function podBox(reading: Reading, own: PodOnNode, isBare: boolean, sketch: Sketch): Box {
  const [{ t }, { scale, isNarrow }] = [reading, sketch];
  const { restarts, ...now } = containerStateOf(own, reading);
  const [isGone, name] = [isDeleted(own), elide(own.main.name, 8)];
  const count = Math.min(RUNS_MAX, restarts + 1);
  const run = (number: number) =>
    containerBlock(
      {
        name,
        colour: own.colour,
        evidence: own.onNode,
        ...(number === restarts && !isGone ? now : { state: 'off', note: t('form.pod.finished') }),
      },
      scale,
      { id: runId(own, number), grow: number === restarts ? 2 : 1, cue: 0.7, height: scale.subject * 3 },
    );
  const ip = own.samples.findLast((sample) => sample.row.ip)?.row.ip ?? '';
  const status = isGone ? ({ text: t('stage.gone'), tone: 'bad' } as const) : statusOf(own);
  const policy =
    !reading.has('hide:policy') &&
    row(
      { gap: scale.gap },
      word('restartPolicy', scale.label, 'var(--t2)'),
      code(own.pod.spec.restartPolicy ?? 'Always', scale.label),
    );
  return podFrame(
    own,
    sketch,
    {
      status: row(
        { gap: scale.gap, evidence: own.onNode },
        !isNarrow && code(ip, scale.subject, isGone ? QUIET : INK),
        statusBox(status, scale),
      ),
      ...(isGone && openPodShape(own, QUIET, false)),
    },
    row(
      { grow: 1, gap: scale.gap, align: 'stretch' },
      ...Array.from({ length: count }, (_, i) => run(restarts - count + 1 + i)),
      centred(
        { id: `restarts:${own.key}`, evidence: own.onNode, padding: [0, scale.gap], cue: 0.7 },
        bold(isBare ? '?' : String(restarts), scale.subject * 2),
        code('RESTARTS', scale.label, 'var(--t2)'),
      ),
    ),
    moreBox('containers', containersOf(own.pod).length - 1, scale, t),
    isNarrow ? row({}, code(ip, scale.subject), SPACER, policy) : policy,
  );
}

/** The Pod's own lane is unbroken above the gaps in its container's. */
function stripOf(reading: Reading, { name }: PodOnNode): TimeStrip | undefined {
  const strip = timeStripOf(reading, reading.key);
  if (strip === undefined) return undefined;
  const span = { kind: 'run', fromUs: strip.startUs, toUs: reading.us, texts: [name] } as const;
  return { ...strip, lanes: [{ name: 'Pod', spans: [span], ticks: [] }, ...strip.lanes] };
}

function controllerBox(
  reading: Reading,
  own: PodOnNode,
  replacement: PodOnNode | undefined,
  { scale, isNarrow }: Sketch,
): Box | undefined {
  const owner = controllerOf(own.pod);
  // A mirror Pod is owned by its node, which replaces nothing.
  if (owner === undefined || owner.kind === 'Node') return undefined;
  const { t, cluster, trace } = reading;
  const hasReplaced = replacement !== undefined;
  const isCounted = (pod: KubeObject) =>
    controllerOf(pod)?.uid === owner.uid && !pod.metadata.deletionTimestamp;
  const pods = cluster.index
    .list('pods', own.pod.metadata.namespace)
    .filter(({ object }) => isCounted(object));
  const count = pods.length;
  const countBefore = ({ key }: PodOnNode) =>
    trace
      .objectsAt(createdAtUs(reading, key) - 1, 'pods/')
      .filter(({ object }) => isCounted(object as KubeObject)).length;
  const desired = cluster.index.all.find(({ object }) => object.metadata.uid === owner.uid)?.object;
  const replicas = desired && specOf(desired).replicas;
  const share = (actual: number) => (replicas === undefined ? String(actual) : `${actual}/${replicas}`);
  const name = t(replicas === undefined ? 'stage.time.pods' : 'form.restart.pods');
  return panel(
    {
      id: 'controllers',
      target: standsFor(CONTROLLERS),
      evidence: counted(pods.map(({ object }) => citePod(object))),
      grow: Number(!hasReplaced),
      height: scale.subject * (isNarrow ? 0 : 3.9),
      justify: 'centre',
      gap: 2,
      padding: [hasReplaced ? 2 : scale.gap, scale.padding],
    },
    scale,
    titleRow('controllers', t('form.restart.controller', { kind: owner.kind }), scale),
    hasReplaced
      ? fieldRow({ ...plain(name, share(count)), was: share(countBefore(replacement)) }, INK, scale)
      : !isNarrow && centred({ grow: 1 }, figure(share(count), name, 'var(--t2)', scale)),
  );
}

/**
 * For a Pod whose only container has been restarted, or a step that asks for it. Once it is deleted, another Pod
 * among the subjects is its replacement.
 */
export const restartsForm: Form<Reading> = (reading) => {
  const { t } = reading;
  const found = podOnNode(reading);
  if (!found?.node) return undefined;
  const rows = found.row?.containers ?? [];
  const { name, restarts = 0, backoffInUs } = rows.toSorted((a, b) => b.restarts - a.restarts)[0] ?? {};
  if ((restarts === 0 || rows.length > 1) && !reading.has('with:restarts')) return undefined;
  const own = focusedOn(found, (one) => restarts > 0 && one.name === name);
  const [next] = isDeleted(own) ? otherPodsOf(reading) : [];
  const strip = next ? undefined : stripOf(reading, own);
  const earlier = podOnNode({ ...reading, us: reading.sinceUs });
  const before = (earlier && containerRowOf(earlier, name)?.restarts) ?? 0;
  const created = next && createRequestOf(reading, next.key);
  const started = lastCallOf(reading, own, 'StartContainer');
  return (sketch) => {
    const { scale, isNarrow } = sketch;
    const side = (actor: Box | undefined, pod: Box | undefined, grow: number) =>
      column({ grow, gap: scale.subject * (next || isNarrow ? 3 : 1.9) }, actor, pod);
    const [kubelet, controller] = [partId(`kubelet/${own.node}`), controllerBox(reading, own, next, sketch)];
    fillAboveStrip(
      sketch,
      flow(
        sketch,
        { gap: scale.padding * (isNarrow ? 1 : 2) },
        side(kubeletBox(reading, own, sketch), podBox(reading, own, false, sketch), 1),
        side(controller, next && podBox(reading, next, reading.has('hide:restarts'), sketch), next ? 1 : 0),
      ),
      strip,
      own.onNode,
    );
    if (next && controller && created)
      connect(sketch, 'controllers', podId(next.key), {
        colour: REQUEST_COLOUR,
        evidence: observed(created),
        verb: t('form.restart.replaces'),
        at: 0.2,
        turn: ONLY_TURN,
      });
    if (backoffInUs)
      connect(sketch, kubelet, podId(own.key), {
        colour: TONES.warning,
        evidence: own.onNode,
        verb: t('form.restart.waits'),
        at: 0.2,
        isDotted: true,
      });
    else if (restarts > 0 && !reading.has('hide:restarter'))
      connect(sketch, kubelet, podId(own.key), {
        colour: CRI,
        evidence: observedAll([started]) ?? own.onNode,
        verb: t(restarts > before ? 'form.restart.restarts' : 'form.restart.restarted'),
        at: next || sketch.isNarrow ? 0.2 : 0.6,
        turn: restarts > before ? ONLY_TURN : undefined,
      });
  };
};
