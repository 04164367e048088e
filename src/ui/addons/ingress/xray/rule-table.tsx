import type { ReactNode } from 'react';
import type { IngressRule } from '../../../../protocol/addons/ingress.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { podOfProcess } from '../../../trace/dynamic-components.ts';
import { FlowTitle } from '../../../widgets/flow/flow.tsx';
import css from './ingress-xray.module.css';
import type { Routing } from './routing-model.ts';

/** More rules than this are listed without their source, to fit. */
const DETAILED_MAX = 4;

const nameIn = (key: string): string => key.split('/').at(-1) ?? '';

function sourceText({ source }: IngressRule): string {
  return `${source.startsWith('httproutes') ? 'HTTPRoute' : 'Ingress'} ${nameIn(source)}`;
}

/** The rules in effect, with the one that matched. Clicking a rule shows its backends. */
export function RuleTable({
  routing,
  part,
}: {
  readonly routing: Routing;
  readonly part: string;
}): ReactNode {
  const t = useText();
  const session = useSession();
  const about = useSessionState((state) => state.xrayAbout);
  const { rules, moreRules, request, verdict } = routing;
  const isUnmatched = verdict === 'no-host' || verdict === 'no-path';
  const pod = podOfProcess(part);
  return (
    <section className={css.card} data-subject={`rules ${part} ${pod}`}>
      <FlowTitle icon="ingress" title={t('ingress.rules')} note={t('ingress.rules.note')} />
      <ul className={css.rules}>
        {rules.length === 0 && <li>{t('ingress.rules.none')}</li>}
        {rules.map((rule) => {
          const isMatched = rule.id === request?.rule;
          return (
            <li key={rule.id}>
              <button
                type="button"
                className={css.rule}
                aria-current={isMatched}
                aria-pressed={rule.id === about}
                data-subject={isMatched ? `${rule.source} matched-rule` : rule.source}
                onClick={() => session.set({ xrayAbout: rule.id === about ? '' : rule.id })}
              >
                <code>
                  {rule.host} <b>{rule.path}</b> {rule.conditions.join(', ')}
                </code>
                <span>{rule.pathType}</span>
                {(rules.length <= DETAILED_MAX || isMatched) && (
                  <small>
                    {sourceText(rule)} → {rule.backends.map(({ service }) => nameIn(service)).join(', ')}
                  </small>
                )}
              </button>
            </li>
          );
        })}
        {moreRules > 0 && <li>{t('ingress.rules.more', { n: moreRules })}</li>}
        <li
          className={`${css.rule} ${css.fallback}`}
          aria-current={isUnmatched}
          data-subject="default-backend"
        >
          {t('ingress.rules.fallback')}
        </li>
      </ul>
    </section>
  );
}
