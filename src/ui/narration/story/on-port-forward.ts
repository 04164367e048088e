import type { HopEvent } from '../../../protocol/trace.ts';
import { narrateEnding, narrateHop, type NarrationContext } from './narration.ts';
import type { StoryRun } from './run.ts';

/** A request on a port-forward tunnel, and its response. `run` is that of the client's command. */
export function onForwardedRequest(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (hop.verb === 'DATA' && hop.from === 'kubectl') {
    run.said.add('tunnel');
    return narrateHop(telling, run, hop, 'request-sent', { text: 'forward-sent' });
  }
  if (!run.said.has('tunnel')) return;
  if (hop.verb === 'DATA' && hop.to === 'kubectl' && run.said.has('request-passed'))
    return narrateHop(telling, run, hop, 'request-answered', { text: 'forward-answered' });
  const [kind, node = '', namespace, pod = ''] = hop.to.split('/');
  if (kind !== 'process') return;
  const lights = [`pods/${namespace}/${pod}`, `hop:${hop.id}`];
  narrateHop(telling, run, hop, 'request-passed', { text: 'forward-passed', params: { node, pod }, lights });
}

export const opensTunnel = (run: StoryRun, { role, verb, to }: HopEvent): boolean =>
  run.verb === 'port-forward' && role === 'event' && verb === '200' && to === 'kubectl';

/** `kubectl port-forward` runs until it is stopped, so its story ends when the tunnel is open. */
export function onTunnelOpened(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  narrateEnding(telling, run, 'done', {
    text: 'forward-ready',
    ...(run.terminal === '' ? {} : { why: 'forward-ready-external' }),
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: [hop.to, hop.subject],
    subject: '',
  });
}
