/** Repeats a fix that worked on the branch where the problem was found, and in the manifests of its objects. */
import type { Action, JournalEntry } from '../../../../protocol/action.ts';
import { UPLOAD } from '../../../../protocol/terminal.ts';
import type { Session } from '../../../session/session.ts';
import type { SessionState } from '../../../session/state.ts';
import { answered } from '../../../session/apply-action.ts';
import { editorTextOf, MANIFEST_NAME, setEditorText } from '../../../widgets/manifest/editor-text.ts';
import { EDITOR, planSourceEdits } from './fix-sources.ts';
import { CONFIRM_IN_US, type FixTrial, fixTrialStoreOf, type KeptFix, runToEnd } from './try-fix.ts';

const journalOf = ({ branches }: SessionState, branch: string) =>
  branches.find(({ id }) => id === branch)?.journal ?? [];

async function goToEndOf(session: Session, branch: string): Promise<void> {
  const { trace, playhead } = session;
  session.switchBranch(branch);
  await new Promise<void>((done) => {
    const stop = trace.subscribe(() => {
      if (trace.branch !== branch) return;
      stop();
      done();
    });
  });
  await answered(session);
  session.unsay('branch');
  // An action in the past would start another branch.
  const endUs = Math.max(playhead.playedToUs, (journalOf(session.state, branch).at(-1)?.atUs ?? 0) + 1);
  await session.waitForFrontier(endUs);
  playhead.seek(endUs);
}

const lineOf = (entry: JournalEntry | undefined) =>
  entry?.action.kind === 'kubectl' ? entry.action.line : entry?.action.kind;

/** The editor's text is not part of the run, so this makes it follow when the fix is undone and redone. */
function followUndo(session: Session, branch: string, before: string, after: string): void {
  const index = journalOf(session.state, branch).length - 1;
  const last = lineOf(journalOf(session.state, branch)[index]);
  const { guest } = session.state;
  let wasKept = true;
  session.store.subscribe((state, earlier) => {
    if (state.branches === earlier.branches || state.branch !== branch || state.guest !== guest) return;
    const isKept = lineOf(journalOf(state, branch)[index]) === last;
    if (isKept !== wasKept && editorTextOf(session) === (isKept ? before : after))
      setEditorText(session, isKept ? after : before);
    wasKept = isKept;
  });
}

/** Applying from the editor leaves a copy of its text on the terminal's disk, which the same means refreshes. */
const withEditorCopy = (action: Action, text: string | undefined): Action =>
  action.kind === 'kubectl' && text !== undefined
    ? { ...action, files: { ...action.files, [MANIFEST_NAME]: text } }
    : action;

export async function keepFix(session: Session, trial: FixTrial): Promise<void> {
  const store = fixTrialStoreOf(session);
  const { home, actions, changes } = trial.toKeep;
  const { playing } = session.state;
  store.setState({ ...trial, outcome: null, isKeeping: true }, true);
  await goToEndOf(session, home);
  const lengthBefore = journalOf(session.state, home).length;
  const report = (outcome: FixTrial['outcome'], notes: KeptFix['notes']) => {
    const kept = { notes, lengthBefore, lengthAfter: journalOf(session.state, home).length };
    store.setState({ ...trial, branch: home, fromBranch: home, outcome, kept }, true);
  };
  const { texts, notes } = await planSourceEdits(session, changes);
  const { [EDITOR]: editorText, ...files } = texts;
  const editorBefore = editorTextOf(session);
  for (const [i, action] of actions.entries()) {
    const hasSucceeded = await runToEnd(
      session,
      i === actions.length - 1 ? withEditorCopy(action, editorText) : action,
    );
    if (session.state.branch !== home) return store.setState(null, true);
    if (!hasSucceeded) return report('commandFailed', []);
  }
  if (Object.keys(files).length > 0)
    await runToEnd(session, { kind: 'kubectl', session: UPLOAD, line: UPLOAD, files });
  // The user has seen the result, so skip the recovery instead of showing the failure again.
  const recoveredUs = session.playhead.us + trial.tookInUs + (CONFIRM_IN_US.fixed ?? 0);
  await session.waitForFrontier(recoveredUs);
  if (session.state.branch !== home) return store.setState(null, true);
  session.playhead.seek(recoveredUs);
  // The user may have typed while the commands ran.
  const isEditorIntact = editorTextOf(session) === editorBefore;
  if (editorText !== undefined && isEditorIntact) {
    setEditorText(session, editorText);
    followUndo(session, home, editorBefore, editorText);
  }
  const isOutdated = (code: string) => code === 'object.kept.editor.edited' && !isEditorIntact;
  report(
    'kept',
    notes.map((note) => (isOutdated(note.code) ? { ...note, code: 'object.kept.editor.changed' } : note)),
  );
  if (playing || session.playhead.isLive) session.playhead.play();
}

/** A fix can be several actions, and this undoes them all. */
export function undoKeptFix(session: Session, { lengthBefore, lengthAfter }: KeptFix): void {
  for (let i = lengthBefore; i < lengthAfter; i += 1) session.undo();
  fixTrialStoreOf(session).setState(null, true);
}
