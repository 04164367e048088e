import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import { CLIENTS, isHandshake } from '../../trace/traffic/traffic-log.ts';
import type { Moment } from './moments.ts';
import { newRun, type StoryRun } from './run.ts';
import { type StepDraft, narrate, type NarrationContext } from './narration.ts';

/** People outside begin to send requests, or stop. */
export function onTraffic(telling: NarrationContext, event: NoteEvent): void {
  const [rate = '0', url = ''] = String(event.params['line'] ?? '').split('/s ');
  const run = newRun(event.id, 'own');
  telling.memory.runs.set(event.id, run);
  telling.memory.traffic = event.id;
  narrate(telling, run, {
    moment: 'ask',
    text: rate === '0' ? 'traffic-ends' : 'traffic',
    params: { n: Number(rate), url },
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    subject: '',
    lights: [CLIENTS],
  });
}

/** `kernel/node-1` and `process/node-1/default/web/nginx` are on node-1. */
const nodeOf = (part: string): string => part.split('/')[1] ?? '';

/** What a message is to the request that it belongs to; the first request is told whole, the others go the same way. */
export function onRequest(telling: NarrationContext, hop: HopEvent, root: EventId): void {
  const { runs, traffic } = telling.memory;
  // A command in the terminal narrates its own request.
  const run = runs.get(runs.get(root)?.kind === 'line' ? root : traffic);
  if (run === undefined || isHandshake(hop)) return;
  // Another one may overtake it: only one is followed.
  const hero = run.heroes.get('in') ?? String(hop.exchange);
  run.heroes.set('in', hero);
  if (hero !== String(hop.exchange)) return;
  const found = momentOf(hop);
  if (found !== null) sayHop(telling, run, hop, found);
}

function momentOf(hop: HopEvent): Moment | null {
  if (hop.from === CLIENTS) return 'request-sent';
  if (hop.to === CLIENTS && Number(hop.verb) >= 400) return 'request-failed';
  if (hop.to === CLIENTS)
    return hop.verb === 'RST' || hop.verb === 'unreachable' ? 'request-refused' : 'request-answered';
  if (hop.wire !== 'syscall') return null;
  return hop.to.startsWith('kernel/') ? 'request-served' : 'request-passed';
}

function sayHop(telling: NarrationContext, run: StoryRun, hop: HopEvent, moment: Moment): void {
  const program = hop.to.startsWith('process/') ? hop.to : hop.from;
  const [, , namespace = '', pod = ''] = program.split('/');
  const key = `pods/${namespace}/${pod}`;
  const isAtPod = moment === 'request-passed' || moment === 'request-served';
  const said: StepDraft = {
    moment,
    text: moment,
    params: {
      node: nodeOf(isAtPod ? program : hop.from === CLIENTS ? hop.to : hop.from),
      pod,
      code: hop.verb,
    },
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    subject: '',
    ...(hop.to === CLIENTS && { concerns: [CLIENTS] }),
    // With the answer all is told: nothing stays lit while the others come and go.
    lights: isAtPod ? [key, `hop:${hop.id}`] : moment === 'request-answered' ? [] : [`hop:${hop.id}`],
  };
  narrate(telling, run, said);
}
