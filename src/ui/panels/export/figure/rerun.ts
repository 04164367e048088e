/** Plays a session's commands as a `#run=` link would, in a second engine, to see if the link tells the same story. */
import { BOOT_UNTIL_US } from '../../../../protocol/default-world.ts';
import type { Command } from '../../../../protocol/command.ts';
import type { RosterEntry } from '../../../../protocol/update.ts';
import type { FigureStep } from '../../../figure/figure.ts';
import { ordersOf } from '../../../figure/play-run.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import type { NewCommand } from '../../../session/engine-connection.ts';
import type { EnginePort } from '../../../session/engine-port.ts';
import type { Session } from '../../../session/session.ts';
import { formatRunLink, readRunParameters, type Run } from '../../../storage/link/run-link.ts';
import type { RunExport } from '../../../storage/privacy/export-run.ts';
import { TraceWindow } from '../../../trace/trace-window.ts';
import { type Choice, indexOf, pause } from './draw.ts';
import { commandsUpTo } from './journal-run.ts';
import { captionsOf, wordsOf } from './same-story.ts';
import { actionSubject, type Subject } from './subject.ts';

const EVENTS_MAX = 20_000;

export interface ExportedRun {
  readonly exported: RunExport;
  /** It plays the exported journal. */
  readonly session: Session;
}

export interface Rerun {
  readonly run: Run;
  readonly subject: Subject;
}

async function play(engine: Pick<EnginePort, 'post' | 'onUpdate'>, run: Run): Promise<Subject> {
  const trace = new TraceWindow();
  let [id, roster] = [0, [] as readonly RosterEntry[]];
  const send = (command: NewCommand) =>
    new Promise<void>((resolve, reject) => {
      id += 1;
      engine.onUpdate((update) => {
        if (update.kind === 'trace') return trace.apply(update);
        if (update.kind === 'started') roster = update.roster;
        if (update.kind === 'refused' || update.kind === 'broken') reject(new Error(update.message));
        else if ('id' in update && update.id === id) resolve();
      });
      engine.post({ ...command, id } as Command);
    });
  const { seed, preset, commands } = run;
  await send({ kind: 'start', record: { version: 2, seed, preset, steps: [] }, untilUs: BOOT_UNTIL_US });
  for (const orders = ordersOf(trace, run); ;) {
    const { done, value } = orders.next();
    if (done) return actionSubject({ trace, roster }, value, commands.at(-1) ?? '', 0, translatorFor('en'));
    const { atUs, action, untilUs } = value;
    if (action) await send({ kind: 'act', atUs, playedToUs: atUs, action });
    while (trace.frontierUs < untilUs) await send({ kind: 'run', untilUs, eventsMax: EVENTS_MAX });
  }
}

/** Rejects if the commands do not fit into a link, or one of the setup fails. */
export async function rerunOf(
  { session, exported }: ExportedRun,
  atUs: number,
  signal: AbortSignal,
): Promise<Rerun | undefined> {
  const { journal, preset, seed } = exported.record;
  const typed = commandsUpTo(journal, session.wholeTrace, atUs);
  if (typed === undefined) return undefined;
  const run = readRunParameters({ ...typed, preset, seed: String(seed) });
  // It throws for a run that is too large, which is then not worth playing.
  formatRunLink(run);
  signal.throwIfAborted();
  const engine = session.connectAnother?.();
  if (engine === undefined) return undefined;
  signal.addEventListener('abort', () => engine.end());
  try {
    return { run, subject: await play(engine, run) };
  } finally {
    engine.end();
  }
}

/** Undefined unless the link has the same steps, and the drawn ones have the same words. */
export async function runLinkFor(
  { run, subject }: Rerun,
  choice: Choice,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { format, locale } = choice;
  const [t, index] = [translatorFor(locale), indexOf(choice)];
  const both = [choice.subject, subject].map((one) => one.figureIn(t).steps);
  const isSame = (read: (steps: readonly FigureStep[]) => string) => new Set(both.map(read)).size === 1;
  if (!isSame(captionsOf)) return undefined;
  for (const step of format === 'animation' ? subject.figureIn(t).steps.keys() : [index ?? -1]) {
    await pause(signal);
    if (!isSame((steps) => wordsOf(steps.at(step) as FigureStep))) return undefined;
  }
  // A link to an English figure opens in the reader's language.
  const link = {
    ...run,
    step: index === undefined ? undefined : index + 1,
    locale: locale === 'en' ? undefined : locale,
  };
  return `${location.href.replace(/[?#].*$/s, '')}#${formatRunLink(link)}`;
}
