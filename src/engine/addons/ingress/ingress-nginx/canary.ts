/** Whether a request goes to the canary: a header decides before a cookie, a cookie before chance. Models route_to_alternative_balancer of rootfs/etc/nginx/lua/balancer.lua. */
import { tryPattern } from '../../../../base/pattern/pattern.ts';
import type { WebRequest } from '../../../wires/web.ts';
import { cookieOf, headerOf } from './headers.ts';
import type { CanaryPolicy } from './table/types.ts';

/** What a header says; undefined when it leaves the question open. */
function byHeader(policy: CanaryPolicy, request: WebRequest): boolean | undefined {
  const { header, headerValue, headerPattern } = policy;
  const value = header === '' ? undefined : headerOf(request, header);
  if (value === undefined) return undefined;
  if (headerValue !== '') return value === headerValue ? true : undefined;
  if (headerPattern !== '') {
    const pattern = tryPattern(headerPattern);
    // An invalid pattern keeps the request with the main backend.
    if (pattern === undefined) return false;
    return pattern.test(value) ? true : undefined;
  }
  return byWord(value);
}

const byWord = (value: string | undefined): boolean | undefined =>
  value === 'always' ? true : value === 'never' ? false : undefined;

/** `chance` is drawn in [0, 1), and only when neither header nor cookie has decided. */
export function goesToCanary(policy: CanaryPolicy, request: WebRequest, chance: () => number): boolean {
  const decided =
    byHeader(policy, request) ??
    (policy.cookie === '' ? undefined : byWord(cookieOf(request, policy.cookie)));
  return decided ?? chance() * policy.weightTotal < policy.weight;
}
