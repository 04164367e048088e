/** A Deployment, its ReplicaSets and their Pods, from left to right. Each level copies its template to the next. */
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { revisionOf } from '../../../../kube/pods/rolling-update.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { createdAtUs, creationEvidence, latestEvidence } from '../../parts/sources.ts';
import {
  allOf,
  counted,
  inferred,
  stored,
  type Cited,
  type Evidence,
} from '../../../../protocol/evidence.ts';
import { type Box, column, row, text } from '../../../diagram/box.ts';
import { centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  FLOOR,
  INK,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  word,
} from '../../../shapes/basics.ts';
import { blockLook, podId } from '../../../shapes/things/pod.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { countField, imageOf, isOutdated, plain, specOf } from '../../../story/poses/fields.ts';
import { defineForm } from '../../declare.ts';
import { arrow } from '../../parts/connect.ts';
import { outlinedIf, pill, statusBox } from '../../parts/marks.ts';
import {
  emptyBlock,
  foldPods,
  type FormPod,
  formPodOf,
  morePods,
  podBlock,
  podKeyOf,
} from '../../parts/pods.ts';
import { fieldRow, paper, stampedIf } from '../../parts/records.ts';
import { earlierOf, recordOf } from '../history.ts';
import { declaration, type Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';

const SETS_MAX = 2;
const PODS_MAX = 3;
const LEVELS = [
  ['deployment', 'Deployment'],
  ['set', 'ReplicaSets'],
  ['pod', 'Pods'],
] as const;

type OwnedPod = FormPod & { readonly object: Pod };

interface Version extends Cited {
  readonly key: string;
  readonly set: KubeObject;
  /** As it was at the start of the step, even if it has been replaced since. */
  readonly before: KubeObject | undefined;
  readonly isDeleted: boolean;
  readonly isOld: boolean;
  readonly pods: readonly OwnedPod[];
}

/** The newest revision first, and then those with Pods. Includes those that the step has deleted. */
function versionsOf(reading: Reading, deployment: KubeObject): readonly Version[] {
  const { cluster, trace, sinceUs, us } = reading;
  const { namespace, uid } = deployment.metadata;
  const setsAt = (at: number) =>
    trace
      .objectsAt(at, `replicasets.apps/${namespace}/`)
      .flatMap(({ key, object }) =>
        controllerOf(object as KubeObject)?.uid === uid ? [[key, object as KubeObject] as const] : [],
      );
  const earlier = new Map(setsAt(sinceUs));
  const pods = cluster.index.list<Pod>('pods', namespace).map(({ object }) => object);
  return [...new Map([...earlier, ...setsAt(us)])]
    .toSorted(([, a], [, b]) => revisionOf(b) - revisionOf(a))
    .map(([key, set]) => ({
      key,
      set,
      evidence: latestEvidence(reading, key, set),
      before: earlier.get(key),
      isDeleted: cluster.index.get(key) === undefined,
      isOld: isOutdated(set, cluster),
      pods: pods
        .filter((pod) => controllerOf(pod)?.uid === set.metadata.uid)
        .toSorted((a, b) => createdAtUs(reading, podKeyOf(a)) - createdAtUs(reading, podKeyOf(b)))
        .map((object) => ({ ...formPodOf(object, reading), object })),
    }))
    .toSorted(
      (a, b) => Number(a.isOld) - Number(b.isOld) || Math.sign(b.pods.length) - Math.sign(a.pods.length),
    );
}

/** It has a Pod's shape, because Pods are copies of it. */
function templateBox(
  id: string,
  owner: KubeObject,
  colour: string,
  isOld: boolean,
  scale: Scale,
  name = '',
): Box {
  const { paint, ink } = blockLook({ state: isOld ? 'off' : 'starting', isOutdated: false }, colour);
  return centred(
    { id, padding: [2, scale.gap], paint },
    name !== '' && word(name, scale.label, ink),
    code(elide(imageOf(owner) ?? '', Math.min(14, scale.lettersMax * 0.75)), scale.subject, ink),
  );
}

function setPaper(reading: Reading, version: Version, colour: string, scale: Scale): Box {
  const { t, cluster, trace, sinceUs } = reading;
  const { key, set, before, isDeleted, isOld, evidence } = version;
  const record = {
    ...recordOf(key, set, isOld ? QUIET : colour),
    evidence,
    kind: 'ReplicaSet',
    isAbsent: isDeleted,
  };
  const wide = scale.subject > SMALL.subject ? { ...scale, lettersMax: 26 } : scale;
  if (isDeleted)
    return paper(
      record,
      wide,
      centred(
        { height: scale.subject * 4.3 },
        statusBox({ text: t('stage.gone'), tone: 'bad' }, { ...scale, label: scale.subject }),
      ),
    );
  const isRecreated =
    createdAtUs(reading, key) > sinceUs && (trace.objectHistory(key)[0]?.atUs ?? 0) <= sinceUs;
  const count = countField(set, cluster) ?? plain('replicas', 0);
  return {
    ...paper(
      { ...record, kind: isRecreated && scale.subject > 16 ? t('form.owners.recreated') : 'ReplicaSet' },
      wide,
      templateBox(`template:${key}`, set, colour, isOld, scale, t('form.owners.template')),
      fieldRow(
        stampedIf(
          before !== undefined && specOf(before).replicas !== specOf(set).replicas,
          scale.subject > 16 ? count : plain(count.name, count.value),
        ),
        colour,
        scale,
      ),
    ),
    ...(before === undefined && { cue: 0.5 }),
  };
}

function podsColumn(
  reading: Reading,
  { key, set, pods, isOld, isDeleted }: Version,
  colour: string,
  { scale, isNarrow }: Sketch,
  isAlone: boolean,
): Box {
  const { trace, sinceUs, cluster, t } = reading;
  const gone = trace
    .objectsAt(sinceUs, `pods/${set.metadata.namespace}/${set.metadata.name}-`)
    .filter((one) => !cluster.get(one.key))
    .map((one) => ({
      ...text(one.key.slice(-5), { size: scale.label, colour: 'var(--t2)', isMono: true, isStruck: true }),
      evidence: latestEvidence(reading, one.key, one.object as Pod),
    }));
  const [shown, folded] = foldPods(pods, PODS_MAX);
  const isRoomy = isAlone && folded.length === 0;
  const block = ({ object: pod, ...look }: OwnedPod) => {
    const own = { ...look, colour, isOutdated: isOld || isDeleted };
    return podBlock(
      isNarrow ? own : { ...own, name: pod.metadata.name ?? '' },
      { ...scale, lettersMax: 42 },
      isDeleted ? t('form.owners.orphan') : elide(imageOf(pod) ?? '', 14),
      {
        padding: [0, scale.gap],
        height: scale.subject * (isRoomy ? 3.8 : 2.6),
        ...(createdAtUs(reading, own.key) > reading.sinceUs && { cue: 0.8 }),
      },
    );
  };
  return column(
    { id: `pods:${key}`, gap: scale.gap * (isRoomy ? 4 : 0.75), justify: 'centre' },
    ...shown.map(block),
    morePods(folded, scale, t),
    pods.length === 0 && emptyBlock(`none:${key}`, t('form.owners.none'), scale),
    gone.length > 0 &&
      !isNarrow &&
      row(
        { gap: scale.gap, justify: 'centre' },
        statusBox({ text: t('stage.gone'), tone: 'bad' }, scale),
        ...(gone.length > PODS_MAX
          ? [{ ...bold(`×${gone.length}`, scale.label), evidence: counted(gone) }]
          : gone),
      ),
  );
}

/** Its evidence is that of the owned object. */
interface Link extends Cited {
  readonly key: string;
  readonly owner: Evidence;
  readonly from: Rect;
  readonly to: Rect;
  readonly span: readonly [number, number];
  /** It travels to an object that the step has created. */
  readonly template: Box;
  readonly colour: string;
  readonly isBroken: boolean;
  readonly hasLabel: boolean;
}

function drawLink(sketch: Sketch, reading: Reading, link: Link): void {
  const { key, from, to, span, template, colour, isBroken, hasLabel, owner } = link;
  const [start, end] = [point(rightOf(from), centreOf(from).y), point(to.x, centreOf(to).y)];
  const x = start.x + Math.min(16, (end.x - start.x) / 3);
  const points = [start, point(x, start.y), point(x, end.y), end];
  if (isBroken) return sketch.wire(`lost:${key}`, points, { colour: QUIET, isDotted: true });
  const isNew = createdAtUs(reading, key) > reading.sinceUs;
  const verb = reading.has('hide:roles') ? isNew && 'creates' : 'owns';
  const label =
    verb && hasLabel && !sketch.isNarrow && pill(colour, sketch.scale, reading.t(`form.owners.${verb}`));
  const evidence = isNew ? creationEvidence(reading, owner, link) : allOf(owner, link.evidence);
  arrow(sketch, `owns:${key}`, points, { colour, evidence, ...(isNew && { span }) }, label);
  if (isNew) sketch.send({ ...template, id: `copy:${key}` }, [centreOf(from), ...points, centreOf(to)], span);
}

export const ownersForm = defineForm(declaration, (reading) => {
  const { key, cluster, t } = reading;
  const deployment = cluster.get(key);
  if (deployment?.kind !== 'Deployment') return undefined;
  const colour = cluster.colourOf(deployment);
  const all = versionsOf(reading, deployment);
  const older = all.slice(SETS_MAX);
  const versions = all
    .slice(0, SETS_MAX)
    .toSorted((a, b) => createdAtUs(reading, a.key) - createdAtUs(reading, b.key));
  const before = earlierOf(reading, key) ?? deployment;

  return (sketch) => {
    const { scale, isNarrow, area } = sketch;
    const [gap, margin] = isNarrow ? [20, 3] : [scale.label * 7, scale.gap];
    const widths = [0.26, 0.33, 0.41].map(
      (share, i) =>
        (area.width - 2 * gap - 2 * margin) * (isNarrow ? ([0.33, 0.39, 0.28][i] as number) : share),
    );
    const cell = (i: number, content: Box) =>
      column({ width: widths[i] as number, justify: 'centre' }, content);
    const level = (set: Box, pods: Box) =>
      row({ gap, grow: 1, align: 'stretch' }, cell(1, set), cell(2, pods));
    const template = templateBox(
      `template:${key}`,
      deployment,
      colour,
      false,
      scale,
      t('form.owners.template'),
    );
    const record = paper(
      recordOf(key, deployment, colour),
      scale,
      imageOf(before) === imageOf(deployment)
        ? template
        : {
            ...template,
            paint: { kind: 'rect', fill: 'var(--s1)', stroke: 'var(--barrier)', strokeWidth: 5, radius: 9 },
          },
      fieldRow(plain('replicas', specOf(deployment).replicas ?? 1), colour, scale),
    );
    const levels = versions.map((one) =>
      level(
        outlinedIf(reading.subjects.includes(one.key), setPaper(reading, one, colour, scale)),
        podsColumn(reading, one, colour, sketch, versions.length === 1),
      ),
    );
    const unknown = paper(
      {
        key: 'set',
        evidence: inferred('next-step', [stored(key, deployment)]),
        kind: 'ReplicaSet',
        name: '?',
        colour,
        isAbsent: true,
      },
      scale,
      row({ height: scale.subject * 4.3 }),
    );
    const title = ([role, kind]: (typeof LEVELS)[number]) =>
      reading.has('hide:roles')
        ? bold(kind, scale.subject, 'var(--t2)')
        : isNarrow
          ? paragraph(t(`form.owners.role.${role}`), scale.label, 80, INK)
          : bold(t(`form.owners.role.${role}`), Math.min(22, scale.subject));
    sketch.fill(
      row(
        { gap: gap - 2 * margin, align: 'stretch' },
        ...widths.map((width, i) => row({ id: `level:${i}`, width: width + 2 * margin, paint: FLOOR })),
      ),
    );
    sketch.fill(
      column(
        { gap: scale.gap, padding: margin },
        row({ id: 'levels', gap }, ...LEVELS.map((one, i) => cell(i, centred({}, title(one))))),
        row(
          { gap, grow: 1, align: 'stretch' },
          cell(0, record),
          column(
            { gap: scale.padding },
            ...(levels.length > 0 ? levels : [level(unknown, emptyBlock('none', '?', scale))]),
            older.length > 0 &&
              row(
                { gap },
                cell(1, {
                  ...paragraph(
                    t('form.rollout.older', { count: older.length }),
                    scale.label,
                    widths[1] as number,
                  ),
                  evidence: counted(older),
                }),
                morePods(
                  older.flatMap(({ pods }) => pods),
                  scale,
                  t,
                ),
              ),
          ),
        ),
      ),
    );
    for (const { key: own, set, pods, isOld, isDeleted, evidence } of reading.has('hide:owners')
      ? []
      : versions) {
      const look = {
        colour: isOld ? QUIET : colour,
        isBroken: isDeleted,
        template: templateBox('', set, colour, false, scale),
      };
      const sheet = sketch.rectOf(recordId(own));
      drawLink(sketch, reading, {
        ...look,
        key: own,
        evidence,
        owner: stored(key, deployment),
        from: sketch.rectOf(recordId(key)),
        to: sheet,
        span: [0.3, 0.55],
        hasLabel: true,
      });
      const [shown] = foldPods(pods, PODS_MAX);
      for (const [i, pod] of shown.entries())
        drawLink(sketch, reading, {
          ...look,
          key: pod.key,
          evidence: pod.evidence,
          owner: evidence,
          from: sheet,
          to: sketch.rectOf(podId(pod.key)),
          span: [0.58, 0.83],
          hasLabel: i === (shown.length > 2 ? 1 : 0),
        });
    }
  };
});
