/** What a helm command does in the client before it changes a release. */
import { citedCaption, factsOf } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import { HELM_NOTE } from '../../../protocol/helm.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { notesOfCommand } from '../../trace/command-notes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { showForm } from '../direction.ts';
import type { ReplayStep } from '../story-step.ts';
import { outlineText } from './texts.ts';

/** The step in the client takes no virtual time, so it plays in the microseconds before the first request. */
const CLIENT_STEP_IN_US = 3;

function clientStep(note: NoteEvent, root: EventId): ReplayStep {
  const operation = note.params['restored'] ? 'rollback' : 'render';
  const code = `outline.helm-${operation}-manifest`;
  const atUs = note.atUs - CLIENT_STEP_IN_US;
  return {
    kind: 'replay',
    atUs,
    standUs: atUs + 1,
    ...citedCaption(`${code}.what`, `${code}.why`, factsOf(note.params, observed(note))),
    title: outlineText(operation === 'render' ? 'short.render' : 'short.history'),
    chapter: 'ask',
    event: note.id,
    lights: [note.part],
    subject: '',
    ...showForm('release', ''),
    root,
  };
}

/** Empty unless the command installs, upgrades or rolls back a release. */
export function helmSteps(trace: TraceWindow, root: EventId): readonly ReplayStep[] {
  return notesOfCommand(trace, root, 'terminal')
    .filter(({ code }) => code === HELM_NOTE.revision)
    .map((note) => clientStep(note, root));
}
