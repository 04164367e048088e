/** Which part receives a user's action, and how the trace describes it. */
import type { Traffic } from '../../protocol/action.ts';
import { routeKubectlAction } from '../cli/kubectl/action-route.ts';
import type { ActionRoute, ActionRouter } from '../sim/simulator-core.ts';
import { routeAddOnAction } from './add-ons.ts';
import { CLIENTS } from './network/pod-network.ts';

function describeTraffic({ perSecond, url, keptConnections, headers }: Traffic): ActionRoute['params'] {
  return {
    line: `${perSecond}/s ${url}`,
    ...(keptConnections > 0 ? { connections: String(keptConnections) } : {}),
    ...(headers.length > 0
      ? { headers: headers.map(([name, value]) => `${name}: ${value}`).join(', ') }
      : {}),
  };
}

export const routeAction: ActionRouter = (action) =>
  action.kind === 'traffic'
    ? { part: CLIENTS, params: describeTraffic(action.traffic) }
    : (routeKubectlAction(action) ?? routeAddOnAction(action));
