import { useIsPhone } from '../../kit/use-is-phone.ts';
import { useSessionState } from '../../session/hooks.ts';

/** The panel is only about 30 em wide: on a phone, and with a projector's large text. */
export function useIsTight(): boolean {
  const isPresenting = useSessionState(({ presenting }) => presenting !== null);
  return useIsPhone() || isPresenting;
}
