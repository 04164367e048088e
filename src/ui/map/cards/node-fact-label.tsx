import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import { NODE_FACTS, nodeFactText } from '../view/node-fact.ts';
import { podsByNode } from '../../scene/cluster/model/pods-by-node.ts';
import css from './story-card.module.css';

/** A node's free CPU, taint or zone, while a lesson step is about it. */
export function NodeFactLabel({ node }: { readonly node: string }) {
  const t = useText();
  const fact = useSessionState(({ subjects }) => NODE_FACTS.find((name) => subjects.includes(name)));
  const text = useAtPlayhead((trace, us) => {
    const stored = fact && (trace.objectAt(`nodes/${node}`, us)?.object as Node | undefined);
    if (fact === undefined || stored === undefined) return '';
    const pods = (podsByNode(trace, us).get(node) ?? []).map(({ object }) => object as Pod);
    return nodeFactText(fact, stored, pods, t);
  });
  return text === '' ? null : (
    <span className={css.fact} data-subject={fact}>
      {text}
    </span>
  );
}
