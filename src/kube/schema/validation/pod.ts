/** Models core validation of Pods, their specs and their updates. */
import {
  asImmutable,
  type FieldError,
  forbiddenValue,
  goQuote,
  invalidValue,
  requiredValue,
  tooLongValue,
} from '../../api/field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import type { Pod, PodSpec, PodTemplateSpec, Toleration } from '../../types/pod.ts';
import { internalDiff, internalPodSpec } from '../../json/internal-json.ts';
import { jsonEqual } from '../../json/value.ts';
import { validateContainers, validateHostNetworkPorts, validateImageText } from './container.ts';
import {
  validateAnnotations,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from './metadata.ts';
import { validateIp, validateName, validateOneOf } from './primitives.ts';
import { validateContainerResources, validatePodLevelResources } from './resources.ts';
import {
  validateAffinity,
  validateSchedulingGates,
  validateTolerations,
  validateTopologySpread,
} from './scheduling.ts';
import { validatePodSecurity } from './security.ts';
import { validateVolumes } from './volume.ts';

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const DNS_POLICIES = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const INT32_MAX = 2_147_483_647;

const NAMESERVERS_MAX = 3;
const SEARCHES_MAX = 32;
const SEARCH_LENGTH_MAX = 2048;

/** DNS search paths may hold underscores, and `.` alone. */
function searchErrors(search: string): readonly string[] {
  const name = search.endsWith('.') ? search.slice(0, -1) : search;
  if (search === '.' || dns1123SubdomainErrors(name.replaceAll('_', 'a')).length === 0) return [];
  const label = '[a-z0-9_]([-_a-z0-9]*[a-z0-9_])?';
  return [
    `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${label}(\\.${label})*')`,
  ];
}

function validateDns({ dnsPolicy, dnsConfig }: PodSpec, field: string, out: FieldError[]): void {
  const { nameservers = [], searches = [], options = [] } = dnsConfig ?? {};
  if (dnsPolicy === 'None' && !dnsConfig)
    return void out.push(requiredValue(field, 'must provide `dnsConfig` when `dnsPolicy` is None'));
  if (dnsPolicy === 'None' && nameservers.length === 0)
    return void out.push(
      requiredValue(
        `${field}.nameservers`,
        'must provide at least one DNS nameserver when `dnsPolicy` is None',
      ),
    );
  const most = (key: string, value: readonly string[], what: string) =>
    out.push(invalidValue(`${field}.${key}`, value, `must not have more than ${what}`));
  if (nameservers.length > NAMESERVERS_MAX)
    most('nameservers', nameservers, `${NAMESERVERS_MAX} nameservers`);
  nameservers.forEach((server, i) => validateIp(server, `${field}.nameservers[${i}]`, out));
  if (searches.length > SEARCHES_MAX) most('searches', searches, `${SEARCHES_MAX} search paths`);
  if (searches.join(' ').length > SEARCH_LENGTH_MAX)
    most('searches', searches, `${SEARCH_LENGTH_MAX} characters (including spaces) in the search list`);
  searches.forEach((search, i) => {
    const name = search !== '.' && search.endsWith('.') ? search.slice(0, -1) : search;
    validateName(name, `${field}.searches[${i}]`, searchErrors, out);
  });
  options.forEach(({ name }, i) => {
    if (!name) out.push(requiredValue(`${field}.options[${i}]`, 'must not be empty'));
  });
}

function validateNames(spec: PodSpec, field: string, out: FieldError[]): void {
  if (spec.serviceAccountName)
    validateName(spec.serviceAccountName, `${field}.serviceAccountName`, dns1123SubdomainErrors, out);
  if (spec.nodeName) validateName(spec.nodeName, `${field}.nodeName`, dns1123SubdomainErrors, out);
  const deadline = spec.activeDeadlineSeconds;
  if (deadline !== undefined && deadline !== null && (deadline < 1 || deadline > INT32_MAX))
    out.push(
      invalidValue(
        `${field}.activeDeadlineSeconds`,
        deadline,
        `must be between 1 and ${INT32_MAX}, inclusive`,
      ),
    );
  if (spec.hostname) validateName(spec.hostname, `${field}.hostname`, dns1123LabelErrors, out);
  if (spec.subdomain) validateName(spec.subdomain, `${field}.subdomain`, dns1123LabelErrors, out);
}

function validateRest(spec: PodSpec, field: string, out: FieldError[]): void {
  validateTolerations(spec.tolerations, `${field}.tolerations`, out);
  spec.hostAliases?.forEach((alias, i) => {
    validateIp(alias.ip ?? '', `${field}.hostAliases[${i}].ip`, out);
    alias.hostnames?.forEach((name, j) =>
      validateName(name, `${field}.hostAliases[${i}].hostnames[${j}]`, dns1123SubdomainErrors, out),
    );
  });
  for (const key of ['priorityClassName', 'runtimeClassName'] as const)
    if (spec[key]) validateName(spec[key], `${field}.${key}`, dns1123SubdomainErrors, out);
  const preemption = spec['preemptionPolicy'] as string | undefined;
  validateOneOf(preemption, ['PreemptLowerPriority', 'Never'], `${field}.preemptionPolicy`, out);
  if (spec.overhead) validateContainerResources({ limits: spec.overhead }, `${field}.overhead`, out);
  const os = spec['os'] as { readonly name?: string } | undefined;
  if (os?.name === '') out.push(requiredValue(`${field}.os.name`));
  else validateOneOf(os?.name, ['linux', 'windows'], `${field}.os`, out);
}

const OVERRIDE_MAX = 64;

/** What a Pod may not share with its host, and what goes with no other name. */
function validateHost(spec: PodSpec, field: string, out: FieldError[]): void {
  if (spec['hostUsers'] === false) {
    const message = 'when `hostUsers` is false';
    if (spec.hostNetwork === true) out.push(forbiddenValue(`${field}.hostNetwork`, message));
    if (spec.hostPID === true) out.push(forbiddenValue(`${field}.HostPID`, message));
    if (spec.hostIPC === true) out.push(forbiddenValue(`${field}.HostIPC`, message));
  }
  const override = spec['hostnameOverride'] as string | undefined;
  if (override === undefined) return;
  const at = `${field}.hostnameOverride`;
  if (spec['setHostnameAsFQDN'] === true)
    out.push(forbiddenValue(at, 'may not be specified when setHostnameAsFQDN is true'));
  if (spec.hostNetwork === true)
    out.push(forbiddenValue(at, 'may not be specified when hostNetwork is true'));
  if (override.length > OVERRIDE_MAX) out.push(tooLongValue(at, OVERRIDE_MAX));
  validateName(override, at, dns1123SubdomainErrors, out);
}

/** Specs that were found without fault: what is stored comes back with every update of what stands beside it. */
const sound = new WeakSet<PodSpec>();

/** A Pod's spec wherever it stands: in a Pod, or in a template for many. Models ValidatePodSpec. */
function validatePodSpec(spec: PodSpec, isPod: boolean, field: string, out: FieldError[]): void {
  if (sound.has(spec)) return;
  const before = out.length;
  validateWholeSpec(spec, isPod, field, out);
  if (out.length === before) sound.add(spec);
}

function validateWholeSpec(spec: PodSpec, isPod: boolean, field: string, out: FieldError[]): void {
  const volumes = validateVolumes(spec.volumes, `${field}.volumes`, out);
  validateContainers(spec, volumes, field, out);
  validatePodLevelResources(spec, `${field}.resources`, out);
  validateHostNetworkPorts(spec, isPod, field, out);
  validateOneOf(spec.restartPolicy, RESTART_POLICIES, `${field}.restartPolicy`, out);
  validateOneOf(spec.dnsPolicy, DNS_POLICIES, `${field}.dnsPolicy`, out);
  validateLabels(spec.nodeSelector, `${field}.nodeSelector`, out);
  validatePodSecurity(spec, `${field}.securityContext`, out);
  validateAffinity(spec.affinity, `${field}.affinity`, out);
  validateDns(spec, `${field}.dnsConfig`, out);
  spec.readinessGates?.forEach((gate, i) =>
    validateName(
      gate.conditionType ?? '',
      `${field}.readinessGates[${i}].conditionType`,
      qualifiedNameErrors,
      out,
    ),
  );
  validateSchedulingGates(spec, `${field}.schedulingGates`, out);
  validateTopologySpread(spec, `${field}.topologySpreadConstraints`, out);
  validateHost(spec, field, out);
  validateNames(spec, field, out);
  validateRest(spec, field, out);
}

const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';
const MIRROR = 'kubernetes.io/config.mirror';
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/';
const SECCOMP =
  /^(seccomp\.security\.alpha\.kubernetes\.io\/pod$|container\.seccomp\.security\.alpha\.kubernetes\.io\/)/;

/** Annotations that mean something to a Pod. Models ValidatePodSpecificAnnotations. */
function validatePodAnnotations(
  annotations: Readonly<Record<string, string>> | undefined,
  spec: PodSpec,
  field: string,
  out: FieldError[],
): void {
  const mirror = annotations?.[MIRROR];
  if (mirror !== undefined && !spec.nodeName)
    out.push(
      invalidValue(`${field}[${MIRROR}]`, mirror, 'must set spec.nodeName if mirror pod annotation is set'),
    );
  const cost = annotations?.[DELETION_COST];
  if (cost !== undefined && !(/^(0|-?[1-9]\d{0,9})$/.test(cost) && Math.abs(Number(cost)) <= INT32_MAX))
    out.push(invalidValue(`${field}[${DELETION_COST}]`, cost, 'must be a 32bit integer'));
  const containers = [...(spec.containers ?? []), ...(spec.initContainers ?? [])].map(({ name }) => name);
  for (const key in annotations) {
    const profile = annotations[key] as string;
    if (SECCOMP.test(key) && !/^(runtime\/default|docker\/default|unconfined|localhost\/.*)$/.test(profile))
      out.push(invalidValue(`${field}.${key}`, profile, 'must be a valid seccomp profile'));
    if (!key.startsWith(APP_ARMOR)) continue;
    const name = key.slice(APP_ARMOR.length);
    if (!containers.includes(name)) out.push(invalidValue(`${field}[${key}]`, name, 'container not found'));
    if (!/^(runtime\/default|unconfined|localhost\/.*|)$/.test(profile))
      out.push(
        invalidValue(`${field}[${key}]`, profile, `invalid AppArmor profile name: ${goQuote(profile)}`),
      );
  }
}

/** A Pod template in a workload. Models ValidatePodTemplateSpec. */
export function validatePodTemplate(template: PodTemplateSpec, field: string, out: FieldError[]): void {
  validateLabels(template.metadata?.labels, `${field}.labels`, out);
  validateAnnotations(template.metadata?.annotations, `${field}.annotations`, out);
  validatePodAnnotations(template.metadata?.annotations, template.spec, `${field}.annotations`, out);
  validatePodSpec(template.spec, false, `${field}.spec`, out);
  if ((template.spec.ephemeralContainers?.length ?? 0) > 0)
    out.push(
      forbiddenValue(`${field}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'),
    );
}

function validateTokensNeedAccount(spec: PodSpec, out: FieldError[]): void {
  if (spec.serviceAccountName) return;
  spec.volumes?.forEach((volume, i) => {
    const sources = (volume['projected'] as { readonly sources?: readonly object[] } | undefined)?.sources;
    sources?.forEach((source, j) => {
      if ('serviceAccountToken' in source)
        out.push(
          forbiddenValue(
            `spec.volumes[${i}].projected.sources[${j}].serviceAccountToken`,
            'must not be specified when serviceAccountName is not set',
          ),
        );
    });
  });
}

/** A Pod as such, new or old. */
export function validateWholePod(pod: Pod, out: FieldError[]): void {
  const { spec, metadata } = pod;
  validateObjectMeta(metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validatePodAnnotations(metadata.annotations, spec, 'metadata.annotations', out);
  validatePodSpec(spec, true, 'spec', out);
  validateTokensNeedAccount(spec, out);
  for (const key of ['containers', 'initContainers'] as const)
    spec[key]?.forEach((container, i) => validateImageText(container, `spec.${key}[${i}]`, out));
}

/** A new Pod. Models ValidatePodCreate. */
export function validatePod(pod: Pod, out: FieldError[]): void {
  validateWholePod(pod, out);
  if ((pod.spec.ephemeralContainers?.length ?? 0) > 0)
    out.push(forbiddenValue('spec.ephemeralContainers', 'cannot be set on create'));
  if ((pod.spec.schedulingGates?.length ?? 0) > 0 && pod.spec.nodeName)
    out.push(forbiddenValue('spec.nodeName', 'cannot be set until all schedulingGates have been cleared'));
}

const MAY_CHANGE =
  'pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)';

function onlyAdds(next: readonly Toleration[], old: readonly Toleration[]): boolean {
  const plain = (t: Toleration) => ({ ...t, tolerationSeconds: undefined });
  return old.every((t) => next.some((n) => jsonEqual(plain(n), plain(t))));
}

function withImagesOf(spec: PodSpec, old: PodSpec): PodSpec {
  const swap = (key: 'containers' | 'initContainers') =>
    spec[key]?.map((c, i) => ({ ...c, image: old[key]?.[i]?.image }));
  return {
    ...spec,
    containers: swap('containers') ?? [],
    ...(spec.initContainers ? { initContainers: swap('initContainers') } : {}),
  };
}

/** Gates may be lifted, not added. */
function validateGatesUpdate(next: Pod, old: Pod, out: FieldError[]): void {
  const gates = (next.spec.schedulingGates ?? []).filter(
    (g) => !old.spec.schedulingGates?.some((o) => o.name === g.name),
  );
  for (const gate of gates)
    out.push(
      forbiddenValue(
        `spec.schedulingGates[${next.spec.schedulingGates?.indexOf(gate)}].name`,
        `only deletion is allowed, but found new scheduling gate '${gate.name}'`,
      ),
    );
}

/** The new spec with the old values of all fields that may change: what is left must equal the old spec. */
function withoutAllowedChanges(next: PodSpec, old: PodSpec): PodSpec {
  const gated = (old.schedulingGates?.length ?? 0) > 0;
  const wasNegative = (old.terminationGracePeriodSeconds ?? 0) < 0;
  return {
    ...withImagesOf(next, old),
    activeDeadlineSeconds: old.activeDeadlineSeconds,
    tolerations: old.tolerations,
    schedulingGates: old.schedulingGates,
    ...(gated ? { nodeSelector: old.nodeSelector, affinity: old.affinity } : {}),
    ...(wasNegative && next.terminationGracePeriodSeconds === 1
      ? { terminationGracePeriodSeconds: old.terminationGracePeriodSeconds }
      : {}),
  };
}

/** What may change of a Pod's spec once it exists. Models ValidatePodUpdate. */
function validatePodSpecUpdate(next: Pod, old: Pod, out: FieldError[]): void {
  validateGatesUpdate(next, old, out);
  const deadline = next.spec.activeDeadlineSeconds;
  const before = old.spec.activeDeadlineSeconds;
  if (before !== undefined && (deadline === undefined || deadline > before)) {
    out.push(
      invalidValue(
        'spec.activeDeadlineSeconds',
        deadline ?? null,
        deadline === undefined
          ? 'must not update from a positive integer to nil value'
          : `must be less than or equal to previous value`,
      ),
    );
    return;
  }
  if (!onlyAdds(next.spec.tolerations ?? [], old.spec.tolerations ?? []))
    out.push(
      forbiddenValue(
        'spec.tolerations',
        'existing toleration can not be modified except its tolerationSeconds',
      ),
    );
  const rest = withoutAllowedChanges(next.spec, old.spec);
  if (jsonEqual(rest, old.spec)) return;
  const diff = internalDiff('PodSpec', internalPodSpec(old.spec), internalPodSpec(rest));
  out.push(asImmutable(forbiddenValue('spec', `${MAY_CHANGE}\n${diff}`)));
}

/** Marks of a mirror Pod and of AppArmor stay what they were. */
function validateAnnotationsUpdate(next: Pod, old: Pod, out: FieldError[]): void {
  const before = old.metadata.annotations ?? {};
  const after = next.metadata.annotations ?? {};
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const what =
      key === MIRROR ? 'mirror pod annotation' : key.startsWith(APP_ARMOR) ? 'AppArmor annotations' : '';
    if (what === '' || before[key] === after[key]) continue;
    const verb = before[key] === undefined ? 'add' : 'remove or update';
    out.push(forbiddenValue(`metadata.annotations[${key}]`, `may not ${verb} ${what}`));
  }
  validatePodAnnotations(after, next.spec, 'metadata.annotations', out);
}

export function validatePodUpdate(next: Pod, old: Pod, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateWholePod(next, out);
  validateAnnotationsUpdate(next, old, out);
  for (const key of ['containers', 'initContainers'] as const) {
    const list = next.spec[key] ?? [];
    if (list.length !== (old.spec[key]?.length ?? 0))
      return void out.push(forbiddenValue(`spec.${key}`, 'pod updates may not add or remove containers'));
    list.forEach((container, i) => {
      if (!container.image) out.push(requiredValue(`spec.${key}[${i}].image`));
      validateImageText(container, `spec.${key}[${i}]`, out);
    });
  }
  validatePodSpecUpdate(next, old, out);
}
