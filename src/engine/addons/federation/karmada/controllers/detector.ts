/** The resource detector: it brings templates and policies together, and makes a binding of each pair. Models pkg/detector without preemption. */
import { jsonEqual, keyOf, type KubeObject } from '../../../../../kube/json/value.ts';
import { prefixEnd } from '../../../../../base/collections/sorted-map.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { referenceTo } from '../../../../client-go/event-recorder.ts';
import { type Change, type InformerSet } from '../../../../client-go/informer.ts';
import { create, mergeInto, update } from '../actions.ts';
import { bindingNameOf, idOf, isReserved } from '../names.ts';
import {
  BINDINGS,
  CLUSTER_BINDINGS,
  CLUSTER_OVERRIDES,
  DEFINITIONS,
  isTemplateInformer,
  OVERRIDES,
  resourceRefOfKind,
  templateInformer,
} from '../resources.ts';
import { isSelected } from '../selectors.ts';
import type { Binding, ObjectReference, PropagationPolicy } from '../types.ts';
import {
  bestPolicy,
  claimOf,
  idOfPolicy,
  OF_CLUSTER,
  OF_NAMESPACE,
  type PolicyScope,
  SCOPES,
  unclaimed,
} from './claim.ts';
import { bindingScopeOf, newBinding } from './new-binding.ts';
import { NO_KINDS, type TemplateKinds, withKinds } from './template-kinds.ts';

/** --skipped-propagating-namespaces */
const SKIPPED = /^kube-/;

/** `templates/deployments.apps default/web`: the informer and the key in it. */
const keyIn = (informer: string, key: string): string => `${informer} ${key}`;

/** Status, versions and owners of fields are no news, and neither is that a policy has claimed it: who wrote that goes on by itself. Models eventfilter.SpecificationChanged. */
function isNews(old: KubeObject, now: KubeObject): boolean {
  const claims = SCOPES.filter((scope) => claimOf(scope, now) !== null);
  const own = new Set(claims.flatMap((scope) => [scope.idLabel, ...Object.keys(scope.namesOf({}))]));
  const others = (marks: Readonly<Record<string, string>> = {}) =>
    Object.fromEntries(Object.entries(marks).filter(([name]) => !own.has(name)));
  const essence = (template: KubeObject) => ({
    ...template,
    status: null,
    metadata: {
      ...template.metadata,
      resourceVersion: '',
      generation: 0,
      managedFields: [],
      labels: others(template.metadata.labels),
      annotations: others(template.metadata.annotations),
    },
  });
  return !jsonEqual(essence(old), essence(now));
}

function observe(memory: TemplateKinds, change: Change, caches: InformerSet): Observed<TemplateKinds> {
  if (change.type === 'synced') return { memory, keys: [] };
  const { informer, object, key } = change;
  if (isTemplateInformer(informer)) {
    const { namespace = '' } = object.metadata;
    const isWorth = change.type !== 'update' || isNews(change.old, object);
    return {
      memory,
      keys: isWorth && !isReserved(namespace) && !SKIPPED.test(namespace) ? [keyIn(informer, key)] : [],
    };
  }
  if (informer === DEFINITIONS.plural) return { memory: withKinds(memory, memory.unknown, caches), keys: [] };
  if (SCOPES.some(({ place }) => place.plural === informer)) {
    const { resourceSelectors } = (object as PropagationPolicy).spec;
    return { memory: withKinds(memory, resourceSelectors, caches), keys: [keyIn(informer, key)] };
  }
  const isBinding = informer === BINDINGS.plural || informer === CLUSTER_BINDINGS.plural;
  if (!isBinding) return { memory, keys: [] };
  const { resource } = (object as Binding).spec;
  const place = resourceRefOfKind(caches, resource.apiVersion, resource.kind);
  // Whoever came too early to see that the binding is there looks again.
  const isNew = change.type === 'add' && place !== undefined;
  return {
    memory: withKinds(memory, [resource], caches),
    keys: isNew ? [keyIn(templateInformer(place).name, keyOf({ metadata: resource }))] : [],
  };
}

type Looking = View<TemplateKinds>;

const templateFor = (
  view: Looking,
  { apiVersion, kind, namespace, name }: ObjectReference,
): KubeObject | undefined => {
  const place = resourceRefOfKind(view.caches, apiVersion, kind);
  const informer = place && view.caches.informers.get(templateInformer(place).name);
  return informer?.store.get(keyOf({ metadata: { namespace, name } }));
};

/** Takes a policy's marks off a template and its binding: both stay as they are. */
function release(view: Looking, scope: PolicyScope, template: KubeObject): readonly Action[] {
  const { kind, apiVersion, metadata } = template;
  const { namespace, name = '' } = metadata;
  const place = resourceRefOfKind(view.caches, apiVersion, kind);
  const { place: bindings } = bindingScopeOf(namespace);
  const binding = cacheOf<Binding>(view, bindings.plural).get(
    keyOf({ metadata: { namespace, name: bindingNameOf(kind, name) } }),
  );
  return [
    ...(binding === undefined ? [] : [mergeInto(bindings, binding.metadata, unclaimed(scope))]),
    ...(place === undefined ? [] : [mergeInto(place, metadata, unclaimed(scope))]),
  ];
}

function isMissingOverride(
  view: Looking,
  scope: PolicyScope,
  { spec, metadata }: PropagationPolicy,
): boolean {
  const place = scope === OF_CLUSTER ? CLUSTER_OVERRIDES : OVERRIDES;
  const overrides = cacheOf(view, place.plural);
  const { namespace } = metadata;
  return (spec.dependentOverrides ?? []).some(
    (name) => !overrides.has(keyOf({ metadata: { namespace, name } })),
  );
}

/** Claims the template if that is not done, and writes its binding. */
function apply(view: Looking, scope: PolicyScope, template: KubeObject, policy: PropagationPolicy): Plan {
  const id = idOfPolicy(scope, policy);
  // Its own reconcile gives it one first.
  if (id === undefined || isMissingOverride(view, scope, policy))
    return {
      ...NOTHING_TO_DO,
      failure: id === undefined ? 'the policy has no id yet' : 'waiting for dependent overrides',
    };
  const place = resourceRefOfKind(view.caches, template.apiVersion, template.kind);
  if (place === undefined) return NOTHING_TO_DO;
  const isClaimed = claimOf(scope, template)?.id === id;
  const claim = mergeInto(place, template.metadata, {
    metadata: { labels: { [scope.idLabel]: id }, annotations: scope.namesOf(policy.metadata) },
  });
  // Once claimed, it has another version.
  const stored = isClaimed
    ? template
    : { ...template, metadata: { ...template.metadata, resourceVersion: '{resourceVersion}' } };
  const { place: bindings } = bindingScopeOf(template.metadata.namespace);
  const { namespace, name = '' } = template.metadata;
  const old = cacheOf<Binding>(view, bindings.plural).get(
    keyOf({ metadata: { namespace, name: bindingNameOf(template.kind, name) } }),
  );
  const binding = newBinding(stored, policy, scope, old);
  if (old !== undefined && jsonEqual(old, binding)) return NOTHING_TO_DO;
  const object = referenceTo(template);
  const title = scope.title(policy.metadata);
  const write: Action = {
    ...(old === undefined ? create(bindings, binding) : update(bindings, binding)),
    ...(isClaimed ? {} : { refersTo: claim.subject }),
    ignore: ['AlreadyExists'],
    onSuccess: { object, type: 'Normal', reason: 'ApplyPolicySucceed', message: `Apply ${title} succeed` },
    onFailure: {
      object,
      type: 'Warning',
      reason: 'ApplyPolicyFailed',
      message: `Apply ${title} failed: {error}`,
    },
  };
  const batches: readonly Batch[] = isClaimed
    ? [{ actions: [write] }]
    : [{ actions: [claim] }, { actions: [write] }];
  return { batches, saw: [title] };
}

function reconcileTemplate(informer: string, key: string, view: Looking): Plan {
  const template = view.caches.informers.get(informer)?.store.get(key);
  if (template === undefined || template.metadata.deletionTimestamp) return NOTHING_TO_DO;
  for (const scope of SCOPES) {
    const claim = claimOf(scope, template);
    if (claim === null) continue;
    const policy = cacheOf<PropagationPolicy>(view, scope.place.plural).get(claim.key);
    if (policy === undefined)
      return { batches: [{ actions: release(view, scope, template) }], saw: ['its policy is gone'] };
    if (policy.metadata.deletionTimestamp)
      return { ...NOTHING_TO_DO, failure: `${scope.title(policy.metadata)} is being deleted` };
    return isSelected(template, policy.spec.resourceSelectors)
      ? apply(view, scope, template, policy)
      : NOTHING_TO_DO;
  }
  const { namespace = '' } = template.metadata;
  const prefix = `${namespace}/`;
  const near =
    namespace === ''
      ? []
      : cacheOf<PropagationPolicy>(view, OF_NAMESPACE.place.plural).range(prefix, prefixEnd(prefix));
  const own = bestPolicy(
    template,
    near.map(([, policy]) => policy),
  );
  if (own !== undefined) return apply(view, OF_NAMESPACE, template, own);
  const general = bestPolicy(template, cacheOf<PropagationPolicy>(view, OF_CLUSTER.place.plural).values());
  return general === undefined ? NOTHING_TO_DO : apply(view, OF_CLUSTER, template, general);
}

/** Templates that a policy has claimed, found by their bindings. */
function claimedBy(view: Looking, scope: PolicyScope, policy: PropagationPolicy): readonly KubeObject[] {
  const id = idOfPolicy(scope, policy);
  const bindings = scope === OF_NAMESPACE ? [BINDINGS] : [BINDINGS, CLUSTER_BINDINGS];
  return bindings.flatMap(({ plural }) =>
    [...cacheOf<Binding>(view, plural).values()].flatMap((binding) => {
      if (binding.metadata.labels?.[scope.idLabel] !== id) return [];
      return templateFor(view, binding.spec.resource) ?? [];
    }),
  );
}

/** Templates that a policy means and nobody has claimed. */
function waitingFor(view: Looking, { spec, metadata }: PropagationPolicy): readonly string[] {
  const prefix = metadata.namespace ? `${metadata.namespace}/` : '';
  const end = prefix === '' ? undefined : prefixEnd(prefix);
  return view.memory.informers.flatMap(({ name }) =>
    (view.caches.informers.get(name)?.store.range(prefix, end) ?? [])
      .filter(
        ([, template]) =>
          SCOPES.every((scope) => claimOf(scope, template) === null) &&
          isSelected(template, spec.resourceSelectors),
      )
      .map(([key]) => keyIn(name, key)),
  );
}

const keyOfTemplate = (view: Looking, template: KubeObject): readonly string[] => {
  const place = resourceRefOfKind(view.caches, template.apiVersion, template.kind);
  return place === undefined ? [] : [keyIn(templateInformer(place).name, keyOf(template))];
};

function reconcilePolicy(scope: PolicyScope, key: string, view: Looking): Plan {
  const policy = cacheOf<PropagationPolicy>(view, scope.place.plural).get(key);
  if (policy === undefined) return NOTHING_TO_DO;
  const { metadata, spec } = policy;
  const { finalizers = [], uid = '' } = metadata;
  const claimed = claimedBy(view, scope, policy);
  if (metadata.deletionTimestamp) {
    const rest = finalizers.filter((name) => name !== scope.finalizer);
    const end = update(scope.place, { ...policy, metadata: { ...metadata, finalizers: rest } });
    return {
      batches: [
        { actions: claimed.flatMap((template) => release(view, scope, template)) },
        { actions: rest.length === finalizers.length ? [] : [end] },
      ],
      saw: [`${claimed.length} templates`],
    };
  }
  // The real one has an admission webhook for this.
  if (idOfPolicy(scope, policy) === undefined || !finalizers.includes(scope.finalizer)) {
    const labels = { [scope.idLabel]: idOf(uid, scope.idLabel), ...metadata.labels };
    const marked = { ...metadata, labels, finalizers: [...new Set([...finalizers, scope.finalizer])] };
    return { batches: [{ actions: [update(scope.place, { ...policy, metadata: marked })] }], saw: [] };
  }
  const lost = claimed.filter((template) => !isSelected(template, spec.resourceSelectors));
  return {
    batches: [{ actions: lost.flatMap((template) => release(view, scope, template)) }],
    wake: [
      ...claimed
        .filter((template) => !lost.includes(template))
        .flatMap((template) => keyOfTemplate(view, template)),
      ...waitingFor(view, policy),
    ],
    saw: [],
  };
}

function reconcile(key: string, view: Looking): Plan {
  const space = key.indexOf(' ');
  const [informer, name] = [key.slice(0, space), key.slice(space + 1)];
  const scope = SCOPES.find(({ place }) => place.plural === informer);
  return scope === undefined ? reconcileTemplate(informer, name, view) : reconcilePolicy(scope, name, view);
}

export const detector: Controller<TemplateKinds> = {
  name: 'resource-detector',
  workers: 5,
  informers: [
    ...SCOPES.map(({ place }) => place.plural),
    BINDINGS.plural,
    CLUSTER_BINDINGS.plural,
    DEFINITIONS.plural,
  ],
  hearsAll: true,
  initial: NO_KINDS,
  watches: ({ informers }) => informers,
  observe,
  reconcile,
};
