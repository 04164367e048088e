/** Collects the actions and bookmarks of the current branch as input for a lesson draft. */
import type { Translate } from '../../kit/i18n.ts';
import { storyOf } from '../../narration/story.ts';
import { userBookmarksOnBranch } from '../../storage/user-bookmark-list.ts';
import { hasSampleApps } from '../../session/sample-apps-file.ts';
import type { Session } from '../../session/session.ts';
import type { RecordedRun } from './draft-of-run.ts';

/** What was done on the branch that is shown, up to the latest instant that was seen. */
export function recordedRunOf(session: Session, t: Translate): RecordedRun {
  const { state, playhead } = session;
  const storySteps = storyOf(session.trace, 1);
  const branch = state.branches.find(({ id }) => id === state.branch);
  const untilUs = Math.floor(Math.max(playhead.us, playhead.playedToUs));
  const told: RecordedRun['told'] = (fromUs, toUs, which) => {
    const between = storySteps.filter(({ atUs }) => atUs >= fromUs && atUs < toUs);
    const storyStep = between.at(which === 'first' ? 0 : -1);
    if (storyStep === undefined) return null;
    return { what: t.say(storyStep.what), why: t.say(storyStep.why), atUs: storyStep.atUs };
  };
  const journal = (branch?.journal ?? []).filter(({ atUs }) => atUs <= untilUs);
  const setup = hasSampleApps(state) ? journal.slice(0, 1) : [];
  return {
    trace: session.wholeTrace,
    world: state.world,
    setup,
    acts: journal.slice(setup.length),
    marks: userBookmarksOnBranch(state).filter(({ atUs }) => atUs <= untilUs),
    untilUs,
    locale: t.locale,
    say: t.say,
    told,
  };
}
