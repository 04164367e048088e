/** Every card and count has evidence, and what it cites exists at the frame's instant. */
import type { Absent, Evidence, StoredObject } from '../../../src/protocol/evidence.ts';
import { leavesOf, sourcesOf } from './history.ts';
import type { Item, Problem } from './input.ts';
import { type Check, isCard, type Picture, textOf } from './picture.ts';

/** A step holds at its write. The response and the watch events that it also draws follow at once. */
const SAME_STEP_IN_US = 1_000_000;

function objectProblem(cited: StoredObject, { history, frame }: Picture): string | undefined {
  const version = history.version(cited);
  if (version === undefined) return `${cited.key} never had version ${cited.resourceVersion} with this UID`;
  const latestUs = frame.atUs + SAME_STEP_IN_US;
  if (version.fromUs > latestUs) return `this version of ${cited.key} is still to come`;
  const endUs = history.lifeOf(cited.uid).at(-1)?.toUs ?? Infinity;
  if (cited.isDeleted) return endUs > latestUs ? `${cited.key} is drawn as deleted, but exists` : undefined;
  return version.toUs < frame.sinceUs
    ? `this version of ${cited.key} was gone before the story began`
    : undefined;
}

function problemOf(evidence: Evidence, picture: Picture): string | undefined {
  const { history, frame } = picture;
  if (evidence.kind === 'object') return objectProblem(evidence, picture);
  if (evidence.kind === 'observed') {
    const events = evidence.events.map((id) => history.event(id));
    if (events.includes(undefined)) return 'it cites an event that the trace lacks';
    return events.some((event) => (event?.atUs ?? 0) > frame.atUs + SAME_STEP_IN_US)
      ? 'it cites an event that is still to come'
      : undefined;
  }
  if (evidence.kind !== 'absent' && evidence.kind !== 'state') return undefined;
  const { atUs = frame.atUs } = evidence;
  if (atUs > frame.atUs + SAME_STEP_IN_US) return 'it cites an instant that is still to come';
  if (evidence.kind === 'state')
    return history.record.viewStateAt(evidence.part, atUs) ? undefined : `${evidence.part} has no state`;
  return absenceProblem(evidence, picture);
}

function absenceProblem(evidence: Absent, { history, frame }: Picture): string | undefined {
  const { atUs = frame.atUs } = evidence;
  // A grouped step may not have reached the object's creation yet.
  const sinceUs = evidence.atUs ?? frame.sinceUs;
  const versions = history.versionsOf(evidence.key);
  const uid = versions.find(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs)?.object.metadata.uid;
  const createdUs = uid === undefined ? Infinity : (history.lifeOf(uid)[0]?.fromUs ?? 0);
  return createdUs <= sinceUs ? `${evidence.key} is drawn as missing, but exists` : undefined;
}

const COUNT = /(?:^|\s)×\d+$|^\+\d+$/;

function uncited(item: Item, picture: Picture): readonly Problem[] {
  const around = picture.citedAround(item);
  if (COUNT.test(textOf(item)) && !around) return [[item.id, `the count "${textOf(item)}" has no evidence`]];
  // Blank paper is a symbol.
  if (!isCard(item) || picture.textsOf(item).length === 0 || item.evidence) return [];
  // The evidence of the node around a card says nothing about the card.
  const isCovered =
    around && leavesOf(around.evidence).some((leaf) => !('key' in leaf && leaf.key.startsWith('nodes/')));
  return isCovered ? [] : [[item.id, 'the card has no evidence']];
}

export const checkCitations: Check = (picture) => [
  ...picture.frame.items.flatMap((item) => uncited(item, picture)),
  ...picture.numbered.flatMap(([pill]): readonly Problem[] =>
    picture.citedAround(pill) ? [] : [[pill.id, 'the numbered label has no evidence']],
  ),
  ...picture.citations.flatMap(([id, evidence]) =>
    sourcesOf(evidence).flatMap((source): readonly Problem[] => {
      const problem = problemOf(source, picture);
      return problem === undefined ? [] : [[id, problem]];
    }),
  ),
];
