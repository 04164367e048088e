import { useEffect, useState } from 'react';
import type { RequestFacts } from '../../protocol/request-facts.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import type { RequestModel } from '../trace/api-requests/request-model.ts';

/** Fetches the facts from the engine. Those of the request's previous phase stand in until they arrive. */
export function useRequestFacts(model: RequestModel | null): RequestFacts | undefined {
  const session = useSession();
  const phase = model?.phase ?? 0;
  const detail = useSessionState((state) => state.details[phase]);
  useEffect(() => {
    if (phase !== 0 && detail === undefined) session.inspect(phase);
  }, [session, phase, detail]);
  const request = model?.request.id;
  const facts = detail?.request;
  const [last, setLast] = useState({ request, facts });
  if (facts !== undefined && facts !== last.facts) setLast({ request, facts });
  return facts ?? (last.request === request ? last.facts : undefined);
}
