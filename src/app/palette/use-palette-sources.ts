/** Collects what the palette searches from the session at the playhead. */
import { useMemo, useState } from 'react';
import type { KeyedObject } from '../../kube/relations/object-index.ts';
import { useKeyName } from '../../ui/kit/key-names.ts';
import { type PresenterCommand, presenterCommands } from '../../ui/lecture/presenter/presenter-commands.ts';
import { findPresenterController } from '../../ui/lecture/presenter/presenter-controller.ts';
import { useKeyLabel } from '../../ui/lecture/presenter/presenter-keys.ts';
import { useObjects, useSession } from '../../ui/session/hooks.ts';
import { isInLabs } from '../../ui/session/place.ts';
import type { Session } from '../../ui/session/session.ts';
import { useDiagnosis } from '../../ui/widgets/diagnosis/use-diagnosis.ts';
import type { TextCode } from '../../ui/kit/i18n.ts';
import { paletteCommands } from '../../ui/panels/commands/commands.ts';
import type { FaultContext, FaultOption } from '../../ui/panels/faults/fault-option.ts';
import { applyFaultOption } from '../../ui/panels/faults/fault-options.tsx';
import { faultOptionKey, faultSearchText, searchFaults } from '../../ui/panels/faults/fault-search.ts';
import { useFaultContext } from '../../ui/panels/faults/use-fault-context.ts';
import { SearchIndex, TRANSLATORS } from '../../ui/search/search-index.ts';
import { useKnowledge } from '../../ui/search/use-knowledge.ts';
import { listedResources } from '../../ui/widgets/listings/listed-resources.ts';
import type { Entry } from './entry.ts';
import {
  clusterEntries,
  commandEntry,
  componentEntries,
  kindEntries,
  presetEntries,
  searchOnlyCommands,
  sitePageEntries,
} from './page-entries.ts';
import type { PaletteSources } from './search-palette.ts';

export interface EntryGroup {
  readonly heading: TextCode;
  readonly entries: readonly Entry[];
}

/** In `Space K`, but not in `Ctrl Y`. */
const SINGLE_KEY = /(?<=^|(?<!Ctrl) )\S$/;
const MAX_FAULTS = 6;
const MIN_FAULT_QUERY_LENGTH = 2;

/** The commands by group, with the keys that the user chose. They do not change while the palette is open. */
export function useCommandGroups(): readonly EntryGroup[] {
  const session = useSession();
  const keyName = useKeyName();
  const presenterKey = useKeyLabel();
  const [groups] = useState(() => {
    const controller = session.state.presenting === null ? undefined : findPresenterController(session);
    const presenter = Object.values(presenterCommands).flatMap((command: PresenterCommand) => {
      if (controller === undefined) return [];
      const run = () => command.run(controller);
      return commandEntry({
        id: `presenter/${command.id}`,
        name: command.name,
        keys: presenterKey(command),
        run,
      });
    });
    const commands = paletteCommands().filter(({ id }) => id !== 'palette' && id !== 'up');
    const all: readonly EntryGroup[] = [
      { heading: 'presenter.keys', entries: presenter },
      ...(['do', 'time', 'view'] as const).map((group) => ({
        heading: `search.group.${group}` as const,
        entries: commands
          .filter((command) => command.group === group)
          .map((command) => commandEntry({ ...command, keys: command.keys.replace(SINGLE_KEY, keyName) })),
      })),
      { heading: 'canvas.clusters.label', entries: clusterEntries(session.state.clusters) },
    ];
    return all;
  });
  return groups;
}

function faultEntries(context: FaultContext, query: string): readonly Entry[] {
  if (query.length < MIN_FAULT_QUERY_LENGTH) return [];
  const textOf = (option: FaultOption) => TRANSLATORS.map((t) => faultSearchText(option, t)).join(' ');
  return searchFaults(context, query, textOf, MAX_FAULTS).found.map(({ option }) => ({
    type: 'fault',
    id: faultOptionKey(option),
    title: (t) => t.say(option.label),
    run: (session) => applyFaultOption(session, option),
  }));
}

/** Remembers its last answer, because the search repeats whenever an object changes. */
function createFaultFinder(context: FaultContext): PaletteSources['findFaults'] {
  let last: { readonly query: string; readonly faults: readonly Entry[] } | undefined;
  return (query) => {
    if (last?.query !== query) last = { query, faults: faultEntries(context, query) };
    return last.faults;
  };
}

function podsOfOtherClusters({ clusters, state, playhead }: Session): readonly KeyedObject<unknown>[] {
  return state.clusters
    .filter((name) => name !== state.cluster)
    .flatMap((name) => clusters.trace.objectsAt(playhead.us, `${name}:pods/`));
}

export function usePaletteSources(groups: readonly EntryGroup[]): PaletteSources {
  const session = useSession();
  const knowledge = useKnowledge();
  const chains = useDiagnosis();
  const own = useObjects('');
  const definitions = useObjects('customresourcedefinitions.apiextensions.k8s.io/');
  const listed = useMemo(() => listedResources(definitions), [definitions]);
  // The fault context changes ten times a second in Live, and each change would repeat the search.
  const [faultContext] = useState(useFaultContext());
  const indexes = useMemo(() => {
    const { state, trace, playhead } = session;
    const page = new SearchIndex([
      ...searchOnlyCommands(state.roster),
      ...sitePageEntries(state.locale),
      ...groups.flatMap(({ entries }) => entries),
      ...componentEntries(faultContext.roster),
      ...kindEntries(listed),
      ...presetEntries(state.world, (key) => trace.objectAt(key, playhead.us) !== undefined),
    ]);
    return { knowledge, page, listed, findFaults: createFaultFinder(faultContext) };
  }, [session, groups, faultContext, listed, knowledge]);
  return useMemo(() => {
    const objects = [...own, ...podsOfOtherClusters(session)] as readonly KeyedObject[];
    return { ...indexes, objects, chains, offersLabs: !isInLabs(session.state) };
  }, [session, indexes, own, chains]);
}
