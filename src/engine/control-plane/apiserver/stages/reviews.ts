/** Questions that are created and never stored: who am I, what may somebody do, whose token is this. Models registry/authorization and registry/authentication. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { badRequest, invalid, type Status } from '../../../../kube/api/status.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { rulesFor } from '../rbac/policy.ts';
import type { Attributes } from '../../../../kube/api/rbac-rules.ts';
import { authenticateToken, SERVER_AUDIENCES } from '../token-authentication.ts';
import type { Call, Plan, StageWorld, User } from '../types.ts';
import { decisionOn } from './authorization.ts';
import { type AccessReview, accessReviewErrors } from './review-validation.ts';

/** Whether objects of the resource are questions: they can be created and nothing else. */
export function isReview({ group, verbs }: Pick<Resource, 'group' | 'verbs'>): boolean {
  return verbs.length === 1 && (group === 'authentication.k8s.io' || group === 'authorization.k8s.io');
}

export function wantedOf({ resourceAttributes, nonResourceAttributes }: AccessReview['spec']): Attributes {
  const nothing = { verb: '', group: '', subresource: '', namespace: '', name: '' };
  if (resourceAttributes === undefined)
    return { ...nothing, path: '', ...nonResourceAttributes, resource: null };
  const { fieldSelector: _f, labelSelector: _l, ...asked } = resourceAttributes;
  return { ...nothing, resource: '', ...asked, path: '' };
}

function accessStatus(kind: string, review: AccessReview, call: Call, world: StageWorld): object | Status {
  const errors = accessReviewErrors(kind, review);
  if (errors.length > 0) return invalid({ group: 'authorization.k8s.io', kind: '' }, '', errors);
  const { user = '', groups = [] } = review.spec;
  const who: User = kind === 'SelfSubjectAccessReview' ? call.user : { name: user, groups };
  const { allowed, reason } = decisionOn(world, who, wantedOf(review.spec));
  return reason === '' ? { allowed } : { allowed, reason };
}

function rulesStatus(namespace: string, call: Call, world: StageWorld): object | Status {
  if (namespace === '') return badRequest('no namespace on request');
  const rules = rulesFor(world, call.user, namespace);
  return {
    resourceRules: rules
      .filter(({ resources }) => resources?.length)
      .map(({ verbs, apiGroups, resources, resourceNames }) => ({
        verbs,
        apiGroups,
        resources,
        ...(resourceNames?.length ? { resourceNames } : {}),
      })),
    nonResourceRules: rules
      .filter(({ nonResourceURLs }) => nonResourceURLs?.length)
      .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
    incomplete: false,
  };
}

/** A user as authentication.k8s.io/v1 UserInfo. */
const infoOf = ({ name, uid, groups, extra }: User) => ({
  username: name,
  ...(uid ? { uid } : {}),
  groups,
  ...(extra ? { extra } : {}),
});

interface TokenSpec {
  readonly token?: string;
  readonly audiences?: readonly string[];
}

function tokenStatus({ token = '', audiences = [] }: TokenSpec, world: StageWorld): object | Status {
  if (token === '') return badRequest('token is required for TokenReview in authentication');
  const proof = authenticateToken(token, audiences.length === 0 ? SERVER_AUDIENCES : audiences, world);
  return 'error' in proof
    ? { user: {}, error: proof.error }
    : { authenticated: true, user: infoOf(proof.user), audiences: proof.audiences };
}

/** The answer to a review; undefined for any other resource. */
export function planReview(call: Call, world: StageWorld): Plan | Status | undefined {
  const { kind } = call.info.resource as Resource;
  if (!isReview(call.info.resource as Resource)) return undefined;
  const object = call.object as KubeObject;
  const spec = (object['spec'] ?? {}) as AccessReview['spec'] & TokenSpec & { readonly namespace?: string };
  const answer = (status: object | Status, more: object = {}): Plan | Status =>
    (status as Status).kind === 'Status'
      ? (status as Status)
      : { kind: 'answer', code: 201, body: { ...object, ...more, status } };
  if (kind === 'SelfSubjectReview') {
    const creationTimestamp = timeText(world.nowUs, world.epochSeconds);
    return answer({ userInfo: infoOf(call.user) }, { metadata: { creationTimestamp } });
  }
  if (kind === 'TokenReview') return answer(tokenStatus(spec, world));
  // The question is not repeated in the answer.
  if (kind === 'SelfSubjectRulesReview')
    return answer(rulesStatus(spec.namespace ?? '', call, world), { spec: {} });
  return answer(accessStatus(kind, { metadata: object.metadata, spec }, call, world));
}
