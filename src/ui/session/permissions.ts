/** What each place permits and shows. Other files ask `permits` instead of testing which place it is. */
import { isLivePlace, labRulesOf, type Place } from './place.ts';

/** A lab is played in `practice` or as an `exam`, and is under `review` once its task has ended. */
type ActiveMode = 'story' | 'playground' | 'practice' | 'exam' | 'review';

export type Permission =
  /** Actions that a student cannot take, such as sending external traffic. */
  | 'anyAction'
  /** The fault menu and the buttons that open it. */
  | 'faults'
  /** Replacing the cluster: a reset, another preset, a link, or an undo past the first action. */
  | 'reset'
  /** Two branches side by side. */
  | 'compare'
  /** The Architecture view, the problem list and the outage view. */
  | 'allViews'
  /** Every shortcut, and the keys of a presentation remote. */
  | 'allKeys'
  /** Suggesting a lesson for a command that is not simulated. */
  | 'lessons'
  /** `kubectl edit` opens the manifest editor instead of vi. */
  | 'manifestEdit'
  /** Downloading a public file for a typed command. */
  | 'downloads'
  /** The map with its timeline, and their shortcuts. */
  | 'map'
  /** Going back in time: seeking, replaying and undo. */
  | 'rewind'
  /** Asking why a command fails or waits. */
  | 'diagnosis'
  /** Marked root causes and suggested fixes, which would give away a lab's solution. */
  | 'solutions'
  /** The layout of a lesson: a large caption, and the panels in a drawer. */
  | 'story'
  /** The cluster runs in real time between the chapters. */
  | 'live'
  /** Changing the cluster on the canvas, and folding the terminal to make room for that. */
  | 'gestures'
  /** Commands to try in an empty terminal. */
  | 'firstCommands'
  /** A larger terminal font, where the terminal is the main tool. */
  | 'largeTerminal'
  /** The review of a finished task. */
  | 'debrief';

const OWN_CLUSTER = [
  'anyAction',
  'faults',
  'reset',
  'compare',
  'allViews',
  'allKeys',
  'lessons',
  'manifestEdit',
  'downloads',
] as const;
const LOOKING = ['map', 'rewind', 'diagnosis'] as const;

const PERMISSIONS: Readonly<Record<ActiveMode, readonly Permission[]>> = {
  story: [...OWN_CLUSTER, ...LOOKING, 'solutions', 'story'],
  playground: [...OWN_CLUSTER, ...LOOKING, 'solutions', 'live', 'gestures', 'firstCommands'],
  practice: [...LOOKING, 'live', 'largeTerminal'],
  exam: ['live', 'largeTerminal'],
  review: [...LOOKING, 'solutions', 'live', 'largeTerminal', 'debrief'],
};

interface ModeState {
  readonly place: Place;
}

function activeModeOf({ place }: ModeState): ActiveMode {
  const lab = labRulesOf({ place });
  if (lab === undefined) return isLivePlace(place) ? 'playground' : 'story';
  if (lab.isExam) return 'exam';
  return lab.startUs > 0 ? 'practice' : 'review';
}

export const permits = (state: ModeState, permission: Permission): boolean =>
  PERMISSIONS[activeModeOf(state)].includes(permission);
