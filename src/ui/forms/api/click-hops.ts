/** The four messages of a click on the dashboard's page. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { BROWSER } from '../../cluster-model/components/topology.ts';
import { type ProxiedClick, proxiedHop } from '../../trace/api-requests/dashboard-click.ts';
import { answerAt } from '../../trace/api-requests/requests.ts';
import { nextHop } from '../../trace/hop-search.ts';
import type { FormReading } from '../form.ts';

/** Each is undefined until it is sent. */
export interface ClickHops {
  /** Between the browser and the dashboard's Pod. */
  readonly sent: HopEvent | undefined;
  readonly returned: HopEvent | undefined;
  /** Between that Pod and kube-apiserver. */
  readonly request: HopEvent | undefined;
  readonly response: HopEvent | undefined;
}

export function clickHopsOf({ trace, us }: FormReading, click: ProxiedClick): ClickHops {
  const request = proxiedHop(trace, click, us);
  const sent = nextHop(
    trace,
    click,
    us,
    ({ from, verb, label }) => from === BROWSER && verb === click.method && label.includes(`${click.uri} `),
  );
  const returned = nextHop(
    trace,
    sent,
    us,
    ({ to, exchange }) => to === BROWSER && exchange === sent?.exchange,
  );
  return { sent, returned, request, response: request && answerAt(trace, request, us) };
}
