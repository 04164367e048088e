import type { Action, JournalEntry, SessionRecord, SessionStep } from '../../../protocol/action.ts';
import { AS_GIVEN, type Moves } from '../arrangement.ts';
import type { OwnBookmark } from '../bookmark.ts';
import type { SharedMoment } from '../shared-moment.ts';
import type { MadeBy } from '../made-by.ts';
import type { SessionState } from '../state.ts';
import { actionOf } from './action-fields.ts';
import { field, type Fields, fields, list, text, whole, word } from './fields.ts';
import { Unreadable } from './unreadable.ts';
import { isPreset } from '../worlds.ts';

/** What of a moment is written down beside the acts. */
export interface MomentView extends Pick<SessionState, 'depth' | 'locale' | 'lesson' | 'inside'> {
  readonly atUs: number;
  /** Latest instant that was shown of the branch. */
  readonly playedToUs: number;
  readonly branch: string;
  readonly marks: readonly Pick<OwnBookmark, 'atUs' | 'name'>[];
  readonly moves?: Moves;
  readonly made: MadeBy;
  /** The name of whoever shares it; empty if they gave none. */
  readonly by?: string;
}

/** Plain data; see `recordOf`. */
export type MomentRecord = Fields & { readonly acts: readonly unknown[] };

/** The engine computes all of this again before anything is seen: an hour takes it about half a minute. */
export const INSTANT_MAX_US = 3_600_000_000;
export const ACTS_MAX = 5_000;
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
export function recordOf(record: SessionRecord & { readonly version: 1 }, view: MomentView): MomentRecord {
  const { atUs, playedToUs, branch, marks, depth, locale, lesson, inside, made, by = '' } = view;
  const moves = Object.entries(view.moves ?? {}).map(([card, move]) => [card, ...move]);
  return {
    ...made,
    seed: record.seed,
    world: record.preset,
    acts: record.journal.map((entry) => [entry.atUs, shortAct(entry.action)]),
    atUs,
    ...(playedToUs > atUs ? { playedToUs } : {}),
    ...(branch === BRANCH ? {} : { branch }),
    ...(marks.length === 0 ? {} : { marks: marks.map((mark) => [mark.atUs, mark.name]) }),
    ...(moves.length === 0 ? {} : { moves }),
    depth,
    locale,
    ...(lesson === null ? {} : { lesson }),
    ...(inside === null ? {} : { inside }),
    ...(by === '' ? {} : { by }),
  };
}

function shortAct(action: Action): unknown {
  const usual = action.kind === 'kubectl' && action.session === TERMINAL && action.files === undefined;
  return usual ? action.line : action;
}

/** The moment that a record tells of; throws Unreadable at the first field that is not what it should be. */
export function momentOf(value: unknown): SharedMoment {
  const of = fields(value, 'moment');
  const release = text(field(of, 'release'), 'release');
  const atUs = instant(field(of, 'atUs'), 'atUs');
  const playedToUs = orElse(of, 'playedToUs', atUs, instant);
  const branch = orElse(of, 'branch', BRANCH, text);
  const acts = actsOf(field(of, 'acts'));
  const steps: SessionStep[] = acts.map((act) => ({ kind: 'act', playedToUs: act.atUs, ...act }));
  if (branch !== BRANCH) steps.push({ kind: 'rename-branch', branch: BRANCH, name: branch });
  const place = {
    seed: whole(field(of, 'seed'), 'seed', Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER),
    preset: worldOf(field(of, 'world')),
    playheadUs: atUs,
    playedTo: { [BRANCH]: Math.max(atUs, playedToUs) },
    bookmarks: marksOf(field(of, 'marks') ?? []),
    ...orElse(of, 'moves', {}, (moves) => ({ arrangement: { ...AS_GIVEN, moves: movesOf(moves) } })),
  };
  const view = {
    depth: whole(field(of, 'depth'), 'depth', 1, 3) as SessionState['depth'],
    locale: word(field(of, 'locale'), 'locale', { en: 0, 'zh-CN': 0 }),
    lesson: orElse(of, 'lesson', null, text),
    inside: orElse(of, 'inside', null, text),
  };
  const by = orElse(of, 'by', undefined, text);
  const made = { release, run: text(field(of, 'run'), 'run') };
  return { saved: { steps, place }, view, made, ...(by === undefined ? {} : { by: by.slice(0, NAME_MAX) }) };
}

function orElse<T, U>(of: Fields, name: string, usual: U, read: (value: unknown, place: string) => T): T | U {
  const value = field(of, name);
  return value === undefined ? usual : read(value, name);
}

function instant(value: unknown, place: string): number {
  return whole(value, place, 0, INSTANT_MAX_US);
}

function worldOf(value: unknown): string {
  const world = text(value, 'world');
  if (isPreset(world, NODES_MAX)) return world;
  throw new Unreadable({ code: 'share.bad.word', params: { place: 'world', word: world.slice(0, 40) } });
}

function actsOf(value: unknown): readonly JournalEntry[] {
  let beforeUs = 0;
  return list(value, 'acts', ACTS_MAX).map((entry, i) => {
    const place = `acts[${i}]`;
    const [at, act] = list(entry, place, 2);
    const atUs = whole(at, `${place}[0]`, beforeUs, INSTANT_MAX_US);
    beforeUs = atUs;
    const action: Action =
      typeof act === 'string'
        ? { kind: 'kubectl', session: TERMINAL, line: act }
        : actionOf(act, `${place}[1]`);
    return { atUs, action };
  });
}

function movesOf(value: unknown): Moves {
  return Object.fromEntries(
    list(value, 'moves', MOVES_MAX).map((entry, i) => {
      const move = list(entry, `moves[${i}]`, 3);
      const px = (at: number) => whole(move[at], `moves[${i}][${at}]`, -MOVE_MAX_IN_PX, MOVE_MAX_IN_PX);
      return [text(move[0], `moves[${i}][0]`), [px(1), px(2)]];
    }),
  );
}

function marksOf(value: unknown): readonly OwnBookmark[] {
  return list(value, 'marks', MARKS_MAX).map((entry, i) => {
    const [atUs, name] = list(entry, `marks[${i}]`, 2);
    return { branch: BRANCH, atUs: instant(atUs, `marks[${i}][0]`), name: text(name, `marks[${i}][1]`) };
  });
}
