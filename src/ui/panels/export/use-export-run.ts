/** The run being exported, its actions and the selected time range. */
import { useState } from 'react';
import { describeEvent } from '../../narration/event-text.ts';
import { lessonOf } from '../../session/place.ts';
import { isMachineNote } from '../../trace/machines.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { PROGRAM_NOTE } from '../../../protocol/external-program.ts';
import { useText } from '../../kit/i18n.ts';
import { formatClock } from '../../kit/template.ts';
import type { RunSpan } from '../../storage/export/run-span.ts';
import { useSession } from '../../session/hooks.ts';
import { userBookmarksOnBranch } from '../../storage/user-bookmark-list.ts';
import type { Session } from '../../session/session.ts';
import { usePartNames } from '../../session/use-part-names.ts';

/** An instant at which a part of a run may begin or end. */
export interface RangeMark {
  readonly atUs: number;
  readonly name: string;
}

/** The run that the page tells, and the part of it that is taken home. */
export interface ExportRun {
  readonly title: string;
  readonly acts: readonly ExportedAction[];
  readonly span: RunSpan;
  readonly marks: readonly RangeMark[];
  /** More of it has been seen: it reaches as far now. */
  readonly readAgain: () => void;
  readonly choose: (change: Partial<RunSpan>) => void;
}

/** What people did in the cluster, by time: `line` as they typed it, or in words. */
export interface ExportedAction {
  readonly atUs: number;
  readonly line: string;
  readonly isTyped: boolean;
}

/** Everything that was done from outside the cluster, as far as it is known. */
export function exportedActionsOf(
  session: Session,
  nameOf: (note: NoteEvent) => string,
): readonly ExportedAction[] {
  const isAct = ({ cause, code }: NoteEvent) =>
    cause === 0 &&
    (code === 'root.action' || code === PROGRAM_NOTE.write || code === 'root.fault' || isMachineNote(code));
  return session.trace.notes.filter(isAct).map((note) => {
    const line = note.code === PROGRAM_NOTE.write ? '' : String(note.params['line'] ?? '');
    return { atUs: note.atUs, line: line === '' ? nameOf(note) : line, isTyped: line.startsWith('kubectl') };
  });
}

/** Longer lists help nobody to find an instant. */
const MARKS_MAX = 60;

/** Everything that a person did, marked or sees now. What the page has not shown yet is not offered. */
function marksOf(
  session: Session,
  acts: readonly ExportedAction[],
  words: { readonly here: string; readonly seen: string },
): readonly RangeMark[] {
  const { us, playedToUs } = session.playhead;
  const seenUs = Math.floor(Math.max(us, playedToUs));
  const own = userBookmarksOnBranch(session.state).map(({ atUs, name }) => ({ atUs, name: `★ ${name}` }));
  const done = acts.slice(-MARKS_MAX).map(({ atUs, line }) => ({ atUs, name: line }));
  const ends = [
    { atUs: seenUs, name: words.seen },
    { atUs: Math.floor(us), name: words.here },
  ];
  const byTime = new Map([...ends, ...done, ...own].map((mark) => [mark.atUs, mark]));
  return [...byTime.values()].filter(({ atUs }) => atUs <= seenUs).sort((a, b) => a.atUs - b.atUs);
}

/** The run as it was when the sheet opened: it stands still while something is made of it. */
export function useExportRun(): ExportRun {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const read = () => {
    const done = exportedActionsOf(session, (note) => t.say(describeEvent(note, { ...names, has: t.has })));
    return {
      acts: done,
      marks: marksOf(session, done, { here: t('takeHome.here'), seen: t('takeHome.seen') }),
    };
  };
  const [{ acts, marks }, setKnown] = useState(read);
  const [span, setSpan] = useState<RunSpan>(() => {
    const first = marks[0]?.atUs ?? 0;
    return { fromUs: first, toUs: marks.at(-1)?.atUs ?? first };
  });
  const { branches, branch } = session.state;
  const lesson = lessonOf(session.state);
  const name = branches.find(({ id }) => id === branch)?.name ?? '';
  const first = acts.find(({ atUs }) => atUs >= span.fromUs && atUs <= span.toUs)?.line;
  return {
    // A lesson's title is its branch's name; a free run is called by the first thing that was asked for.
    title: lesson === null ? (first ?? name) : name,
    acts,
    span,
    marks,
    readAgain: () => {
      setKnown(read());
      setSpan({ fromUs: span.fromUs, toUs: Math.floor(session.playhead.playedToUs) });
    },
    choose: (change) => {
      const next = { ...span, ...change };
      // An end before the beginning means the other way round.
      setSpan(next.fromUs <= next.toUs ? next : { fromUs: next.toUs, toUs: next.fromUs });
    },
  };
}

export const markLabel = ({ atUs, name }: RangeMark): string => `${formatClock(atUs)} s · ${name}`;
