/** Builds the record of the moment at the playhead. */
import { LIMITS } from '../../base/limits.ts';
import type { SessionRecord } from '../../protocol/action.ts';
import { userBookmarksOnBranch } from '../storage/user-bookmark-list.ts';
import { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import { decisionPodOf, layerOf, viewOf } from './canvas.ts';
import { fileEditsOf } from './file-edits.ts';
import { showsCode } from './open-terminal.ts';
import { permits } from './permissions.ts';
import { lessonOf } from './place.ts';
import type { Session } from './session.ts';
import { sharedReplayOf } from './shared-replay.ts';
import {
  INSTANT_MAX_US,
  type MomentRecord,
  type MomentView,
  toMomentRecord,
} from '../storage/link/moment-record.ts';
import { localProvenance } from '../storage/link/run-fingerprint.ts';
import { UnreadableLinkError } from '../storage/link/unreadable-link-error.ts';
import type { RunExport } from '../storage/privacy/export-run.ts';
import { UNKNOWN_RUN } from '../storage/provenance.ts';

type BranchRecord = SessionRecord & { readonly version: 1 };
type GivenView = Partial<Pick<MomentView, 'by' | 'branch' | 'atUs' | 'inside' | 'lesson'>>;

/** The playhead's instant with everything in it, credentials too. It is for the user alone. */
export async function currentMomentRecord(session: Session, given: GivenView = {}): Promise<MomentRecord> {
  const view = viewAt(session, given);
  return checkedRecord(await recordWithTyping(session), view);
}

/** The playhead's instant as others get it. `given` overrides the session's values. */
export function exportedMomentRecord(
  session: Session,
  exported: RunExport,
  given: GivenView = {},
): MomentRecord {
  const { record, redact, hasPlaceholders } = exported;
  const view = viewAt(session, given);
  // A placeholder in a Pod's template changes the Pod's name, which is no reason for a warning.
  const made = hasPlaceholders ? { ...view.made, run: UNKNOWN_RUN } : view.made;
  const named = redact({ branch: view.branch, marks: view.marks });
  return checkedRecord(record, { ...view, ...named, made });
}

function viewAt(session: Session, given: GivenView): MomentView {
  const { clusters, trace, playhead } = session;
  const atUs = given.atUs ?? Math.floor(playhead.us);
  const playedToUs = Math.min(Math.floor(playhead.playedToUs), INSTANT_MAX_US);
  const replay = given.atUs === undefined ? sharedReplayOf(session) : undefined;
  const { state } = session;
  return {
    atUs,
    playedToUs,
    branch: state.branches.find(({ id }) => id === state.branch)?.name ?? state.branch,
    marks: userBookmarksOnBranch(state),
    moves: state.arrangement.moves,
    made: localProvenance(clusters.wholeOf(trace), atUs),
    locale: state.locale,
    lesson: lessonOf(state),
    inside: decisionPodOf(state),
    replay,
    mode: permits(state, 'live') ? ('playground' as const) : undefined,
    view: viewOf(state),
    layer: ARCHITECTURE_LAYERS.find((layer) => layer === layerOf(state)),
    code: showsCode(state) && state.place.kind !== 'lesson' ? state.codeFile : undefined,
    ...given,
  };
}

/** Throws UnreadableLinkError if the run is past a limit, because nobody could open the record. */
function checkedRecord(record: BranchRecord, view: MomentView): MomentRecord {
  const endUs = Math.max(view.atUs, record.journal.at(-1)?.atUs ?? 0);
  if (endUs > INSTANT_MAX_US)
    throw new UnreadableLinkError({ code: 'share.late', params: { most: LIMITS.sharedRunInDays } });
  if (record.journal.length > LIMITS.sharedActions)
    throw new UnreadableLinkError({ code: 'share.manyActions', params: { most: LIMITS.sharedActions } });
  return toMomentRecord(record, view);
}

/** A link has the Editor's unsaved typing too. Saving it here could start a branch. */
export async function recordWithTyping(session: Session): Promise<BranchRecord> {
  const record = await branchRecord(session);
  const action = fileEditsOf(session).saveAction;
  if (action === undefined) return record;
  const atUs = Math.floor(session.player.nowUs);
  const index = record.journal.findLastIndex((entry) => entry.atUs <= atUs) + 1;
  return { ...record, journal: record.journal.toSpliced(index, 0, { atUs, action }) };
}

/** What was done on the current branch, and in which world. */
export function branchRecord(session: Session): Promise<BranchRecord> {
  return new Promise((done) => {
    session.ask({ kind: 'record' }, (update) => {
      if (update.kind !== 'record' || update.record.version !== 1) return false;
      done(update.record);
      return true;
    });
  });
}
