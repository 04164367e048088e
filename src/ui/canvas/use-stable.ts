import { useState } from 'react';
import { jsonEqual } from '../../kube/json/value.ts';

/** The same reference for as long as plain data stays equal. */
export function useStable<T>(value: T): T {
  const [known, setKnown] = useState(value);
  if (jsonEqual(known, value)) return known;
  setKnown(value);
  return value;
}
