import type { Action } from '../../protocol/action.ts';
import { generatedNamesIn, nameInKey } from '../../protocol/generated-names.ts';
import type { TraceWindow } from './trace-window.ts';

/**
 * Records which generated names in a new action belong to no object at `atUs`. Without this, the engine would
 * take a mistyped name for one from an earlier release, and look for the corresponding object.
 */
export function withMissingNames(trace: TraceWindow, action: Action, atUs: number): Action {
  const { missing: _missing, retargeted: _retargeted, ...plain } = action;
  const names = generatedNamesIn(action);
  if (names.length === 0) return plain;
  const existing = new Set(trace.objectsAt(atUs).map(({ key }) => nameInKey(key)));
  const missing = names.filter((name) => !existing.has(name));
  return missing.length === 0 ? plain : { ...plain, missing };
}
