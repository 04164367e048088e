import { unknownResourcesIn } from '../../../../kube/api/webhook-rules.ts';
import type { Extension } from '../../../../protocol/addons/extensions.ts';
import { useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { CodeText } from '../../../widgets/diagnosis/code-text.tsx';
import { clusterFactsAt } from '../cluster-facts.ts';
import css from './results.module.css';

/** Names the rules that no request can match. */
export function RuleWarnings({ extension }: { readonly extension: Extension }) {
  const { rules = [], crds } = useThrottledAtPlayhead((trace, us) =>
    clusterFactsAt(trace, us, extension.name),
  );
  const crdNames = crds.map(({ name }) => name);
  return unknownResourcesIn(rules, crdNames).map(({ name, suggestion }, i) => (
    <p key={i} className={css.warning} role="alert">
      <CodeText
        text={{
          code: suggestion === '' ? 'webhook.unknownResource' : 'webhook.misspelledResource',
          params: { name, suggestion },
        }}
      />
    </p>
  ));
}
