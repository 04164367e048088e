/** One sentence for each obstacle, with the nodes that have it. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Text } from '../../../protocol/text.ts';
import type { NodeObstacles, Obstacle } from '../../../scheduling/explanation.ts';
import { taintText } from '../../../scheduling/nodes.ts';
import { obstacleId } from '../../../scheduling/obstacles.ts';
import { amountText } from '../../../scheduling/requests.ts';
import { codeList } from '../../objects.ts';
import { text } from '../../texts.ts';

/** A long list ends with its length. */
export const nodeList = (nodes: readonly { readonly name: string }[]): string =>
  codeList(nodes.map(({ name }) => name)) + (nodes.length > 5 ? ` (${nodes.length})` : '');

export function obstacleSentence(alike: readonly Obstacle[], nodes: string): Text {
  const obstacle = alike[0] as Obstacle;
  switch (obstacle.kind) {
    case 'resource': {
      const { resource, requested } = obstacle;
      const free = Math.max(...alike.map((one) => (one.kind === 'resource' ? one.free : 0)));
      const params = {
        nodes,
        resource,
        requested: amountText(resource, requested),
        free: amountText(resource, free),
      };
      return text(resource === 'pods' ? 'obstacle.pods' : 'obstacle.resource', params);
    }
    case 'taint':
      return text('obstacle.taint', { nodes, taint: taintText(obstacle.taint) });
    case 'cordon':
      return text('obstacle.cordon', { nodes });
    case 'selector':
      return text('obstacle.selector', { nodes, labels: codeList(obstacle.missing) });
    case 'affinity':
      return text('obstacle.affinity', { nodes, selector: obstacle.selector });
    case 'anti-affinity':
      return text(obstacle.isTheirs ? 'obstacle.their-anti-affinity' : 'obstacle.anti-affinity', {
        nodes,
        selector: obstacle.selector,
      });
    case 'spread':
      return text(obstacle.domain === null ? 'obstacle.spread-key' : 'obstacle.spread', {
        nodes,
        topologyKey: obstacle.topologyKey,
      });
    case 'volume':
      return text('obstacle.volume', { nodes, claim: obstacle.claim });
    case 'host-port':
      return text('obstacle.host-port', { nodes, port: obstacle.port });
    case 'other':
      return text('obstacle.other', { nodes, plugin: obstacle.plugin });
  }
}

export function obstacleSentences(nodes: readonly NodeObstacles[]): readonly Text[] {
  const all = nodes.flatMap(({ name, obstacles }) => obstacles.map((obstacle) => ({ name, obstacle })));
  return [...groupBy(all, ({ obstacle }) => obstacleId(obstacle)).values()].map((group) =>
    obstacleSentence(
      group.map(({ obstacle }) => obstacle),
      nodeList(group),
    ),
  );
}
