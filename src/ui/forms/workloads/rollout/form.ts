/** A Deployment's Pods since its template last changed, between its two limits. */
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { isPodActive, isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { isRollingUpdate, maxSurge, replicasOf, revisionOf } from '../../../../kube/pods/rolling-update.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Deployment } from '../../../../kube/types/workload.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { rect } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { limitsOf, stackOf } from '../../../story/motions/rollout.ts';
import type { Limits, StackedPod } from '../../../shapes/poses/pose.ts';
import { bold, centred, code, icon, INK, QUIET, word } from '../../../shapes/basics.ts';
import { limitsBox } from '../../../shapes/control-plane/limits.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { imageOf, isOutdated, plain, specOf } from '../../../story/poses/fields.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { defineForm } from '../../declare.ts';
import { statusBox } from '../../parts/marks.ts';
import { panel, titleRow } from '../../parts/panels.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { fieldRow, paper } from '../../parts/records.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const SETS_MAX = 3;
const LABEL_LETTERS_MAX = 18;

interface Column {
  /** Of the first and the last change that it shows. */
  readonly firstAtUs: number;
  readonly atUs: number;
  /** Set if no Pod is ready: since when. */
  readonly downSinceUs?: number | undefined;
  readonly pods: readonly StackedPod[];
}

const isReady = ({ state }: StackedPod): boolean => state === 'ready';

const templateOf = (object: unknown): unknown => (object as Deployment | null | undefined)?.spec.template;

/** Undefined while it has its first template. */
const changedAtUs = ({ trace, key, us }: Reading): number | undefined =>
  trace
    .objectHistory(key)
    .findLast(
      ({ atUs, object }, i, all) =>
        atUs <= us && all[i - 1]?.object && !jsonEqual(templateOf(object), templateOf(all[i - 1]?.object)),
    )?.atUs;

/** Changes of the same kind share a column. */
function columnsOf(reading: Reading, deployment: Deployment, fromUs: number): readonly Column[] {
  const { trace, us, cluster, t } = reading;
  const sets = new Set(cluster.dependentsOf(deployment).map(({ object }) => object.metadata.uid));
  const isOwn = (pod: unknown) =>
    (pod as KubeObject | null)?.metadata.ownerReferences?.some(({ uid }) => sets.has(uid)) === true;
  const pods = new Map(
    trace
      .objectsAt(fromUs, `pods/${deployment.metadata.namespace}/`)
      .flatMap(({ object }) => (isOwn(object) ? [[podKeyOf(object as Pod), object as Pod] as const] : [])),
  );
  // A rolling update does not count the Pods that are stopping, but Recreate waits for them.
  const isCounted = isRollingUpdate(deployment) ? isPodActive : (pod: Pod) => !isPodTerminal(pod);
  const stack = () =>
    stackOf(deployment, [...pods.values()].filter(isCounted), cluster, t, true).map((pod) =>
      pod.state === 'terminating' ? { ...pod, label: t('form.rollout.stopping') } : pod,
    );
  const columns: Column[] = [{ firstAtUs: fromUs, atUs: fromUs, pods: stack() }];
  let lastTurn = Number.NaN;
  for (const { key, object, atUs } of trace.objectWrites.slice(
    trace.objectEpoch(fromUs),
    trace.objectEpoch(us),
  )) {
    if (!key.startsWith('pods/') || !(pods.has(key) || isOwn(object))) continue;
    if (object) pods.set(key, object as Pod);
    else pods.delete(key);
    const [before, now] = [(columns.at(-1) as Column).pods, stack()];
    if (jsonEqual(before, now)) continue;
    const turn = Math.sign(now.length - before.length);
    const downSinceUs = now.some(isReady)
      ? undefined
      : before.some(isReady)
        ? atUs
        : columns.at(-1)?.downSinceUs;
    // The column that shows an outage stays when the first Pod gets ready.
    const merged =
      turn === lastTurn && (before.some(isReady) || !now.some(isReady)) ? columns.pop() : undefined;
    columns.push({ atUs, firstAtUs: merged?.firstAtUs ?? atUs, downSinceUs, pods: now });
    lastTurn = turn;
  }
  return columns;
}

/** Empty unless the rollout has left the Deployment without a ready Pod. */
function outageOf({ t }: Reading, columns: readonly Column[]): string {
  const index = columns.findLastIndex(({ downSinceUs }) => downSinceUs !== undefined);
  const [sinceUs, untilUs] = [columns[index]?.downSinceUs, columns[index + 1]?.firstAtUs];
  if (sinceUs === undefined) return '';
  if (untilUs === undefined) return t('form.rollout.down');
  return t('form.rollout.wasDown', { seconds: ((untilUs - sinceUs) / SECOND_IN_US).toFixed(1) });
}

/** The version that a question is about, from `with:next=IMAGE`. */
function nextBox(reading: Reading, image: string, colour: string, { scale, isNarrow }: Sketch): Box {
  const [{ t }, isBroken] = [reading, reading.has('with:broken')];
  const { paint, ink } = blockLook({ state: isBroken ? 'failing' : 'starting', isOutdated: false }, colour);
  return row(
    { gap: scale.gap },
    centred({}, bold('?', scale.subject * 1.5), icon('plain', scale.subject * 2, INK)),
    centred(
      { id: 'next', gap: scale.gap, paint, padding: [scale.subject * 2, scale.padding * (isNarrow ? 1 : 2)] },
      word(t('form.rollout.next'), scale.label, INK),
      code(elide(image, 14), scale.subject, ink),
      isBroken && statusBox({ text: t('form.rollout.broken'), tone: 'bad' }, scale),
    ),
  );
}

function axisOf({ t }: Reading, { pods, atUs }: Column, startUs: number, isDone: boolean): string {
  if (isDone) return t('form.rollout.done', { seconds: Math.ceil((atUs - startUs) / SECOND_IN_US) });
  return t(
    pods.some((pod) => pod.state === 'failing' && !pod.isOutdated)
      ? 'form.rollout.stuck'
      : 'form.rollout.axis',
  );
}

/** The present column also says which Pods are ready, where that fits. */
const withReadiness = ({ history }: Limits, { t }: Reading): Limits['history'] =>
  history.map((pods) =>
    pods.map((pod) =>
      pod.state === 'ready' && pod.label.length <= LABEL_LETTERS_MAX
        ? { ...pod, label: t('form.rollout.ready', { pod: pod.label }) }
        : pod,
    ),
  );

export const rolloutForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, us, sinceUs, trace } = reading;
  const deployment = cluster.index.get<Deployment>(key);
  if (deployment?.kind !== 'Deployment') return undefined;
  const colour = cluster.colourOf(deployment);
  const next = reading.setting('with:next');
  const startUs = next ? undefined : changedAtUs(reading);
  const columns = columnsOf(reading, deployment, startUs ?? us);
  const last = columns.at(-1) as Column;
  const isDone = columns.length > 1 && last.pods.every((pod) => pod.state === 'ready' && !pod.isOutdated);
  const hasRoom =
    isRollingUpdate(deployment) && last.pods.length < replicasOf(deployment) + maxSurge(deployment);
  const leaving = cluster
    .podsOf(deployment)
    .filter(({ metadata }) => hasRoom && !isDone && metadata.deletionTimestamp !== undefined)
    .slice(0, 1)
    .map(
      (pod): StackedPod => ({
        state: 'terminating',
        isOutdated: true,
        label: t('form.rollout.leaving', { image: imageOf(pod) ?? '' }),
      }),
    );
  const limits = {
    ...limitsOf(
      deployment,
      columns.map(({ pods }, i) => (i === columns.length - 1 ? [...pods, ...leaving] : pods)),
      cluster,
      t,
    ),
    axis: startUs === undefined ? '' : axisOf(reading, last, startUs, isDone),
  };
  const options = {
    past: t('form.rollout.past'),
    outage: outageOf(reading, columns),
    isBare: reading.has('hide:limits'),
    firstNew: columns.filter(({ atUs }) => atUs <= sinceUs).length,
  };
  const earlier = (own: string) => trace.objectAt(own, sinceUs)?.object as KubeObject | undefined;
  const changed = (name: string, now: string | number | undefined, was: string | number | undefined) => ({
    ...plain(name, now ?? ''),
    ...(was !== now && { look: 'stamp' as const }),
  });
  const createdAtUs = (own: string) => trace.objectHistory(own)[0]?.atUs ?? 0;
  const isJustChanged = startUs !== undefined && startUs > sinceUs - 3 * SECOND_IN_US;
  const former = isJustChanged ? (trace.objectAt(key, startUs - 1)?.object as KubeObject) : deployment;
  const sets = cluster
    .dependentsOf(deployment)
    .toSorted((a, b) => revisionOf(b.object) - revisionOf(a.object))
    .filter(({ object }, i) => i < 2 || specOf(object).replicas)
    .slice(0, SETS_MAX)
    .toSorted((a, b) => createdAtUs(b.key) - createdAtUs(a.key));

  const olderCount = cluster.dependentsOf(deployment).length - sets.length;

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const records = (isNarrow ? row : column)(
      { gap: scale.gap, align: 'stretch', justify: 'centre', width: isNarrow ? 0 : scale.subject * 11.5 },
      !isNarrow &&
        paper(
          { key, kind: 'Deployment', name: deployment.metadata.name ?? '', colour },
          scale,
          fieldRow(changed('image', imageOf(deployment), imageOf(former)), colour, scale),
        ),
      ...sets.map(({ key: own, object }) => {
        const isOld = isOutdated(object, cluster);
        return paper(
          {
            key: own,
            kind: t(
              isOld ? 'form.rollout.oldSet' : sets.length > 1 ? 'form.rollout.newSet' : 'form.rollout.set',
            ),
            name: object.metadata.name ?? '',
            colour: isOld ? QUIET : colour,
          },
          scale,
          !isNarrow &&
            row(
              { gap: scale.gap },
              row({
                width: scale.label * 1.6,
                height: scale.label,
                paint: blockLook({ state: 'ready', isOutdated: isOld }, colour).paint,
              }),
              code(elide(imageOf(object) ?? '', 16), scale.label),
            ),
          fieldRow(
            changed('replicas', specOf(object).replicas, specOf(earlier(own)).replicas),
            colour,
            scale,
          ),
        );
      }),
      !isNarrow &&
        olderCount > 0 &&
        word(t('form.rollout.older', { count: olderCount }), scale.label, 'var(--t2)'),
    );
    const [x, y] = isNarrow ? [0, records.height + scale.gap] : [records.width + scale.padding * 1.5, 0];
    const room = rect(area.x + x, area.y + y, area.width - x, area.height - y);
    sketch.fill(records, isNarrow ? { ...area, height: 0 } : { ...area, width: 0 });
    const title = titleRow('container', t('form.rollout.pods'), scale);
    const coming = next === undefined ? undefined : nextBox(reading, next, colour, sketch);
    const chart = {
      ...limits,
      ...(scale.subject > 16 && { history: withReadiness(limits, reading) }),
      ...(options.isBare && { floor: { ...limits.floor, label: '', field: '' } }),
    };
    const inner = {
      width: room.width - 2 * scale.padding - (coming?.width ?? 0),
      height: room.height - title.height - scale.gap - 2 * scale.padding,
    };
    sketch.fill(
      panel(
        { id: 'rollout' },
        scale,
        title,
        row(
          { grow: 1, align: 'stretch' },
          column({ grow: 1, justify: 'end' }, limitsBox(chart, scale, { ...inner, ...options })),
          coming && column({ justify: 'centre' }, row({ height: inner.height / 6 }), coming),
        ),
      ),
      room,
    );
  };
});
