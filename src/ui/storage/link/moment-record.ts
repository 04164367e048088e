import * as v from 'valibot';
import { LIMITS } from '../../../base/limits.ts';
import { message } from '../../../base/schema/issue.ts';
import { openMapping, type PlainObject } from '../../../base/schema/mappings.ts';
import { convert, either, integer, listUpTo, oneOf, string, tuple } from '../../../base/schema/values.ts';
import { ARCHITECTURE_LAYERS } from '../../../protocol/step-view.ts';
import type { Action, JournalEntry, SessionRecord, SessionStep } from '../../../protocol/action.ts';
import { markEarlierRelease } from '../../../protocol/earlier-release.ts';
import { RELEASE } from '../../../protocol/release.ts';
import { DEFAULT_ARRANGEMENT, type CardMoves } from '../card-arrangement.ts';
import type { UserBookmark } from '../user-bookmark.ts';
import type { SharedMoment, SharedReplay, SharedView } from '../shared-moment.ts';
import type { RunProvenance } from '../provenance.ts';
import type { Depth } from '../../narration/depth.ts';
import { actionOrLine, hasReplayNotes, UNKNOWN_NAME } from './action-schema.ts';
import { readRecord } from './read-record.ts';
import { isPreset, legacyPresetOf, needsLegacyCluster, replayPresetOf } from '../worlds.ts';

/** What of a moment is written down beside the acts. */
export interface MomentView extends SharedView {
  readonly atUs: number;
  /** Latest instant that was shown of the branch. */
  readonly playedToUs: number;
  readonly branch: string;
  readonly marks: readonly Pick<UserBookmark, 'atUs' | 'name'>[];
  readonly moves?: CardMoves;
  readonly replay?: SharedReplay | undefined;
  readonly code?: string | undefined;
  readonly made: RunProvenance;
  /** The name of whoever shares it; empty if they gave none. */
  readonly by?: string;
}

/** Plain data; see `toMomentRecord`. */
export type MomentRecord = PlainObject & { readonly acts: readonly unknown[] };

export const INSTANT_MAX_US = LIMITS.sharedRunInDays * 86_400_000_000;
const MARKS_MAX = 1_000;
const MOVES_MAX = 500;
const MOVE_MAX_IN_PX = 100_000;
const NODES_MAX = 100;
const EXPANSIONS_MAX = 100;
const NAME_MAX = 60;
/** The only branch of a session that came by an address. */
const BRANCH = 'main';
const TERMINAL = 't1';

/**
 * A moment as plain data, version 1. Short, since it becomes an address: `acts` are `[atUs, line]` for kubectl in the first terminal, else
 * `[atUs, action]`; what is as usual is left out. Fields may be added, but what stands here is read for ever.
 */
export function toMomentRecord(
  record: SessionRecord & { readonly version: 1 },
  view: MomentView,
): MomentRecord {
  const { atUs, playedToUs, branch, marks, locale, lesson, inside, made, by = '' } = view;
  const moves = Object.entries(view.moves ?? {}).map(([card, move]) => [card, ...move]);
  return {
    ...made,
    seed: record.seed,
    world: record.preset,
    acts: record.journal.map((entry) => [entry.atUs, compactAction(entry.action)]),
    atUs,
    ...(playedToUs > atUs ? { playedToUs } : {}),
    ...(branch === BRANCH ? {} : { branch }),
    ...(marks.length === 0 ? {} : { marks: marks.map((mark) => [mark.atUs, mark.name]) }),
    ...(moves.length === 0 ? {} : { moves }),
    locale,
    ...(lesson === null ? {} : { lesson }),
    ...(inside === null ? {} : { inside }),
    ...(view.mode === 'playground' ? { mode: view.mode } : {}),
    ...(view.view === undefined || view.view === 'cluster' ? {} : { view: view.view }),
    ...(view.view === 'architecture' && view.layer !== undefined ? { layer: view.layer } : {}),
    ...openViewsOf(view),
    ...(by === '' ? {} : { by }),
  };
}

const openViewsOf = ({ replay, code }: MomentView) => ({
  ...(replay && { replay }),
  ...(code !== undefined && { code }),
});

export function compactAction({ retargeted: _retargeted, ...action }: Action): unknown {
  const usual = action.kind === 'kubectl' && action.session === TERMINAL && action.files === undefined;
  return usual && !hasReplayNotes(action) && !action.hasEditor && action.downloadKey === undefined
    ? action.line
    : action;
}

const instant = either(
  (value) => typeof value === 'number' && value > INSTANT_MAX_US,
  v.never(message('share.bad.late', { most: LIMITS.sharedRunInDays })),
  integer(0, INSTANT_MAX_US),
);

const action = actionOrLine((line) => ({ kind: 'kubectl', session: TERMINAL, line }));

const journal = convert(listUpTo(LIMITS.sharedActions, tuple(instant, action)), (entries, report) =>
  entries.map(([atUs, done], i): JournalEntry => {
    const min = entries[i - 1]?.[0] ?? 0;
    if (atUs < min) report(message('schema.integer', { min, max: INSTANT_MAX_US }), i, 0);
    return { atUs, action: done };
  }),
);

const offsetInPx = integer(-MOVE_MAX_IN_PX, MOVE_MAX_IN_PX);

const cardMoves = convert(
  listUpTo(MOVES_MAX, tuple(string, offsetInPx, offsetInPx)),
  (moves): CardMoves => Object.fromEntries(moves.map(([card, x, y]) => [card, [x, y]])),
);

const sharedReplay = openMapping({
  atUs: instant,
  index: integer(0, LIMITS.sharedActions),
  expansions: listUpTo(EXPANSIONS_MAX, openMapping({ returnUs: instant, pod: v.optional(string) })),
});

const momentRecord = openMapping({
  release: string,
  atUs: instant,
  playedToUs: v.optional(instant, 0),
  branch: v.optional(string, BRANCH),
  acts: journal,
  seed: integer(Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
  world: convert(string, (world, report) => (isPreset(world, NODES_MAX) ? world : report(UNKNOWN_NAME))),
  marks: v.nullish(listUpTo(MARKS_MAX, tuple(instant, string)), []),
  moves: v.optional(cardMoves),
  depth: v.optional(convert(integer(1, 3), (depth) => depth as Depth)),
  locale: oneOf(['en', 'zh-CN'], UNKNOWN_NAME),
  lesson: v.optional(string),
  inside: v.optional(string),
  mode: v.optional(oneOf(['learn', 'playground'], UNKNOWN_NAME)),
  view: v.optional(oneOf(['cluster', 'objects', 'architecture'], UNKNOWN_NAME)),
  layer: v.optional(oneOf(ARCHITECTURE_LAYERS, UNKNOWN_NAME)),
  replay: v.optional(sharedReplay),
  code: v.optional(string),
  by: v.optional(string),
  run: string,
});

/** Throws UnreadableLinkError at the first field that is wrong. `source` is the text of the record's file. */
export function parseMomentRecord(value: unknown, source?: string): SharedMoment {
  const record = readRecord(momentRecord, value, { name: 'moment', source });
  const {
    release,
    run,
    by,
    seed,
    world,
    acts,
    atUs,
    playedToUs,
    branch,
    marks,
    moves,
    replay,
    code,
    ...view
  } = record;
  const steps: SessionStep[] = markEarlierRelease(acts, release, RELEASE).map((act) => ({
    kind: 'act',
    playedToUs: act.atUs,
    ...act,
  }));
  if (branch !== BRANCH) steps.push({ kind: 'rename-branch', branch: BRANCH, name: branch });
  const made = { release, run };
  const place = {
    seed,
    preset: needsLegacyCluster(view.lesson, world) ? legacyPresetOf(world) : replayPresetOf(world, made),
    playheadUs: atUs,
    playedTo: { [BRANCH]: Math.max(atUs, playedToUs) },
    bookmarks: marks.map(([markUs, name]) => ({ branch: BRANCH, atUs: markUs, name })),
    ...(moves && { arrangement: { ...DEFAULT_ARRANGEMENT, moves } }),
  };
  return {
    saved: { steps, place },
    view: { ...view, lesson: view.lesson ?? null, inside: view.inside ?? null },
    made,
    ...(replay && { replay }),
    ...(code !== undefined && { code }),
    ...(by === undefined ? {} : { by: by.slice(0, NAME_MAX) }),
  };
}
