import { useRef } from 'react';
import { type AddOnName, readPreset } from '../../../protocol/presets.ts';
import type { PartKind } from '../../../protocol/ids.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';

function isInstalled(world: string, addOn: AddOnName): boolean {
  try {
    return readPreset(world).addOns.includes(addOn);
  } catch {
    return false;
  }
}

/** Whether the world begins with a server, or somebody has installed it: then it counts until that is taken back, also while it does not run. */
export function useHasServer(addOn: AddOnName, server: PartKind): boolean {
  const isThere = useSessionState(({ world }) => isInstalled(world, addOn));
  const known = useRef({ epoch: -1, cuts: -1, has: false });
  const hasCome = useAtPlayhead((trace, us) => {
    const { epoch, cuts, has } = known.current;
    const now = trace.dynamicComponents.epoch(us);
    if (now !== epoch || trace.cuts !== cuts)
      known.current = {
        epoch: now,
        cuts: trace.cuts,
        has:
          (has && trace.cuts === cuts) ||
          trace.dynamicComponents.presentAt(us).some(({ kind }) => kind === server),
      };
    return known.current.has;
  });
  return isThere || hasCome;
}
