/** Decides whether playback is too fast to follow single messages. */
import type { Playhead } from '../../playback/playhead.ts';
import { DETAIL_BELOW_SPEED } from '../../playback/detail-loader.ts';

/** Time runs so fast that nobody could follow a message: at a hundredth of true time a packet lasts a fiftieth of a second. */
export const isTooFastToFollow = ({ playing, isLive, speed }: Playhead): boolean =>
  playing && speed >= (isLive ? DETAIL_BELOW_SPEED : 8);
