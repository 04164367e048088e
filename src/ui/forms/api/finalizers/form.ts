/** A finalizer as a lock on its record, the controller that removes it, and how long the deletion has waited. */
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { claimNamesOf } from '../../../../kube/pods/volumes.ts';
import type { Namespace } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { type Box, type Child, column, row, SPACER, text } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { lastSegmentOf, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { lastVersionOf } from '../../../cluster-model/steps/subjects.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  GROUND,
  icon,
  INK,
  inkOf,
  paragraph,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { GATES } from '../../../shapes/control-plane/apiserver.ts';
import { plain, usualFields } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { bounded } from '../../parts/fold.ts';
import { crossFlow } from '../../parts/layout.ts';
import { figure } from '../../parts/marks.ts';
import { apiserverPanel, etcdPanel, floorTitle } from '../../parts/panels.ts';
import { formPodOf, morePods, podBlock } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { ABSENT, clientPanel, drawChain, gateMark, kubectlPanel, noteOf } from '../cards.ts';
import { ARRIVED, exchangeOf } from '../exchange.ts';
import { podsWatching } from '../watching-pods.ts';
import { BUILT_IN, type Deletion, deletionOf } from './deletion.ts';

const LOCK_COLOUR = TONES.warning;
const LOCKS_MAX = 2;
const PVC_PROTECTION = 'kubernetes.io/pvc-protection';
/** A deletion has no deadline, so its bar has no track, and trails off. It has half its greatest length after this time. */
const HALF_BAR_IN_SECONDS = 20;
const BAR_TAIL_OPACITIES = [0.6, 0.35, 0.15];

function lockBox(finalizer: string, isRemoved: boolean, scale: Scale): Box {
  const cut = finalizer.lastIndexOf('/') + 1;
  const colour = isRemoved ? QUIET : LOCK_COLOUR;
  const font = { size: scale.subject, isBold: true, isMono: true, isStruck: isRemoved };
  return row(
    {
      id: `lock:${finalizer}`,
      gap: scale.gap,
      padding: scale.gap,
      cue: ARRIVED,
      paint: surface(isRemoved ? GROUND : tint(colour, 0.16), {
        stroke: colour,
        strokeWidth: 2,
        isDashed: isRemoved,
      }),
    },
    !isRemoved && icon('lock', scale.subject * 2.6, colour),
    column(
      {},
      cut > 0 && code(elide(finalizer.slice(0, cut), 18), scale.label, 'var(--t2)'),
      text(elide(finalizer.slice(cut), 14), { ...font, colour: isRemoved ? QUIET : INK }),
    ),
  );
}

function recordBox(
  reading: Reading,
  { object, finalizers, isGone, markedAtUs, evidence }: Deletion,
  scale: Scale,
): Box {
  const { key, cluster, t } = reading;
  const listed = (object.metadata.finalizers ?? []).map((one) => plain('finalizers', lastSegmentOf(one)));
  const locks = finalizers.map((one) => lockBox(one, isGone, scale));
  return paper(
    {
      key,
      evidence,
      kind: object.kind,
      name: lastSegmentOf(key),
      colour: cluster.colourOf(object),
      isAbsent: isGone,
    },
    scale,
    isGone
      ? noteOf(t('form.finalizers.removed'), 'good', scale)
      : markedAtUs !== undefined && noteOf(t('form.finalizers.marked'), 'warning', scale),
    !isGone &&
      markedAtUs !== undefined &&
      object['status'] !== undefined && {
        ...bold('Terminating', scale.subject, inkOf(LOCK_COLOUR)),
        cue: ARRIVED,
      },
    ...(locks.length > 0
      ? [word('finalizers', scale.label, 'var(--t2)'), ...bounded(locks, LOCKS_MAX, scale, t)]
      : [...usualFields(object, cluster, t).slice(0, listed.length > 0 ? 1 : 2), ...listed]
          .slice(0, 2)
          .map((field) => fieldRow(field, cluster.colourOf(object), { ...scale, lettersMax: 14 }))),
  );
}

/** The record on its namespace's floor, unless that is the default one. */
function inNamespace(
  { trace, us, cluster, t }: Reading,
  name: string | undefined,
  record: Box,
  scale: Scale,
): Box {
  if (name === undefined || name === 'default') return record;
  const key = `namespaces/${name}`;
  const { metadata, status } = (lastVersionOf(trace, key, us) ?? {}) as Partial<Namespace>;
  const isGone = cluster.get(key) === undefined;
  const blocker = status?.conditions?.findLast((one) => one.status === 'True');
  return column(
    {
      id: key,
      evidence: evidenceAt(trace, key, us),
      gap: scale.gap,
      padding: scale.gap * 1.4,
      paint: isGone ? ABSENT : FLOOR,
    },
    floorTitle(name, scale, t),
    isGone
      ? noteOf(t('form.finalizers.removed'), 'good', scale)
      : metadata?.deletionTimestamp !== undefined && noteOf('Terminating', 'warning', scale),
    !isGone &&
      blocker && {
        ...code(elide(blocker.type, 30), Math.max(13, scale.label - 2), inkOf(LOCK_COLOUR)),
        cue: 0.8,
      },
    record,
  );
}

function usersBox(reading: Reading, { object }: Deletion, scale: Scale): Child {
  const { cluster, t } = reading;
  const [pod, ...others] = cluster.index
    .list<Pod>('pods', object.metadata.namespace)
    .filter(
      (one) =>
        !isPodTerminal(one.object) &&
        claimNamesOf(one.object).some(({ name }) => name === object.metadata.name),
    )
    .map((one) => formPodOf(one.object, reading));
  if (pod === undefined) return noteOf(t('form.finalizers.unused'), 'good', scale, 0.3);
  return column(
    { gap: scale.gap / 2 },
    !reading.has('hide:locks') && word(t('form.finalizers.waitsFor'), scale.label, 'var(--t2)'),
    podBlock(pod, scale, t('form.finalizers.uses', { claim: elide(object.metadata.name ?? '', 10) })),
    morePods(others, scale, t),
  );
}

function controllerBox(reading: Reading, deletion: Deletion, sketch: Sketch): Box | undefined {
  const [{ trace, us, key, t }, { scale, isNarrow }] = [reading, sketch];
  const [finalizer] = deletion.finalizers;
  const own = {
    id: 'controllers',
    symbol: 'authorization',
    height: isNarrow ? 0 : scale.subject * 8.4,
  } as const;
  const isClaim = deletion.object.kind === 'PersistentVolumeClaim';
  const users = isClaim
    ? centred({ grow: 1, align: 'stretch' }, usersBox(reading, deletion, scale))
    : undefined;
  if (finalizer === undefined)
    return (
      users && clientPanel(sketch, { ...own, id: 'users', symbol: 'node', name: t('form.nodes') }, users)
    );
  const duty = row(
    { gap: scale.gap / 2 },
    !deletion.isGone && icon('lock', scale.subject, LOCK_COLOUR),
    text(elide(lastSegmentOf(finalizer), 14), {
      size: scale.label,
      isBold: true,
      isMono: true,
      isStruck: deletion.isGone,
      colour: deletion.isGone ? QUIET : inkOf(LOCK_COLOUR),
    }),
  );
  if (finalizer === PVC_PROTECTION)
    return clientPanel(sketch, { ...own, name: t('form.finalizers.protection') }, duty, users);
  const name = BUILT_IN.test(finalizer)
    ? t('form.finalizers.builtIn')
    : lastSegmentOf(podsWatching(trace, us, key)[0] ?? '');
  if (name !== '') return clientPanel(sketch, { ...own, name }, duty);
  return clientPanel(
    sketch,
    { ...own, id: 'controller:missing', name: t('form.finalizers.controller'), paint: ABSENT },
    duty,
    centred({ grow: 1 }, noteOf(t('form.api.notRunning'), 'bad', scale, 0.3)),
  );
}

function decisionBox(
  { t, us }: Reading,
  { object, finalizers, isGone, markedAtUs, evidence }: Deletion,
  sketch: Sketch,
): Child {
  const { scale } = sketch;
  if (markedAtUs === undefined)
    return row(
      { grow: 1, gap: scale.gap, justify: 'centre' },
      ...GATES.map((gate) => gateMark(gate, 'plain', scale.subject * 1.3)),
    );
  const seconds = Math.floor((us - markedAtUs) / SECOND_IN_US);
  const [count, width] = [isGone ? 0 : finalizers.length, scale.subject * 8];
  const piece = (length: number, opacity: number) =>
    row({ width: length, height: scale.subject, opacity, paint: surface(LOCK_COLOUR, { radius: 2 }) });
  return crossFlow(
    sketch,
    {
      id: 'decision',
      evidence,
      grow: 1,
      gap: scale.subject,
      align: 'centre',
      justify: 'centre',
      cue: ARRIVED,
    },
    figure(
      String(count),
      t('form.finalizers.left', { n: count }),
      inkOf(isGone ? TONES.good : LOCK_COLOUR),
      scale,
    ),
    isGone
      ? paragraph(t('form.finalizers.removes'), scale.label, width * 1.2, INK)
      : column(
          { gap: scale.gap / 2 },
          row(
            { gap: scale.gap },
            word(t('form.finalizers.waiting'), scale.label, 'var(--t2)'),
            SPACER,
            bold(t('form.alert.seconds', { n: seconds }), scale.subject),
          ),
          row(
            { width, gap: 3 },
            piece((width * 0.75 * seconds) / (seconds + HALF_BAR_IN_SECONDS), 1),
            ...BAR_TAIL_OPACITIES.map((opacity) => piece(width * 0.06, opacity)),
          ),
          // Without a finalizer, the object waits for something else, such as its grace period.
          Boolean(object.metadata.finalizers?.length) &&
            word(t('form.finalizers.noTimeout'), scale.label, 'var(--t2)'),
        ),
  );
}

export const finalizersForm = defineForm(declaration, (reading) => {
  const deletion = deletionOf(reading);
  if (deletion === undefined) return undefined;
  const { request, object } = deletion;
  const exchange = request && exchangeOf(reading, request);

  return (sketch) => {
    const { scale } = sketch;
    const controller = controllerBox(reading, deletion, sketch);
    const record = inNamespace(
      reading,
      object.metadata.namespace,
      recordBox(reading, deletion, scale),
      scale,
    );
    const store = etcdPanel(
      scale,
      { grow: 1, width: scale.subject * 15.4 },
      centred({ grow: 1, align: 'stretch' }, record),
    );
    const server = apiserverPanel(
      scale,
      { height: scale.subject * 7.6 },
      decisionBox(reading, deletion, sketch),
    );
    const sender = request?.from === KUBECTL ? 'client' : (controller?.id ?? 'client');
    drawChain(sketch, [[kubectlPanel(reading, sketch), controller], server, store], exchange, sender);
  };
});
