/**
 * Caches each plugin's last result per node. Of a thousand nodes, only one or two change between two Pods of
 * a Deployment.
 */
import type { NodeInfo } from './node-info.ts';

/**
 * The memory of a pure function of a signature and a node; it changes no result. Nodes are found by their place in the snapshot and told apart by identity, so an
 * answer that is known costs no look into the node.
 */
export class NodeResultCache<A> {
  private signature: string | undefined = undefined;
  private nodes: (NodeInfo | undefined)[] = [];
  private answers: A[] = [];

  /** Answers for a Pod of this signature, on so many nodes: those known from before, others by `ask`. A Pod without a signature has every node asked. */
  asking(
    signature: string | undefined,
    count: number,
    ask: (node: NodeInfo) => A,
  ): (node: NodeInfo, place: number) => A {
    if (signature === undefined) return ask;
    if (signature !== this.signature || count !== this.nodes.length) {
      this.signature = signature;
      this.nodes = new Array<NodeInfo | undefined>(count);
      this.answers = new Array<A>(count);
    }
    const { nodes, answers } = this;
    return (node, place) => {
      // With `!==` V8 first looks into both objects for what they are, and in a large cluster waits for memory each time.
      if (!Object.is(nodes[place], node)) {
        answers[place] = ask(node);
        nodes[place] = node;
      }
      return answers[place] as A;
    };
  }
}
