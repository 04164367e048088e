/** The key values of a stored object. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { KeyedObject } from '../../../../kube/relations/object-index.ts';
import { podTemplateOf } from '../../../../kube/relations/workloads.ts';
import type { AppObject } from '../../../../protocol/step-app.ts';
import type { FieldPath } from '../../../../protocol/step-manifest.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { storedFieldOf, valueAt } from '../manifest/field-values.ts';
import { listAt, shortTextOf, textAt } from '../manifest/short-text.ts';

export interface LessonTag {
  readonly lesson: number;
  /** It has the highest number in the file. */
  readonly isNew: boolean;
}

export interface CardField {
  readonly name: string;
  readonly text: string;
  readonly tag: LessonTag | undefined;
  readonly isInTemplate: boolean;
}

const CONTAINER_FIELDS = ['image', 'readinessProbe', 'livenessProbe', 'volumeMounts'];

/** What a workload shows without a comment. */
function usualPathsOf(entry: KeyedObject): readonly FieldPath[] {
  const template = podTemplateOf(entry);
  if (template === undefined) return [];
  const containers = [...template.path.split('.').filter(Boolean), 'spec', 'containers'];
  const names = entry.object.kind === 'Pod' ? CONTAINER_FIELDS.slice(0, -1) : CONTAINER_FIELDS;
  const own = listAt(template.value, 'spec.containers').flatMap((_, i) =>
    names.map((name) => [...containers, i, name]),
  );
  return [['spec', 'schedule'], ...own].filter((path) => valueAt(entry.object, path) !== undefined);
}

/** A new limit is shown with the request for the same resource. */
function withRequests(object: KubeObject, fields: AppObject['fields'], newest: number): AppObject['fields'] {
  return fields.flatMap((field) => {
    if (field.lesson !== newest || field.path.at(-2) !== 'limits') return field;
    const path = field.path.with(-2, 'requests');
    const isListed = fields.some((one) => one.path.join() === path.join());
    return isListed || valueAt(object, path) === undefined ? field : [{ ...field, path }, field];
  });
}

export function fieldsOf(
  entry: KeyedObject,
  { fields }: AppObject,
  newest: number,
  t: Translate,
): readonly CardField[] {
  const usual = usualPathsOf(entry).filter((one) => !fields.some(({ path }) => path.join() === one.join()));
  const all = [
    ...withRequests(entry.object, fields, newest),
    ...usual.map((path) => ({ path, lesson: undefined })),
  ].map(({ path, lesson }) => {
    const { name, text } = storedFieldOf(entry.object, path, t);
    return {
      name,
      text: shortTextOf(name, valueAt(entry.object, path)) || text,
      tag: lesson === undefined ? undefined : { lesson, isNew: lesson === newest },
      isInTemplate: path.includes('template'),
    };
  });
  return all.toSorted((a, b) => Number(b.name === 'image') - Number(a.name === 'image'));
}

/** What a new card shows if it has room to spare. */
export function detailsOf(
  object: KubeObject,
  { fields, lesson }: AppObject,
  newest: number,
): readonly CardField[] {
  const text = object.kind === 'Service' && lesson === newest ? textAt(object, 'spec.clusterIP') : '';
  return text === '' || fields.length > 0 ? [] : [{ name: 'IP', text, tag: undefined, isInTemplate: false }];
}

const plain = (text: string): Note => ({ text, tone: 'plain' });

function autoscalerLines(object: KubeObject, t: Translate): readonly Note[] {
  const name = textAt(object, 'spec.metrics.0.resource.name');
  const resource = name === 'cpu' ? 'CPU' : name;
  const target = textAt(object, 'spec.metrics.0.resource.target.averageUtilization');
  const isBlind = listAt(object, 'status.conditions').some(
    (one) => textAt(one, 'type') === 'ScalingActive' && textAt(one, 'status') === 'False',
  );
  const metrics = isBlind ? [] : listAt(object, 'status.currentMetrics');
  const now = textAt(metrics, '0.resource.current.averageUtilization');
  const [min, max] = [textAt(object, 'spec.minReplicas'), textAt(object, 'spec.maxReplicas')];
  const range = plain(t('app-step.range', { min, max }));
  if (metrics.length === 0) return [range, { text: t('app-step.noMetrics'), tone: 'warning' }];
  if (target === '') return [range];
  return [range, plain(t(now === '' ? 'app-step.target' : 'app-step.usage', { resource, now, target }))];
}

function serviceText(object: KubeObject, t: Translate): string {
  const type = textAt(object, 'spec.clusterIP') === 'None' ? 'Headless' : textAt(object, 'spec.type');
  const ports = listAt(object, 'spec.ports').map((port) => textAt(port, 'port'));
  if (ports.length > 0) return t('app-step.service', { type, ports: ports.join(', ') });
  return textAt(object, 'spec.externalName') || type;
}

/** The lines below the name of an object that is no workload. */
export function summaryOf(object: KubeObject, t: Translate): readonly Note[] {
  const phase = textAt(object, 'status.phase');
  switch (object.kind) {
    case 'HorizontalPodAutoscaler':
      return autoscalerLines(object, t);
    case 'Service':
      return [plain(serviceText(object, t))];
    case 'PersistentVolume':
    case 'PersistentVolumeClaim': {
      const size =
        textAt(object, 'spec.resources.requests.storage') || textAt(object, 'spec.capacity.storage');
      const own = plain([size, ...listAt(object, 'spec.accessModes')].join(', '));
      return phase === 'Pending' || phase === 'Lost' ? [own, { text: phase, tone: 'warning' }] : [own];
    }
    case 'ConfigMap':
    case 'Secret':
      return [plain(t('app-step.keys', { n: Object.keys(object['data'] ?? {}).length }))];
    default: {
      const budget = ['minAvailable', 'maxUnavailable'].find((name) => textAt(object, `spec.${name}`));
      const text = budget
        ? `${budget} ${textAt(object, `spec.${budget}`)}`
        : textAt(object, 'spec.rules.0.host');
      return text || phase ? [plain(text || phase)] : [];
    }
  }
}
