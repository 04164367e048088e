import { useMemo } from 'react';
import { ANYONE } from '../../protocol/fault.ts';
import type { PartId } from '../../protocol/ids.ts';
import { useText } from '../kit/i18n.ts';
import { type PartNames, partNames } from '../narration/part-names.ts';
import { useSessionState } from './hooks.ts';
import { CLIENTS } from '../trace/traffic/traffic-log.ts';

/** Names of the current roster's parts, plus translated names for "anyone" and the external clients. */
export function usePartNames(): PartNames {
  const t = useText();
  const roster = useSessionState((state) => state.roster);
  return useMemo(() => {
    const known = partNames(roster);
    const labels = new Map<PartId, string>([
      [ANYONE, t('fault.anyone')],
      [CLIENTS, t('traffic.clients')],
    ]);
    return { ...known, nameOf: (part) => labels.get(part) ?? known.nameOf(part) };
  }, [roster, t]);
}
