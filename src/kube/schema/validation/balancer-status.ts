/** Where a load balancer is reached, as its controller writes it into the status of a Service or an Ingress. Models ValidateLoadBalancerStatus and ValidateIngressLoadBalancerStatus. */
import { forbiddenValue, invalidValue, requiredValue, type FieldError } from '../../api/field-error.ts';
import { parseIp } from '../../notation/ip-address.ts';
import { dns1123SubdomainErrors } from '../../notation/names.ts';
import type { Ingress } from '../../types/network.ts';
import type { BalancerIngress, Service } from '../../types/service.ts';
import { validateIp, validateName, validateOneOf } from './primitives.ts';

const FIELD = 'status.loadBalancer.ingress';

/** An address that stands there already may stay, in whatever form. */
function validateAddress(
  { ip, hostname }: BalancerIngress,
  field: string,
  old: ReadonlySet<string>,
  out: FieldError[],
): void {
  if (ip && !old.has(ip)) validateIp(ip, `${field}.ip`, out);
  if (!hostname) return;
  validateName(hostname, `${field}.hostname`, dns1123SubdomainErrors, out);
  if (parseIp(hostname) !== undefined)
    out.push(invalidValue(`${field}.hostname`, hostname, 'must be a DNS name, not an IP address'));
}

function validateMode({ ip, ipMode }: BalancerIngress, field: string, out: FieldError[]): void {
  if (ipMode === undefined) {
    if (ip) out.push(requiredValue(field, 'must be specified when `ip` is set'));
  } else if (!ip) out.push(forbiddenValue(field, 'may not be specified when `ip` is not set'));
  else validateOneOf(ipMode, ['Proxy', 'VIP'], field, out);
}

const balancerIngressOf = ({ status }: Service | Ingress) => status?.loadBalancer?.ingress ?? [];
const ipsOf = (object: Service | Ingress) => new Set(balancerIngressOf(object).flatMap(({ ip }) => ip ?? []));

export function validateServiceStatus(next: Service, old: Service, out: FieldError[]): void {
  const places = balancerIngressOf(next);
  if (next.spec.type !== 'LoadBalancer') {
    if (places.length > 0)
      out.push(forbiddenValue(FIELD, "may only be used when `spec.type` is 'LoadBalancer'"));
    return;
  }
  const known = ipsOf(old);
  places.forEach((place, i) => {
    validateAddress(place, `${FIELD}[${i}]`, known, out);
    validateMode(place, `${FIELD}[${i}].ipMode`, out);
  });
}

export function validateIngressStatus(next: Ingress, old: Ingress, out: FieldError[]): void {
  const known = ipsOf(old);
  balancerIngressOf(next).forEach((place, i) => validateAddress(place, `${FIELD}[${i}]`, known, out));
}
