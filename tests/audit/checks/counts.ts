/** A count cites as many things as it says, and the Pods that a picture shows together have existed together. */
import type { StoredObject } from '../../../src/protocol/evidence.ts';
import { type ApiObject, append, type History, objectsIn, shared, type Span } from './history.ts';
import type { Problem } from './input.ts';
import { type Check, type CitedItem, isCard, type Picture } from './picture.ts';

const ALWAYS: readonly Span[] = [{ fromUs: 0, toUs: Infinity }];

const isActive = ({ metadata, status }: ApiObject): boolean =>
  !metadata.deletionTimestamp && status?.phase !== 'Succeeded' && status?.phase !== 'Failed';

/** From the first to the last version of an object that passes a test. */
function spanOf(uid: string, test: (object: ApiObject) => boolean, history: History): readonly Span[] {
  const versions = history.lifeOf(uid).filter(({ object }) => test(object));
  const [first] = versions;
  return first ? [{ fromUs: first.fromUs, toUs: (versions.at(-1) ?? first).toUs }] : [];
}

function numberProblems(item: CitedItem, picture: Picture): readonly string[] {
  const { evidence } = item;
  const words = picture.wordsOf(item);
  if (evidence.kind === 'object')
    return words
      .filter((word) => /^(?:Pod )?×(?!1$)\d+$/.test(word))
      .map((word) => `"${word}" cites one object`);
  if (evidence.kind !== 'count') return [];
  const count = evidence.of.length;
  const signed = words.flatMap((word) => /(?:^\+|×)(\d+)$/.exec(word)?.[1] ?? []);
  // A name may contain digits too.
  const plain = words.flatMap((word) => word.match(/(?<![\w.:/-])\d+(?![\w.:-])/g) ?? []);
  const numbers = (signed.length > 0 ? signed : plain).map(Number);
  const uids = evidence.of.flatMap((one) => (one.kind === 'object' ? one.uid : []));
  return [
    ...(numbers.length > 0 && !numbers.includes(count) ? [`"${words.join(' ')}" cites ${count}`] : []),
    ...(new Set(uids).size < uids.length ? ['it counts an object twice'] : []),
  ];
}

const controllerOf = ({ metadata }: ApiObject): string | undefined =>
  metadata.ownerReferences?.find(({ controller }) => controller)?.uid;

/** The UID of a Pod's Deployment, or else of its own controller. */
function workloadOf(pod: ApiObject, history: History): string | undefined {
  const owner = history.lifeOf(controllerOf(pod))[0]?.object;
  return (owner && controllerOf(owner)) ?? controllerOf(pod);
}

/** A chart of the past has one column for each instant. Everything else shows one state. */
const instantOf = ({ id, rect }: CitedItem): string =>
  id.startsWith('limits:') ? `column ${Math.round(rect.x)}` : 'picture';

interface Drawn {
  readonly cited: StoredObject;
  readonly object: ApiObject;
}

function drawnIn(picture: Picture): ReadonlyMap<string, readonly Drawn[]> {
  const groups = new Map<string, Drawn[]>();
  for (const item of picture.cited) {
    if (!isCard(item) && item.evidence.kind !== 'count' && !item.id.startsWith('limits:')) continue;
    for (const cited of objectsIn(item.evidence)) {
      const object = cited.isDeleted ? undefined : picture.history.version(cited)?.object;
      if (object) append(groups, instantOf(item), { cited, object });
    }
  }
  return groups;
}

function togetherProblems(drawn: readonly Drawn[], history: History): readonly string[] {
  const pods = new Map<string | undefined, Drawn[]>();
  const distinct = [...new Map(drawn.map((one) => [one.cited.uid, one])).values()];
  for (const one of distinct)
    if (one.object.kind === 'Pod' && isActive(one.object)) append(pods, workloadOf(one.object, history), one);
  const activeTogether = (some: readonly Drawn[]) =>
    some.reduce((spans, { cited }) => shared(spans, spanOf(cited.uid, isActive, history)), ALWAYS);
  const ofWorkloads = [...pods].flatMap(([workload, own]) =>
    workload !== undefined && activeTogether(own).length === 0
      ? [
          `${own.length} Pods of ${history.lifeOf(workload)[0]?.key} are drawn as active, but never were at once`,
        ]
      : [],
  );
  const ofSets = distinct.flatMap(({ cited, object }) => {
    const { replicas } = object.spec ?? {};
    const own = [...pods.values()].flat().filter((pod) => controllerOf(pod.object) === cited.uid);
    if (replicas === undefined || own.length <= replicas) return [];
    const wanted = history.lifeOf(cited.uid).filter((version) => version.object.spec?.replicas === replicas);
    return shared(wanted, activeTogether(own)).length === 0
      ? [`${cited.key} never had these ${own.length} Pods while it wanted ${replicas}`]
      : [];
  });
  return [...ofWorkloads, ...ofSets];
}

export const checkCounts: Check = (picture) => [
  ...picture.cited.flatMap((item) =>
    numberProblems(item, picture).map((problem): Problem => [item.id, problem]),
  ),
  ...[...drawnIn(picture)].flatMap(([instant, drawn]) =>
    togetherProblems(drawn, picture.history).map((problem): Problem => [instant, problem]),
  ),
];
