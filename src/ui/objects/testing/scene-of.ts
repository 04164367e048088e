import '../texts.ts';
import { type KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import type { ListeningPorts } from '../../../kube/relations/relation.ts';
import { relationsOf } from '../../../kube/relations/relations.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { applyFilter, type Filter } from '../graph/filter.ts';
import { objectGraphOf } from '../graph/object-graph.ts';
import { placeObjects } from '../graph/places.ts';
import { buildScene, type Scene, type SceneOptions } from '../scene.ts';

interface Options extends Partial<SceneOptions> {
  readonly showSystem?: boolean;
  readonly subjects?: ReadonlySet<string>;
  readonly filter?: Partial<Filter>;
  readonly ports?: ListeningPorts;
}

/** The scene of some objects, created in the order of the list. Every character is 7 px wide. */
export function sceneOf(objects: readonly KeyedObject[], options: Options = {}): Scene {
  const { showSystem = false, subjects, pinned = new Set(subjects), problems = new Set<string>() } = options;
  const index = new ObjectIndex(objects);
  const relations = relationsOf(index, options.ports);
  const createdAtUs = (key: string) => objects.findIndex((entry) => entry.key === key);
  const graph = placeObjects(objectGraphOf(index, relations, { showSystem, pinned, subjects, createdAtUs }));
  const filter = { namespace: null, onlyProblems: false, around: null, ...options.filter };
  return buildScene(applyFilter(graph, filter, problems), {
    t: translatorFor('en'),
    index,
    relationsFrom: (key) => relations.filter(({ from }) => from === key),
    versionsOf: () => [],
    measure: (text) => text.length * 7,
    room: { width: 2000, height: 10_000 },
    choices: new Map(),
    hasChain: false,
    ...options,
    pinned,
    problems,
  });
}
