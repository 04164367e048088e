/** Where the first page begins: the sample apps are running, and the Pod has just been submitted. */
import type { ActionStep } from '../../protocol/action.ts';
import { BOOT_UNTIL_US, DEFAULT_WORLD } from '../../protocol/default-world.ts';
import { FIRST_POD, FIRST_POD_KEY } from '../../ui/scene/first-pod.ts';
import type { SharedMoment } from '../../ui/storage/shared-moment.ts';

/** By then the sample apps are running. */
export const SUBMIT_AT_US = BOOT_UNTIL_US + 8_000_000;

/** By then the Pod is running. */
export const STORY_END_US = SUBMIT_AT_US + 10_000_000;

function commandAt(atUs: number, line: string): ActionStep {
  const action = { kind: 'kubectl', session: 't1', line, files: FIRST_POD.files } as const;
  return { kind: 'act', atUs, playedToUs: atUs, action };
}

export const FIRST_WORLD = { seed: DEFAULT_WORLD.seed, preset: FIRST_POD.preset };

export const FIRST_STEPS = [
  commandAt(BOOT_UNTIL_US, FIRST_POD.setup),
  commandAt(SUBMIT_AT_US, FIRST_POD.line),
];

export const READY_TO_SUBMIT: SharedMoment = {
  saved: {
    steps: FIRST_STEPS,
    place: { ...FIRST_WORLD, playheadUs: SUBMIT_AT_US, playedTo: {}, bookmarks: [] },
  },
  view: { inside: FIRST_POD_KEY },
};
