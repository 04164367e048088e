/** The name that a student has typed before Start. It survives a reload. */
import { savedValue } from '../state/saved-value.ts';

const typedName = savedValue({
  key: 'assignment-name',
  read: (stored): string | null => (typeof stored === 'string' ? stored : null),
});

/** Null if nothing has been typed since the last start. */
export function useTypedName(): string | null {
  typedName.useIsLoaded();
  return typedName.use();
}

export const setTypedName = (name: string | null): void => typedName.change(() => name);
