/** Objects that stay in Terminating. */
import { conditionOf, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { claimNamesOf } from '../../../kube/pods/volumes.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { ApiService } from '../../../kube/types/administration.ts';
import type { Namespace } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PersistentVolume } from '../../../kube/types/storage.ts';
import { causeAt, excerpt, linkTo } from '../../findings.ts';
import { jsonPatch, kubectl, quote, run, secondsSince, titleOf } from '../../objects.ts';
import { CONTROLLER_MANAGER } from '../../outages.ts';
import { type Finding, objectRule, type Rule } from '../../rule.ts';
import { perSnapshot, type Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { standInApiFinding } from '../references/stand-ins.ts';

/** How long a controller may take to remove its finalizer. */
const PATIENCE_IN_SECONDS = 3;
const FIELD = 'metadata.finalizers';

const terminating = perSnapshot(({ objects }) =>
  objects.all.filter(({ object }) => object.metadata.deletionTimestamp),
);

/** Finalizers that kube-controller-manager or the API server removes. */
const BUILT_IN = /^(orphan|foregroundDeletion)$|^([\w.-]+\.)?(kubernetes|k8s|karmada)\.io\//;

function explain(
  subject: KeyedObject,
  finalizer: string,
  i: number,
  snapshot: Snapshot,
): Omit<Finding, 'links'> {
  const { key, object } = subject;
  const { name, namespace, uid } = object.metadata;
  const params = { object: titleOf(object), field: FIELD, value: finalizer };
  const heldBy = (users: readonly KeyedObject[]): Omit<Finding, 'links'> => {
    const user = users.find((one) => !one.object.metadata.deletionTimestamp);
    if (user === undefined) return { next: [...users.map((one) => one.key), CONTROLLER_MANAGER] };
    return { rootCause: causeAt(key, text('cause.in-use', { ...params, user: titleOf(user.object) })) };
  };
  if (finalizer === 'kubernetes.io/pvc-protection') {
    const pods = snapshot.objects.list<Pod>('pods', namespace);
    return heldBy(
      pods.filter(
        ({ object: pod }) =>
          pod.spec.nodeName && !isPodTerminal(pod) && claimNamesOf(pod).some((claim) => claim.name === name),
      ),
    );
  }
  if (finalizer === 'kubernetes.io/pv-protection') {
    const claimRef = (object as PersistentVolume).spec.claimRef;
    const claims = snapshot.objects.list('persistentvolumeclaims', claimRef?.namespace);
    return heldBy(claims.filter((claim) => claim.object.metadata.uid === claimRef?.uid));
  }
  if (BUILT_IN.test(finalizer)) {
    const dependents = terminating(snapshot).filter((one) =>
      one.object.metadata.ownerReferences?.some((owner) => owner.uid === uid),
    );
    return { next: [...dependents.map((one) => one.key), CONTROLLER_MANAGER] };
  }
  const actions = [jsonPatch(object, [{ op: 'remove', path: `/metadata/finalizers/${i}` }])];
  return {
    rootCause: causeAt(key, text('cause.finalizer', params)),
    fix: { title: text('fix.finalizer', params), note: text('fix.finalizer-note'), actions },
  };
}

const finalizers: Rule = {
  ...objectRule('*', (subject, snapshot) => {
    const { deletionTimestamp, finalizers: names = [] } = subject.object.metadata;
    if (!deletionTimestamp || secondsSince(deletionTimestamp, snapshot) < PATIENCE_IN_SECONDS)
      return undefined;
    const claim = text('object.terminating', { object: titleOf(subject.object) });
    return names.map((finalizer, i) => ({
      links: [
        linkTo(
          subject,
          claim,
          [{ label: FIELD, quote: finalizer }],
          kubectl('get', subject.object, '-o yaml'),
        ),
      ],
      ...explain(subject, finalizer, i, snapshot),
    }));
  }),
  subjects: (snapshot) => terminating(snapshot).map(({ key }) => key),
};

/** The namespace controller waits for an aggregated API such as `metrics.k8s.io/v1beta1`. */
function heldByDiscovery(
  subject: KeyedObject,
  api: string,
  links: Finding['links'],
  snapshot: Snapshot,
): Finding | undefined {
  const name = api.split('/').reverse().join('.');
  const key = `apiservices.apiregistration.k8s.io/${name}`;
  const object = snapshot.objects.get<ApiService>(key);
  const available = conditionOf(object?.status, 'Available');
  // The condition of the namespace lags behind a repair until the controller's next retry.
  if (object === undefined || available?.status === 'True') return undefined;
  if (standInApiFinding({ key, object }, snapshot) !== undefined) return { links, next: [key] };
  const { namespace, name: service } = object.spec?.service ?? {};
  return {
    links: [
      ...links,
      linkTo({ key, object }, text('apiservice.unavailable', { object: titleOf(object) }), quote(available)),
    ],
    next: [`services/${namespace}/${service}`],
    rootCause: causeAt(key, text('cause.discovery', { object: titleOf(subject.object), value: api })),
    fix: {
      title: text('fix.apiservice', { value: name }),
      note: text('fix.apiservice-note'),
      actions: [run(`kubectl delete apiservice ${name}`)],
    },
  };
}

/** An admission webhook or policy keeps the namespace controller from deleting something. */
function heldByAdmission(subject: KeyedObject<Namespace>): Finding | undefined {
  const failure = conditionOf(subject.object.status, 'NamespaceDeletionContentFailure');
  const [error] =
    /(?:admission webhook|failed calling webhook|ValidatingAdmissionPolicy) .*/.exec(
      failure?.message ?? '',
    ) ?? [];
  if (error === undefined) return undefined;
  const object = titleOf(subject.object);
  return {
    links: [linkTo(subject, text('object.terminating', { object }), quote(failure))],
    rootCause: causeAt(subject.key, text('cause.deletion-refused', { object, error: excerpt(error, 240) })),
  };
}

const namespace = objectRule<Namespace>('namespaces', (subject, snapshot) => {
  const { metadata, spec, status } = subject.object;
  if (!metadata.deletionTimestamp) return undefined;
  const [discovery, ...remaining] = [
    'NamespaceDeletionDiscoveryFailure',
    'NamespaceFinalizersRemaining',
    'NamespaceContentRemaining',
  ].map((type) => (conditionOf(status, type)?.status === 'True' ? conditionOf(status, type) : undefined));
  const title = titleOf(subject.object);
  const links = [
    linkTo(
      subject,
      text('object.terminating', { object: title }),
      quote(remaining.find(Boolean) ?? discovery),
    ),
  ];
  const next = [
    ...terminating(snapshot)
      .filter(({ object }) => object.metadata.namespace === metadata.name)
      .map(({ key }) => key),
    CONTROLLER_MANAGER,
  ];
  const [custom] = spec?.finalizers?.includes('kubernetes') ? [] : (spec?.finalizers ?? []);
  if (custom !== undefined)
    return {
      links,
      rootCause: causeAt(
        subject.key,
        text('cause.finalizer', { object: title, field: 'spec.finalizers', value: custom }),
      ),
    };
  const api = /([\w.-]+\/v\w+):/.exec(discovery?.message ?? '')?.[1];
  return api === undefined
    ? (heldByAdmission(subject) ?? { links, next })
    : heldByDiscovery(subject, api, links, snapshot);
});

export const finalizerRules: readonly Rule[] = [namespace, finalizers];
