/** An inference has sources and no number, and does not stand in for something that happened. */
import { type Inferred, isInferred } from '../../../src/protocol/evidence.ts';
import type { HopEvent } from '../../../src/protocol/trace.ts';
import { type End, endOf } from './ends.ts';
import { leavesOf } from './history.ts';
import type { Problem, Wire } from './input.ts';
import { partiesOf } from './parties.ts';
import type { Check, Picture } from './picture.ts';

/** These need no fact of the run. */
const UNSOURCED: ReadonlySet<Inferred['rule']> = new Set(['illustration', 'supposed']);

/** A message of the story that went the arrow's way. */
function messageAlong(wire: Wire, picture: Picture): HopEvent | undefined {
  const { history, frame } = picture;
  const start = endOf(wire, 0, picture);
  const end = endOf(wire, -1, picture);
  const action = history.event(frame.action ?? 0);
  if (start === undefined || end === undefined || action === undefined) return undefined;
  // A later leg of a request shares its way with everyone else's.
  if (start.names.some((name) => /^(?:kube-apiserver|etcd)/.test(name))) return undefined;
  const indexIn = (parties: readonly (readonly string[])[], { names }: End) =>
    parties.findIndex((party) => party.some((name) => names.includes(name)));
  const cited = new Set(
    leavesOf(wire.evidence)
      .flatMap((leaf) => (leaf.kind === 'inferred' ? leaf.from : []))
      .flatMap((one) => history.eventsIn(one)),
  );
  const latestUs = Math.max(action.atUs, ...[...cited].map(({ atUs }) => atUs));
  return history.record.events.find((event): event is HopEvent => {
    if (event.kind !== 'hop' || event.background || event.atUs <= latestUs || event.atUs > frame.atUs)
      return false;
    const parties = partiesOf(event, history);
    return event.role === 'request' && indexIn(parties, start) === 0 && indexIn(parties, end) > 0;
  });
}

export const checkInferences: Check = (picture) => [
  ...picture.citations.flatMap(([id, evidence]) =>
    leavesOf(evidence).flatMap((leaf): readonly Problem[] =>
      leaf.kind === 'inferred' && leaf.from.length === 0 && !UNSOURCED.has(leaf.rule)
        ? [[id, `the inference "${leaf.rule}" has no source`]]
        : [],
    ),
  ),
  ...picture.numbered.flatMap(([pill]): readonly Problem[] =>
    isInferred(pill.evidence) ? [[pill.id, 'an inference has a number']] : [],
  ),
  ...picture.frame.wires.flatMap((wire): readonly Problem[] => {
    const { evidence } = wire;
    // A grouped step draws what comes next for several things, some of which are ahead.
    const isClaim =
      evidence?.kind === 'inferred' && evidence.rule !== 'supposed' && evidence.rule !== 'next-step';
    const message = isClaim ? messageAlong(wire, picture) : undefined;
    return message
      ? [[wire.id, `it is drawn as inferred, but ${message.from} sent ${message.verb} that way`]]
      : [];
  }),
];
