/** When the parts of a motion play: first the layout changes, and then the trails run one after the other. */
import { CHANGE_SHARE, MOVED_AT } from '../diagram/tween.ts';
import type { Cues, Trail } from './poses/pose.ts';

const START = MOVED_AT + CHANGE_SHARE / 2;
const END = 1 - CHANGE_SHARE;

export const spanOf = (index: number, count: number): readonly [number, number] => [
  START + ((END - START) * index) / count,
  START + ((END - START) * (index + 0.9)) / count,
];

/** A thing changes when the trail that changes it arrives. */
export function cuesOf({ trails }: { readonly trails: readonly Trail[] }): Cues {
  const arrivalOf = (test: (trail: Trail) => boolean) => {
    const index = trails.findLastIndex(test);
    return index < 0 ? undefined : spanOf(index, trails.length)[1];
  };
  const records = arrivalOf(({ kind }) => kind === 'write');
  // A kubelet reports what has already happened on its node.
  const isReport = trails.some(({ kind, place }) => kind === 'write' && place === 'nodes');
  return {
    records: records ?? MOVED_AT,
    nodes: isReport ? MOVED_AT : (arrivalOf(({ place }) => place === 'nodes') ?? records ?? START),
    inside: records ?? START,
  };
}
