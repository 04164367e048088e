import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useSessionState } from '../../session/hooks.ts';

export const useIsPresenting = (): boolean => useSessionState(({ presenting }) => presenting !== null);

/** The panel is only about 30 em wide: on a phone, and with a projector's large text. */
export function useIsTight(): boolean {
  const isPresenting = useIsPresenting();
  return useIsPhone() || isPresenting;
}
