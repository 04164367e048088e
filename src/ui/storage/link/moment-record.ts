import { LIMITS } from '../../../base/limits.ts';
import type { Action, JournalEntry, SessionRecord, SessionStep } from '../../../protocol/action.ts';
import { DEFAULT_ARRANGEMENT, type CardMoves } from '../card-arrangement.ts';
import type { UserBookmark } from '../user-bookmark.ts';
import type { SharedMoment, SharedView } from '../shared-moment.ts';
import type { RunProvenance } from '../provenance.ts';
import type { Depth } from '../../narration/depth.ts';
import { parseAction } from './action-fields.ts';
import {
  ownField,
  type Fields,
  expectObject,
  expectList,
  expectString,
  expectInteger,
  expectEnum,
} from './fields.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';
import { isPreset } from '../worlds.ts';

/** What of a moment is written down beside the acts. */
export interface MomentView extends SharedView {
  readonly atUs: number;
  /** Latest instant that was shown of the branch. */
  readonly playedToUs: number;
  readonly branch: string;
  readonly marks: readonly Pick<UserBookmark, 'atUs' | 'name'>[];
  readonly moves?: CardMoves;
  readonly made: RunProvenance;
  /** The name of whoever shares it; empty if they gave none. */
  readonly by?: string;
}

/** Plain data; see `toMomentRecord`. */
export type MomentRecord = Fields & { readonly acts: readonly unknown[] };

export const INSTANT_MAX_US = LIMITS.sharedRunInDays * 86_400_000_000;
const MARKS_MAX = 1_000;
const MOVES_MAX = 500;
const MOVE_MAX_IN_PX = 100_000;
const NODES_MAX = 100;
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
  const { atUs, playedToUs, branch, marks, depth, locale, lesson, inside, made, by = '' } = view;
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
    depth,
    locale,
    ...(lesson === null ? {} : { lesson }),
    ...(inside === null ? {} : { inside }),
    ...(view.mode === 'playground' ? { mode: view.mode } : {}),
    ...(view.view === undefined || view.view === 'cluster' ? {} : { view: view.view }),
    ...(view.view === 'architecture' && view.layer !== undefined ? { layer: view.layer } : {}),
    ...(by === '' ? {} : { by }),
  };
}

function compactAction({ retargeted: _retargeted, ...action }: Action): unknown {
  const usual = action.kind === 'kubectl' && action.session === TERMINAL && action.files === undefined;
  return usual && action.missing === undefined && !action.hasEditor ? action.line : action;
}

/** The moment that a record tells of; throws Unreadable at the first field that is not what it should be. */
export function parseMomentRecord(value: unknown): SharedMoment {
  const of = expectObject(value, 'moment');
  const release = expectString(ownField(of, 'release'), 'release');
  const atUs = instant(ownField(of, 'atUs'), 'atUs');
  const playedToUs = orElse(of, 'playedToUs', atUs, instant);
  const branch = orElse(of, 'branch', BRANCH, expectString);
  const acts = parseActions(ownField(of, 'acts'));
  const steps: SessionStep[] = acts.map((act) => ({ kind: 'act', playedToUs: act.atUs, ...act }));
  if (branch !== BRANCH) steps.push({ kind: 'rename-branch', branch: BRANCH, name: branch });
  const place = {
    seed: expectInteger(ownField(of, 'seed'), 'seed', Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
    preset: worldOf(ownField(of, 'world')),
    playheadUs: atUs,
    playedTo: { [BRANCH]: Math.max(atUs, playedToUs) },
    bookmarks: parseBookmarks(ownField(of, 'marks') ?? []),
    ...orElse(of, 'moves', {}, (moves) => ({
      arrangement: { ...DEFAULT_ARRANGEMENT, moves: movesOf(moves) },
    })),
  };
  const view = {
    depth: expectInteger(ownField(of, 'depth'), 'depth', 1, 3) as Depth,
    locale: expectEnum(ownField(of, 'locale'), 'locale', { en: 0, 'zh-CN': 0 }),
    lesson: orElse(of, 'lesson', null, expectString),
    inside: orElse(of, 'inside', null, expectString),
    ...orElse(of, 'mode', {}, (mode) => ({ mode: expectEnum(mode, 'mode', { learn: 0, playground: 0 }) })),
    ...orElse(of, 'view', {}, (name) => ({
      view: expectEnum(name, 'view', { cluster: 0, objects: 0, architecture: 0 }),
    })),
    ...orElse(of, 'layer', {}, (name) => ({
      layer: expectEnum(name, 'layer', { control: 0, traffic: 0, metrics: 0, logs: 0, federation: 0 }),
    })),
  };
  const by = orElse(of, 'by', undefined, expectString);
  const made = { release, run: expectString(ownField(of, 'run'), 'run') };
  return { saved: { steps, place }, view, made, ...(by === undefined ? {} : { by: by.slice(0, NAME_MAX) }) };
}

function orElse<T, U>(of: Fields, name: string, usual: U, read: (value: unknown, place: string) => T): T | U {
  const value = ownField(of, name);
  return value === undefined ? usual : read(value, name);
}

function instant(value: unknown, place: string, earliestUs = 0): number {
  if (typeof value === 'number' && value > INSTANT_MAX_US)
    throw new UnreadableLinkError({
      code: 'share.bad.late',
      params: { place, most: LIMITS.sharedRunInDays },
    });
  return expectInteger(value, place, earliestUs, INSTANT_MAX_US);
}

function worldOf(value: unknown): string {
  const world = expectString(value, 'world');
  if (isPreset(world, NODES_MAX)) return world;
  throw new UnreadableLinkError({
    code: 'share.bad.word',
    params: { place: 'world', word: world.slice(0, 40) },
  });
}

function parseActions(value: unknown): readonly JournalEntry[] {
  let beforeUs = 0;
  return expectList(value, 'acts', LIMITS.sharedActions).map((entry, i) => {
    const place = `acts[${i}]`;
    const [at, act] = expectList(entry, place, 2);
    const atUs = instant(at, `${place}[0]`, beforeUs);
    beforeUs = atUs;
    const action: Action =
      typeof act === 'string'
        ? { kind: 'kubectl', session: TERMINAL, line: act }
        : parseAction(act, `${place}[1]`);
    return { atUs, action };
  });
}

function movesOf(value: unknown): CardMoves {
  return Object.fromEntries(
    expectList(value, 'moves', MOVES_MAX).map((entry, i) => {
      const move = expectList(entry, `moves[${i}]`, 3);
      const px = (at: number) =>
        expectInteger(move[at], `moves[${i}][${at}]`, -MOVE_MAX_IN_PX, MOVE_MAX_IN_PX);
      return [expectString(move[0], `moves[${i}][0]`), [px(1), px(2)]];
    }),
  );
}

function parseBookmarks(value: unknown): readonly UserBookmark[] {
  return expectList(value, 'marks', MARKS_MAX).map((entry, i) => {
    const [atUs, name] = expectList(entry, `marks[${i}]`, 2);
    return {
      branch: BRANCH,
      atUs: instant(atUs, `marks[${i}][0]`),
      name: expectString(name, `marks[${i}][1]`),
    };
  });
}
