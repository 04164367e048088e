/** What RBAC lets a ServiceAccount do with the requested resource, below kube-apiserver's authorization gate. */
import { allOf } from '../../../../protocol/evidence.ts';
import { row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { code, word } from '../../../shapes/basics.ts';
import type { ProxiedClick } from '../../../trace/api-requests/dashboard-click.ts';
import { arrow } from '../../parts/connect.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { paper } from '../../parts/records.ts';
import { contextNamespaceOf } from '../kubectl-request.ts';
import { decisionOf, scopeOf } from '../request-scope.ts';
import type { Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const VERBS = ['list', 'delete'] as const;
/** For a page that has read or deleted nothing. */
const DEPLOYMENTS = { group: 'apps', resource: 'deployments' };
const COLOUR = 'var(--t2)';

/** `account` is a user name, or `NAMESPACE/NAME`. */
export function drawPermissions(
  sketch: Sketch,
  reading: Reading,
  account: string,
  request: ProxiedClick | undefined,
): void {
  const [{ t }, { scale, area }, server] = [reading, sketch, sketch.rectOf('apiserver')];
  const user = account.includes('/') ? `system:serviceaccount:${account.replace('/', ':')}` : account;
  const scope =
    request && ['GET', 'DELETE'].includes(request.method)
      ? scopeOf(request.uri)
      : { ...DEPLOYMENTS, namespace: contextNamespaceOf(reading) };
  const decisions = VERBS.map((verb) => ({ verb, decision: decisionOf(reading, user, verb, scope) }));
  const [grant] = decisions.flatMap(({ decision }) => (decision.by === 'rbac' ? decision.grant : []));
  if (grant === undefined) return;
  const { key, kind, name } = grant.role;
  const role = reading.cluster.evidenceOf(key);
  const card = paper(
    {
      key,
      evidence: role,
      kind: t('form.dashboard.role', { kind, user: elide(user.split(':').at(-1) ?? '', 12) }),
      name,
      colour: COLOUR,
    },
    scale,
    row(
      { gap: scale.padding },
      ...decisions.map(({ verb, decision }) =>
        row(
          { gap: 5 },
          verb === 'delete' && reading.has('hide:verdict')
            ? word('?', scale.subject, COLOUR)
            : outcomeMark(decision.by === 'rbac', scale.label * 1.2),
          code(verb, scale.label),
        ),
      ),
    ),
  );
  const { x } = centreOf(server);
  const at = sketch.place(
    'permissions',
    card,
    point(Math.min(x, rightOf(area) - card.width / 2), bottomOf(server) + scale.subject * 1.2),
    ANCHORS.top,
  );
  arrow(sketch, 'permissions', [point(x, at.y), point(x, bottomOf(server))], {
    colour: COLOUR,
    evidence: allOf(role, reading.cluster.evidenceOf(grant.binding.key)),
  });
}
