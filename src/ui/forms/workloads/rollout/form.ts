/** A Deployment's Pods since it was last updated or scaled, between its two limits. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isRollingUpdate, replicasOf, revisionOf } from '../../../../kube/pods/rolling-update.ts';
import type { Deployment } from '../../../../kube/types/workload.ts';
import { citePod } from '../../../cluster-model/pods/pod-evidence.ts';
import { writeRequestAt, createdAtUs, together } from '../../parts/sources.ts';
import { counted, inferred, observedAll, stored } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { limitsOf } from '../../../story/motions/rollout.ts';
import type { Limits } from '../../../shapes/poses/pose.ts';
import { bold, centred, code, icon, INK, QUIET, type Scale, word } from '../../../shapes/basics.ts';
import { limitsBox } from '../../../shapes/control-plane/limits.ts';
import { blockLook } from '../../../shapes/things/pod.ts';
import { imageOf, isOutdated, plain, specOf } from '../../../story/poses/fields.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { defineForm } from '../../declare.ts';
import { crossFlow, flow } from '../../parts/layout.ts';
import { statusBox } from '../../parts/marks.ts';
import { panel, titleRow } from '../../parts/panels.ts';
import { fieldRow, paper, stampedIf } from '../../parts/records.ts';
import { earlierOf, recordOf } from '../history.ts';
import { changedAtUs, type Column, columnsOf, isReady, outageOf } from './columns.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { PHASES_MAX, phasesBox } from './phases.ts';

const SETS_MAX = 3;
/** More Pods leave no room for labels, so the heading counts them. */
const LABELLED_MAX = 6;
const LABEL_LETTERS_MAX = 18;

/** The version that a question is about, from `with:next=IMAGE`. */
function nextBox(reading: Reading, image: string, colour: string, { scale, isNarrow }: Sketch): Box {
  const [{ t }, isBroken] = [reading, reading.has('with:broken')];
  const { paint, ink } = blockLook({ state: isBroken ? 'failing' : 'starting', isOutdated: false }, colour);
  return row(
    { gap: scale.gap },
    centred({}, bold('?', scale.subject * 1.5), icon('plain', scale.subject * 2, INK)),
    centred(
      {
        id: 'next',
        evidence: inferred('supposed'),
        gap: scale.gap,
        paint,
        padding: [scale.subject * 2, scale.padding * (isNarrow ? 1 : 2)],
      },
      word(t('form.rollout.next'), scale.label, INK),
      code(elide(image, 14), scale.subject, ink),
      isBroken && statusBox({ text: t('form.rollout.broken'), tone: 'bad' }, scale),
    ),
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

/** Terminating Pods are drawn above the ceiling, because `maxSurge` does not count them. */
function terminatingBox({ cluster, t }: Reading, deployment: Deployment, scale: Scale): Box {
  const pods = cluster.podsOf(deployment).filter(({ metadata }) => metadata.deletionTimestamp);
  const count = pods.length;
  if (count === 0) return word(t('form.rollout.uncounted'), scale.label, 'var(--t2)');
  const { paint, ink } = blockLook({ state: 'terminating', isOutdated: true }, cluster.colourOf(deployment));
  return centred(
    { id: 'terminating', evidence: counted(pods.map(citePod)), paint, padding: [2, scale.padding], cue: 0.7 },
    bold(t('form.rollout.terminating', { count }), scale.label, ink),
  );
}

function readRollout(reading: Reading, deployment: Deployment) {
  const { cluster, t, us } = reading;
  const [updatedUs, scaledUs] = [changedAtUs(reading, 'template'), changedAtUs(reading, 'replicas')];
  const isAsked = reading.setting('with:next') !== undefined;
  const startUs = isAsked ? undefined : (scaledUs ?? 0) > (updatedUs ?? 0) ? scaledUs : updatedUs;
  const columns = columnsOf(reading, deployment, startUs ?? us);
  const last = columns.at(-1) as Column;
  const isComplete = ({ pods }: Column, i = columns.length - 1) =>
    i > 0 && pods.length === replicasOf(deployment) && pods.every((pod) => isReady(pod) && !pod.isOutdated);
  const done = isComplete(last) ? columns.find(isComplete) : undefined;
  const isRolling = isRollingUpdate(deployment);
  const history = columns.map(({ pods }) => pods);
  const isStuck = last.pods.some((pod) => pod.state === 'failing' && !pod.isOutdated);
  const axis = done
    ? t('form.rollout.done', { seconds: Math.ceil((done.atUs - (startUs ?? us)) / SECOND_IN_US) })
    : t(isStuck ? 'form.rollout.stuck' : 'form.rollout.axis');
  return {
    startUs,
    columns,
    last,
    limits: { ...limitsOf(deployment, history, cluster, t), axis: startUs === undefined ? '' : axis },
    hasPhases: !isRolling && startUs === updatedUs && columns.length > 1 && columns.length <= PHASES_MAX,
  };
}

/** The Deployment, and its newest ReplicaSets. */
function recordsBox(sketch: Sketch, reading: Reading, deployment: Deployment, startUs = -1): Box {
  const [{ scale, isNarrow }, { key, cluster, trace, sinceUs, t }] = [sketch, reading];
  const colour = cluster.colourOf(deployment);
  const field = (name: string, now: string | number | undefined, was = now) =>
    fieldRow(stampedIf(was !== now, plain(name, now ?? '')), colour, scale);
  const isJustChanged = startUs > Math.max(0, sinceUs - 3 * SECOND_IN_US);
  const former = isJustChanged ? (trace.objectAt(key, startUs - 1)?.object as KubeObject) : deployment;
  const all = cluster.dependentsOf(deployment);
  const sets = all
    .toSorted((a, b) => revisionOf(b.object) - revisionOf(a.object))
    .filter(({ object }, i) => i < 2 || specOf(object).replicas)
    .slice(0, SETS_MAX)
    .toSorted((a, b) => createdAtUs(reading, b.key) - createdAtUs(reading, a.key));
  const older = all
    .filter((one) => !sets.includes(one))
    .map((one) => ({ evidence: stored(one.key, one.object) }));
  const papers = sets.map(({ key: own, object }) => {
    const isOld = isOutdated(object, cluster);
    const { paint } = blockLook({ state: 'ready', isOutdated: isOld }, colour);
    const kind = t(`form.rollout.${isOld ? 'oldSet' : sets.length > 1 ? 'newSet' : 'set'}`);
    return paper(
      { ...recordOf(own, object, isOld ? QUIET : colour), kind },
      scale,
      !isNarrow &&
        row(
          { gap: scale.gap },
          row({ width: scale.label * 1.6, height: scale.label, paint }),
          code(elide(imageOf(object) ?? '', 16), scale.label),
        ),
      field('replicas', specOf(object).replicas, specOf(earlierOf(reading, own)).replicas ?? -1),
    );
  });
  return column(
    { gap: scale.gap, justify: 'centre', width: isNarrow ? 0 : scale.subject * 11.5 },
    !isNarrow &&
      paper(
        recordOf(key, deployment, colour),
        scale,
        field('image', imageOf(deployment), imageOf(former)),
        !isRollingUpdate(deployment) && field('strategy', 'Recreate'),
      ),
    crossFlow(sketch, { gap: scale.gap, justify: 'centre' }, ...papers),
    older.length > 0 && {
      ...word(t('form.rollout.older', { count: older.length }), scale.label, 'var(--t2)'),
      evidence: counted(older),
    },
  );
}

export const rolloutForm = defineForm(declaration, (reading) => {
  const { key, cluster, t, sinceUs } = reading;
  const deployment = cluster.index.get<Deployment>(key);
  if (deployment?.kind !== 'Deployment') return undefined;
  const { startUs, columns, last, limits, hasPhases } = readRollout(reading, deployment);
  const [next, isBare] = [reading.setting('with:next'), reading.has('hide:limits')];
  const outage = hasPhases || isBare ? '' : outageOf(reading, columns);
  const firstNew = columns.filter(({ atUs }) => atUs <= sinceUs).length;
  const { length: total } = last.pods;
  const count = t('form.rollout.count', { ready: last.pods.filter(isReady).length, total });
  const target = { kind: 'group', id: 'rollout', label: count, keys: last.keys } as const;
  const start = startUs === undefined ? undefined : writeRequestAt(reading.trace, key, startUs);
  const evidence = together(stored(key, deployment), observedAll([start]));

  return (sketch) => {
    const { scale, area, isNarrow } = sketch;
    const records = recordsBox(sketch, reading, deployment, startUs);
    const gap = isNarrow ? scale.gap : scale.padding * 1.5;
    const isCounted = total === 0 || total > LABELLED_MAX;
    const title = column(
      { gap: scale.gap },
      titleRow(
        'container',
        t('form.rollout.pods'),
        scale,
        SPACER,
        isCounted && { ...bold(count, scale.label), evidence: counted(last.pods) },
      ),
      outage !== '' && statusBox({ text: outage, tone: 'bad' }, scale),
      isRollingUpdate(deployment) &&
        !isBare &&
        row({ justify: 'end', height: scale.label * 1.6 }, terminatingBox(reading, deployment, scale)),
    );
    const coming = next === undefined ? undefined : nextBox(reading, next, limits.colour, sketch);
    const room = {
      width: area.width - (isNarrow ? 0 : records.width + gap) - 2 * scale.padding - (coming?.width ?? 0),
      height:
        area.height - (isNarrow ? records.height + gap : 0) - title.height - scale.gap - 2 * scale.padding,
    };
    const labelled = {
      ...limits,
      ...(scale.subject > 16 && { history: withReadiness(limits, reading) }),
      ...(isBare && { floor: { ...limits.floor, label: '', field: '' } }),
    };
    const chart = hasPhases
      ? phasesBox(reading, columns, limits.colour, scale, room)
      : limitsBox(labelled, scale, { ...room, isBare, firstNew, past: t('form.rollout.past') });
    const pods = panel(
      { id: 'rollout', evidence, grow: 1, target },
      scale,
      title,
      row(
        { grow: 1, align: 'stretch' },
        column({ grow: 1, justify: 'end' }, chart),
        coming && column({ justify: 'centre' }, row({ height: room.height / 6 }), coming),
      ),
    );
    sketch.fill(flow(sketch, { gap }, records, pods));
  };
});
