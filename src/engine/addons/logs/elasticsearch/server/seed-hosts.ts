/** Looks up the names of `discovery.seed_hosts`: a headless Service has an address for each member. */
import type { Delivery } from '../../../../sim/part.ts';
import { handleLookup, lookupIdOf, lookUpName, type NameLookupStep } from '../../../../os/net/name-lookup.ts';
import type { Dispatch } from './dispatch.ts';

/** The addresses of a name when its lookup is over. */
function follow(turn: Dispatch, name: string, step: NameLookupStep): readonly string[] {
  const { looking } = turn.state;
  if ('round' in step) {
    turn.set({ looking: looking.with(name, step) });
    return [];
  }
  turn.set({ looking: looking.without(name) });
  return 'error' in step ? [] : step.addresses;
}

/** Begins to look a name up, unless that is under way. An address is there at once. */
export function lookUp(turn: Dispatch, seedHost: string): readonly string[] {
  const name = seedHost.replace(/:\d+$/, '');
  if (turn.state.looking.has(name)) return [];
  return follow(turn, name, lookUpName(turn.options.place, name, name, turn.context));
}

/** Addresses that a name server has told; undefined for a delivery that is for no lookup. */
export function onLookup(turn: Dispatch, delivery: Delivery): readonly string[] | undefined {
  const name = lookupIdOf(delivery);
  if (name === null) return undefined;
  const step = handleLookup(turn.state.looking.get(name), turn.options.place, delivery, turn.context);
  return step === undefined ? [] : follow(turn, name, step);
}
