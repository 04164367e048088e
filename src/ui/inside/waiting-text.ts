import type { Text } from '../../protocol/text.ts';
import type { ViewState } from '../../protocol/view-state.ts';

/** What a part waits for. A paused part's view state still says what it waited for before. */
export function waitingTextOf({ badges, waitingFor }: ViewState): Text | null {
  return badges.some(({ code }) => code === 'face.paused') ? { code: 'xray.paused' } : waitingFor;
}
