/** Shows kube-apiserver's error for a failed request, with the RBAC rule that would have allowed it. */
import type { DashboardRefusal, MissingRule } from '../../../../protocol/addons/dashboard.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import css from './dashboard.module.css';

/** As it would be written in a Role. */
const ruleText = ({ apiGroups, resources, verbs }: MissingRule): string =>
  [
    `- apiGroups: ${JSON.stringify(apiGroups)}`,
    `  resources: ${JSON.stringify(resources)}`,
    `  verbs: ${JSON.stringify(verbs)}`,
  ].join('\n');

export function MissingRbacRule({
  rule,
  namespace,
}: {
  readonly rule: MissingRule;
  readonly namespace: string;
}) {
  const t = useText();
  return (
    <>
      <p>{namespace === '' ? t('dashboard.missing') : t('dashboard.missing.in', { namespace })}</p>
      <pre className={css.rule}>{ruleText(rule)}</pre>
    </>
  );
}

interface RefusalProps {
  readonly refusal: DashboardRefusal;
  readonly url: string;
}

export function RequestError({ refusal, url }: RefusalProps) {
  const t = useText();
  const { code, message, missing, namespace } = refusal;
  return (
    <div className={css.refusal} role="alert">
      {code === 0 ? (
        <p>{t('dashboard.noAnswer', { url, why: message })}</p>
      ) : (
        <>
          <StatusGlyph
            status="failed"
            word={t(code === 502 ? 'dashboard.badGateway' : 'dashboard.refused', { code })}
          />
          <p className={css.said}>
            <bdi>{message}</bdi>
          </p>
        </>
      )}
      {missing !== null && <MissingRbacRule rule={missing} namespace={namespace} />}
    </div>
  );
}
