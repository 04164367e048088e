/** Draws the charts of the page's places and of its player in Mermaid, from their definitions. */
import type { AnyStateNode } from 'xstate';
import { placesChart } from '../../src/ui/session/places/places.chart.ts';
import { playerChart } from '../../src/ui/session/player/player.chart.ts';

const INDENT = '  ';

const idOf = ({ path }: AnyStateNode): string => path.join('_').replaceAll('-', '_');

const childrenOf = (node: AnyStateNode): readonly AnyStateNode[] => Object.values(node.states);

function eventName(type: string): string {
  if (type.startsWith('xstate.done')) return 'done';
  return type.startsWith('xstate.error') ? 'error' : type;
}

/** A guard with parameters is an object, which names it as its `type`. */
const guardName = (guard: object | string): string =>
  typeof guard === 'string' ? guard : String(Reflect.get(guard, 'type'));

interface Edge {
  readonly target: AnyStateNode;
  readonly label: string;
}

function edgesOf(node: AnyStateNode): readonly Edge[] {
  return [...[...node.transitions.values()].flat(), ...(node.always ?? [])].flatMap(
    ({ eventType, guard, target = [] }) =>
      target.map((one) => ({
        target: one,
        label: `${eventName(eventType)}${guard ? ` [${guardName(guard)}]` : ''}`.trim(),
      })),
  );
}

const descendantsOf = (node: AnyStateNode): readonly AnyStateNode[] =>
  childrenOf(node).flatMap((child) => [child, ...descendantsOf(child)]);

/** The states inside `node`, with the transitions that stay within it. */
function linesInside(node: AnyStateNode): readonly string[] {
  const children = childrenOf(node);
  return [
    ...children.flatMap((child) => {
      const inner = childrenOf(child).length > 0 ? linesInside(child) : [];
      const head = `state "${child.key}" as ${idOf(child)}`;
      return inner.length === 0 ? [head] : [`${head} {`, ...inner.map((line) => INDENT + line), '}'];
    }),
    ...node.initial.target.map((first) => {
      const labels = edgesOf(node).flatMap(({ target, label }) => (target === first ? [label] : []));
      return `[*] --> ${idOf(first)}${labels.length > 0 ? `: enter, ${labels.join(', ')}` : ''}`;
    }),
    ...children.flatMap((child) =>
      edgesOf(child)
        .filter(({ target }) => children.includes(target))
        .map(({ target, label }) => `${idOf(child)} --> ${idOf(target)}: ${label}`),
    ),
  ];
}

function overview(region: AnyStateNode): readonly string[] {
  const places = childrenOf(region).filter((place) => childrenOf(place).length > 0);
  const hasReplay = (place: AnyStateNode) => descendantsOf(place).some(({ key }) => key === 'replay');
  return [
    'direction LR',
    'state "any place" as any',
    ...places.map(
      (place) => `state "${place.key}${hasReplay(place) ? ', with Replay' : ''}" as ${idOf(place)}`,
    ),
    ...edgesOf(region).map(({ target, label }) => `any --> ${idOf(target)}: ${label}`),
    ...places.flatMap((place) =>
      descendantsOf(place)
        .flatMap(edgesOf)
        .filter(({ target }) => places.includes(target))
        .map(({ target, label }) => `${idOf(place)} --> ${idOf(target)}: ${label}`),
    ),
  ];
}

/** The states directly inside `root`. All transitions from one of them to another share an arrow. */
function outline(root: AnyStateNode): readonly string[] {
  const states = childrenOf(root);
  const arrowsFrom = (from: string, edges: readonly Edge[]) =>
    states.flatMap(({ key }) => {
      const labels = new Set(edges.filter(({ target }) => target.path[0] === key).map(({ label }) => label));
      const text = [...labels].filter((label) => label !== '').join(', ');
      return key === from || labels.size === 0 ? [] : `${from} --> ${key}${text && `: ${text}`}`;
    });
  return [
    'state "any state" as any',
    ...root.initial.target.map(({ key }) => `[*] --> ${key}`),
    ...arrowsFrom('any', edgesOf(root)),
    ...states.flatMap((state) => arrowsFrom(state.key, [state, ...descendantsOf(state)].flatMap(edgesOf))),
  ];
}

const diagram = (lines: readonly string[]): string =>
  ['```mermaid', 'stateDiagram-v2', ...lines.map((line) => INDENT + line), '```'].join('\n');

const stateNode = (path: string): AnyStateNode => placesChart.getStateNodeById(`page.${path}`);

export const placesDiagram = (): string => diagram(overview(stateNode('place')));

export const onePlaceDiagram = (): string =>
  diagram(['direction LR', ...linesInside(stateNode('place.playground'))]);

export const presentDiagram = (): string => diagram(['direction LR', ...linesInside(stateNode('display'))]);

export const playerDiagram = (): string => diagram(outline(playerChart.root));
