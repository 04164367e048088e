/** Which IP families a Service has, and by what policy. Models initIPFamilyFields of pkg/registry/core/service/storage/alloc.go for a cluster of IPv4. */
import { put } from '../../../../kube/schema/defaults/fill.ts';
import { type FieldError, invalidValue } from '../../../../kube/api/field-error.ts';
import type { ServiceSpec } from '../../../../kube/types/service.ts';
import { validateClusterIps } from '../../../../kube/schema/validation/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';

const POLICY = 'spec.ipFamilyPolicy';

/** Without address and selector nobody knows which families its endpoints will have. */
const isLoose = (spec: ServiceSpec) =>
  spec.clusterIP === 'None' && Object.keys(spec.selector ?? {}).length === 0;

/** Whoever wants one family from now on need not take back the second one that the server gave. */
function withFirstOnly(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let out = spec;
  for (const field of ['clusterIPs', 'ipFamilies'] as const) {
    const list = spec[field] ?? [];
    if (list.length > 1 && jsonEqual(list, old[field])) out = put(out, field, list.slice(0, 1));
  }
  return out;
}

function isReduced(field: 'clusterIPs' | 'ipFamilies', next: ServiceSpec, old: ServiceSpec): boolean {
  const count = next[field]?.length ?? 0;
  return count > 0 && count < (old[field]?.length ?? 0);
}

/** What policy, addresses and families say against each other. */
function policyRefusals(spec: ServiceSpec, old: ServiceSpec | undefined): readonly FieldError[] {
  const { ipFamilyPolicy: policy, clusterIPs = [], ipFamilies = [] } = spec;
  const out: FieldError[] = [];
  const against = (why: string) => out.push(invalidValue(POLICY, policy, why));
  if (policy === 'SingleStack') {
    const both = "must be 'RequireDualStack' or 'PreferDualStack' when multiple";
    if (clusterIPs.length === 2) against(`${both} cluster IPs are specified`);
    if (ipFamilies.length === 2) against(`${both} IP families are specified`);
  } else if (old !== undefined) {
    if (isReduced('clusterIPs', spec, old))
      against("must be 'SingleStack' to release the secondary cluster IP");
    if (isReduced('ipFamilies', spec, old))
      against("must be 'SingleStack' to release the secondary IP family");
  }
  clusterIPs.forEach((ip, i) => {
    if (ip.includes(':') && ipFamilies[i] === undefined)
      out.push(invalidValue(`spec.clusterIPs[${i}]`, clusterIPs, 'IPv6 is not configured on this cluster'));
  });
  return out;
}

/** What the cluster, which has IPv4 only, cannot give. */
function clusterRefusals({ ipFamilyPolicy, ipFamilies = [] }: ServiceSpec): readonly FieldError[] {
  const out: FieldError[] = [];
  if (ipFamilyPolicy === 'RequireDualStack')
    out.push(invalidValue(POLICY, ipFamilyPolicy, 'this cluster is not configured for dual-stack services'));
  ipFamilies.forEach((family, i) => {
    if (family !== 'IPv4')
      out.push(invalidValue(`spec.ipFamilies[${i}]`, family, 'not configured on this cluster'));
  });
  return out;
}

function familiesOf(spec: ServiceSpec): readonly string[] {
  const given = spec.ipFamilies?.length ? spec.ipFamilies : ['IPv4'];
  const isOne = !isLoose(spec) || spec.ipFamilyPolicy === 'SingleStack' || given.length > 1;
  return isOne ? given : [...given, given[0] === 'IPv4' ? 'IPv6' : 'IPv4'];
}

/** Policy and families, filled in from what else is there, or what cannot be. */
export function withFamilies(
  given: ServiceSpec,
  old: ServiceSpec | undefined,
): ServiceSpec | readonly FieldError[] {
  const policy =
    given.ipFamilyPolicy ?? old?.ipFamilyPolicy ?? (isLoose(given) ? 'RequireDualStack' : 'SingleStack');
  let spec = put(given, 'ipFamilyPolicy', policy);
  const errors: FieldError[] = [];
  validateClusterIps(spec, errors);
  if (errors.length > 0) return errors;
  if (old !== undefined && policy === 'SingleStack') spec = withFirstOnly(spec, old);
  errors.push(...policyRefusals(spec, old));
  if (errors.length === 0 && !isLoose(spec)) errors.push(...clusterRefusals(spec));
  return errors.length > 0 ? errors : put(spec, 'ipFamilies', familiesOf(spec));
}
