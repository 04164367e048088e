import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import { newRun, type StoryRun } from './run.ts';
import { narrateEnding, narrate, type NarrationContext } from './narration.ts';

/** Where the dashboard's page is open. */
export const BROWSER: PartId = 'browser';
/** What runs that a click has begun have for a verb. */
export const CLICK_VERB = 'dashboard';

/** Somebody clicks on the dashboard's page. */
export function onDashboardClick(telling: NarrationContext, event: NoteEvent): void {
  const run = newRun(event.id, 'own', CLICK_VERB);
  telling.memory.runs.set(event.id, run);
  narrate(telling, run, {
    moment: 'ask',
    text: 'dashboard-ask',
    params: { line: event.params['line'] ?? '' },
    atUs: event.atUs,
    untilUs: event.atUs,
    event: event.id,
    subject: '',
    lights: [BROWSER],
  });
}

/** Of all that a click leads to the request to kube-apiserver is told, and its answer. */
export function onDashboardRequest(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const program = hop.role === 'answer' ? hop.to : hop.from;
  if (run.ending !== '' || hop.wire !== 'http' || !program.startsWith('process/')) return;
  const said = {
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    subject: hop.subject,
    lights: [`hop:${hop.id}`, hop.from, hop.to],
  };
  if (hop.role === 'request')
    return narrate(telling, run, { ...said, moment: 'request-passed', text: 'dashboard-passed' });
  if (hop.role !== 'answer') return;
  const isRefused = Number(hop.verb) >= 400;
  narrateEnding(telling, run, isRefused ? 'refused' : 'done', {
    ...said,
    text: isRefused ? 'dashboard-refused' : 'dashboard-answered',
    params: { code: hop.verb },
  });
}
