import { useCallback, useMemo } from 'react';
import { useObjects } from '../../session/hooks.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';

const addressOf = ({ object }: ObjectNow): string =>
  (object as { readonly status?: { readonly podIP?: string } }).status?.podIP ?? '';

const nameIn = (key: string) => key.slice(key.lastIndexOf('/') + 1);

/** `10.244.1.2:80` → the Pod that has this address at the playhead, or the address as it is. */
export function useEndpointNames(): (endpoint: string) => string {
  const pods = useObjects('pods/');
  const names = useMemo(() => new Map(pods.map((pod) => [addressOf(pod), nameIn(pod.key)])), [pods]);
  return useCallback(
    (endpoint) => names.get(endpoint.slice(0, endpoint.lastIndexOf(':'))) ?? endpoint,
    [names],
  );
}
