/** What probes hear at port 10254. Models pkg/metrics RegisterHealthz with the controller's own check. */
import type { WebRequest, WebResponse } from '../../../../wires/web.ts';

const TEXT = ['Content-Type', 'text/plain; charset=utf-8'] as const;
const FAILED = '[+]ping ok\n[-]nginx-ingress-controller failed: reason withheld\nhealthz check failed\n';

export function healthPage({ path }: WebRequest, isServing: boolean): WebResponse {
  if (path.split('?', 1)[0] !== '/healthz')
    return { code: 404, headers: [TEXT], body: '404 page not found\n' };
  return isServing
    ? { code: 200, headers: [TEXT], body: 'ok' }
    : { code: 500, headers: [TEXT], body: FAILED };
}
