/** What the map says while a fault is on. */
import { type CitedText, citedText, countOf, fact, phrasing } from '../../protocol/cited-text.ts';
import { stateOf } from '../../protocol/evidence.ts';
import type { Translate } from '../kit/i18n.ts';
import { evidenceAt } from '../trace/evidence-at.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { isPodKind } from './model/components.ts';
import type { Card } from './model/inventory.ts';
import { type Outage, outageAt } from './outage.ts';
import { nameOf } from './pose/cards.ts';

export interface OutageTexts {
  readonly what: CitedText;
  /** One for each sentence. */
  readonly why: readonly [CitedText, ...CitedText[]];
}

function stoppedTextOf(card: Card, trace: TraceWindow, us: number, t: Translate): CitedText {
  const node = evidenceAt(trace, `nodes/${card.node}`, us);
  const own = isPodKind(card.kind) ? evidenceAt(trace, card.id, us) : stateOf(card.id);
  return citedText(`architecture.stopped.${card.isReplica ? 'replica' : card.kind}`, {
    name: card.name ? fact(card.name, card.kind === 'node' ? node : own) : phrasing(nameOf(card, t)),
    ...(card.node !== '' && { node: fact(card.node, node) }),
  });
}

function sentencesOf({ waits, command, users }: Outage, isPaused: boolean): readonly CitedText[] {
  const reason = waits[0]?.reason;
  const n = countOf(waits.filter((one) => one.reason === reason).map(({ evidence }) => evidence));
  return [command !== 'succeeds' && command, reason, users, isPaused && 'paused'].flatMap((name) =>
    name ? citedText(`architecture.outage.${name}`, { n }) : [],
  );
}

/** `card` is the component that was stopped last. Undefined while no fault is on. */
export function outageTextsAt(
  trace: TraceWindow,
  us: number,
  card: Card | undefined,
  t: Translate,
): OutageTexts | undefined {
  const outage = outageAt(trace, us);
  if (outage === undefined) return undefined;
  const isPaused = card?.pod !== undefined && trace.faultsAt(us).at(-1)?.fault.kind === 'pause';
  const [first = citedText('architecture.outage.none'), ...rest] = sentencesOf(outage, isPaused);
  return {
    what: card ? stoppedTextOf(card, trace, us, t) : citedText('architecture.outage.what'),
    why: [first, ...rest],
  };
}
