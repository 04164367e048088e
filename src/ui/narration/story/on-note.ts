import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import { partName } from '../captions/caption-names.ts';
import { newRun, setKubectlCommand, type StoryRun } from './run.ts';
import { narrateEnding, type StepDraft, narrate, type NarrationContext } from './narration.ts';

const baseOf = (event: NoteEvent): Pick<StepDraft, 'atUs' | 'untilUs' | 'event' | 'subject'> => ({
  atUs: event.atUs,
  untilUs: event.atUs,
  event: event.id,
  subject: '',
});

/** A line was typed. */
export function onAction(telling: NarrationContext, event: NoteEvent): void {
  const line = String(event.params['line'] ?? '');
  // Ctrl-C and the editor's requests belong to the line that is running.
  if (line === '^C' || 'editor' in event.params) return;
  const mark = String(event.params['run'] ?? '');
  const run = newRun(event.id, 'line', '', mark);
  // A real kubectl names its command, without arguments, in a header.
  if (mark !== '') setKubectlCommand(run, line);
  telling.memory.runs.set(event.id, run);
  if (mark !== '') telling.memory.terminals.set(mark, event.id);
  telling.memory.quietAtUs = event.atUs;
  narrate(telling, run, { ...baseOf(event), moment: 'ask', text: 'ask', lights: ['kubectl'] });
}

/** A machine joins the cluster, or is taken away. */
export function onMachine(telling: NarrationContext, event: NoteEvent): void {
  const run = newRun(event.id, 'own');
  telling.memory.runs.set(event.id, run);
  const machine = String(event.params['machine']);
  const text = event.code === 'root.machine-added' ? 'machine-added' : 'machine-removed';
  narrateEnding(telling, run, 'done', {
    ...baseOf(event),
    text,
    params: { machine },
    lights: [`nodes/${machine}`],
  });
}

/** A message was lost on its way. */
export function onLost(telling: NarrationContext, run: StoryRun, event: NoteEvent, hop: HopEvent): void {
  narrate(telling, run, {
    ...baseOf(event),
    moment: 'lost',
    text: 'lost',
    params: { part: partName(hop.from), peer: partName(hop.to) },
    lights: [hop.from, hop.to],
  });
}
