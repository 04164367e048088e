/** The name that a student has typed before Start. It survives a reload. */
import * as v from 'valibot';
import { savedValue } from '../state/saved-value.ts';

/** On a shared computer, the next assignment may be another student's. */
const TYPED_NAME = v.object({ assignment: v.string(), name: v.string() });

type TypedName = v.InferOutput<typeof TYPED_NAME>;

const typedName = savedValue({
  key: 'assignment-name',
  read: (stored): TypedName | null => (v.is(TYPED_NAME, stored) ? stored : null),
});

/** Null if nothing has been typed for this assignment since the last start. */
export function useTypedName(assignment: string): string | null {
  typedName.useIsLoaded();
  const typed = typedName.use();
  return typed?.assignment === assignment ? typed.name : null;
}

export const setTypedName = (typed: TypedName | null): void => typedName.change(() => typed);
