/** The links that a topic adds to a record, or shows as missing. */
import { milliValueOf } from '../../../kube/notation/quantity.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import { stringIn } from '../../../kube/relations/fields.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { imageOf } from '../../story/poses/fields.ts';
import { labelChangesOf, linesOfObject } from './lines.ts';
import {
  absent,
  at,
  cardOf,
  entriesOf,
  labelled,
  type Link,
  plainCard,
  referrersOf,
  type Scene,
  selectorsOf,
  subjectsOf,
  targetsOf,
  versionOf,
} from './links.ts';
import { definitionOf, type Topic } from './topics.ts';

type Sides = Partial<Pick<Focus, 'left' | 'right'>>;

/** A write with the links that its references and selectors make. */
export interface Focus {
  readonly write: Write;
  /** How many records share its card. */
  readonly count: number;
  readonly scene: Scene;
  readonly left: readonly Link[];
  readonly right: readonly Link[];
}

const orElse = (links: readonly Link[], otherwise: Link): readonly Link[] =>
  links.length > 0 ? links : [otherwise];

/** The latest version, which has the status that a controller has written. */
const latestOf = (write: Write, scene: Scene): Evidence =>
  scene.cluster.get(write.key) ? scene.cluster.evidenceOf(write.key) : versionOf(write, scene);

function podLinks(label: string, pods: readonly Pod[], scene: Scene): readonly Link[] {
  const entries = pods.filter(isPodActive).map((object) => ({
    key: `pods/${object.metadata.namespace}/${object.metadata.name}`,
    object,
  }));
  return entries.length > 0 ? [{ label, card: cardOf(entries, scene) }] : [];
}

const userPodsOf = ({ cluster }: Scene, namespace?: string): readonly Pod[] =>
  cluster.index.list<Pod>('pods', namespace).flatMap(({ object }) => (isSystemObject(object) ? [] : object));

function labelSides({ write, scene }: Focus): Sides {
  const selectors = selectorsOf(write, scene);
  const keys = labelChangesOf(write).map(({ name }) => name);
  const none: Link = { ...absent('', keys.join(', '), 'selector', scene, keys.length), state: 'cut' };
  const pods = write.object.kind === 'Pod' ? [] : scene.cluster.podsOf(write.object);
  return {
    left: selectors.some(({ isAbout }) => isAbout) ? selectors : [none, ...selectors.slice(0, 1)],
    right: podLinks(labelled('notCopied', scene), pods, scene).map((link) => ({ ...link, state: 'cut' })),
  };
}

const isBound = ({ card }: Link): boolean => card.kind.endsWith('RoleBinding');

/** Of the referrers of a ServiceAccount, the bindings, each with its role. */
const grantsAmong = (referrers: readonly Link[], scene: Scene): readonly Link[] =>
  orElse(
    referrers.filter(isBound).map((link) => ({
      ...link,
      next: entriesOf([link.card.key ?? ''], scene).flatMap((one) => targetsOf(one, scene)),
    })),
    absent(labelled('boundBy', scene), 'RoleBinding', 'binding', scene),
  );

const tokenSides = ({ right, scene }: Focus): Sides => ({
  left: [],
  right: right.map((link) => ({
    ...link,
    card: { ...link.card, lines: [] },
    next: grantsAmong(referrersOf([link.card.key ?? ''], scene), scene),
  })),
});

function accountSides({ scene, left, right }: Focus, topic: Topic): Sides {
  const pods = left.filter((link) => !isBound(link));
  if (topic === 'pull') return { left: [absent(labelled('runAs', scene), '', 'any', scene)] };
  return {
    left: orElse(pods, absent(labelled('runsAs', scene), 'Pod', 'user', scene)),
    right: [...grantsAmong(left, scene), ...right],
  };
}

/** Admission applies it to new objects. A quota also counts those that exist. */
function namespaceSides({ write, scene }: Focus): Sides {
  const { key, object } = write;
  const { name = '', namespace = name } = object.metadata;
  const [status] = at(scene.cluster.index.get(key) ?? object, 'status');
  const limits = (status?.value['hard'] ?? {}) as Readonly<Record<string, string>>;
  const lines = Object.entries(status?.value['used'] ?? {}).map(([one, amount]) => {
    const [used, hard = '0'] = [String(amount), limits[one]];
    const share = Math.min(1, milliValueOf(used) / Math.max(1, milliValueOf(hard)));
    return { name: one, value: scene.t('replay.stored.used', { used, hard }), share };
  });
  const usage = {
    label: labelled('appliesTo', scene),
    card: {
      ...plainCard('outside', scene.t('replay.stored.usage'), namespace, [latestOf(write, scene)]),
      lines,
    },
  };
  const pods = podLinks(labelled('leaves', scene), userPodsOf(scene, namespace), scene);
  return {
    left: [
      absent(
        labelled('checked', scene),
        namespace,
        object.kind === 'Namespace' ? 'newPods' : 'inNamespace',
        scene,
      ),
    ],
    right: object.kind === 'ResourceQuota' ? [usage] : pods.map((link) => ({ ...link, state: 'cut' })),
  };
}

function webhookSides({ write, scene, right }: Focus): Sides {
  const { object } = write;
  const rules = at(object, 'webhooks[].rules[]');
  const listOf = (name: 'operations' | 'resources') => {
    const all = [...new Set(rules.flatMap(({ value }) => value[name] as string[]))];
    return all.includes('*') || all.includes('*/*') ? scene.t(`replay.stored.any.${name}`) : all.join(', ');
  };
  // Selectors, conditions and the pairing of operations with resources narrow what the card lists.
  const isNarrowed =
    rules.length > 1 || /"match(?:Labels|Expressions|Conditions)"/.test(JSON.stringify(object['webhooks']));
  const requests = `${listOf('operations')} ${listOf('resources')}`;
  const urls = at(object, 'webhooks[].clientConfig').flatMap((one) => stringIn(one, 'url') ?? []);
  const [label, note] = [labelled('calls', scene), scene.t('replay.stored.uncalled')];
  return {
    left: [
      absent(
        labelled(isNarrowed ? 'mayMatch' : 'matches', scene),
        requests,
        rules.length > 0 ? 'requests' : 'rules',
        scene,
      ),
    ],
    right: [
      ...right.map((link) => ({ ...link, label })),
      ...urls.map((url) => ({
        label,
        card: { ...plainCard('outside', 'clientConfig.url', url, [versionOf(write, scene)]), note },
      })),
    ],
  };
}

function definitionSides({ write: { object }, scene }: Focus): Sides {
  const objects = scene.cluster.index.list(object.metadata.name ?? '');
  const [label, kind] = [labelled('defines', scene), stringIn(at(object, 'spec.names')[0], 'kind') ?? ''];
  return {
    right: [
      objects.length > 0 ? { label, card: cardOf(objects, scene) } : absent(label, kind, 'object', scene),
    ],
  };
}

function customSides({ write, scene, left }: Focus): Sides {
  const definition = definitionOf(write, scene) as KeyedObject;
  const card = {
    ...cardOf([definition], scene),
    lines: linesOfObject(definition.object, scene.t).slice(0, 1),
  };
  return { left: [{ label: labelled('defines', scene), card }, ...left] };
}

function signingSides({ write, scene }: Focus): Sides {
  const { key, object } = write;
  const isIssued = stringIn(at(scene.cluster.index.get(key) ?? object, 'status')[0], 'certificate');
  const label = labelled('asksFor', scene);
  const card = plainCard('outside', scene.t('replay.stored.certificate'), 'status.certificate', [
    latestOf(write, scene),
  ]);
  return { right: [isIssued ? { label, card } : absent(label, '', 'certificate', scene)] };
}

const usedBy =
  (label: string, kind: string) =>
  ({ left, scene, count }: Focus): Sides => ({
    left: orElse(left, absent(label, kind, 'user', scene, count)),
  });

function configSides(focus: Focus): Sides {
  const type = String(focus.write.object['type']);
  if (type === 'kubernetes.io/tls') return usedBy('tls', 'Ingress')(focus);
  const isForPulls = type === 'kubernetes.io/dockerconfigjson' || type === 'kubernetes.io/dockercfg';
  return usedBy(isForPulls ? 'imagePullSecrets' : labelled('input', focus.scene), 'Pod')(focus);
}

function roleSides({ left, scene, count }: Focus): Sides {
  const user = absent(labelled('boundBy', scene), '', 'subject', scene, count);
  return {
    left: orElse(left, {
      ...absent(labelled('grants', scene), 'RoleBinding', 'binding', scene, count),
      next: [user],
    }),
  };
}

/** Beside a new image, the Pods show the one that they keep. */
function workloadSides({ write, scene }: Focus): Sides {
  const pods = scene.cluster.podsOf(write.object);
  const images = [...new Set(pods.map(imageOf))].join(', ');
  const lines = images === imageOf(write.object) ? [] : [{ name: 'image', value: images }];
  return {
    left: [],
    right: podLinks(labelled('unchanged', scene), pods, scene).map(({ label, card }) => ({
      label,
      card: { ...card, lines: [...card.lines.filter(({ name }) => name !== 'image'), ...lines] },
    })),
  };
}

export const SIDES: Readonly<Partial<Record<Topic, (focus: Focus, topic: Topic) => Sides>>> = {
  config: configSides,
  token: tokenSides,
  role: roleSides,
  binding: ({ write, scene }) => ({
    left: orElse(subjectsOf(write, scene), absent(labelled('boundBy', scene), '', 'subjects', scene)),
  }),
  account: accountSides,
  pull: accountSides,
  quota: namespaceSides,
  limits: namespaceSides,
  webhook: webhookSides,
  priority: usedBy('priorityClassName', 'Pod'),
  storage: (focus) =>
    usedBy(
      focus.write.object.kind === 'StorageClass' ? 'storageClassName' : 'volumeName',
      'PersistentVolumeClaim',
    )(focus),
  definition: definitionSides,
  custom: customSides,
  signing: signingSides,
  label: labelSides,
  security: namespaceSides,
  workload: workloadSides,
};
