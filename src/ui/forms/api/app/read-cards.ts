/** The file's objects as the cluster has them, each beside the workload that it is about. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isWorkload } from '../../../../kube/relations/app.ts';
import type { Relation } from '../../../../kube/relations/relation.ts';
import { podLabelsOf } from '../../../../kube/relations/workloads.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { allOf, type Cited } from '../../../../protocol/evidence.ts';
import type { StepApp } from '../../../../protocol/step-app.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { relationsAt } from '../../../trace/relations-at.ts';
import { type FormPod, formPodOf } from '../../parts/pods.ts';
import { keyOfWritten } from '../manifest/read-record.ts';
import { labelOf } from '../manifest/read-view.ts';
import { textAt } from '../manifest/short-text.ts';
import { type CardField, detailsOf, fieldsOf, type LessonTag, summaryOf } from './card-fields.ts';
import type { Reading } from './declaration.ts';

export interface Link extends Cited {
  /** The key of the workload. */
  readonly to: string;
  readonly verb: 'selects' | 'scales' | 'mounts' | 'uses';
}

export interface Card extends Cited {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  /** Undefined if it is not stored. */
  readonly object: KubeObject | undefined;
  readonly isWorkload: boolean;
  readonly tag: LessonTag | undefined;
  readonly lines: readonly Note[];
  readonly fields: readonly CardField[];
  /** The lesson has added none of its many fields, so they are only counted. */
  readonly isFolded?: boolean;
  readonly details: readonly CardField[];
  /** A workload's Pods, their label, and how many it wants. */
  readonly pods: readonly FormPod[];
  readonly label: string;
  readonly replicas: number | undefined;
  readonly link?: Link | undefined;
}

function ownCards(reading: Reading, { objects, command, marksNew }: StepApp): readonly Card[] {
  const { trace, us, cluster, t } = reading;
  const lessons = objects.flatMap((one) => [one, ...one.fields].map(({ lesson = 0 }) => lesson));
  const newest = marksNew ? Math.max(...lessons) : -1;
  const byKey = new Map(objects.map((one) => [keyOfWritten(trace, us, { ...one, command }), one]));
  return [...byKey].map(([key, written]) => {
    const { lesson, object: identity } = written;
    const { apiVersion, kind, name } = identity;
    const object = cluster.get(key);
    const named = object ?? ({ apiVersion, kind, metadata: { name } } as KubeObject);
    const card = {
      key,
      evidence: cluster.evidenceOf(key),
      kind,
      name,
      object,
      colour: cluster.colourOf(named),
      isWorkload: isWorkload(named),
      tag: lesson === undefined ? undefined : { lesson, isNew: lesson === newest },
    };
    if (object === undefined) {
      const lines = [{ text: t('manifest-step.absent'), tone: 'warning' } as const];
      return { ...card, lines, fields: [], details: [], pods: [], label: '', replicas: undefined };
    }
    const pods = kind === 'Pod' ? [object as Pod] : cluster.podsOf(object);
    const replicas = textAt(object, 'spec.replicas');
    const added = written.fields.map((field) => field.lesson);
    return {
      ...card,
      isFolded: marksNew && added.length > 2 && ![lesson, ...added].includes(newest),
      lines: card.isWorkload ? [] : summaryOf(object, t),
      fields: fieldsOf({ key, object }, written, newest, t),
      details: detailsOf(object, written, newest),
      pods: pods.map((pod) => formPodOf(pod, reading)),
      label: labelOf(podLabelsOf({ key, object }), ['app']),
      replicas: replicas === '' ? undefined : Number(replicas),
    };
  });
}

function verbOf({ type, from, to, label }: Relation, card: Card, workload: Card): Link['verb'] | undefined {
  const isAbout = to === workload.key || workload.pods.some(({ key }) => key === to);
  if (from === card.key && isAbout && type === 'selects') return 'selects';
  if (from === card.key && isAbout && label === 'scales') return 'scales';
  if (from !== workload.key || to !== card.key) return undefined;
  return label === 'volume' ? 'mounts' : 'uses';
}

function linkOf(card: Card, workloads: readonly Card[], relations: readonly Relation[]): Link | undefined {
  for (const relation of relations)
    for (const workload of workloads) {
      const verb = verbOf(relation, card, workload);
      if (verb !== undefined)
        return { to: workload.key, verb, evidence: allOf(card.evidence, workload.evidence) };
    }
  return undefined;
}

function faultText({ broken }: Relation, t: Translate): string {
  if (broken === undefined) return '';
  if (broken.reason === 'no-match') return t('manifest-step.selects.none');
  if (broken.reason === 'not-found') return t('app-step.notFound', { name: broken.name });
  return broken.reason === 'no-key'
    ? t('app-step.noKey', { key: broken.key })
    : t('app-step.noPort', { port: broken.port });
}

/** What is broken, and the references that no wire shows. */
function referenceLines(
  card: Card,
  cards: readonly Card[],
  relations: readonly Relation[],
  t: Translate,
): Note[] {
  const own = relations.filter(({ from }) => from === card.key);
  const names = cards
    .filter(({ key, link }) => link?.to !== card.key && card.link?.to !== key)
    .filter(({ key }) => own.some(({ to, broken }) => to === key && !broken))
    .map(({ name }) => name);
  const fault = own.map((one) => faultText(one, t)).find(Boolean);
  return [
    ...(names.length > 0
      ? [{ text: t('app-step.refers', { name: names.join(', ') }), tone: 'plain' } as const]
      : []),
    ...(fault ? [{ text: fault, tone: 'bad' } as const] : []),
  ];
}

export function readCards(reading: Reading, app: StepApp): readonly Card[] {
  const own = ownCards(reading, app);
  const keys = new Set(own.map(({ key }) => key));
  const relations = relationsAt(reading.trace, reading.us).relations.filter(
    ({ from, type }) => keys.has(from) && type !== 'owns',
  );
  const workloads = own.filter((card) => card.isWorkload);
  const linked = own.map((card) => {
    const link = card.isWorkload ? undefined : linkOf(card, workloads, relations);
    return { ...card, link, colour: workloads.find(({ key }) => key === link?.to)?.colour ?? card.colour };
  });
  return linked.map((card) => ({
    ...card,
    lines: [...card.lines, ...referenceLines(card, linked, relations, reading.t)],
  }));
}
