/**
 * Identifies the message that a fault targets by its content, so that the action replays in other releases.
 */
import type { Action } from '../../protocol/action.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import type { TraceWindow } from './trace-window.ts';

/**
 * An act that is aimed at one message says which one it was by what it is, not only by its number: another release counts otherwise. `atUs` is the
 * instant of the act; without it the message is taken as it left. One that is no longer on its way stays a number.
 */
export function withFaultTarget(trace: TraceWindow, action: Action, atUs?: number): Action {
  if (action.kind !== 'fault' || !('hop' in action.fault) || action.fault.aim !== undefined) return action;
  const hop = trace.hopById(action.fault.hop);
  if (hop === undefined) return action;
  const alike = trace.hopsInFlight(atUs ?? hop.atUs).filter((other) => isAlike(other, hop));
  const nth = alike.indexOf(hop);
  if (nth < 0) return action;
  const { from, to, verb, subject } = hop;
  return { ...action, fault: { ...action.fault, aim: { from, to, verb, subject, nth } } };
}

function isAlike(a: HopEvent, b: HopEvent): boolean {
  return a.from === b.from && a.to === b.to && a.verb === b.verb && a.subject === b.subject;
}
