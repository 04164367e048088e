/** Narrates what real programs other than kubectl write. Their reasons are unknown, so a cause is marked as inferred. */
import { PROGRAM_NOTE, titleOfProgram } from '../../../protocol/external-program.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { HopEvent, NoteEvent } from '../../../protocol/trace.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { objectName } from '../captions/caption-names.ts';
import { isWorkload } from './cluster-state.ts';
import { endRunIfComplete } from './endings.ts';
import { narrateEnding, narrateHop, type NarrationContext } from './narration.ts';
import { newRun, type StoryRun } from './run.ts';

/** A write that belongs to no story begins its own. */
export function onProgramWrite({ memory }: NarrationContext, note: NoteEvent, root: EventId): void {
  if (root !== note.id) return;
  const run = newRun(note.id, 'line');
  Object.assign(run, { cli: titleOfProgram(note.part), subject: String(note.params['key']), hasAsked: true });
  memory.runs.set(note.id, run);
  memory.quietAtUs = note.atUs;
}

/** Each program is mentioned once in a story: when it learns of the object that was written, or of a new Pod. */
export function onProgramWatch(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const program = titleOfProgram(hop.to);
  const isNewPod = hop.verb === 'ADDED' && hop.subject.startsWith('pods/');
  if (hop.subject === '' || run.ending === 'done' || run.cli === program) return;
  if (hop.subject !== run.subject && !isNewPod) return;
  const params = { program, object: objectName(hop.subject) };
  narrateHop(telling, run, hop, 'external-hears', { name: program, text: 'external-hears', params });
}

function writeOf({ trace }: NarrationContext, request: HopEvent | undefined) {
  const note = trace.eventById(request?.cause ?? 0);
  if (request === undefined || note?.kind !== 'note') return undefined;
  const { key = '', node = '', prompt = '', line = '' } = note.params;
  const subject = String(key);
  const object = subject === '' ? String(line).slice(String(line).indexOf(' ') + 1) : objectName(subject);
  const params = { program: titleOfProgram(note.part), object, node, prompt: objectName(String(prompt)) };
  return { note, subject, params, name: `${params.program} ${request.verb} ${subject.split('/')[0]}` };
}

export function onProgramRequest(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const write = writeOf(telling, hop);
  if (write === undefined) return;
  const { note, subject, params, name } = write;
  const isInferred = note.code === PROGRAM_NOTE.inferred;
  if (params.node !== '')
    return narrateHop(telling, run, hop, 'bind', {
      text: 'external-bind',
      ...(isInferred && { why: 'external-bind-inferred' }),
      params,
      subject,
      lights: [`hop:${hop.id}`, hop.from, `nodes/${params.node}`],
    });
  const isNew = hop.verb === 'POST' || (hop.verb === 'PATCH' && !telling.trace.objectAt(subject, hop.atUs));
  const verb =
    hop.verb === 'DELETE' || subresourceOfLabel(hop.label) === 'eviction'
      ? 'delete'
      : isNew
        ? 'create'
        : 'update';
  narrateHop(telling, run, hop, 'external-write', {
    name,
    text: `external-${verb}`,
    why: isInferred ? 'external-write-inferred' : 'external-write',
    params,
    subject,
  });
}

const createsPods = ({ verb, subject }: HopEvent): boolean =>
  verb === '201' && (subject.startsWith('pods/') || isWorkload(subject));

/** Ends the write's own story, or a story that had ended before the program reacted. */
export function onProgramResponse(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const request = telling.trace.hopById(hop.exchange);
  const write = writeOf(telling, request);
  if (request === undefined || write === undefined) return;
  const isOwn = run.root === write.note.id;
  const isAccepted = hop.verb.startsWith('2');
  const text = isAccepted ? 'external-accepted' : 'external-refused';
  const params = { ...write.params, code: hop.verb };
  if (isOwn) run.exit = isAccepted ? '0' : hop.verb;
  else if (run.ending !== 'done' || telling.storySteps.at(-1)?.ending !== undefined) {
    if (!isAccepted) narrateHop(telling, run, hop, 'external-write', { name: text, text, params });
    return;
  }
  if (isOwn && params.node === '' && createsPods(hop)) {
    run.goals.set(hop.subject, 'there');
    return endRunIfComplete(telling, run, hop);
  }
  narrateEnding(telling, run, isAccepted || !isOwn ? 'done' : 'refused', {
    text,
    params,
    atUs: hop.atUs,
    untilUs: hop.dueAtUs,
    event: hop.id,
    lights: [`hop:${hop.id}`, hop.from, hop.to],
    subject: write.subject,
  });
}
