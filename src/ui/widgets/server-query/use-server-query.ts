/**
 * Queries a simulated server (Prometheus, Elasticsearch) at the playhead, for the panels that show its data.
 */
import { useEffect, useRef, useState } from 'react';
import type { Command } from '../../../protocol/command.ts';
import type { Update } from '../../../protocol/update.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';

/** While time goes on, a question a second of it is enough: servers themselves look every few. */
const SECOND = 1_000_000;
/** While time goes on the engine has other things to do, too: at least so long, and three times as long as the last answer took. */
const REST_IN_MS = 250;
const REST_FACTOR = 3;
const REST_MAX_IN_MS = 2000;

interface Timed {
  readonly atUs: number;
}

export interface QueryResults<A> {
  /** Undefined: nothing has come yet. Null: no such server runs at this instant. */
  readonly now: A | null | undefined;
  /** What was known at a later instant of the same run, after somebody has gone back. */
  readonly later: A | null;
}

interface CachedAnswers<A> extends QueryResults<A> {
  /** Of which run, and to which questions. */
  readonly subject: string;
}

type Unnumbered<C> = C extends unknown ? Omit<C, 'id'> : never;

/** How a server is asked. One object for as long as the panel is there. */
export interface QueryAdapter<Q, A> {
  readonly commandOf: (question: Q) => Unnumbered<Command>;
  /** Undefined for updates that are no answer to it. */
  readonly answerIn: (update: Update) => A | null | undefined;
}

/** A later answer stays, for as long as it may still come true. */
function withAnswer<A extends Timed>(
  kept: CachedAnswers<A>,
  subject: string,
  now: A | null,
): CachedAnswers<A> {
  const before = kept.subject === subject ? [kept.now, kept.later] : [];
  const later = before
    .filter((answer) => answer !== null && answer !== undefined)
    .filter(({ atUs }) => atUs > (now?.atUs ?? Number.POSITIVE_INFINITY))
    .sort((a, b) => b.atUs - a.atUs)[0];
  return { subject, now, later: later ?? null };
}

/** Asks one question after the other, always the newest. */
class QueryRunner<Q, A extends Timed> {
  private readonly session: Session;
  private readonly asking: QueryAdapter<Q, A>;
  private readonly tell: (change: (kept: CachedAnswers<A>) => CachedAnswers<A>) => void;
  private wanted: { readonly subject: string; readonly question: Q } | null = null;
  private isWaiting = false;
  private hasRests = false;
  private isOver = false;
  /** The end of a rest; 0: there is none. */
  private timer = 0;

  constructor(
    session: Session,
    asking: QueryAdapter<Q, A>,
    tell: (change: (kept: CachedAnswers<A>) => CachedAnswers<A>) => void,
  ) {
    this.session = session;
    this.asking = asking;
    this.tell = tell;
  }

  /** A person who stands still and asks is answered at once. */
  want(subject: string, question: Q, isPlaying: boolean): void {
    this.wanted = { subject, question };
    this.hasRests = isPlaying;
    if (!isPlaying) this.endRest();
    this.askNext();
  }

  end(): void {
    this.isOver = true;
    this.endRest();
  }

  private rest(answeredInMs: number): void {
    const restInMs = Math.min(REST_MAX_IN_MS, Math.max(REST_IN_MS, REST_FACTOR * answeredInMs));
    this.timer = window.setTimeout(() => {
      this.timer = 0;
      this.askNext();
    }, restInMs);
  }

  private endRest(): void {
    window.clearTimeout(this.timer);
    this.timer = 0;
  }

  private askNext(): void {
    if (this.isWaiting || this.timer !== 0 || this.isOver || this.wanted === null) return;
    const { subject, question } = this.wanted;
    this.wanted = null;
    this.isWaiting = true;
    let id = 0;
    const askedAtMs = performance.now();
    const hear = (update: Update): boolean => {
      // An engine that begins anew has forgotten what it was asked.
      const isLost = update.kind === 'broken' || update.kind === 'started';
      const isMine = 'id' in update && update.id === id;
      if (!isLost && !isMine) return false;
      const answer = isMine ? this.asking.answerIn(update) : undefined;
      if (answer !== undefined && !this.isOver) this.tell((kept) => withAnswer(kept, subject, answer));
      this.isWaiting = false;
      if (this.hasRests) this.rest(performance.now() - askedAtMs);
      else this.askNext();
      return true;
    };
    id = this.session.ask(this.asking.commandOf(question), hear);
  }
}

/** Asks again whenever the playhead or the question is another one; `about` says when an answer belongs to something else than the one before. */
export function useServerQuery<Q extends Timed, A extends Timed>(
  asking: QueryAdapter<Q, A>,
  about: string,
  question: Omit<Q, 'atUs'>,
): QueryResults<A> {
  const session = useSession();
  const asker = useRef<QueryRunner<Q, A> | null>(null);
  const [kept, setKept] = useState<CachedAnswers<A>>({ subject: '', now: undefined, later: null });
  const branch = useSessionState((state) => state.branch);
  const isReady = useSessionState(({ engine }) => engine === 'ready' || engine === 'busy');
  const atUs = useSessionState(({ playing, playheadUs }) =>
    Math.floor(playing ? Math.floor(playheadUs / SECOND) * SECOND : playheadUs),
  );
  const isPlaying = useSessionState((state) => state.playing);
  // What somebody does in the past makes another future.
  const subject = [branch, session.trace.cuts, about].join('\n');
  const asked = JSON.stringify(question);
  useEffect(() => {
    const own = new QueryRunner(session, asking, setKept);
    asker.current = own;
    return () => own.end();
  }, [session, asking]);
  useEffect(() => {
    if (isReady) asker.current?.want(subject, { ...(JSON.parse(asked) as Q), atUs }, isPlaying);
  }, [subject, asked, atUs, isReady, isPlaying]);
  return kept;
}
