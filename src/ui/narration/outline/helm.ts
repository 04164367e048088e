/** What a helm command does in the client before it changes a release. */
import { HELM_NOTE, type ReleaseContent } from '../../../protocol/helm.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { notesOfCommand } from '../../trace/command-notes.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { showForm } from '../direction.ts';
import type { StoryStep } from '../story-step.ts';
import { outlineText } from './texts.ts';

/** The steps in the client take no virtual time, so they play in the microseconds before the first request. */
const CLIENT_STEP_IN_US = 3;

function clientSteps(note: NoteEvent, root: EventId): readonly StoryStep[] {
  const operation =
    note.code === HELM_NOTE.uninstall ? 'uninstall' : note.params['restored'] ? 'rollback' : 'render';
  const parts = operation === 'uninstall' ? ['manifest'] : ['values', 'manifest'];
  const params = { ...note.params, n: (note.data as ReleaseContent).values.length };
  return parts.map((part, i) => {
    const atUs = note.atUs - (parts.length - i) * CLIENT_STEP_IN_US;
    return {
      atUs,
      standUs: atUs + 1,
      what: outlineText(`helm-${operation}-${part}.what`, params),
      why: outlineText(`helm-${operation}-${part}.why`, params),
      title: outlineText(operation === 'render' ? 'short.render' : 'short.history'),
      chapter: 'ask',
      event: note.id,
      lights: [note.part],
      subject: '',
      ...showForm('release', '', { flags: part === 'values' ? ['hide:rendering'] : [] }),
      root,
    };
  });
}

/** Empty unless the command installs, upgrades, rolls back or uninstalls a release. */
export function helmSteps(trace: TraceWindow, root: EventId): readonly StoryStep[] {
  return notesOfCommand(trace, root, 'terminal')
    .filter(({ data }) => data !== undefined)
    .flatMap((note) => clientSteps(note, root));
}
