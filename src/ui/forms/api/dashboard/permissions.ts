/** What RBAC lets a ServiceAccount do with Deployments, below kube-apiserver's authorization gate. */
import { row } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { authorizationOf } from '../../../trace/api-requests/authorization.ts';
import { code, word } from '../../../shapes/basics.ts';
import { outcomeMark } from '../../parts/marks.ts';
import { paper } from '../../parts/records.ts';
import type { Reading } from './declaration.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

const VERBS = ['list', 'delete'] as const;
const COLOUR = 'var(--t2)';

/** `account` is a user name, or `NAMESPACE/NAME`. */
export function drawPermissions(sketch: Sketch, reading: Reading, account: string, server: Rect): void {
  const { trace, us, t } = reading;
  const { scale, area } = sketch;
  const user = account.includes('/') ? `system:serviceaccount:${account.replace('/', ':')}` : account;
  const decisions = VERBS.map((verb) => {
    const attributes = {
      verb,
      group: 'apps',
      resource: 'deployments',
      subresource: '',
      name: '',
      namespace: 'default',
      path: '',
    };
    return {
      verb,
      decision: authorizationOf(trace, { user, groups: [], attributes, isNodeAuthorized: false }, us),
    };
  });
  const [grant] = decisions.flatMap(({ decision }) => (decision.by === 'rbac' ? decision.grant : []));
  if (grant === undefined) return;
  const { key, kind, name } = grant.role;
  const card = paper(
    {
      key,
      kind: t('form.dashboard.role', { kind, user: user.split(':').at(-1) ?? '' }),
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
  sketch.wire('permissions', [point(x, at.y), point(x, bottomOf(server))], {
    colour: COLOUR,
    width: 3,
    hasArrow: true,
  });
}
