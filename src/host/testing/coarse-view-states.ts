import { afterAll, beforeAll } from 'vitest';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { Recorder } from '../worker/recorder.ts';

/**
 * Makes the hosts of a test file record view states once per batch, not after every event, which takes a third
 * of a replay's time. For tests that read only output, objects and hashes.
 */
export function recordCoarseViewStates(): void {
  const { look } = Recorder.prototype;
  beforeAll(() => {
    // Not a spy, which would keep every call.
    Recorder.prototype.look = function (this: Recorder, simulator) {
      // Other test files share the booted clusters.
      if (simulator.nowUs <= BOOT_UNTIL_US) look.call(this, simulator);
    };
  });
  afterAll(() => {
    Recorder.prototype.look = look;
  });
}
