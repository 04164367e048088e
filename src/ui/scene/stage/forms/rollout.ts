/** A Deployment's Pods since its template last changed, between its two limits. */
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { revisionOf } from '../../../../kube/pods/rolling-update.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Deployment } from '../../../../kube/types/workload.ts';
import { column, row } from '../../../diagram/box.ts';
import { rect } from '../../../diagram/geometry.ts';
import { limitsOf, stackOf } from '../motions/rollout.ts';
import type { StackedPod } from '../pose.ts';
import { QUIET } from '../shapes/basics.ts';
import { limitsBox } from '../shapes/limits.ts';
import { imageOf, isOutdated, plain, specOf } from '../views/fields.ts';
import { type Form, type FormReading, isHidden } from './form.ts';
import { fieldRow, panel, paper, podKeyOf, SECOND_IN_US, titleRow } from './parts.ts';

const SETS_MAX = 3;

interface Column {
  readonly atUs: number;
  readonly pods: readonly StackedPod[];
}

const templateOf = (object: unknown): unknown => (object as Deployment | null | undefined)?.spec.template;

/** Undefined while it has its first template. */
const changedAtUs = ({ trace, key, us }: FormReading): number | undefined =>
  trace
    .objectHistory(key)
    .findLast(
      ({ atUs, object }, i, all) =>
        atUs <= us && all[i - 1]?.object && !jsonEqual(templateOf(object), templateOf(all[i - 1]?.object)),
    )?.atUs;

/** Changes of the same kind share a column. */
function columnsOf(reading: FormReading, deployment: Deployment, fromUs: number): readonly Column[] {
  const { trace, us, cluster, t } = reading;
  const sets = new Set(cluster.dependentsOf(deployment).map(({ object }) => object.metadata.uid));
  const isOwn = (pod: unknown) =>
    (pod as KubeObject | null)?.metadata.ownerReferences?.some(({ uid }) => sets.has(uid)) === true;
  const pods = new Map(
    trace
      .objectsAt(fromUs, `pods/${deployment.metadata.namespace}/`)
      .flatMap(({ object }) => (isOwn(object) ? [[podKeyOf(object as Pod), object as Pod] as const] : [])),
  );
  const stack = () => stackOf(deployment, [...pods.values()].filter(isPodActive), cluster, t, true);
  const columns: Column[] = [{ atUs: fromUs, pods: stack() }];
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
    if (turn === lastTurn) columns.pop();
    columns.push({ atUs, pods: now });
    lastTurn = turn;
  }
  return columns;
}

export const rolloutForm: Form = (reading) => {
  const { key, cluster, t, us, sinceUs, trace } = reading;
  const deployment = cluster.index.get<Deployment>(key);
  if (deployment?.kind !== 'Deployment') return undefined;
  const colour = cluster.colourOf(deployment);
  const startUs = changedAtUs(reading);
  const columns = columnsOf(reading, deployment, startUs ?? us);
  const last = columns.at(-1) as Column;
  const isDone = columns.length > 1 && last.pods.every((pod) => pod.state === 'ready' && !pod.isOutdated);
  const seconds = Math.ceil((last.atUs - (startUs ?? us)) / SECOND_IN_US);
  const limits = {
    ...limitsOf(
      deployment,
      columns.map(({ pods }) => pods),
      cluster,
      t,
    ),
    axis: startUs === undefined ? '' : isDone ? t('form.rollout.done', { seconds }) : t('form.rollout.axis'),
  };
  const options = {
    isBare: isHidden(reading, 'limits'),
    firstNew: columns.filter(({ atUs }) => atUs <= sinceUs).length,
  };
  const earlier = (own: string) => trace.objectAt(own, sinceUs)?.object as KubeObject | undefined;
  const changed = (name: string, now: string | number | undefined, was: string | number | undefined) => ({
    ...plain(name, now ?? ''),
    ...(was !== now && { look: 'stamp' as const }),
  });
  const sets = cluster
    .dependentsOf(deployment)
    .toSorted((a, b) => revisionOf(b.object) - revisionOf(a.object))
    .filter(({ object }, i) => i < 2 || specOf(object).replicas)
    .slice(0, SETS_MAX);

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const records = (isNarrow ? row : column)(
      { gap: scale.padding, align: 'stretch', justify: 'centre', width: isNarrow ? 0 : scale.subject * 11.5 },
      !isNarrow &&
        paper(
          { key, kind: 'Deployment', name: deployment.metadata.name ?? '', colour },
          scale,
          fieldRow(changed('image', imageOf(deployment), imageOf(earlier(key) ?? deployment)), colour, scale),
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
            fieldRow(plain('image', imageOf(object) ?? ''), isOld ? QUIET : colour, {
              ...scale,
              subject: scale.label,
            }),
          fieldRow(
            changed('replicas', specOf(object).replicas, specOf(earlier(own)).replicas),
            colour,
            scale,
          ),
        );
      }),
    );
    const [x, y] = isNarrow ? [0, records.height + scale.gap] : [records.width + scale.padding * 1.5, 0];
    const room = rect(area.x + x, area.y + y, area.width - x, area.height - y);
    sketch.fill(records, isNarrow ? { ...area, height: 0 } : { ...area, width: 0 });
    const title = titleRow('container', t('form.rollout.pods'), scale);
    const inner = {
      width: room.width - 2 * scale.padding,
      height: room.height - title.height - scale.gap - 2 * scale.padding,
    };
    sketch.fill(
      panel(
        { id: 'rollout' },
        scale,
        title,
        column({ grow: 1, justify: 'end' }, limitsBox(limits, scale, { ...inner, ...options })),
      ),
      room,
    );
  };
};
