/** The trees of records around the subjects of a step. */
import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import { formatLabels } from '../../../kube/notation/labels.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { BrokenReason, Relation } from '../../../kube/relations/relation.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { absent } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Shot } from './motion.ts';
import type { Field, RecordView } from '../../shapes/poses/pose.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import {
  changedTemplateField,
  countField,
  distinctNamespaceOf,
  endpointsOf,
  imageField,
  imageOf,
  isOutdated,
  notesOf,
  plain,
  revisionLabelOf,
  specOf,
  usualFields,
} from './fields.ts';
import { isHook } from '../writes/hooks.ts';
import { fullNameOf, nameOf, shortLabels, wholeNameOf } from './names.ts';

const BASE = {
  role: 'context',
  isOutdated: false,
  isFailing: false,
  notes: [],
  link: 'refers',
  children: [],
} as const;

/** From here on, objects are drawn by kind. */
const MANY = { objects: 9, kinds: 3 } as const;

export const areMany = (entries: readonly KeyedObject[]): boolean =>
  entries.length >= MANY.objects && new Set(entries.map(({ object }) => object.kind)).size >= MANY.kinds;

type Subjects = Pick<
  Shot,
  'subjects' | 'sources' | 'trails' | 'fields' | 'aspect' | 'isOpen' | 'changedPods'
>;

export class RecordTrees {
  readonly #cluster: Snapshot;
  readonly #shot: Subjects;
  readonly #t: Translate;
  readonly #subjects: ReadonlySet<string>;
  readonly #sources: ReadonlySet<string>;
  /** With several apps, each subject has only its direct owner. */
  readonly #isNarrowed: boolean;
  /** Each record is drawn once. */
  readonly #drawn = new Set<string>();

  constructor(cluster: Snapshot, shot: Subjects, t: Translate) {
    this.#cluster = cluster;
    this.#shot = shot;
    this.#t = t;
    this.#isNarrowed = cluster.spansApps(shot.subjects);
    this.#subjects = new Set(shot.subjects);
    this.#sources = new Set([...(shot.sources ?? []), ...(shot.trails ?? []).flatMap(({ keys }) => keys)]);
  }

  /** The subjects without their owners and dependents. */
  leaves(): readonly RecordView[] {
    return [...this.#subjects].flatMap((key) => this.#leaf(key, 'owns'));
  }

  /** Each subject hangs from the first one that selects it or refers to it. */
  #linked(): readonly RecordView[] {
    const subjects = [...this.#subjects];
    const targets = new Set(subjects.flatMap((key) => this.#relationsOf(key).map(({ to }) => to)));
    return subjects
      .toSorted((a, b) => Number(targets.has(a)) - Number(targets.has(b)))
      .flatMap((key) => this.#tree(key, 'owns'));
  }

  #edgesFrom(key: string): readonly Relation[] {
    const object = this.#cluster.index.get(key);
    return object ? relationsFromObject(this.#cluster.index, { key, object }) : [];
  }

  #relationsOf(key: string): readonly Relation[] {
    // Among subjects, a grant reads from the ServiceAccount through its binding to the role.
    const isGrant = ({ label, to }: Relation) => label === 'subject' && this.#subjects.has(to);
    const grants = (key.startsWith('serviceaccounts/') ? [...this.#subjects] : [])
      .flatMap((one) => this.#edgesFrom(one))
      .filter((edge) => isGrant(edge) && edge.to === key)
      .map(({ type, field, from }) => ({ type, field, from: key, to: from }));
    const relations: readonly Relation[] = [
      ...this.#edgesFrom(key).filter((edge) => !isGrant(edge)),
      ...grants,
    ];
    const isBound = relations.some(({ to }) => to.startsWith('persistentvolumes/'));
    return relations.filter(
      ({ to, label, broken }) =>
        !(isBound && to.startsWith('storageclasses.')) &&
        // A StatefulSet's Service selects it in turn, and what the story creates later is not missing.
        !(label === 'serviceName' && this.#subjects.has(to)) &&
        !(broken?.reason === 'not-found' && this.#cluster.written.includes(to)),
    );
  }

  roots(): readonly RecordView[] {
    if (this.#shot.aspect === 'relations' && this.#subjects.size > 1) return this.#linked();
    // The apps keep their rows from step to step.
    const ordered = this.#isNarrowed ? [...this.#subjects].sort() : [...this.#subjects];
    // Pods hang from their owners rather than from a Service's endpoints.
    const subjects = ordered.toSorted(
      (a, b) => Number(a.startsWith('services/')) - Number(b.startsWith('services/')),
    );
    return [...subjects, ...this.#sources].flatMap((key) => {
      const object = this.#drawn.has(key) ? undefined : this.#cluster.get(key);
      if (object === undefined) return [];
      const start = this.#userOf({ key, object });
      const top = this.#cluster.ownersOf(start.object).at(this.#isNarrowed ? 0 : -1) ?? start;
      return [this.#holderOf(top) ?? top.key, top.key, key].flatMap((one) => this.#tree(one, 'owns'));
    });
  }

  /** One namespace is a boundary. Of several, each leads to what the cluster puts into it or removes from it. */
  #holderOf({ key, object }: KeyedObject): string | undefined {
    const { written, own } = this.#cluster;
    const namespaces = written.filter((one) => one.startsWith('namespaces/'));
    const isHeld = namespaces.length > 1 && !own.includes(key) && !this.#cluster.ownerOf(object);
    return namespaces.find((one) => isHeld && one === `namespaces/${object.metadata.namespace}`);
  }

  #contentsOf(namespace: string): readonly RecordView[] {
    const cluster = this.#cluster;
    return cluster.written.flatMap((key) => {
      const object = this.#isLit(key) ? cluster.get(key) : cluster.index.get(key);
      return object && this.#holderOf({ key, object }) === namespace ? this.#tree(key, 'refers') : [];
    });
  }

  /** A volume hangs from its claim, and a claim from its Pod. */
  #userOf(entry: KeyedObject): KeyedObject {
    if (!entry.key.startsWith('persistentvolume')) return entry;
    const user = this.#cluster.index.all.find(({ object }) => this.#storageOf(object).includes(entry.key));
    return user ? this.#userOf(user) : entry;
  }

  #storageOf(object: KubeObject): readonly string[] {
    const { uid } = object.metadata;
    if (object.kind === 'Pod')
      return claimKeysOf(object as Pod).map((claim) => `persistentvolumeclaims/${claim}`);
    if (object.kind !== 'PersistentVolumeClaim') return [];
    const volumes = this.#cluster.index.list<{
      readonly spec: { readonly claimRef?: { readonly uid?: string } };
    }>('persistentvolumes');
    return volumes.filter((volume) => volume.object.spec.claimRef?.uid === uid).map(({ key }) => key);
  }

  #isLit(key: string): boolean {
    return this.#subjects.has(key) || this.#sources.has(key);
  }

  /** What a deleted owner leaves behind, or what the story writes while it has few subjects. */
  #mattersAmongApps(key: string, object: KubeObject): boolean {
    const cluster = this.#cluster;
    if (cluster.isGone(key)) return false;
    return this.#subjects.size > 2
      ? cluster.isGone(cluster.ownerOf(object)?.key ?? '')
      : cluster.written.includes(key);
  }

  #roleOf(key: string, field: Field | undefined): RecordView['role'] {
    if (this.#subjects.has(key)) return 'subject';
    return this.#sources.has(key) || field?.look === 'label' ? 'source' : 'context';
  }

  #isWorthDrawing({ key, object }: KeyedObject): boolean {
    const cluster = this.#cluster;
    if (this.#isLit(key)) return true;
    if (this.#isNarrowed) return this.#mattersAmongApps(key, object);
    // A rollback returns to a ReplicaSet that has no Pods.
    if (object.kind === 'ReplicaSet' && this.#shot.aspect === 'template' && !isOutdated(object, cluster))
      return true;
    if (/^(?:ControllerRevision|Lease|CSINode)$/.test(object.kind)) return false;
    if (object.kind === 'EndpointSlice' && this.#shot.aspect === 'relations') return false;
    const isEmpty = cluster.isGone(key) || (object.kind === 'ReplicaSet' && specOf(object).replicas === 0);
    return !isEmpty || cluster.dependentsOf(object).some((one) => this.#isLit(one.key) || this.#remains(one));
  }

  /** A Pod that an earlier command has left terminating is beside the point. */
  #remains({ key, object }: KeyedObject): boolean {
    const { written } = this.#cluster;
    const isLeftOver = object.metadata.deletionTimestamp && written.length > 0 && !written.includes(key);
    return !this.#cluster.isGone(key) && (!isLeftOver || this.#shot.aspect === 'template');
  }

  #fieldsOf(key: string, object: KubeObject): readonly Field[] {
    const given = this.#shot.fields?.get(key);
    if (given) return given;
    if (this.#cluster.isGone(key)) return [{ name: '', value: this.#t('stage.gone'), look: 'blank' }];
    const { clusterIP } = specOf(object);
    if (typeof clusterIP === 'string') return [plain('clusterIP', clusterIP)];
    const image =
      this.#shot.aspect === 'template' && !isFailing(object) && !object.metadata.deletionTimestamp
        ? imageOf(object)
        : undefined;
    const labels = this.#cluster
      .labelsSetOn(key)
      .map((label): Field => ({ ...plain('label', shortLabels(label)), look: 'label' }));
    if (image === undefined) return [...labels, ...usualFields(object, this.#cluster, this.#t)];
    return [
      changedTemplateField(object, this.#cluster, this.#t) ?? imageField(object),
      countField(object, this.#cluster),
    ].filter((field) => field !== undefined);
  }

  #purposeOf(key: string, object: KubeObject, [first]: readonly Field[]): string | undefined {
    const namespace = first?.name === 'namespace' ? undefined : distinctNamespaceOf(object, this.#cluster);
    if (namespace !== undefined) return this.#t('stage.purpose.namespace', { namespace });
    if (isReleaseSecretKey(key)) return this.#t('stage.purpose.release');
    return isHook(object) ? this.#t('stage.purpose.hook') : undefined;
  }

  #leaf(key: string, link: RecordView['link'], field?: Field): readonly RecordView[] {
    const cluster = this.#cluster;
    const object = cluster.get(key);
    if (object === undefined || this.#drawn.has(key)) return [];
    this.#drawn.add(key);
    const [isGone, fields] = [cluster.isGone(key), field ? [field] : this.#fieldsOf(key, object)];
    return [
      {
        key,
        evidence: cluster.evidenceOf(key),
        link,
        kind: object.kind,
        name: nameOf(object),
        fullName: fullNameOf(object),
        wholeName: wholeNameOf(object),
        // A rollback renumbers its ReplicaSet in a routine write, which must not show before the controller acts.
        revision:
          this.#shot.aspect === 'template' &&
          object.kind !== 'Pod' &&
          (this.#isLit(key) || isOutdated(object, cluster))
            ? revisionLabelOf(object, cluster, this.#t)
            : undefined,
        purpose: this.#purposeOf(key, object, fields),
        colour: cluster.colourOf(object),
        state: isGone ? 'gone' : object.metadata.deletionTimestamp ? 'terminating' : 'stored',
        role: this.#roleOf(key, field),
        isOutdated: this.#shot.aspect === 'template' && isOutdated(object, cluster),
        isFailing: isFailing(object),
        isOpen: this.#shot.isOpen === true && this.#subjects.has(key),
        fields,
        notes: isGone ? [] : notesOf(object, this.#t, this.#shot.changedPods),
        children: [],
      },
    ];
  }

  /** The Pods that nearly match a selector, or else an empty place for one. */
  #unmatched(from: string, broken: Extract<BrokenReason, { reason: 'no-match' }>): readonly RecordView[] {
    const { closestKey = '', closestLabels, selector } = broken;
    const closest = this.#cluster.get(closestKey);
    if (closest) {
      const pods = this.#cluster.podsOf(closest).map((pod) => `pods/${keyOf(pod)}`);
      const field: Field = {
        name: 'labels',
        value: shortLabels(formatLabels(closestLabels)),
        look: 'mismatch',
      };
      return (pods.length > 0 ? pods : [closestKey]).flatMap((key) => this.#leaf(key, 'none', field));
    }
    if (!from.startsWith('services/')) return [];
    const name = shortLabels(selector);
    const place = { key: `${from}#selector`, kind: this.#t('stage.noPodWith'), name, fullName: name };
    const evidence = this.#cluster.evidenceOf(from);
    return [
      { ...BASE, ...place, evidence, link: 'selects', colour: TONES.warning, state: 'missing', fields: [] },
    ];
  }

  #related({ type, from, to, label, broken }: Relation): readonly RecordView[] {
    if (broken?.reason === 'not-found') {
      const fields = [{ ...plain('', this.#t('stage.missing')), tone: 'bad' } as const];
      if (this.#drawn.has(to)) return [];
      this.#drawn.add(to);
      return [
        {
          ...BASE,
          key: to,
          evidence: absent(to),
          role: this.#roleOf(to, undefined),
          kind: broken.kind,
          name: broken.name,
          fullName: broken.name,
          colour: 'var(--st-failed)',
          state: 'missing',
          fields,
        },
      ];
    }
    if (broken?.reason === 'no-match') return this.#unmatched(from, broken);
    const matched: readonly Field[] =
      type === 'selects' && label ? [{ name: 'labels', value: shortLabels(label), look: 'label' }] : [];
    if (this.#subjects.has(to) && type === 'selects')
      return this.#tree(to, type).map((record) => ({ ...record, fields: [...matched, ...record.fields] }));
    if (this.#subjects.has(to))
      return this.#tree(to, 'refers').map((record) => ({ ...record, via: label?.match(/^\w+$/)?.[0] }));
    return this.#leaf(to, type === 'selects' ? type : 'refers', matched[0]);
  }

  /** A Pod that has just lost its label is beside the listed ones, without a link. */
  #endpointsOf(slice: KubeObject): readonly RecordView[] {
    const listed = endpointsOf(slice, this.#shot.changedPods).flatMap(
      ({ targetRef, conditions, addresses: [address = ''] }) =>
        this.#leaf(
          `pods/${targetRef?.namespace}/${targetRef?.name}`,
          'refers',
          conditions?.ready ? plain('podIP', address) : undefined,
        ),
    );
    const relabelled = [...this.#sources].filter(
      (key) => key.startsWith('pods/') && this.#cluster.labelsSetOn(key).length > 0,
    );
    return [...listed, ...relabelled.flatMap((key) => this.#leaf(key, 'none'))];
  }

  #referredBy({ key, object }: KeyedObject): readonly RecordView[] {
    if (this.#cluster.isGone(key) && object.kind !== 'Pod') return [];
    if (object.kind === 'Namespace') return this.#contentsOf(key);
    if (object.kind === 'EndpointSlice') return this.#endpointsOf(object);
    if (this.#shot.aspect === 'relations' && this.#subjects.has(key))
      return this.#relationsOf(key).flatMap((relation) => this.#related(relation));
    const leadsToSubject = (one: string) => {
      const next = this.#cluster.get(one);
      return (
        this.#isLit(one) ||
        (object.kind === 'Pod' && !this.#isNarrowed) ||
        (next !== undefined && this.#storageOf(next).some((volume) => this.#isLit(volume)))
      );
    };
    const missing = (this.#isLit(key) ? this.#relationsOf(key) : []).filter(
      ({ to, broken }) => broken?.reason === 'not-found' && this.#sources.has(to),
    );
    return [
      ...this.#storageOf(object)
        .filter(leadsToSubject)
        .flatMap((one) => this.#tree(one, 'refers')),
      ...missing.flatMap((relation) => this.#related(relation)),
    ];
  }

  #tree(key: string, link: RecordView['link']): readonly RecordView[] {
    return this.#leaf(key, link).map((record) => {
      const object = this.#cluster.get(key) as KubeObject;
      const owned = this.#cluster.dependentsOf(object).filter((entry) => this.#isWorthDrawing(entry));
      return {
        ...record,
        children: [
          ...owned.flatMap((entry) => this.#tree(entry.key, 'owns')),
          ...this.#referredBy({ key, object }),
        ],
      };
    });
  }
}
