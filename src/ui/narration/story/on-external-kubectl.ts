/** Narrates the commands of a real kubectl. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { hopSubjectName } from '../captions/caption-names.ts';
import { urlPathOfLabel } from '../../trace/hop-path.ts';
import { endRunIfComplete } from './endings.ts';
import type { StoryRun } from './run.ts';
import { narrateEnding, type NarrationContext } from './narration.ts';

/** What a code means, as the name of a text; any other is told as an error without a name. */
const REFUSALS: Readonly<Record<string, string>> = {
  '400': 'invalid',
  '403': 'forbidden',
  '404': 'not-found',
  '409': 'conflict',
  '422': 'invalid',
};

const isDiscovery = (path: string) => /^\/(openapi\/.+|api|apis)$/.test(path);

/**
 * A real kubectl does not say when it has ended: it has when an answer gives it what it asked for, until it asks again. Reads that find nothing on the way
 * to a change are no refusals.
 */
export function onExternalKubectl(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (hop.from === 'kubectl' && hop.role === 'request') {
    run.exit = '';
    if (run.ending === 'done') run.ending = '';
  }
  if (hop.to !== 'kubectl' || hop.role !== 'answer') return;
  const asked = telling.trace.hopById(hop.exchange);
  if (asked === undefined || isDiscovery(urlPathOfLabel(asked.label))) return;
  if (hop.verb.startsWith('2')) {
    run.exit = '0';
    return endRunIfComplete(telling, run, hop);
  }
  if (asked.verb === 'GET' && !run.isQuestion) return;
  run.exit = hop.verb;
  const isTaken = asked.verb === 'POST' && hop.verb === '409';
  narrateEnding(telling, run, 'refused', {
    text: `refused-${isTaken ? 'exists' : (REFUSALS[hop.verb] ?? 'failed')}`,
    params: { object: hopSubjectName(asked.subject, asked.label) },
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: ['kubectl'],
    subject: asked.subject,
  });
}
