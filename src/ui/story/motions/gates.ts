/** A request passes kube-apiserver's checks. */
import { allows } from '../../../kube/api/rbac-rules.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { PolicyRule, Role } from '../../../kube/types/rbac.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { AccessFacts } from '../../../protocol/request-facts.ts';
import type { HopEvent, PhaseEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { authorizationOf } from '../../trace/api-requests/authorization.ts';
import { requestModelOf } from '../../trace/api-requests/request-model.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { ChainLink, Gate } from '../../shapes/poses/pose.ts';
import { GATES } from '../../shapes/control-plane/apiserver.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { caption } from '../texts.ts';
import type { Motion } from '../poses/motion.ts';
import { verbOf } from './sender.ts';

const shortUser = (user: string): string => user.replace(/^system:serviceaccount:[^:]*:/, '');

/** Whether the name is that of a ServiceAccount which does not exist. `--as` accepts any name. */
export function isMissingAccount(user: string, cluster: Snapshot): boolean {
  const [, , namespace] = user.split(':');
  return shortUser(user) !== user && !cluster.get(`serviceaccounts/${namespace}/${shortUser(user)}`);
}

export const userLinkOf = (user: string, cluster: Snapshot): ChainLink =>
  shortUser(user) === user || isMissingAccount(user, cluster)
    ? { kind: 'User', name: user, isMissing: false }
    : { kind: 'ServiceAccount', name: shortUser(user), isMissing: false };

/** A wildcard grants more than was asked for. */
function ruleText(
  { verbs, resources = [], apiGroups = [] }: PolicyRule,
  wanted: string,
  t: Translate,
): string {
  const [verb = '', resource = ''] = wanted.split(' ');
  const hasAllVerbs = verbs.includes('*');
  const hasAllResources = resources.includes('*') && apiGroups.includes('*');
  if (hasAllVerbs && hasAllResources) return t('stage.rule.all');
  if (hasAllVerbs) return `${resource}: ${t('stage.rule.verbs')}`;
  return hasAllResources ? `${verb} ${t('stage.rule.resources')}` : wanted;
}

/** The most complete path from the user to the permission. */
export function chainOf(
  access: AccessFacts,
  wanted: string,
  cluster: Snapshot,
  t: Translate,
): readonly ChainLink[] {
  const { trace, us, index } = cluster;
  const decision = authorizationOf(trace, access, us);
  const grant =
    decision.by === 'rbac'
      ? decision.grant
      : (decision.by === 'nobody' ? decision.checked : []).find(
          ({ binding }) => !binding.name.startsWith('system:'),
        );
  const link = (kind: string, name: string | undefined): ChainLink => ({
    kind,
    name: name ?? t('stage.none'),
    isMissing: name === undefined,
  });
  const user = userLinkOf(access.user, cluster);
  if (decision.by === 'superuser' || decision.by === 'node')
    return [user, link('Group', decision.by === 'node' ? 'system:nodes' : 'system:masters')];
  const rule = grant?.rule
    ? link(t('stage.rule'), ruleText(grant.rule, wanted, t))
    : { kind: t('stage.noRule'), name: wanted, isMissing: true };
  if (grant)
    return [
      user,
      { ...link(grant.binding.kind, grant.binding.name), record: cluster.evidenceOf(grant.binding.key) },
      {
        ...link(grant.role.kind, grant.role.name),
        isMissing: index.get(grant.role.key) === undefined,
        record: cluster.evidenceOf(grant.role.key),
      },
      rule,
    ];
  const roles = [
    ...index.list<Role>('roles.rbac.authorization.k8s.io', access.attributes.namespace),
    ...index.list<Role>('clusterroles.rbac.authorization.k8s.io'),
  ];
  const ruleIn = ({ rules }: Role) => rules?.find((one) => allows(one, access.attributes));
  const role = roles.find(({ object }) => !isSystemObject(object) && ruleIn(object));
  const unbound = role && ruleIn(role.object);
  return [
    user,
    link('RoleBinding', undefined),
    role
      ? { ...link(role.object.kind, role.object.metadata.name), record: cluster.evidenceOf(role.key) }
      : link('Role', undefined),
    unbound ? link(t('stage.rule'), ruleText(unbound, wanted, t)) : rule,
  ];
}

/** Empty for a rejected request, which Replay draws with all its stages. */
export function gateMotions(trace: TraceWindow, request: HopEvent): readonly Motion[] {
  const model = requestModelOf(trace, request, trace.frontierUs);
  const phase = trace.eventById(model.phase) as PhaseEvent | undefined;
  if (phase === undefined || Number(model.code) >= 400) return [];
  const { user } = phase.data as { readonly user: string };
  const verb = verbOf(request);
  const wanted = `${verb} ${resourceOf(request.label).replace('/eviction', '')}`;
  const show: Motion['show'] = (_, t) => {
    const results = [shortUser(user), wanted, t('scene.gate.admission.passed')];
    const gates = GATES.map(
      (id, i): Gate => ({ id, tone: 'good', name: t(`scene.gate.${id}`), result: results[i] ?? '' }),
    );
    return {
      chapter: 'request',
      ...caption('gates', 'gates'),
      subjects: [],
      passage: { evidence: observed(request), gates, chain: [], request: verb, response: '', message: '' },
    };
  };
  return [{ atUs: request.dueAtUs, writes: [], show }];
}
